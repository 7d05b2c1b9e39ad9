/** Workloads that fill a server: znodes, sessions, watches and large values. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, CreateMode, type Ensemble } from 'quorate';
import { repeat, type Setup, type Workloads } from './workload.js';

export const serverWorkloads: Workloads = {
  znodes: { title: 'Znodes of 10 B, 100 to a parent', size: 50_000, isEmbedded: true, run: znodes },
  children: { title: 'Children of one znode', size: 10_000, isEmbedded: true, run: children },
  sessions: { title: 'Sessions with 10 ephemerals each', size: 500, isEmbedded: true, run: sessions },
  watches: { title: 'Watches of 1,000 sessions, each on its own path', size: 10_000, isEmbedded: true, run: watches },
  values: { title: 'Values of 1 MB in one znode', size: 50, isEmbedded: true, run: values },
  txn: { title: 'Znodes that one txn changes', size: 1_000, isEmbedded: true, run: largeTxns },
};

const SMALL = new Uint8Array(10);
const LONG_LIVED = { sessionTimeoutMs: 60_000 };

async function znodes({ client, size, measure }: Setup): Promise<void> {
  const createDirectory = (path: string) => client.multi([{ op: 'create', path }, ...creates(`${path}/n`, 99)]);
  await measure('create in multis of 100', () => repeat(size / 100, (i) => createDirectory(`/d${i}`), 1));
  await measure('setData, with snapshots', () => repeat(size, () => client.setData('/d0', SMALL)));
}

async function children({ ensemble, client, size, measure }: Setup): Promise<void> {
  await client.create('/list');
  await measure('create', () => repeat(size, (i) => client.create(`/list/n${i}`, SMALL)));
  await measure('list in pages', async () => {
    let count = 0;
    for await (const names of client.childrenPages('/list')) count += names.length;
    assert.equal(count, size);
  });
  await measure('list in one reply', async () => assert.equal((await client.getChildren('/list')).children.length, size));
  ensemble.crash(1);
  await measure('restart the server', () => restart(ensemble));
}

async function sessions({ ensemble, client, size, measure }: Setup): Promise<void> {
  await client.create('/owned');
  const owners: Client[] = [];
  const open = async (i: number, options: { sessionTimeoutMs: number }): Promise<void> => {
    const owner = await ensemble.connect(options);
    owners.push(owner);
    await owner.multi(creates(`/owned/${i}-`, 10, CreateMode.EPHEMERAL));
  };
  await measure('open', () => repeat(size, (i) => open(i, LONG_LIVED), 10));
  await measure('close at once', () => Promise.all(owners.splice(0).map((owner) => owner.close())));

  // The clients vanish while the server is down. So all sessions expire in the same tick.
  const sessionTimeoutMs = Math.max(2_000, size);
  await repeat(size, (i) => open(i, { sessionTimeoutMs }), 10);
  ensemble.crash(1);
  await Promise.allSettled(owners.splice(0).map((owner) => owner.close({ signal: AbortSignal.abort() })));
  await restart(ensemble);
  await sleep(sessionTimeoutMs - 500);
  await measure('expire at once', async () => {
    while ((await client.exists('/owned'))?.numChildren !== 0) await sleep(50);
  });
}

async function watches({ ensemble, client, size, measure }: Setup): Promise<void> {
  const watchers = await Promise.all(Array.from({ length: 1_000 }, () => ensemble.connect(LONG_LIVED)));
  let fired = 0;
  const watch = (): void => void fired++;
  await measure('set', () => repeat(size, (i) => (watchers[i % watchers.length] as Client).exists(`/n${i}`, { watch })));
  await measure('fire by a create', () => repeat(size, (i) => client.create(`/n${i}`)));
  await Promise.all(watchers.map((watcher) => watcher.sync('/')));
  assert.equal(fired, size);
}

async function values({ client, size, measure }: Setup): Promise<void> {
  const data = new Uint8Array(1_000_000).fill(1);
  await client.create('/large');
  await measure('setData', () => repeat(size, () => client.setData('/large', data), 1));
  await measure('getData', () => repeat(size, () => client.getData('/large'), 1));
}

async function largeTxns({ ensemble, size, measure }: Setup): Promise<void> {
  const ops = creates('/n', size, CreateMode.EPHEMERAL);
  // A single txn is too short to warm up the JIT compiler.
  await repeat(5, () => ensemble.connect().then((owner) => owner.multi(ops).then(() => owner.close())), 1);
  const owner = await ensemble.connect(LONG_LIVED);
  await measure('a multi of ephemeral creates', () => owner.multi(ops));
  await measure('the end of their session', () => owner.close());
}

function creates(prefix: string, length: number, mode: CreateMode = CreateMode.PERSISTENT) {
  return Array.from({ length }, (_, i) => ({ op: 'create', path: prefix + i, data: SMALL, mode }) as const);
}

async function restart(ensemble: Ensemble): Promise<void> {
  ensemble.restart(1);
  await ensemble.ready();
}
