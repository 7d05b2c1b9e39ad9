/** File systems that report odd sizes, and the syncs of a new directory. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { realClock } from '@quorate/ports';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FileDisk } from '../src/store/file-disk.ts';
import { Volume } from '../src/store/volume.ts';

const system = vi.hoisted(() => ({ counts: undefined as object | undefined, synced: [] as string[] }));

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  const statfsSync = (path: string): object => system.counts ?? real.statfsSync(path);
  const paths = new Map<number, string>();
  const openSync = (path: string, flags: string): number => {
    const descriptor = real.openSync(path, flags);
    paths.set(descriptor, path);
    return descriptor;
  };
  return { ...real, statfsSync, openSync, fsyncSync: (descriptor: number) => void system.synced.push(paths.get(descriptor) as string) };
});

function newDirectory(): string {
  const directory = fs.mkdtempSync(join(tmpdir(), 'quorate-volume-'));
  onTestFinished(() => {
    system.counts = undefined;
    fs.rmSync(directory, { recursive: true });
  });
  return directory;
}

const freeBytesOf = (volume: Volume): number => volume.freeBytesOf(fs.statfsSync('.'));

test('a volume that reports no size is not full', () => {
  const volume = new Volume(newDirectory());
  system.counts = { bsize: 4_096, blocks: 0, bavail: 0 };
  expect([volume.space(), freeBytesOf(volume)]).toEqual([undefined, Number.POSITIVE_INFINITY]);
  system.counts = { bsize: 4_096, blocks: 10, bavail: 0 };
  expect([volume.space(), freeBytesOf(volume)]).toEqual([{ free: 0, total: 40_960 }, 0]);
});

test('blocks are counted in frsize', () => {
  const volume = new Volume(newDirectory());
  system.counts = { bsize: 1 << 20, frsize: 512, blocks: 10, bavail: 2 };
  expect([volume.space(), freeBytesOf(volume)]).toEqual([{ free: 1_024, total: 5_120 }, 1_024]);
});

test('a frsize that Node leaves out is asked of the system', () => {
  const directory = newDirectory();
  const { bsize } = fs.statfsSync(directory);
  system.counts = { bsize: bsize * 256, blocks: 10, bavail: 2 };
  expect(new Volume(directory).space()?.total).toBe(10 * bsize * (process.platform === 'linux' ? 1 : 256));
});

test('the parents of a new store are synced, whoever has created them', async () => {
  const root = newDirectory();
  const directory = join(root, 'coordination', 'store');
  fs.mkdirSync(directory, { recursive: true });
  // The mock sees only the calls of this thread. They stay here while the clock stands still.
  using _ = vi.spyOn(realClock, 'now').mockReturnValue(0);
  const disk = FileDisk.open(directory, { ownsLoop: true });
  onTestFinished(() => disk.close());
  expect(await new Promise((resolve) => disk.lock(resolve))).toBeUndefined();
  expect(system.synced).toEqual(expect.arrayContaining([dirname(directory), root, dirname(root)]));
});
