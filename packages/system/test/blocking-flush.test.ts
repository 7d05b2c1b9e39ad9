/** Which disk calls may block the event loop. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { realClock, VirtualClock } from '@quorate/ports';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { BlockingBudget } from '../src/store/blocking-budget.js';
import { DiskThread } from '../src/store/disk-thread.js';
import { DiskThreads, diskThreads } from '../src/store/disk-threads.js';
import { FileDisk, type FileDiskOptions } from '../src/store/file-disk.js';
import type { OrderedFile } from '../src/store/ordered-file.js';

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  return { ...real, fdatasyncSync: vi.fn(real.fdatasyncSync), writeSync: vi.fn(real.writeSync) };
});

vi.mock('node:worker_threads', async (original) => {
  const real = await original<{ Worker: typeof Worker }>();
  function construct(...args: ConstructorParameters<typeof Worker>): Worker {
    return new real.Worker(...args);
  }
  return { ...real, Worker: vi.fn(construct) };
});

const run = vi.spyOn(diskThreads, 'run');

describe('DiskThreads', () => {
  const list = (threads: DiskThreads): Promise<unknown> => new Promise((resolve) => threads.run({ name: 'readdir', args: ['.'] }, resolve));

  test("warns and uses Node's pool if it may have no thread", async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    vi.mocked(Worker).mockImplementationOnce(function refuse() {
      throw new Error('forbidden');
    });
    const threads = new DiskThreads();
    expect([await list(threads), await list(threads)]).toEqual([null, null]);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('forbidden'));
  });

  test('ends an idle thread unless a disk keeps it, and starts another on demand', async () => {
    const threads = new DiskThreads();
    const free = threads.keepOne();
    const worker: Worker = vi.mocked(Worker).mock.results.at(-1)?.value;
    const terminate = vi.spyOn(worker, 'terminate');
    await list(threads);
    worker.emit('message', 'idle');
    expect(terminate).not.toHaveBeenCalled();
    free();
    worker.emit('message', 'idle');
    expect(terminate).toHaveBeenCalledOnce();
    expect(await list(threads)).toBeNull();
  });

  test.each([
    { stores: 1, started: 0 },
    { stores: 2, started: 1 },
  ])('starts $started more for a moving queue of $stores stores', async ({ stores, started }) => {
    const [threads, clock] = [new DiskThreads(), new VirtualClock()];
    using _timers = vi.spyOn(realClock, 'setTimer').mockImplementation((ms, task) => clock.setTimer(ms, task));
    for (let count = 0; count < stores; count++) onTestFinished(threads.keepOne());
    const calls = [list(threads), list(threads), list(threads)];
    await calls[0];
    using _slowDisk = vi.spyOn(DiskThread.prototype, 'isInCall', 'get').mockReturnValue(true);
    vi.mocked(Worker).mockClear();
    clock.advance(10);
    expect(Worker).toHaveBeenCalledTimes(started);
    await Promise.all(calls);
  });

  test('answers each call with its own bytes', async () => {
    const descriptor = fs.openSync(new URL(import.meta.url), 'r');
    onTestFinished(() => fs.closeSync(descriptor));
    const text = fs.readFileSync(descriptor);
    for (let n = 0; n < 200; n++) {
      const bytes = Buffer.alloc(1 + (n % 7));
      const call = { name: 'read', args: [descriptor, n], bytes } as const;
      const reply = await new Promise((resolve) => diskThreads.run(call, (error, count) => resolve(error ?? count)));
      expect([reply, bytes]).toEqual([bytes.length, text.subarray(n, n + bytes.length)]);
    }
  });
});

describe('BlockingBudget', () => {
  /** Makes calls of these durations, and returns the share of their time that was blocked. */
  function blockedShare(durationsMs: readonly number[]): number {
    const clock = new VirtualClock();
    const budget = new BlockingBudget(clock);
    let blockedMs = 0;
    for (const ms of durationsMs) {
      if (budget.allows) {
        budget.spend(() => clock.advance(ms));
        blockedMs += ms;
      } else clock.advance(ms);
    }
    return blockedMs / clock.now();
  }
  const calls = (count: number, ms: number): number[] => new Array<number>(count).fill(ms);

  test('tolerates one slow call among fast ones', () => {
    expect(blockedShare([...calls(100, 0.5), 20, ...calls(100, 0.5)])).toBe(1);
  });

  test('blocks for about a hundredth of the time on a slow disk', () => {
    expect(blockedShare(calls(10_000, 5))).toBeCloseTo(0.01, 2);
  });

  test('allows blocking again after a stall', () => {
    expect(blockedShare([100, ...calls(40_000, 0.5)])).toBeCloseTo(0.5, 2);
  });
});

