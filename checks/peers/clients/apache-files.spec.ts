/**
 * Imports the files of Apache ZooKeeper 3.8.0 and exports them again. The data, ACL and Stat of
 * every znode must survive. Needs Debian's `zookeeper` and Java.
 */
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, examineDataDirectory, exportApache, importApache } from '@quorate/node';
import { CreateMode } from '@quorate/protocol';
import { afterAll, expect, test } from 'vitest';
import { startApache } from '../../harness/apache.ts';
import { until } from '../../harness/until.ts';
import { contentOf, fill } from './apache-content.ts';
import { startOn } from './apache-server.ts';

const root = await mkdtemp(join(tmpdir(), 'quorate-apache-files-'));
afterAll(() => rm(root, { recursive: true }));

/** Takes snapshots so often that they overlap with txns. */
const OFTEN = ['-Dzookeeper.snapCount=20'];
/**
 * Apache notes a digest after it has applied a txn (`DataTree.processTxn`). So a snapshot can have
 * a part of the txn after its digest. Then that digest differs, and so may the log's for the same
 * zxid. The import itself requires the last digest to agree.
 */
const FUZZY_DIGESTS_MAX = 2;
const SESSION_TIMEOUT_MS = 40_000;

async function folder(name: string): Promise<string> {
  const path = join(root, name);
  await mkdir(path);
  return path;
}

const open = (connectString: string) => connect(connectString, { sessionTimeoutMs: SESSION_TIMEOUT_MS });

test('Apache serves the same tree after an import and an export', {
  timeout: 180_000,
}, async () => {
  const [theirs, store, written] = [await folder('theirs'), await folder('store'), join(root, 'written')];
  const first = await startOn(theirs, OFTEN);
  const client = await open(first.address);
  await fill(client);
  const before = await contentOf(client);
  // Kill the server first, so that the session and its ephemeral survive.
  await first.kill();
  await client.close({ signal: AbortSignal.timeout(100) }).catch(() => {});

  const imported = await importApache({ directory: theirs, dataDir: store, ensembleId: 'test' });
  expect(imported.digests.compared).toBeGreaterThan(0);
  expect(imported.digests.compared - imported.digests.agreed).toBeLessThanOrEqual(FUZZY_DIGESTS_MAX);
  const exported = await exportApache({ dataDir: store, directory: written });
  expect(exported).toMatchObject({ lastZxid: imported.lastZxid, znodes: imported.znodes, sessions: imported.sessions });

  const second = await startOn(written, OFTEN);
  const again = await open(second.address);
  expect(before.size).toBeGreaterThan(25);
  expect([...(await contentOf(again))]).toEqual([...before]);

  // Apache can write to the exported directory, and the result can be imported again.
  for (let i = 0; i < 40; i++) await again.create('/more-', `${i}`, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
  await again.close();
  await second.kill();
  const snapshots = (await readdir(join(written, 'version-2'))).filter((name) => name.startsWith('snapshot'));
  expect(snapshots.length).toBeGreaterThan(1);
  const back = await importApache({ directory: written, dataDir: await folder('back'), ensembleId: 'test' });
  expect(back.znodes).toBe(imported.znodes + 40);
  expect(back.digests.compared - back.digests.agreed).toBeLessThanOrEqual(FUZZY_DIGESTS_MAX);
  // The kill may have interrupted a snapshot, which Apache writes in a thread of its own.
  expect(back.spared.length).toBeLessThanOrEqual(1);
  for (const { file } of back.spared) await rm(file);
  expect(await examineDataDirectory({ directory: written })).toMatchObject({ verdict: 'OK', state: { lastZxid: back.lastZxid } });
});

test('an import from an Apache ensemble keeps its epochs', { timeout: 180_000 }, async () => {
  const apache = await startApache(3, root);
  const written = join(root, 'from-ensemble');
  try {
    const client = await open(`127.0.0.1:${apache.ports[0]}`);
    await fill(client);
    const before = await contentOf(client);
    await client.close();
    // The leader's log may lag, because the two followers are a quorum.
    await until('the leader has logged the end of the session', async () => {
      const { state } = await examineDataDirectory({ directory: apache.logFolder });
      return state?.sessions === 0;
    });
    const store = await folder('of-ensemble');
    const imported = await importApache({ directory: apache.logFolder, dataDir: store, ensembleId: 'test' });
    expect(imported).toMatchObject({ acceptedEpoch: 1, currentEpoch: 1, sessions: 0 });
    expect(imported.digests.compared).toBeGreaterThan(30);
    expect(imported.digests.agreed).toBe(imported.digests.compared);
    await exportApache({ dataDir: store, directory: written });
    const alone = await startOn(written);
    const again = await open(alone.address);
    // The ephemeral was deleted with its session. An import drops the old ensemble's membership.
    const [expected, found] = [before, await contentOf(again)].map((all) =>
      [...all].filter(([path]) => !['/session', '/', '/zookeeper/config'].includes(path)),
    );
    expect(found).toEqual(expected);
    await again.close();
    await alone.kill();
  } finally {
    await apache.close();
  }
});
