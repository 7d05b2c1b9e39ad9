/** File systems that report odd sizes, and the syncs of a new directory. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FileDisk } from '../src/store/file-disk.ts';
import { Volume } from '../src/store/volume.ts';

const system = vi.hoisted(() => ({ counts: undefined as object | undefined, synced: [] as string[] }));

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  const statfsSync = (path: string): object => system.counts ?? real.statfsSync(path);
  return {
    ...real,
    statfsSync,
    statfs: (path: string, done: (error: null, counts: object) => void) => setImmediate(done, null, statfsSync(path)),
  };
});

vi.mock('node:fs/promises', async (original) => {
  const real = await original<typeof fs.promises>();
  const open = async (path: string, flags: string) => {
    const handle = await real.open(path, flags);
    const sync = handle.sync.bind(handle);
    return Object.assign(handle, { sync: () => sync().then(() => void system.synced.push(path)) });
  };
  return { ...real, open };
});

function newDirectory(): string {
  const directory = fs.mkdtempSync(join(tmpdir(), 'quorate-volume-'));
  onTestFinished(() => {
    system.counts = undefined;
    fs.rmSync(directory, { recursive: true });
  });
  return directory;
}

const freeBytesOf = (volume: Volume): Promise<number> => new Promise((resolve) => volume.freeBytes(resolve));

test('a volume that reports no size is not full', async () => {
  const volume = new Volume(newDirectory());
  system.counts = { bsize: 4_096, blocks: 0, bavail: 0 };
  expect([volume.space(), await freeBytesOf(volume)]).toEqual([undefined, Number.POSITIVE_INFINITY]);
  system.counts = { bsize: 4_096, blocks: 10, bavail: 0 };
  expect([volume.space(), await freeBytesOf(volume)]).toEqual([{ free: 0, total: 40_960 }, 0]);
});

test('blocks are counted in frsize', async () => {
  const volume = new Volume(newDirectory());
  system.counts = { bsize: 1 << 20, frsize: 512, blocks: 10, bavail: 2 };
  expect([volume.space(), await freeBytesOf(volume)]).toEqual([{ free: 1_024, total: 5_120 }, 1_024]);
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
  const disk = FileDisk.open(directory);
  onTestFinished(() => disk.close());
  expect(await new Promise((resolve) => disk.lock(resolve))).toBeUndefined();
  expect(system.synced).toEqual(expect.arrayContaining([dirname(directory), root, dirname(root)]));
});