describe('FileDisk', () => {
  const APPEND = { offset: 4, bytes: Buffer.from('record'), note: { offset: 0, bytes: Buffer.from('note') } };

  async function newFile(options: FileDiskOptions) {
    // The clock stands still, so that a busy machine cannot use up the budget.
    const now = vi.spyOn(realClock, 'now').mockReturnValue(0);
    const directory = fs.mkdtempSync(join(tmpdir(), 'quorate-blocking-'));
    const disk = FileDisk.open(directory, options);
    onTestFinished(async () => {
      now.mockRestore();
      disk.close();
      await disk.released;
      fs.rmSync(directory, { recursive: true });
    });
    await new Promise((resolve) => disk.lock(resolve));
    const file = (await new Promise<unknown>((resolve) => disk.create('a', resolve))) as OrderedFile;
    vi.clearAllMocks();
    return {
      disk,
      file,
      path: join(directory, 'a'),
      append: () => new Promise((resolve) => file.writeDurably(APPEND, resolve)),
      write: (length: number) => new Promise((resolve) => file.write(10, new Uint8Array(length), resolve)),
      flush: () => new Promise((resolve) => file.flush(resolve)),
    };
  }

  test.each([
    { options: {}, length: 100, inThreads: ['write', 'fdatasync'] },
    { options: { ownsLoop: true }, length: 100_000, inThreads: [] },
  ])('leaves $inThreads of $length bytes to threads with $options', async ({ options, length, inThreads }) => {
    const { write, flush } = await newFile(options);
    expect([await write(length), await flush()]).toEqual([undefined, undefined]);
    expect(run.mock.calls.map(([{ name }]) => name)).toEqual(inThreads);
    expect(fs.fdatasyncSync).toHaveBeenCalledTimes(inThreads.length === 0 ? 1 : 0);
  });

  test('writes a record and its note in one trip', async () => {
    const { append, path } = await newFile({});
    expect(await append()).toBe(true);
    expect(run).toHaveBeenCalledOnce();
    expect(fs.readFileSync(path, 'utf8')).toBe('noterecord');
  });

  test('writes no note into a backup that was copied over the file during the flush', async () => {
    const { append, path } = await newFile({ ownsLoop: true });
    vi.mocked(fs.fdatasyncSync).mockImplementationOnce(() => fs.writeFileSync(path, 'an old backup'));
    expect(String(await append())).toContain('a was removed or overwritten');
    expect(fs.readFileSync(path, 'utf8')).toBe('an old backup');
  });

  test.each(['write', 'flush'] as const)('fails a durable write with the error of a replaced %s', async (method) => {
    const { file, append } = await newFile({});
    const error = new Error('injected');
    Object.assign(file, { [method]: (...args: unknown[]) => setImmediate(args.at(-1) as (error: Error) => void, error) });
    expect(await append()).toBe(error);
  });

  test('does not count a note whose write was short', async () => {
    const { append } = await newFile({ ownsLoop: true });
    vi.mocked(fs.fdatasyncSync).mockImplementationOnce(() => void vi.mocked(fs.writeSync).mockReturnValueOnce(2));
    expect(await append()).toBe(false);
  });

  test('leaves a small append to a thread if its flush has much to do', async () => {
    const { write, append } = await newFile({ ownsLoop: true });
    for (const length of [2_000_000, 2_000_000]) await write(length);
    await append();
    await append();
    expect(run).toHaveBeenCalledOnce();
  });

  test('goes on if it has itself overwritten a sample that a thread was about to read', async () => {
    const { disk, file, write } = await newFile({});
    await write(1);
    run.mockImplementationOnce((call, done) => file.write(10, Uint8Array.of(7), () => diskThreads.run(call, done)));
    expect(await new Promise((resolve) => disk.create('b', resolve))).not.toBeInstanceOf(Error);
    expect(run.mock.calls.map(([{ name }]) => name)).toEqual(['write', 'open', 'write', 'open', 'open']);
  });

  test('writes and flushes in one turn of an event loop that it owns', async () => {
    const { file } = await newFile({ ownsLoop: true });
    const flushed = vi.fn();
    file.writeDurably(APPEND, flushed);
    await new Promise(setImmediate);
    expect(flushed).toHaveBeenCalledAfter(vi.mocked(fs.fdatasyncSync));
  });

  test('continues a short blocking write', async () => {
    const { write } = await newFile({ ownsLoop: true });
    vi.mocked(fs.writeSync).mockReturnValueOnce(30);
    await write(100);
    expect(fs.writeSync).toHaveBeenLastCalledWith(expect.any(Number), expect.any(Uint8Array), 0, 70, 40);
  });

  test('reports the error of a blocking flush', async () => {
    const { flush } = await newFile({ ownsLoop: true });
    vi.mocked(fs.fdatasyncSync).mockImplementationOnce(() => {
      throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    });
    expect(await flush()).toMatchObject({ code: 'NO_SPACE', file: 'a' });
  });
});
