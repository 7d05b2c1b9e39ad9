/**
 * The contract of `Storage`, as tests.
 *
 * The suite fails a sample of the disk calls, because failing each takes longer than test runners
 * allow. `StorageFaults` has the exhaustive form.
 */
import { MemoryDisk, oneIn, randomBelow, VirtualClock } from '@quorate/ports/internal';
import { formatZxid, makeZxid, type Zxid } from '@quorate/protocol';
import { lastZxidOf, type Run, type Snapshot, type Storage, type StoredImage } from '@quorate/zab/internal';
import { show } from '../../check/difference.js';
import { NO_EARLY_CALLBACK, STORAGE_RULES } from '../../monitors/rules.js';
import { StorageMonitor } from '../../monitors/storage-monitor.js';
import { type Place, worldOf } from '../place.js';
import { randomBytes } from '../random-bytes.js';
import { type Clause, type ContractClause, defineContract, registerSuite, type SuiteOptions, type TestRunner } from '../suite.js';
import type { SuiteWorld, Trial } from '../trial.js';
import { FAULT_RULES, StorageFaults } from './storage-faults.js';
import { type Act, entriesOf, StorageModel } from './storage-model.js';
import { judgeRecovery, timelineOf } from './timeline.js';
import type { StorageOnDisk } from './workload.js';

/** An empty store. */
export interface StorageSuiteWorld extends SuiteWorld {
  /** Opens the store as a new process would. The previous instance has been closed. */
  open(): Storage | Promise<Storage>;
}

/** At least one of `world` and `onDisk` is needed. */
export interface StorageSuiteOptions extends Omit<SuiteOptions<StorageSuiteWorld>, 'world'> {
  /** Creates an empty store. If absent, the store of `onDisk` on a `MemoryDisk`. */
  readonly world?: SuiteOptions<StorageSuiteWorld>['world'];
  /** Creates the store on a given disk. This adds the tests with power losses and disk errors. */
  readonly onDisk?: StorageOnDisk;
}

/**
 * Registers the tests that every `Storage` must pass: docs/testing/your-own-storage.md.
 *
 * @example
 * storageSuite({ describe, test, onDisk: ({ disk, clock }) => new LogStorage({ disk, clock }) });
 */
export function storageSuite(options: StorageSuiteOptions): void {
  const { onDisk, world = onDisk && (() => memoryWorld(onDisk)) } = options;
  if (world === undefined) throw new TypeError('the Storage suite needs "world" or "onDisk", a function that creates the store');
  registerSuite('Storage', [...contract, ...(onDisk === undefined ? FAULTS_NOT_RUN : faultContract(onDisk))], { ...options, world });
}

export interface StorageContract extends TestRunner {
  place(): Promise<Place<Storage>>;
  /** The number of runs with generated calls; 30 if absent. */
  readonly lives?: number;
}

/** Registers `storageSuite` with the options of version 0.1. */
export function storageContract({ describe, test, place, lives = 30 }: StorageContract): void {
  const world = async (): Promise<StorageSuiteWorld> => worldOf(await place());
  describe('Storage', () => {
    for (const clause of contract) {
      const runs = clause.kind === 'generated' ? lives : 1;
      if (runs > 0) registerSuite('Storage', [clause], { test, world, runs });
    }
  });
}

function memoryWorld(onDisk: StorageOnDisk): StorageSuiteWorld {
  const clock = new VirtualClock();
  const disk = new MemoryDisk({ clock });
  return { clock, open: () => onDisk({ disk: disk.reopen(), clock }) };
}

function faultContract(onDisk: StorageOnDisk): readonly ContractClause<SuiteWorld>[] {
  return defineContract<SuiteWorld, StorageFaults>(
    (_, { seed }) => new StorageFaults({ onDisk, seed, batches: 5 }),
    [
      { name: FAULT_RULES.durable, kind: 'generated', check: (faults) => faults.losePowerSometimes(20) },
      { name: FAULT_RULES.errorReported, kind: 'generated', check: (faults) => faults.failSomeCalls(3) },
      { name: FAULT_RULES.recoveryDurable, kind: 'generated', check: (faults) => faults.kill() },
    ],
  );
}

const FAULTS_NOT_RUN = [FAULT_RULES.durable, FAULT_RULES.errorReported, FAULT_RULES.recoveryDurable].map(
  (rule): ContractClause<SuiteWorld> => ({
    name: `if the store writes to a Disk: ${rule}`,
    lacks: () => 'the suite has no onDisk, and can break no other disk',
    check: () => Promise.resolve(),
  }),
);

type ReadResult = readonly Run[] | undefined | Error;

/** The store under test, with promises in place of callbacks. */
class Store {
  readonly #world: StorageSuiteWorld;
  readonly #trial: Trial;
  readonly #monitor: StorageMonitor;
  #storage: Storage | undefined;

