import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Disk, LogFile } from '@quorate/ports/internal';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, vi } from 'vitest';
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
  { mode: 'in threads and the loop', caller: 'thread', ownsLoop: true },
  { mode: 'in the pool', caller: 'pool', ownsLoop: false },
] as const;

const KINDS = ['append', 'overwrite', 'reserve', 'flush', 'durable', 'noted'] as const;

interface FileStep {
  readonly kind: (typeof KINDS)[number];
  readonly bytes: number;
  readonly next: 'at once' | 'in its callback' | 'later';
}

const FILE_STEP: fc.Arbitrary<FileStep> = fc.record({
  kind: fc.constantFrom(...KINDS, 'append', 'flush'),
  bytes: fc.constantFrom(0, 1, 32, 5_000),
  next: fc.constantFrom('in its callback', 'in its callback', 'at once', 'later'),
});

/** Uses a file in any way that `LogFile` allows. A flush must cover each write that succeeded. */
function fileScenario(name: string, steps: readonly FileStep[]): Scenario<null> {
  async function use(trial: Trial<null>, disk: Disk): Promise<void> {
    await answer((done) => disk.lock(done));
    const file = await answer<LogFile>((done) => disk.create(name, done));
    await answer((done) => disk.flushDirectory(done));
    trial.beginFaults();
    const written = new Map<number, Buffer>();
    let [end, reserved, hasFailedFlush] = [6_000, 0, false];
    const isFlushed = (): boolean => {
      const found = trial.flushed().get(`${STORE}/${name}`) as Buffer;
      return found.length >= reserved && [...written].every(([at, bytes]) => bytes.equals(found.subarray(at, at + bytes.length)));
    };
    const begin = ({ kind, bytes: length }: FileStep, value: number, done: () => void): void => {
      const [at, bytes] = [kind === 'overwrite' ? 0 : end, Buffer.alloc(length, value)];
      const flushes = ['flush', 'durable', 'noted'].includes(kind);
      const note = kind === 'noted' ? { offset: 5_000, bytes: Buffer.alloc(32, value) } : undefined;
      if (['append', 'durable', 'noted'].includes(kind)) end += length;
      const onEnd = (error?: Error): void => {
        if (error?.message.includes('injected') === false) trial.fail(error.message);
        if (flushes) hasFailedFlush ||= error !== undefined;
        if (kind === 'reserve') reserved = error ? reserved : at + length;
        else if (kind !== 'flush') written.set(at, error ? Buffer.alloc(0) : bytes);
        if (flushes && !hasFailedFlush && !isFlushed()) trial.fail(`step ${value} has reported a flush that was not made`);
        done();
      };
      if (kind === 'flush') file.flush(onEnd);
      else if (kind === 'reserve') file.reserve(at + length, onEnd);
      else if (flushes) file.writeDurably?.({ offset: at, bytes, note }, (result) => onEnd(result instanceof Error ? result : undefined));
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
  beforeAll(() => loadStore(mode), 180_000);

  test('the flush of a file covers all calls before it', async () => {
    const fault = fc.constantFrom<Fault | undefined>(
      'EIO',
      'ENOSPC',
      'short',
      'short',
      'one short',
      'one short',
      ...Array(20).fill(undefined),
    );
    const [name, many] = [fc.constantFrom('segment', 'segment', 'snapshot'), { maxLength: 40, size: 'max' } as const];
    await fc.assert(
      fc.property(name, fc.array(FILE_STEP, many), fc.array(fault, many), async (file, steps, faults) => {
        await Trial.run(fileScenario(file, steps), (index) => faults[index]);
      }),
      { numRuns: runs(150), endOnFailure: true },
    );
  });

  test.each(['at once', 'in its callback'] as const)('a flush covers any two calls, each made %s', async (next) => {
    const kinds = KINDS.flatMap((first) => KINDS.flatMap((second) => [first, second, 'flush'] as const));
    await Trial.run(
      fileScenario(
        'segment',
        kinds.map((kind) => ({ kind, bytes: 1, next })),
      ),
    );
  });

  // A thread takes 1 MiB at a time, and the event loop no more than 2 MiB.
  test.each([MIB, MIB + 1, 2 * MIB + 1])('a flush covers a write of %i bytes', async (bytes) => {
    for (const kind of ['append', 'durable', 'noted'] as const)
      await Trial.run(fileScenario('segment', [{ kind, bytes, next: 'in its callback' }]));
  });

  if (!mode.ownsLoop)
    test('a write that another one has overtaken is repeated with its flush', async () => {
      const run = (trial: Trial<{ text: string }>) =>
        withDisk(trial.folder, async (disk) => {
          await answer((done) => disk.lock(done));
          const file = await answer<LogFile>((done) => disk.create('file', done));
          const other = await answer<LogFile>((done) => disk.create('other', done));
          await answer((done) => disk.flushDirectory(done));
          await answer((done) => other.write(0, Buffer.from('old'), done));
          // The first write now looks for the old bytes, but those of the second have arrived.
          const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 10);
          writeFileSync(join(trial.folder, STORE, 'other'), 'new');
          const first = trial.change([{ text: 'x' }], () =>
            answer<boolean>((done) => file.writeDurably?.({ offset: 0, bytes: Buffer.from('x') }, done)),
          );
          // The second must not find its own bytes there, so it gets a time that needs no look.
          now.mockReturnValue(0);
          const second = answer((done) => other.write(0, Buffer.from('new'), done));
          now.mockRestore();
          await Promise.all([first, second]);
        });
      await Trial.run({ stateOf: (image) => ({ text: image.get(`${STORE}/file`)?.includes('x') ? 'x' : '' }), run });
    });

  test('the flush of the directory covers its parents, and each new or removed name', async () => {
    const run = (trial: Trial<{ exists: boolean }>) =>
      withDisk(trial.folder, async (disk) => {
        const flush = () => answer((done) => disk.flushDirectory(done));
        trial.beginFaults();
        await answer((done) => disk.lock(done));
        await trial.change([{ exists: true }], () => answer<LogFile>((done) => disk.create('file', done)).then(flush));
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

  test('the note of a large append waits for its last part', async () => {
    const scenario = afterFirstTxn(async (log) => {
      await log.pause();
      await log.append(2, MIB + 1);
    });
    await Trial.run(scenario);
  });

  test('a note that is reported is whole, whichever call is short', async () => {
    const write = { offset: 4, bytes: Buffer.from('record'), note: { offset: 0, bytes: Buffer.from('note') } };
    const run = (trial: Trial<null>) =>
      withDisk(trial.folder, async (disk) => {
        await answer((done) => disk.lock(done));
        const file = await answer<LogFile>((done) => disk.create('file', done));
        trial.beginFaults();
        const isNoted = await answer<boolean>((done) => file.writeDurably?.(write, done));
        const text = readFileSync(join(trial.folder, STORE, 'file'), 'utf8');
        if (isNoted !== (text === 'noterecord')) trial.fail(`the answer was ${isNoted}, and the file has ${JSON.stringify(text)}`);
      });
    const scenario = { stateOf: () => null, run };
    for (const short of (await Trial.run(scenario)).keys()) await Trial.run(scenario, (index) => (index === short ? 'short' : undefined));
  });

  test('an idle log notes each flush', async () => {
    await trySoundDisk(NOTES);
  });
});
