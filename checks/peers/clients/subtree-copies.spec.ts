/** `export-tree` and `import-tree` at Apache's server, which tells no TTL. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@quorate/node';
import { CreateMode } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { outputOf } from '../../repository/releases/help.ts';
import { startOn } from './apache-server.ts';

async function apache(allowsTtls: boolean) {
  const home = mkdtempSync(join(tmpdir(), 'quorate-copies-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const server = await startOn(home, [`-Dzookeeper.extendedTypesEnabled=${allowsTtls}`]);
  onTestFinished(() => server.kill());
  const file = join(home, 'tree.json');
  return {
    address: server.address,
    exported: async (path: string) => JSON.parse(await outputOf('export-tree', server.address, path)),
    imported(path: string, fields: object) {
      writeFileSync(file, JSON.stringify({ format: 1, znodes: [{ path: '/' }], ...fields }));
      return outputOf('import-tree', server.address, path, file);
    },
  };
}

const LEASE = { lifetimes: [{ path: '/', ttlMs: 600_000 }] };

test('sequential numbers go on, and a server without TTLs hides none and takes none', async () => {
  const { address, exported, imported } = await apache(false);
  await imported('/orders', { sequences: [{ path: '/', next: 5_000 }] });
  await imported('/copy', await exported('/orders'));
  await using client = await connect(address);
  expect((await client.create('/copy/n-', '', { mode: CreateMode.PERSISTENT_SEQUENTIAL })).path).toBe('/copy/n-0000005000');
  await imported('/lease', LEASE);
  expect(await client.exists('/lease')).toBeUndefined();
});

test('the export of a server with TTLs says that it hides them', async () => {
  const { exported, imported } = await apache(true);
  await imported('/lease', LEASE);
  expect(await exported('/lease')).toMatchObject({ hidesTtls: true });
});