  constructor(world: StorageSuiteWorld, trial: Trial) {
    this.#world = world;
    this.#trial = trial;
    // A clause explains a failure better, so its own checks come first.
    this.#monitor = new StorageMonitor((finding) => trial.onFinish(() => trial.report(() => finding)));
    trial.onCleanUp(() => this.#storage?.close());
  }

  get storage(): Storage {
    return this.#storage as Storage;
  }

  /** Closes the store if it is open, opens it again, and returns what it recovers. */
  async restart(): Promise<StoredImage> {
    this.#storage?.close();
    this.#storage = undefined;
    this.#storage = this.#monitor.watch(await this.#world.open());
    const image = await this.#trial.call<StoredImage | Error>('recover', (done) => this.storage.recover(done));
    if (image instanceof Error) throw this.#trial.error({ detail: `recover failed with ${String(image)}`, cause: image });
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

  readLog(after: Zxid, bytesMax = 1_000_000): Promise<ReadResult> {
    return this.#trial.call('readLog', (done) => this.storage.readLog(after, bytesMax, done));
  }

  /** Compares txns, however they are grouped into runs. */
  expectLog(found: ReadResult, expected: readonly Run[], subject: string): void {
    const txns = (runs: readonly Run[]): unknown => entriesOf(runs).map(({ zxid, payload }) => ({ zxid: formatZxid(zxid), payload }));
    this.#trial.equal({ txns: Array.isArray(found) ? txns(found) : found }, { txns: txns(expected) }, subject);
  }

  /** Restarts the store and compares its history, however the snapshot is cut into pieces. */
  async expectAfterRestart(runs: readonly Run[], snapshot?: Snapshot): Promise<void> {
    const join = (whole: Snapshot | undefined): unknown =>
      whole && { zxid: formatZxid(whole.zxid), bytes: Uint8Array.from(whole.pieces.flatMap((piece) => [...piece])) };
    const image = await this.restart();
    this.#trial.equal(join(image.snapshot), join(snapshot), 'the snapshot after a restart');
    this.expectLog(image.runs, runs, 'the log after a restart');
  }
}

const START = 0 as Zxid;
const at = (counter: number): Zxid => makeZxid(1, counter);
const runOf = (zxid: Zxid, ...bytes: number[]): Run => ({ zxid, payloads: bytes.map((byte) => Uint8Array.of(byte)) });
const ignore = (): void => {};

const clauses: readonly Clause<{ store: Store; initial: StoredImage }>[] = [
  {
    name: 'a new store is empty',
    async check({ initial: { acceptedEpoch, currentEpoch, snapshot, runs } }, trial) {
      trial.equal({ acceptedEpoch, currentEpoch, snapshot, runs }, { acceptedEpoch: 0, currentEpoch: 0, runs: [] }, 'recover');
    },
  },
  {
    name: STORAGE_RULES.inOrder,
    async check({ store }, trial) {
      const completed: string[] = [];
      await store.write('saveCurrentEpoch', (storage, done) => {
        storage.append(runOf(at(1), 1, 2), () => completed.push('first append'));
        storage.saveAcceptedEpoch(1, () => completed.push('saveAcceptedEpoch'));
        storage.append(runOf(at(3), 3), () => completed.push('second append'));
        storage.saveCurrentEpoch(1, done);
        if (completed.length > 0) throw trial.error({ rule: NO_EARLY_CALLBACK, detail: `${completed[0]} called back synchronously` });
      });
      trial.equal(completed, ['first append', 'saveAcceptedEpoch', 'second append'], 'the callbacks before that of the fourth call');
      await store.expectAfterRestart([runOf(at(1), 1, 2, 3)]);
    },
  },
  {
    name: 'both epochs survive a restart',
    async check({ store }, trial) {
      await store.write('saveAcceptedEpoch', (storage, done) => storage.saveAcceptedEpoch(70_001, done));
      await store.write('saveCurrentEpoch', (storage, done) => storage.saveCurrentEpoch(70_000, done));
      const { acceptedEpoch, currentEpoch } = await store.restart();
      trial.equal({ acceptedEpoch, currentEpoch }, { acceptedEpoch: 70_001, currentEpoch: 70_000 }, 'after a restart');
    },
  },
  {
    name: 'the mark survives a restart with all its fields, until it is removed',
    async check({ store }, trial) {
      for (const mark of [{ ensembleId: '', voters: [1, 2, 254], begins: at(3), isPending: true }, { ensembleId: 'tést' }, undefined]) {
        await store.write('saveMark', (storage, done) => storage.saveMark(mark, done));
        trial.equal((await store.restart()).mark, mark, 'the mark after a restart');
      }
    },
  },
  {
    name: 'txns of every size survive a restart',
    kind: 'expensive',
    async check({ store }, { random }) {
      const run = { zxid: at(1), payloads: [0, 1, 4_097, 70_000, 1_100_000].map((length) => randomBytes(random, length)) };
      await store.append(run);
      await store.expectAfterRestart([run]);
    },
  },
  {
    name: 'truncate removes every txn above its zxid, even within a run',
    async check({ store }) {
      store.storage.append(runOf(at(1), 1, 2, 3), ignore);
      store.storage.append(runOf(at(4), 4), ignore);
      store.storage.truncate(at(2), ignore);
      await store.append(runOf(makeZxid(2, 1), 9));
      const expected = [runOf(at(1), 1, 2), runOf(makeZxid(2, 1), 9)];
      store.expectLog(await store.readLog(START), expected, `readLog after truncate(${formatZxid(at(2))}) and an append`);
      await store.expectAfterRestart(expected);
      await store.write('truncate', (storage, done) => storage.truncate(START, done));
      await store.expectAfterRestart([]);
    },
  },
  {
    name: 'installSnapshot replaces the whole history',
    async check({ store }, trial) {
      const snapshot = { zxid: at(8), pieces: [Uint8Array.of(1), Uint8Array.of(), Uint8Array.of(2, 3)] };
      store.storage.append(runOf(at(1), 1, 2, 3), ignore);
      await store.write('installSnapshot', (storage, done) => storage.installSnapshot(snapshot, [runOf(at(9), 9)], done));
      await store.append(runOf(at(10), 10));
      await store.expectAfterRestart([runOf(at(9), 9, 10)], snapshot);
      trial.equal(await store.readLog(at(3)), undefined, 'readLog below the snapshot');
    },
  },
  {
    name: 'appends continue while a snapshot is saved',
    async check({ store }) {
      const snapshot = { zxid: at(2), pieces: [Uint8Array.of(1, 2)] };
      await store.append(runOf(at(1), 1, 2, 3));
      await store.write('saveSnapshot', (storage, done) => {
        storage.saveSnapshot(snapshot.zxid, snapshot.pieces, done);
        storage.append(runOf(at(4), 4), ignore);
      });
      await store.append(runOf(at(5), 5));
      await store.expectAfterRestart([runOf(at(3), 3, 4, 5)], snapshot);
    },
  },
  {
    name: 'installSnapshot supersedes a pending saveSnapshot',
    async check({ store }) {
      const snapshot = { zxid: at(2), pieces: [Uint8Array.of(2)] };
      await store.append(runOf(at(1), 1, 2, 3));
      store.storage.saveSnapshot(at(3), [Uint8Array.of(1)], ignore);
      await store.write('installSnapshot', (storage, done) => storage.installSnapshot(snapshot, [], done));
      // This call queues behind the superseded one, so both have ended before the restart.
      await store.write('saveSnapshot', (storage, done) => storage.saveSnapshot(snapshot.zxid, snapshot.pieces, done));
      await store.expectAfterRestart([], snapshot);
    },
  },
  {
    name: 'readLog sees earlier calls but not later ones, and reads in parts',
    async check({ store }, trial) {
      const read = await trial.call<ReadResult>('readLog', (done) => {
        store.storage.append(runOf(at(1), 1, 2, 3, 4), ignore);
        store.storage.readLog(at(1), 1_000, done);
        store.storage.append(runOf(at(5), 5), ignore);
      });
      store.expectLog(read, [runOf(at(2), 2, 3, 4)], 'readLog between two appends');
      const parts: Run[] = [];
      for (let after = START; after < at(5) && parts.length < 5; after = lastZxidOf(parts.at(-1) as Run)) {
        const runs = await store.readLog(after, 2);
        trial.check(Array.isArray(runs) && runs.length > 0, `readLog(${formatZxid(after)}, 2) returned ${show(runs)}, expected a txn`);
        parts.push(...(runs as Run[]));
      }
      store.expectLog(parts, [runOf(at(1), 1, 2, 3, 4, 5)], 'the log, read in parts');
      trial.equal(await store.readLog(at(5)), [], 'readLog after the last txn');
      for (const zxid of [at(6), makeZxid(2, 1)]) trial.equal(await store.readLog(zxid), undefined, 'readLog after an unknown zxid');
    },
  },
  {
    name: STORAGE_RULES.quietAfterClose,
    async check({ store }, trial) {
      const forbid = (method: string) => () => trial.report(() => ({ detail: `${method} called back` }));
      store.storage.append(runOf(at(1), 1), forbid('append'));
      store.storage.saveSnapshot(START, [], forbid('saveSnapshot'));
      store.storage.readLog(START, 10, forbid('readLog'));
      await store.restart();
      await trial.settle();
    },
  },
  {
    name: 'generated calls and restarts give the same results as on a list of txns',
    kind: 'generated',
    async check({ store }, trial) {
      const { random } = trial;
      const model = new StorageModel();
      for (let call = 1; call <= 40; call++) {
        const [name, act] = model.draw(random);
        await store.write(name, act);
        const after = model.drawPlace(random);
        const read = model.checkRead(after, await store.readLog(after, 1 + randomBelow(random, 100)));
        trial.check(read === 'right', `readLog(${formatZxid(after)}) after call ${call} (${name}): ${read}`);
        if (!oneIn(random, 8)) continue;
        const verdict = judgeRecovery(timelineOf([model.state], 0, false), await store.restart());
        if (typeof verdict === 'string') throw trial.error({ detail: `restart after call ${call} (${name}): ${verdict}` });
      }
    },
  },
];

const contract = defineContract(async (world: StorageSuiteWorld, trial) => {
  const store = new Store(world, trial);
  return { store, initial: await store.restart() };
}, clauses);
