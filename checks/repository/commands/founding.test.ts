/**
 * Tests the first start of `quorate serve` with a `zoo.cfg`: which data it refuses, imports, and
 * never overwrites.
 */
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { connect } from '@quorate/node';
import { Lock } from '@quorate/recipes';
import { expect, test } from 'vitest';
import { Trio } from './command.ts';

const APACHE = join(import.meta.dirname, '../../../packages/system/test/apache-3.8.0');

async function create(address: string, path: string): Promise<void> {
  const client = await connect(address);
  await client.create(path, 'kept');
  await client.close();
}

/** Returns the fencing token of a lock. */
async function tokenAt(address: string): Promise<number> {
  await using client = await connect(address);
  return await new Lock(client, '/lock').run(({ fencingToken }) => fencingToken);
}

/** Returns the data of a znode; undefined if it is not there. */
async function read(address: string, path: string): Promise<string | undefined> {
  const client = await connect(address, { canBeReadOnly: true });
  const found = await client.exists(path);
  const text = found && new TextDecoder().decode((await client.getData(path)).data);
  await client.close();
  return text;
}

test('--import takes over what Apache ZooKeeper has left in dataDir, once', async () => {
  await using trio = await Trio.make();
  cpSync(APACHE, trio.dataDir(1), { recursive: true });
  const refusing = trio.start(1, [], []);
  expect(await refusing.code).toBe(2);
  expect(refusing.text).toContain('has data of Apache ZooKeeper: take it over by quorate import, or by quorate serve --import');

  const importing = trio.start(1, ['--import'], []);
  await importing.says(/^imported 28 znodes and 1 sessions of Apache ZooKeeper; last txn 0x2d$/m);
  await importing.says(/serving as standalone/);
  await create(trio.clientAddress(1), '/later');
  await trio.stop(1);

  const again = trio.start(1, ['--import'], []);
  await again.says(/serving as standalone/);
  expect(again.text).not.toContain('imported');
  expect(await read(trio.clientAddress(1), '/later')).toBe('kept');
  expect(existsSync(join(trio.dataDir(1), 'version-2/snapshot.20'))).toBe(true);
});

test('--import takes the log from dataLogDir', async () => {
  const logs = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
  await using trio = await Trio.make(`dataLogDir=${logs}`);
  cpSync(APACHE, trio.dataDir(1), { recursive: true, filter: (path) => !basename(path).startsWith('log.') });
  cpSync(APACHE, logs, { recursive: true, filter: (path) => !basename(path).startsWith('snapshot.') });
  await trio.start(1, ['--import'], []).says(/^imported 28 znodes and 1 sessions of Apache ZooKeeper; last txn 0x2d$/m);
  rmSync(logs, { recursive: true });
});

test('--import does not serve an empty tree alone, unless it has --create', async () => {
  await using trio = await Trio.make('db.autocreate=true');
  const refusing = trio.start(1, ['--import'], []);
  await expect(refusing.says(/serving as/)).rejects.toThrow(/it is empty \(is it mounted\?\).*--create/);
  await trio.start(1, ['--import', '--create'], []).says(/serving as standalone/);
  await trio.stop(1);
  await trio.start(1, ['--import'], []).says(/serving as standalone/);
  await trio.stop(1);
  trio.empty(1);
  await trio.serve(['--import']);
});

test('a member continues alone only with --abandon-voters, and the others rejoin with empty directories', async () => {
  await using trio = await Trio.make();
  await trio.serve();
  // Only the server that answers a write is sure to have it.
  await create(trio.clientAddress(2), '/orders');
  await trio.stop(1, 2, 3);
  await Promise.all([1, 3].map((sid) => trio.start(sid).says(/serving as/)));
  const lostToken = await tokenAt(trio.clientAddress(1));
  await trio.stop(1, 3);

  const refusing = trio.start(2, [], [2]);
  expect(await refusing.code).toBe(1);
  expect(refusing.text).toMatch(
    /an ensemble with the voters 1, 2, 3, and its configuration names 2: .* by abandonVoters, or --abandon-voters$/m,
  );
  await trio.start(2, ['--abandon-voters'], [2]).says(/serving as standalone/);
  expect(await read(trio.clientAddress(2), '/orders')).toBe('kept');
  expect(await tokenAt(trio.clientAddress(2))).toBeGreaterThan(lostToken + 2 ** 32);
  await trio.stop(2);

  trio.start(1);
  const going = trio.start(2);
  await going.says(/^no leader: .*server 1 has a store of another ensemble$/m);
  await trio.stop(1);
  for (const sid of [1, 3]) trio.empty(sid);
  await Promise.all([going, trio.start(1), trio.start(3)].map((server) => server.says(/serving as/)));
  expect(await read(trio.clientAddress(3), '/orders')).toBe('kept');
});

test('--min-fencing-token raises the tokens, and the store keeps that', async () => {
  await using trio = await Trio.make();
  for (const args of [['--min-fencing-token', '3000000000000000'], []]) {
    await trio.start(1, args, []).says(/serving as standalone/);
    expect(await tokenAt(trio.clientAddress(1))).toBeGreaterThan(3e15);
    await trio.stop(1);
  }
  const refusing = trio.start(1, ['--min-fencing-token', '9000000000000000'], []);
  expect(await refusing.code).toBe(2);
});

test('with db.autocreate=false an empty directory founds an ensemble only if it has the file initialize', async () => {
  await using trio = await Trio.make('db.autocreate=false');
  const alone = trio.start(1, [], []);
  expect(await alone.code).toBe(1);
  expect(alone.text).toContain('cannot be served alone: it is empty');

  const waiting = [1, 2, 3].map((sid) => trio.start(sid));
  await Promise.all(waiting.map((server) => server.says(/^no leader: 3 of 3 voters have no vote yet: 1, 2, 3$/m)));
  await trio.stop(1, 2, 3);
  const initialize = [1, 2, 3].map((sid) => join(trio.dataDir(sid), 'initialize'));
  for (const file of initialize) writeFileSync(file, '');
  await trio.serve();
  expect(initialize.filter((file) => existsSync(file))).toEqual([]);
  await create(trio.clientAddress(1), '/orders');

  // A server that lost its disk needs no such file, because the others know the ensemble.
  await trio.stop(3);
  trio.empty(3);
  await trio.start(3).says(/serving as/);
  expect(await read(trio.clientAddress(3), '/orders')).toBe('kept');
});

test('two restarted in-memory servers found no new ensemble while the third still has the data', async () => {
  await using trio = await Trio.make('readonlymode.enabled=true');
  await trio.serve(['--memory']);
  await create(trio.clientAddress(3), '/orders');
  await trio.stop(1, 2);
  const restarted = [1, 2].map((sid) => trio.start(sid, ['--memory']));
  await Promise.all(restarted.map((server) => server.says(/^no leader: 2 of 3 voters have no vote yet: 1, 2$/m)));
  expect(await read(trio.clientAddress(3), '/orders')).toBe('kept');
  expect(restarted.map(({ text }) => /serving as/.test(text))).toEqual([false, false]);
});
