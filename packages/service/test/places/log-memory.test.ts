/** A server keeps the txns since its last snapshot in memory, so a small one saves sooner. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { inTemporaryFolder } from '../../../../checks/harness/bundle.ts';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { openCoordinator } from '../../src/index.js';

const MIB = 2 ** 20;

/** Writes a megabyte, and returns the number of snapshots in the directory. */
function snapshotsAfterWrites(place: 'file' | 'join', memoryBytes: number): Promise<number> {
  return inTemporaryFolder(async (dataDir) => {
    const listen = `127.0.0.1:${(await freePorts(1))[0]}`;
    const where = place === 'file' ? `file:${dataDir}` : { join: { name: 'shop', dataDir, listen, members: [listen], founders: 1 } };
    await using coordinator = await openCoordinator(where, { memoryBytes, logger: { info() {}, warn() {}, error() {} } });
    const value = await coordinator.value('v', z.string());
    for (const letter of 'abcdefghij') await value.set(letter.repeat(100_000));
    await coordinator.close();
    return readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('snapshot-')).length;
  });
}

test.each(['file', 'join'] as const)('the server of %s follows memoryBytes', async (place) => {
  expect(await snapshotsAfterWrites(place, 16 * MIB)).toBeGreaterThan(await snapshotsAfterWrites(place, 1_024 * MIB));
});
