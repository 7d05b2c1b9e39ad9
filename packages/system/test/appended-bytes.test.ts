/** The arrays and calls that a store's appends and snapshots pass to its files. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { type LogFile, realClock } from '@quorate/ports/internal';
import { makeZxid } from '@quorate/protocol';
import type { StoredImage } from '@quorate/zab';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FileDisk } from '../src/store/file-disk.js';
import { OrderedFile } from '../src/store/ordered-file.js';

/** The sizes of the txns. Each record ends in padding, where the one before it had data. */
const SIZES = [30_001, 20_001, 10_001];

type Change = (file: LogFile) => void;

/** Opens a store on a disk whose new files go through `change`, or on a plain one. */
async function openStore(change?: Change, folder = mkdtempSync(join(tmpdir(), 'quorate-appends-'))) {
  const disk = await FileDisk.open(folder);
  const create = disk.create.bind(disk);
  if (change !== undefined)
    disk.create = (name, done) =>
      create(name, (file) => {
        if (!(file instanceof Error)) change(file);
        done(file);
      });
  const storage = new LogStorage({ disk, clock: realClock });
  onTestFinished(async () => {
    storage.close();
    await disk.released;
    rmSync(folder, { recursive: true, force: true });
  });
  return { storage, disk, folder, image: await new Promise((resolve) => storage.recover(resolve)) };
}

/** Appends the txns one by one. */
async function appendAll(change?: Change, isVolatile = false, sizes = SIZES, snapshotAt = -1) {
  const store = await openStore(change);
  const { storage } = store;
  store.disk.freeBytes = (done) => queueMicrotask(() => done(2 ** 40));
  for (const [index, size] of sizes.entries()) {
    const run = { zxid: makeZxid(1, index + 1), payloads: [new Uint8Array(size).fill(7)] };
    expect(await new Promise((resolve) => storage.append(run, resolve, isVolatile))).toBeUndefined();
    if (index === snapshotAt) await new Promise((resolve) => storage.saveSnapshot(run.zxid, [Uint8Array.of(1)], resolve));
  }
  return store;
}

test('appends share one array, and pad their records with zeros', async () => {
  const arrays = new Set<ArrayBufferLike>();
  const ends: number[][] = [];
  await appendAll((file) => {
    const original = file.writeDurably?.bind(file);
    const writeDurably: LogFile['writeDurably'] = (write, done) => {
      arrays.add(write.bytes.buffer);
      ends.push([...write.bytes.subarray(-4)]);
      original?.(write, done);
    };
    Object.assign(file, { writeDurably });
  });
  expect(ends).toEqual(SIZES.map(() => [7, 0, 0, 0]));
  expect(arrays.size).toBe(1);
});

test.each([false, true])('a `write` that a user has replaced gets exact copies (volatile: %s)', async (isVolatile) => {
  const records: Uint8Array[] = [];
  await appendAll((file) => {
    const write = file.write.bind(file);
    file.write = (offset, bytes, done) => {
      if (bytes.length > 10_000) records.push(bytes);
      write(offset, bytes, done);
    };
  }, isVolatile);
  expect(records.map(({ buffer, length }) => buffer.byteLength - length)).toEqual([0, 0, 0]);
});

test.each([
  ['a plain disk', undefined, true],
  ['a disk whose `create` a user has replaced', () => {}, false],
])('a start reads the large appends on %s', async (_, change, isSparse) => {
  const sizes = Array.from({ length: 60 }, (_, index) => 100_000 + index);
  using resize = vi.spyOn(OrderedFile.prototype, 'resize');
  const { storage, folder } = await appendAll(change, false, sizes, 29);
  storage.close();
  const { damage, runs } = (await openStore(undefined, folder)).image as StoredImage;
  // After a failure, the store would not try a second time.
  expect(Math.min(resize.mock.calls.length, 2)).toBe(isSparse ? 2 : 0);
  expect([damage, runs.flatMap(({ payloads }) => payloads.map(({ length }) => length))]).toEqual([undefined, sizes.slice(30)]);
});

/** The pieces of a snapshot that needs many writes and reads. */
const PIECES = Array.from({ length: 20 }, (_, index) => new Uint8Array(100_000).fill(index + 1));

/** Saves that snapshot, and verifies it after a restart. */
async function saveSnapshot(change?: Change): Promise<void> {
  const { storage, folder } = await appendAll(change, false, [1]);
  expect(await new Promise((resolve) => storage.saveSnapshot(makeZxid(1, 1), PIECES, resolve))).toBeUndefined();
  storage.close();
  const { snapshot } = (await openStore(undefined, folder)).image as StoredImage;
  expect(Buffer.concat(snapshot?.pieces ?? []).equals(Buffer.concat(PIECES))).toBe(true);
}

test('a snapshot is written from one array, and read back into two', async () => {
  using write = vi.spyOn(OrderedFile.prototype, 'write');
  using readInto = vi.spyOn(OrderedFile.prototype, 'readInto');
  await saveSnapshot();
  const arraysOf = (calls: readonly (readonly [number, Uint8Array, unknown])[]): number =>
    new Set(calls.filter(([, { length }]) => length > 30_000).map(([, { buffer }]) => buffer)).size;
  expect([arraysOf(write.mock.calls), arraysOf(readInto.mock.calls)]).toEqual([1, 2]);
});

test('a `write` that a user has replaced may keep the arrays of a snapshot', async () => {
  const kept: (readonly [given: Uint8Array, copy: Buffer])[] = [];
  await saveSnapshot((file) => {
    const write = file.write.bind(file);
    file.write = (offset, bytes, done) => {
      if (bytes.length > 30_000) kept.push([bytes, Buffer.from(bytes)]);
      write(offset, bytes, done);
    };
  });
  expect(kept.length).toBeGreaterThan(PIECES.length);
  expect(kept.every(([given, copy]) => copy.equals(given) && given.buffer.byteLength === given.length)).toBe(true);
});

test('a `read` that a user has replaced sees how a snapshot is read back', async () => {
  using readInto = vi.spyOn(OrderedFile.prototype, 'readInto');
  const { open } = FileDisk.prototype;
  using _ = vi.spyOn(FileDisk.prototype, 'open').mockImplementation(function (this: FileDisk, name, done) {
    open.call(this, name, (file) => done(file instanceof Error ? file : Object.assign(file, { read: file.read.bind(file) })));
  });
  await saveSnapshot();
  expect(readInto).not.toHaveBeenCalled();
});
