import fs, { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Inspection, inspect } from '@quorate/log';
import { Client, inProcessConnector } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startServer } from '../src/index.js';
import { PinnedDisk } from '../src/store/pinned-disk.js';
import { databaseOf } from '../src/store/stored-database.js';

const SEGMENT = 'segment-0000000001';

/** Inspects a store, and calls `write` after some reads. Returns undefined if there were fewer. */
async function inspectWhile(directory: string, reads: number, write: () => void): Promise<Inspection | Error | undefined> {
  const disk = new PinnedDisk(directory, true);
  const real = fs.readSync as (...args: unknown[]) => number;
  let left = reads;
  const spy = vi.spyOn(fs, 'readSync').mockImplementation((...args: unknown[]) => {
    if (left-- === 0) write();
    return real(...args);
  });
  syncBuiltinESMExports();
  const result = await new Promise<Inspection | Error>((resolve) => inspect(disk, resolve));
  spy.mockRestore();
  syncBuiltinESMExports();
  disk.close();
  return left < 0 ? result : undefined;
}

test('a segment that grows between any two reads shows no damage, and all that it had before', async () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-pinned-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [dataDir, copy] = [join(root, 'data'), join(root, 'copy')];
  {
    await using server = await startServer({ dataDir, autocreate: true, client: false });
    await using client = await Client.connect({ connector: inProcessConnector(() => server) });
    await client.create('/before');
    cpSync(dataDir, copy, { recursive: true, filter: (path) => !path.includes('lock-') });
    for (let n = 0; n < 20; n++) await client.setData('/before', new Uint8Array(30_000).fill(1));
  }
  const [early, late] = [readFileSync(join(copy, SEGMENT)), readFileSync(join(dataDir, SEGMENT))];
  let reads = 0;
  for (; ; reads++) {
    writeFileSync(join(copy, SEGMENT), early);
    const inspection = await inspectWhile(copy, reads, () => writeFileSync(join(copy, SEGMENT), late));
    if (inspection === undefined) break;
    expect(inspection).toHaveProperty('damage', undefined);
    expect(databaseOf((inspection as Inspection).image).tree.find('/before')).toBeDefined();
  }
  expect(reads).toBeGreaterThan(2);
});
