import type { Disk, DiskFile } from '@quorate/ports';
import fc from 'fast-check';
import { beforeAll, describe, expect } from 'vitest';
import { test } from '../../../checks/harness/fixtures.ts';
import {
  APPENDS,
  afterFirstTxn,
  answer,
  loadStore,
  MIB,
  NOTES,
  SEGMENT_BYTES,
  STORE,
  withDisk,
} from '../../../checks/harness/power/log-scenarios.ts';
import { type Fault, type Scenario, Trial, tryEveryFault, trySoundDisk } from '../../../checks/harness/power/trial.ts';
import { runs } from '../../../checks/harness/runs.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';

const MODES = [
  { mode: 'in threads', caller: 'thread', ownsLoop: false },
  { mode: 'in the event loop', caller: 'loop', ownsLoop: true },
  { mode: 'in the loop and in threads', caller: 'thread', ownsLoop: true },
  { mode: 'in the pool', caller: 'pool', ownsLoop: false },
] as const;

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
  return { stateOf: () => null, run: (trial) => withDisk(trial.folder, (disk) => use(trial, disk)) };
}

describe.runIf(IS_POSIX).each(MODES.map((mode) => [mode.mode, mode] as const))('%s,', { timeout: 180_000 }, (_, mode) => {
  beforeAll(() => loadStore(mode));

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

  test('the flush of the directory covers its parents, and each new or removed name', async () => {
    const run = (trial: Trial<{ exists: boolean }>) =>
      withDisk(trial.folder, async (disk) => {
        const flush = () => answer((done) => disk.flushDirectory(done));
        trial.beginFaults();
        await answer((done) => disk.lock(done));
        await trial.change([{ exists: true }], () => answer<DiskFile>((done) => disk.create('file', done)).then(flush));
        await trial.change([{ exists: false }], () => answer((done) => disk.remove('file', done)).then(flush));
      });
    await tryEveryFault({ stateOf: (image) => ({ exists: image.has(`${STORE}/file`) }), run });
  });

  test('appends are flushed before their answers', async () => {
    expect((await tryEveryFault(APPENDS)).map(({ caller }) => caller)).toContain(mode.caller);
  });

  test('a segment and a snapshot are flushed before they count', async () => {
    await trySoundDisk(afterFirstTxn((log) => log.append(2, 2 * SEGMENT_BYTES).then(() => log.snapshot(2))));
  });

  test('an idle log notes each flush', async () => {
    await trySoundDisk(NOTES);
  });
});
