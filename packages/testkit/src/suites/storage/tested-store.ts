import { concatBytes, formatZxid, makeZxid, type Zxid } from '@quorate/protocol/internal';
import type { Run, Snapshot, Storage, StoredImage } from '@quorate/zab';
import { isEqual, show } from '../../check/difference.js';
import { isImage, StorageMonitor } from '../../monitors/storage-monitor.js';
import type { Clause } from '../suite.js';
import type { SuiteWorld, Trial } from '../trial.js';
import { Stepper } from './stepper.js';
import { type Act, entriesOf } from './storage-model.js';
import { explainContents } from './timeline.js';

/** An empty store. */
export interface StorageSuiteWorld extends SuiteWorld {
  /** Opens the store as a new process would. The previous instance has been closed. */
  open(): Storage | Promise<Storage>;
}

export interface StoreFixture {
  readonly store: TestedStore;
  readonly initial: StoredImage;
}

export type StoreClause = Clause<StoreFixture>;
export type ReadResult = readonly Run[] | undefined | Error;

export const START = 0 as Zxid;
export const at = (counter: number): Zxid => makeZxid(1, counter);
export const runOf = (zxid: Zxid, ...bytes: number[]): Run => ({ zxid, payloads: bytes.map((byte) => Uint8Array.of(byte)) });

/** The store under test, with promises in place of callbacks. */
export class TestedStore {
  readonly stepper: Stepper;
  readonly #world: StorageSuiteWorld;
  readonly #trial: Trial;
  readonly #monitor: StorageMonitor;
  #storage: Storage | undefined;

  constructor(world: StorageSuiteWorld, trial: Trial) {
    this.stepper = new Stepper(world, trial);
    this.#world = world;
    this.#trial = trial;
    // A clause explains a failure better, so its own checks come first.
    this.#monitor = new StorageMonitor((finding) => trial.onFinish(() => trial.report(() => finding)));
    trial.progress = () => this.#monitor.progress;
    trial.onCleanUp(() => this.close());
  }

  get storage(): Storage {
    return this.#storage as Storage;
  }

  /** Closes the store if it is open. */
  close(): void {
    this.#storage?.close();
    this.#storage = undefined;
  }

  async reopen(): Promise<void> {
    this.close();
    this.#storage = this.#monitor.watch(await this.#world.open());
  }

  /** Opens the store again, and returns what it recovers. */
  async restart(): Promise<StoredImage> {
    await this.reopen();
    const image = await this.#trial.call<StoredImage | Error>('recover', (done) => this.storage.recover(done));
    if (!isImage(image)) throw this.#trial.error({ detail: `recover failed with ${show(image)}`, cause: image });
    this.#trial.check(image.damage === undefined, `recover reported damage: ${image.damage}`);
    return image;
  }

  /** Makes a call, which must succeed. */
  async write(name: string, act: Act): Promise<void> {
    this.#trial.equal(await this.#trial.call(name, (done) => act(this.storage, done)), undefined, `the result of ${name}`);
  }

  append(run: Run): Promise<void> {
    return this.write('append', (storage, done) => storage.append(run, done));
  }

  /** Appends runs without waiting between them. */
  async appendAll(runs: readonly Run[]): Promise<void> {
    const results: unknown[] = [];
    for (const run of runs) this.storage.append(run, (error) => results.push(error));
    for (let index = 0; index < runs.length; index++) {
      if (index >= results.length) await this.#trial.until(() => index < results.length, `the callback of append ${index + 1}`);
      this.#trial.equal(results[index], undefined, 'the result of append');
    }
  }

  truncate(zxid: Zxid): Promise<void> {
    return this.write('truncate', (storage, done) => storage.truncate(zxid, done));
  }

  installSnapshot(snapshot: Snapshot, runs: readonly Run[]): Promise<void> {
    return this.write('installSnapshot', (storage, done) => storage.installSnapshot(snapshot, runs, done));
  }

  /** Saves a snapshot whose pieces can be read only once, as those of a server. */
  saveSnapshot({ zxid, pieces }: Snapshot): Promise<void> {
    return this.write('saveSnapshot', (storage, done) => storage.saveSnapshot(zxid, pieces.values(), done));
  }

  /** Reads the log. The monitor compares any txns with those that were written. */
  async readLog(after: Zxid, bytesMax = 1_000_000): Promise<readonly Run[] | undefined> {
    const result = await this.#trial.call<ReadResult>('readLog', (done) => this.storage.readLog(after, bytesMax, done));
    if (result === undefined || Array.isArray(result)) return result;
    throw this.#trial.error({ detail: `readLog(${formatZxid(after)}) gave ${show(result)}, expected runs or undefined` });
  }

  /** Compares txns, however they are grouped into runs. */
  expectLog(found: ReadResult, expected: readonly Run[], subject: string): void {
    if (Array.isArray(found) && isEqual(entriesOf(found), entriesOf(expected))) return;
    const txns = (runs: readonly Run[]): unknown => entriesOf(runs).map(({ zxid, payload }) => ({ zxid: formatZxid(zxid), payload }));
    this.#trial.equal({ txns: Array.isArray(found) ? txns(found) : found }, { txns: txns(expected) }, subject);
  }

  /** Restarts the store and compares its history, however the snapshot is cut into pieces. */
  async expectAfterRestart(runs: readonly Run[], snapshot?: Snapshot): Promise<void> {
    const zxidOf = (whole: Snapshot | undefined): unknown => whole && formatZxid(whole.zxid);
    const image = await this.restart();
    this.#trial.equal(zxidOf(image.snapshot), zxidOf(snapshot), 'the zxid of the snapshot after a restart');
    const fault = snapshot && explainContents(snapshot.zxid, concatBytes(image.snapshot?.pieces ?? []), concatBytes(snapshot.pieces));
    this.#trial.check(fault === undefined, `after a restart, ${fault}`);
    this.expectLog(image.runs, runs, 'the log after a restart');
  }
}
