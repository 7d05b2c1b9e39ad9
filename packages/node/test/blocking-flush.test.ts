/** Which disk calls may block the event loop. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { type DiskFile, realClock, VirtualClock } from '@quorate/ports';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { PeerSocket } from '../src/net/peers/peer-socket.js';
import { BlockingBudget } from '../src/store/blocking-budget.js';
import { FileDisk, type FileDiskOptions } from '../src/store/file-disk.js';

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  return { ...real, fdatasync: vi.fn(real.fdatasync), fdatasyncSync: vi.fn(real.fdatasyncSync), writeSync: vi.fn(real.writeSync) };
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
    const file = (await new Promise<unknown>((resolve) => disk.create('a', resolve))) as DiskFile;
    vi.clearAllMocks();
    return {
      disk,
      file,
      write: (length: number) => new Promise((resolve) => file.write(10, new Uint8Array(length), resolve)),
      flush: () => new Promise((resolve) => file.flush(resolve)),
    };
  }

  test.each([
    { options: {}, length: 100, blocking: 0 },
    { options: { blockingFlush: true }, length: 100, blocking: 1 },
    { options: { blockingFlush: true }, length: 100_000, blocking: 0 },
  ])('flushes $length bytes exactly once with $options', async ({ options, length, blocking }) => {
    const { write, flush } = await newFile(options);
    expect([await write(length), await flush()]).toEqual([undefined, undefined]);
    expect(fs.fdatasyncSync).toHaveBeenCalledTimes(blocking);
    expect(fs.fdatasync).toHaveBeenCalledTimes(1 - blocking);
  });

  test('does not block while the disk has other work', async () => {
    const { disk, flush } = await newFile({ blockingFlush: true });
    disk.flushDirectory(() => {});
    await flush();
    expect(fs.fdatasyncSync).not.toHaveBeenCalled();
  });

  test('sends what waits for a peer before it blocks, even if that came later', async () => {
    const { write } = await newFile({ blockingFlush: true });
    const socket = new PassThrough();
    const sent = vi.spyOn(socket, 'write');
    const peer = new PeerSocket();
    onTestFinished(() => peer.destroy());
    peer.carry(socket);
    const written = write(100);
    peer.send(new Uint8Array(1));
    await written;
    expect(sent).toHaveBeenCalledBefore(vi.mocked(fs.writeSync));
  });

  test('writes, flushes and tells a peer so in one turn of the event loop', async () => {
    const { file } = await newFile({ blockingFlush: true });
    const socket = new PassThrough();
    const peer = new PeerSocket();
    onTestFinished(() => peer.destroy());
    peer.carry(socket);
    const sent = vi.spyOn(socket, 'write');
    file.write(0, new Uint8Array(100), () => file.flush(() => realClock.defer(() => peer.send(new Uint8Array(1)))));
    await new Promise(setImmediate);
    expect(sent).toHaveBeenCalledAfter(vi.mocked(fs.fdatasyncSync));
  });

  test('continues a short blocking write', async () => {
    const { write } = await newFile({ blockingFlush: true });
    vi.mocked(fs.writeSync).mockReturnValueOnce(30);
    await write(100);
    expect(fs.writeSync).toHaveBeenLastCalledWith(expect.any(Number), expect.any(Uint8Array), 30, 70, 40);
  });

  test('reports the error of a blocking flush', async () => {
    const { flush } = await newFile({ blockingFlush: true });
    vi.mocked(fs.fdatasyncSync).mockImplementationOnce(() => {
      throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    });
    expect(await flush()).toMatchObject({ code: 'NO_SPACE', file: 'a' });
  });
});
