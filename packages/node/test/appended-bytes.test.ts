/** The arrays that a store's appends pass to a file. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { type LogFile, realClock } from '@quorate/ports/internal';
import { makeZxid } from '@quorate/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { FileDisk } from '../src/store/file-disk.js';

/** The sizes of the txns. Each record ends in padding, where the one before it had data. */
const SIZES = [30_001, 20_001, 10_001];

/** Appends the txns one by one, on a disk whose new files go through `change`. */
async function appendAll(change: (file: LogFile) => void, isVolatile = false): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-appends-'));
  const disk = await FileDisk.open(folder);
  const create = disk.create.bind(disk);
  disk.create = (name, done) =>
    create(name, (file) => {
      if (!(file instanceof Error)) change(file);
      done(file);
    });
  const storage = new LogStorage({ disk, clock: realClock });
  onTestFinished(async () => {
    storage.close();
    await disk.released;
    rmSync(folder, { recursive: true });
  });
  await new Promise((resolve) => storage.recover(resolve));
  for (const [index, size] of SIZES.entries()) {
    const run = { zxid: makeZxid(1, index + 1), payloads: [new Uint8Array(size).fill(7)] };
    expect(await new Promise((resolve) => storage.append(run, resolve, isVolatile))).toBeUndefined();
  }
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
