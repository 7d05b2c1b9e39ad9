/** Calls that fail in the real disk threads, or in Node's pool. */
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { IS_LINUX } from '../../../checks/harness/system.ts';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { BlockingBudget } from '../src/store/blocking-budget.js';
import { DiskCalls } from '../src/store/disk-calls.js';
import { DiskThreads, diskThreads } from '../src/store/disk-threads.js';
import { type Callback, type CallName, callInPool, type FileCall } from '../src/store/file-call.js';
import { FileDisk, type FileDiskOptions } from '../src/store/file-disk.js';
import type { OrderedFile } from '../src/store/ordered-file.js';

const threads = new DiskThreads();
let directory: string;

beforeEach(() => {
  directory = fs.mkdtempSync(join(tmpdir(), 'quorate-failures-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
});
afterEach(() => void vi.restoreAllMocks());

const answer = (begin: (done: (result?: unknown) => void) => void): Promise<unknown> => new Promise(begin);

function open(path = join(directory, 'file')): number {
  const descriptor = fs.openSync(path, 'w+');
  onTestFinished(() => fs.closeSync(descriptor));
  return descriptor;
}

describe.each<[string, (call: FileCall, done: Callback<unknown>) => void]>([
  ['a thread', (call, done) => threads.run(call, done)],
  ['the pool', callInPool],
])('%s', (_, run) => {
  const outcome = (call: FileCall): Promise<unknown> => answer((done) => run(call, (error, result) => done(error ?? result)));

  // Linux takes writes to /dev/null, and refuses to flush it.
  test.runIf(IS_LINUX)('reports the error of each kind of flush', async () => {
    const descriptor = open('/dev/null');
    const write = { name: 'write', args: [descriptor, 0], bytes: Uint8Array.of(1) } as const;
    expect(await outcome(write)).toBe(1);
    expect(await outcome({ ...write, flushes: true })).toMatchObject({ code: 'EINVAL', syscall: 'fdatasync' });
    for (const name of ['fdatasync', 'fsync'] as const)
      expect(await outcome({ name, args: [descriptor] })).toMatchObject({ code: 'EINVAL' });
  });

  test.runIf(IS_LINUX)('reports the error of a write that was to be flushed', async () => {
    const call = { name: 'write', args: [open('/dev/full'), 0], bytes: Uint8Array.of(1), flushes: true } as const;
    expect(await outcome(call)).toMatchObject({ code: 'ENOSPC', syscall: 'write' });
  });

  test('writes nothing if a file lacks its sample', async () => {
    const descriptor = open();
    const call = {
      name: 'write',
      args: [descriptor, 0],
      bytes: Uint8Array.of(1),
      samples: [{ descriptor, offset: 0, bytes: Uint8Array.of(0) }],
    } as const;
    expect([await outcome(call), fs.fstatSync(descriptor).size]).toMatchObject([{ missing: 0 }, 0]);
  });
});

test('the call of a thread that dies fails', async () => {
  expectWarnings('no thread for its disk (out of memory)');
  const [own, call] = [new DiskThreads(), { name: 'fsync', args: [open()] } as const];
  const [worker] = await Promise.all([new Promise<Worker>((done) => process.once('worker', done)), answer((done) => own.run(call, done))]);
  const [onError] = worker.listeners('error');
  await worker.terminate();
  const [done, cause] = [vi.fn(), new Error('out of memory')];
  own.run(call, done);
  onError?.(cause);
  expect(done.mock.calls).toEqual([[cause]]);
});

test('a thread is not ended during a call, and its end closes no file', async () => {
  const [own, started] = [new DiskThreads(), once(process, 'worker')];
  const opened = await answer((done) => own.run({ name: 'open', args: [process.execPath, 'r'] }, (_, descriptor) => done(descriptor)));
  const [worker] = (await started) as [Worker];
  const measured = answer((done) => own.run({ name: 'fstat', args: [opened] }, done));
  worker.emit('message', 'idle');
  expect(await measured).toBeNull();
  worker.emit('message', 'idle');
  await once(worker, 'exit');
  expect(() => fs.closeSync(opened as number)).not.toThrow();
});

test.each([false, true])('a call reports its error, with ownsLoop %s', async (ownsLoop) => {
  const call = { name: 'fdatasync', args: [2 ** 30] } as const;
  expect(await answer((done) => new DiskCalls({ ownsLoop }).call(call, done, 1))).toMatchObject({ code: 'EBADF' });
});

test('an event loop that opens its own files closes them too, however slow the disk is', async () => {
  vi.spyOn(BlockingBudget.prototype, 'allows', 'get').mockReturnValue(false);
  const run = vi.spyOn(diskThreads, 'run');
  open();
  await new DiskCalls({ ownsLoop: true }).flush(join(directory, 'file'), 'r+');
  expect(run.mock.calls.map(([{ name }]) => name)).toEqual(['fsync']);
});

describe('a FileDisk', () => {
  function newDisk(options?: FileDiskOptions): FileDisk {
    const disk = FileDisk.open(directory, options);
    onTestFinished(() => {
      disk.close();
      return disk.released;
    });
    return disk;
  }

  /** Returns a file with one flushed byte. */
  async function newLog(options?: FileDiskOptions): Promise<{ disk: FileDisk; file: OrderedFile }> {
    const disk = newDisk(options);
    await answer((done) => disk.lock(done));
    const file = (await answer((done) => disk.create('log', done))) as OrderedFile;
    await answer((done) => file.write(0, Uint8Array.of(1), () => file.flush(done)));
    return { disk, file };
  }

  /** Gives the calls with a name a descriptor that is not open. */
  function breakCalls(name: CallName): void {
    vi.spyOn(diskThreads, 'run').mockImplementation((call, done) =>
      threads.run(call.name === name ? { ...call, args: [2 ** 30] } : call, done),
    );
  }

  test('flushes its parents before it gets data, and fails if they do', async () => {
    breakCalls('fsync');
    expect(await answer((done) => newDisk().lock(done))).toMatchObject({ code: 'IO' });
    expect(vi.mocked(diskThreads.run).mock.calls[0]?.[0].args).toContain(dirname(directory));
  });

  test('reports a failed flush of a file or of the directory', async () => {
    const { disk, file } = await newLog();
    breakCalls('fdatasync');
    expect(await answer((done) => file.flush(done))).toMatchObject({ code: 'IO' });
    breakCalls('fsync');
    expect(await answer((done) => disk.flushDirectory(done))).toMatchObject({ code: 'IO' });
  });

  test('writes every part of an append that takes several trips, but leaves its note to a call with checks of its own', async () => {
    const { file } = await newLog();
    const bytes = Buffer.alloc(2_500_000, 'pattern');
    const note = { offset: 0, bytes: Buffer.from('n') };
    expect(await answer((done) => file.writeDurably({ offset: 1, bytes, note }, done))).toBe(false);
    expect(fs.readFileSync(join(directory, 'log')).equals(Buffer.concat([Uint8Array.of(1), bytes]))).toBe(true);
  });

  test.each(['a durable write', 'a flush', 'a flush of the directory'])('fails %s that ends after the loss of its lock', async (kind) => {
    const { disk, file } = await newLog();
    // No look at the lock grows old, so only the flush's own look can find the loss.
    for (const clock of [performance, Date]) vi.spyOn(clock, 'now').mockReturnValue(0);
    const result = await answer((done) => {
      if (kind === 'a durable write') file.writeDurably({ offset: 1, bytes: Uint8Array.of(1) }, done);
      else if (kind === 'a flush') file.flush(done);
      else disk.flushDirectory(done);
      fs.unlinkSync(join(directory, 'lock-1'));
    });
    expect(String(result)).toContain('was deleted');
  });

  test('looks at its lock after a blocking flush too', async () => {
    const { file } = await newLog({ ownsLoop: true });
    for (const clock of [performance, Date]) vi.spyOn(clock, 'now').mockReturnValue(0);
    const result = await answer((done) =>
      file.write(1, Uint8Array.of(1), () => {
        file.flush(done);
        fs.unlinkSync(join(directory, 'lock-1'));
      }),
    );
    expect(String(result)).toContain('was deleted');
  });

  test('closes a file only after its calls, and lets go of its lock only after its files', async () => {
    const { disk, file } = await newLog();
    const run = vi.spyOn(diskThreads, 'run');
    const flushed = answer((done) => file.flush(done));
    file.close();
    expect(run.mock.calls.map(([{ name }]) => name)).toEqual(['fdatasync']);
    await flushed;
    await answer((done) => disk.open('log', done));
    disk.close();
    expect(fs.existsSync(join(directory, 'lock-1'))).toBe(true);
  });

  test('keeps its lock until a call has ended, and does not report that call after the close', async () => {
    const { disk, file } = await newLog();
    const [run, done] = [vi.spyOn(diskThreads, 'run'), vi.fn()];
    run.mockImplementationOnce(() => {});
    file.write(1, Uint8Array.of(1), done);
    disk.close();
    const isHeld = fs.existsSync(join(directory, 'lock-1'));
    run.mock.calls[0]?.[1](null, 1);
    await disk.released;
    expect([isHeld, done.mock.calls]).toEqual([true, []]);
  });
});
