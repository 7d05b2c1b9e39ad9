/** The parts of trials of a `LogStorage` on a `FileDisk`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LogStorage, Notice } from '@quorate/log';
import { type Disk, realClock } from '@quorate/ports';
import { counterOf, makeZxid } from '@quorate/protocol/internal';
import type { Completion, StoredImage } from '@quorate/server/internal';
import { expect, vi } from 'vitest';
import { catchWarnings } from '../warnings.ts';
import { allowThreads, type Call } from './file-calls.ts';
import { notesIn, objectToEarlyNote, type StoredState, storeIn, summaryOf } from './stored-state.ts';
import type { Scenario, Trial } from './trial.ts';

export const MIB = 1024 * 1024;
export const STORE = 'new/store';
export const SEGMENT_BYTES = 1024;

interface Mode {
  /** The maker of the calls. If the store owns the loop, `thread` means only some of them. */
  readonly caller: Call['caller'];
  readonly ownsLoop: boolean;
}

/** Loads the store again, because a process that has fallen back to the pool stays there. */
async function load({ caller, ownsLoop }: Mode) {
  vi.resetModules();
  allowThreads(caller !== 'pool');
  if (caller === 'pool') catchWarnings('Quorate has no thread for its disk');
  const { LogStorage } = await import('@quorate/log');
  const { FileDisk } = await import('../../../packages/system/src/store/file-disk.ts');
  const { meteredDisk } = await import('../../../packages/system/src/store/metered-disk.ts');
  const { BlockingBudget } = await import('../../../packages/system/src/store/blocking-budget.ts');
  let calls = 0;
  Object.defineProperty(BlockingBudget.prototype, 'allows', { get: () => caller === 'loop' || ++calls % 5 < 3 });
  async function withDisk(folder: string, work: (disk: Disk) => Promise<unknown>): Promise<void> {
    const disk = FileDisk.open(join(folder, STORE), { ownsLoop });
    calls = 0;
    await work(meteredDisk(disk, { onFlush: () => () => {} })).finally(() => {
      disk.close();
      return disk.released;
    });
  }
  return { LogStorage, withDisk };
}

let loaded: Awaited<ReturnType<typeof load>>;

/** Chooses the mode of all later scenarios. */
export async function loadStore(mode: Mode): Promise<void> {
  loaded = await load(mode);
}

export const withDisk: typeof loaded.withDisk = (folder, work) => loaded.withDisk(folder, work);

export const newStorage = (disk: Disk, onNotice: (notice: Notice) => void = () => {}): LogStorage =>
  new loaded.LogStorage({ disk, clock: realClock, segmentBytes: SEGMENT_BYTES, onNotice });

export function answer<Result = undefined>(call: (done: (result?: Result | Error) => void) => void): Promise<Result> {
  return new Promise((resolve, reject) => call((result) => (result instanceof Error ? reject(result) : resolve(result as Result))));
}

export const zxidOf = (counter: number) => makeZxid(1, counter);
export const runOf = (counter: number, bytes = 20) => ({ zxid: zxidOf(counter), payloads: [new Uint8Array(bytes).fill(0x70 + counter)] });

/** Gives orders to a store, and tells the trial what each answer promises. */
class Log {
  readonly trial: Trial<StoredState>;
  readonly storage: LogStorage;
  #hasSkipped = false;

  constructor(trial: Trial<StoredState>, disk: Disk) {
    this.trial = trial;
    this.storage = newStorage(disk, ({ type }) => (this.#hasSkipped ||= type === 'snapshotSkipped'));
  }

  async start(): Promise<void> {
    this.trial.relyOn(summaryOf(await answer<StoredImage>((done) => this.storage.recover(done))));
  }

  order(change: Partial<StoredState>, call: (done: Completion) => void): Promise<void> {
    return this.trial.change([change], () => answer<undefined>(call));
  }

  append(last: number, bytes?: number): Promise<void> {
    return this.order({ last }, (done) => this.storage.append(runOf(last, bytes), done));
  }

  /** Orders a txn while the one before it is being written. */
  async appendTwo(last: number): Promise<void> {
    await this.pause();
    await Promise.all([this.append(last - 1), answer((done) => realClock.defer(done)).then(() => this.append(last))]);
  }

  appendVolatile(last: number): Promise<void> {
    this.trial.allow({ last });
    return answer((done) => this.storage.append(runOf(last), done, true));
  }

  snapshot(snapshot: number, bytes?: number): Promise<void> {
    return this.trial.change([{ snapshot }], async () => {
      await answer((done) => this.storage.saveSnapshot(zxidOf(snapshot), runOf(snapshot, bytes).payloads, done));
      if (this.#hasSkipped) throw new Error('the snapshot did not fit');
    });
  }

  install(snapshot: number, sizes: readonly number[]): Promise<void> {
    const tail = sizes.map((bytes, i) => runOf(snapshot + 1 + i, bytes));
    return this.order({ snapshot, last: snapshot + tail.length }, (done) =>
      this.storage.installSnapshot({ zxid: zxidOf(snapshot), pieces: runOf(snapshot).payloads }, tail, done),
    );
  }

  /** Lets the log become idle. */
  async pause(): Promise<void> {
    for (let turns = 0; turns < 4; turns++) await answer((done) => realClock.defer(done));
  }

  /** Returns the last txn that a note calls flushed. */
  noted(): number {
    const notes = segmentsIn(this.trial.folder).flatMap((path) => notesIn(path, 0, readFileSync(path)));
    return Math.max(...notes.map(({ zxid }) => counterOf(zxid)));
  }
}

export function segmentsIn(folder: string): string[] {
  return readdirSync(join(folder, STORE)).flatMap((name) => (name.startsWith('segment') ? join(folder, STORE, name) : []));
}

export type Work = (log: Log) => Promise<unknown>;

export function scenarioOf(work: Work): Scenario<StoredState> {
  const asProcess = (steps: Work) => (trial: Trial<StoredState>) =>
    loaded.withDisk(trial.folder, (disk) => {
      const log = new Log(trial, disk);
      return steps(log).finally(() => log.storage.close());
    });
  return {
    stateOf: (image) => storeIn(image, STORE),
    objectTo: objectToEarlyNote,
    run: asProcess(work),
    restart: asProcess((log) => log.start()),
  };
}

/** Returns a scenario whose faults begin once the log has its first txn. */
export function afterFirstTxn(work: Work): Scenario<StoredState> {
  return scenarioOf(async (log) => {
    await log.start();
    await log.append(1);
    log.trial.beginFaults();
    await work(log);
  });
}

export const APPENDS = afterFirstTxn(async (log) => {
  await log.appendTwo(3);
  await log.appendVolatile(4);
  await Promise.all([log.appendVolatile(5), log.append(6), log.appendVolatile(7)]);
});

export const NOTES = afterFirstTxn(async (log) => {
  const isNoted = async (last: number): Promise<void> => {
    await log.pause();
    await expect.poll(() => log.noted(), { interval: 1, timeout: 10_000 }).toBe(last);
  };
  await isNoted(1);
  await log.append(2).then(() => isNoted(2));
  await log.appendTwo(4).then(() => isNoted(4));
  await log.appendVolatile(5);
  await log.order({ currentEpoch: 1 }, (done) => log.storage.saveCurrentEpoch(1, done)).then(() => isNoted(5));
  await log.append(6, SEGMENT_BYTES).then(() => isNoted(6));
  await log.install(8, [20]).then(() => isNoted(9));
});
