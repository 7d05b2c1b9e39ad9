/** A store on real files acknowledges only what it has flushed, whichever thread makes its calls. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LogStorage } from '@quorate/log';
import { type Disk, type DiskFile, realClock } from '@quorate/ports';
import { counterOf, makeZxid } from '@quorate/protocol/internal';
import type { Completion, StoredImage } from '@quorate/server/internal';
import fc from 'fast-check';
import { beforeAll, describe, expect, vi } from 'vitest';
import { test } from '../../../checks/harness/fixtures.ts';
import { allowThreads } from '../../../checks/harness/power/file-calls.ts';
import { notesIn, objectToEarlyNote, type StoredState, storeIn, summaryOf } from '../../../checks/harness/power/stored-state.ts';
import { type Fault, type Scenario, Trial, tryEveryFault, trySoundDisk } from '../../../checks/harness/power/trial.ts';
import { runs } from '../../../checks/harness/runs.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';

const MIB = 1024 * 1024;
const STORE = 'new/store';
const SEGMENT_BYTES = 1024;

const MODES = [
  { mode: 'in threads', caller: 'thread', ownsLoop: false },
  { mode: 'in the event loop', caller: 'loop', ownsLoop: true },
  { mode: 'in the loop and in threads', caller: 'thread', ownsLoop: true },
  { mode: 'in the pool', caller: 'pool', ownsLoop: false },
] as const;

/** Loads the store again, because a process that has fallen back to the pool stays there. */
async function load({ caller, ownsLoop }: (typeof MODES)[number]) {
  vi.resetModules();
  allowThreads(caller !== 'pool');
  vi.spyOn(process, 'emitWarning').mockReturnValue();
  const { LogStorage } = await import('@quorate/log');
  const { FileDisk } = await import('../src/store/file-disk.js');
  const { meteredDisk } = await import('../src/store/metered-disk.js');
  const { BlockingBudget } = await import('../src/store/blocking-budget.js');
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

function answer<Result = undefined>(call: (done: (result?: Result | Error) => void) => void): Promise<Result> {
  return new Promise((resolve, reject) => call((result) => (result instanceof Error ? reject(result) : resolve(result as Result))));
}

const zxidOf = (counter: number) => makeZxid(1, counter);
const runOf = (counter: number, bytes = 20) => ({ zxid: zxidOf(counter), payloads: [new Uint8Array(bytes).fill(0x70 + counter)] });

/** Gives orders to a store, and tells the trial what each answer promises. */
class Log {
  readonly trial: Trial<StoredState>;
  readonly storage: LogStorage;
  #hasSkipped = false;

  constructor(trial: Trial<StoredState>, disk: Disk, segmentBytes: number) {
    this.trial = trial;
    this.storage = new loaded.LogStorage({
      disk,
      clock: realClock,
      segmentBytes,
      onNotice: ({ type }) => (this.#hasSkipped ||= type === 'snapshotSkipped'),
    });
  }

  async start(): Promise<void> {
    this.trial.relyOn(summaryOf(await answer<StoredImage>((done) => this.storage.recover(done))));
  }

  order(change: Partial<StoredState>, call: (done: Completion) => void): Promise<void> {
    return this.trial.change([change], () => answer(call));
  }

  append(last: number, bytes?: number): Promise<void> {
    return this.order({ last }, (done) => this.storage.append(runOf(last, bytes), done));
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

  /** Returns the last txn that a note calls flushed. */
  noted(): number {
    const notes = segmentsIn(this.trial.folder).flatMap((path) => notesIn(path, 0, readFileSync(path)));
    return Math.max(...notes.map(({ zxid }) => counterOf(zxid)));
  }
}

function segmentsIn(folder: string): string[] {
  return readdirSync(join(folder, STORE)).flatMap((name) => (name.startsWith('segment') ? join(folder, STORE, name) : []));
}

type Work = (log: Log) => Promise<unknown>;

function scenarioOf(work: Work, segmentBytes = SEGMENT_BYTES): Scenario<StoredState> {
  const asProcess = (steps: Work) => (trial: Trial<StoredState>) =>
    loaded.withDisk(trial.folder, (disk) => {
      const log = new Log(trial, disk, segmentBytes);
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
function afterFirstTxn(work: Work, segmentBytes?: number): Scenario<StoredState> {
  return scenarioOf(async (log) => {
    await log.start();
    await log.append(1);
    log.trial.beginFaults();
    await work(log);
  }, segmentBytes);
}

const APPENDS = afterFirstTxn(async (log) => {
  await log.append(2);
  await Promise.all([log.append(3), log.appendVolatile(4)]);
  await log.appendVolatile(5);
  await Promise.all([log.appendVolatile(6), log.append(7)]);
});

const ORDERS = Object.entries({
  'a new store': scenarioOf(async (log) => {
    log.trial.beginFaults();
    await log.order({ isMarked: true }, (done) => log.storage.format({ ensembleId: 'shop', begins: makeZxid(0, 0) }, done));
  }),
  'an epoch after volatile appends': afterFirstTxn(async (log) => {
    for (const last of [2, 3]) await log.appendVolatile(last);
    await log.order({ acceptedEpoch: 2 }, (done) => log.storage.saveAcceptedEpoch(2, done));
  }),
  'the next segment': afterFirstTxn(async (log) => {
    for (const last of [2, 3]) await log.appendVolatile(last);
    await log.append(4, 2 * SEGMENT_BYTES);
  }),
  'a truncation': afterFirstTxn(async (log) => {
    await log.append(2);
    await log.order({ last: 1 }, (done) => log.storage.truncate(zxidOf(1), done));
  }),
  'a snapshot': afterFirstTxn(async (log) => {
    for (const last of [2, 3]) await log.appendVolatile(last);
    await log.snapshot(3);
  }),
  "a leader's snapshot": afterFirstTxn((log) => log.install(5, [20])),
});

/** Leaves a store with two txns in a folder, and changes the bytes of its segment. */
async function leaveStore(folder: string, change: (segment: Buffer) => Buffer): Promise<void> {
  await loaded.withDisk(folder, async (disk) => {
    const storage = new loaded.LogStorage({ disk, clock: realClock, segmentBytes: SEGMENT_BYTES });
    await answer<StoredImage>((done) => storage.recover(done));
    for (const last of [1, 2]) await answer((done) => storage.append(runOf(last), done));
    storage.close();
  });
  const path = segmentsIn(folder)[0] as string;
  writeFileSync(path, change(readFileSync(path)));
}

interface FileStep {
  readonly kind: 'append' | 'overwrite' | 'reserve' | 'flush';
  readonly bytes: number;
  readonly next: 'at once' | 'in its callback' | 'later';
}

const FILE_STEP: fc.Arbitrary<FileStep> = fc.record({
  kind: fc.constantFrom('append', 'append', 'append', 'flush', 'flush', 'flush', 'overwrite', 'reserve'),
  bytes: fc.constantFrom(0, 1, 32, 5_000),
  next: fc.constantFrom('in its callback', 'in its callback', 'at once', 'later'),
});

/** Uses a file in any way that `DiskFile` allows. A flush must cover each write that succeeded. */
function fileScenario(name: string, steps: readonly FileStep[]): Scenario<null> {
  async function use(trial: Trial<null>, disk: Disk): Promise<void> {
    await answer((done) => disk.lock(done));
    const file = await answer<DiskFile>((done) => disk.create(name, done));
    await answer((done) => disk.flushDirectory(done));
    trial.beginFaults();
    const written = new Map<number, Buffer>();
    let [end, reserved, hasFailedFlush] = [5_000, 0, false];
    const isFlushed = (): boolean => {
      const found = trial.flushed().get(`${STORE}/${name}`) as Buffer;
      return found.length >= reserved && [...written].every(([at, bytes]) => bytes.equals(found.subarray(at, at + bytes.length)));
    };
    const begin = ({ kind, bytes: length }: FileStep, value: number, done: () => void): void => {
      const [at, bytes] = [kind === 'overwrite' ? 0 : end, Buffer.alloc(length, value)];
      if (kind === 'append') end += length;
      const onEnd = (error?: Error): void => {
        if (error?.message.includes('injected') === false) trial.fail(error.message);
        if (kind === 'flush') hasFailedFlush ||= error !== undefined;
        else if (kind === 'reserve') reserved = error ? reserved : at + length;
        else written.set(at, error ? Buffer.alloc(0) : bytes);
        if (kind === 'flush' && !hasFailedFlush && !isFlushed()) trial.fail(`step ${value} has reported a flush that was not made`);
        done();
      };
      if (kind === 'flush') file.flush(onEnd);
      else if (kind === 'reserve') file.reserve(at + length, onEnd);
      else file.write(at, bytes, onEnd);
    };
    await new Promise<void>((resolve) => {
      const from = (i: number): void => {
        const step = steps[i];
        if (step === undefined) return begin({ kind: 'flush', bytes: 0, next: 'later' }, i + 1, resolve);
        begin(step, i + 1, () => {
          if (step.next === 'in its callback') from(i + 1);
          if (step.next === 'later') setImmediate(from, i + 1);
        });
        if (step.next === 'at once') from(i + 1);
      };
      from(0);
    });
  }
  return { stateOf: () => null, run: (trial) => loaded.withDisk(trial.folder, (disk) => use(trial, disk)) };
}

describe.runIf(IS_POSIX).each(MODES.map((mode) => [mode.mode, mode] as const))('%s,', { timeout: 180_000 }, (_, mode) => {
  beforeAll(async () => {
    loaded = await load(mode);
  });
  // The log treats an error alike in all modes, and this one is the fastest.
  const tryOrders = mode.caller === 'loop' || process.env['QUORATE_THOROUGH'] === '1' ? tryEveryFault : trySoundDisk;

  test('the flush of a file covers all calls before it', async () => {
    const fault = fc.constantFrom<Fault | undefined>('EIO', 'ENOSPC', 'short', 'short', 'short', ...Array(12).fill(undefined));
    const [name, many] = [fc.constantFrom('segment', 'segment', 'snapshot'), { maxLength: 40, size: 'max' } as const];
    await fc.assert(
      fc.asyncProperty(name, fc.array(FILE_STEP, many), fc.array(fault, many), async (file, steps, faults) => {
        await Trial.run(fileScenario(file, steps), (index) => faults[index]);
      }),
      { numRuns: runs(200), seed: 1, endOnFailure: true },
    );
  });

  test.each([1, 2])('the flush of a file covers an append of more than %i MiB', async (size) => {
    const steps = (['append', 'flush', 'append'] as const).map(
      (kind, i): FileStep => ({ kind, bytes: i === 0 ? 1 : size * MIB + 1, next: 'in its callback' }),
    );
    await trySoundDisk(fileScenario('segment', steps));
  });

  test('appends are flushed before their answers', async () => {
    expect((await tryEveryFault(APPENDS)).map(({ caller }) => caller)).toContain(mode.caller);
  });

  test.each(ORDERS)('%s is flushed before it counts', async (_, scenario) => {
    await tryOrders(scenario);
  });

  test('a start flushes what it has found', async ({ folder }) => {
    await leaveStore(folder, (segment) => segment.fill(0, 4096, 3 * 4096));
    const scenario = scenarioOf((log) => {
      log.trial.beginFaults();
      return log.start();
    });
    await tryOrders({ ...scenario, template: folder });
  });

  test('a mended log is flushed before it counts', async ({ folder }) => {
    await leaveStore(folder, (segment) => segment.fill(0, 3 * 4096, 3 * 4096 + 8));
    const scenario = scenarioOf(async (log) => {
      await log.start();
      log.trial.beginFaults();
      await log.order({ last: 2, isDamaged: false }, (done) => log.storage.mend([runOf(1), runOf(2)], done));
    });
    await tryOrders({ ...scenario, template: folder });
  });

  test('megabytes are flushed to their last byte', async () => {
    const work: Work = async (log) => {
      await log.append(2, 2 * MIB + 1);
      await log.install(5, [MIB, 20]);
    };
    await Trial.run(afterFirstTxn(work));
    await Trial.run(afterFirstTxn((log) => log.snapshot(1, 4.5 * MIB)));
  });

  test('an idle log notes each flush', async () => {
    const work: Work = async (log) => {
      const isNoted = (last: number) => expect.poll(() => log.noted(), { interval: 1, timeout: 10_000 }).toBe(last);
      await isNoted(1);
      await log.append(2).then(() => isNoted(2));
      await Promise.all([log.append(3), log.append(4)]).then(() => isNoted(4));
      await log.appendVolatile(5);
      await log.order({ currentEpoch: 1 }, (done) => log.storage.saveCurrentEpoch(1, done)).then(() => isNoted(5));
      await log.append(6, MIB + 1).then(() => isNoted(6));
      await log.install(8, [20]).then(() => isNoted(9));
    };
    await trySoundDisk(afterFirstTxn(work));
  });
});
