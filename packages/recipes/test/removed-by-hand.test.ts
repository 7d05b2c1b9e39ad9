/**
 * Somebody deletes the znodes of clients that wait. They stand in line again, and nobody waits for
 * ever.
 */
import { CreateMode, ZooKeeperError } from '@quorate/protocol';
import type { Client } from 'quorate';
import { beforeEach, expect, it, vi } from 'vitest';
import { DoubleBarrier, LeaderLatch, LeaderSelector, Partitioner, PersistentNode, pause, Queue } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();
let clients: Client[];

beforeEach(async () => {
  clients = await place.settled(Promise.all([1, 2, 3, 4, 5].map(() => place.ensemble.connect())));
});

/** Deletes everything below a path, the youngest znode first. */
async function empty(path: string): Promise<void> {
  const { children } = await place.client.getChildren(path);
  for (const child of [...children].sort().reverse()) {
    await empty(`${path}/${child}`);
    await place.client.delete(`${path}/${child}`);
  }
}

async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isSo())) await place.client.sync();
}

async function untilStanding(path: string, count: number): Promise<void> {
  await until(async () => (await place.client.exists(path))?.numChildren === count);
}

it.each([
  ['latches', (client: Client, id: string) => new LeaderLatch(client, '/e', { id }).start()],
  [
    'selectors',
    (client: Client, id: string) =>
      new LeaderSelector(client, '/e', ({ signal }) => new Promise((end) => signal.addEventListener('abort', () => end())), { id }).start(),
  ],
])('%s stand again, and one leads', async (_name, make) => {
  const candidates: ReturnType<typeof make>[] = [];
  for (const id of ['a', 'b', 'c']) {
    candidates.push(make(clients[candidates.length] as Client, id));
    await place.settled(untilStanding('/e', candidates.length));
  }
  await place.settled(empty('/e'));
  await place.settled(untilStanding('/e', 3));
  expect((await place.settled((candidates[0] as LeaderLatch).participants())).sort()).toEqual(['a', 'b', 'c']);
  const leader = await place.settled((candidates[0] as LeaderLatch).leader());
  await place.settled((candidates['abc'.indexOf(leader as string)] as LeaderLatch).close());
  expect(await place.settled((candidates[0] as LeaderLatch).leader())).not.toBe(leader);
});

it('a latch says that it does not stand any more once its session has ended', async () => {
  const client = clients[0] as Client;
  const latch = new LeaderLatch(client, '/e').start();
  await place.settled(latch.leadership());
  place.ensemble.expireSession(client);
  await expect(place.settled(until(() => latch.term === undefined).then(() => latch.leadership()))).rejects.toMatchObject({
    code: 'SESSION_EXPIRED',
  });
  expect(latch.isStanding).toBe(false);
});

it.each([false, true])('three enter a double barrier of three, also if its directory is deleted: %s', async (isDeleted) => {
  const members = clients.map((client) => new DoubleBarrier(client, '/b', { members: 3 }));
  let entered = 0;
  const enter = (member: DoubleBarrier): Promise<void> =>
    member.enter({ timeoutMs: 3_000 }).then(
      () => void entered++,
      () => {},
    );
  const enterings = members.slice(0, 2).map(enter);
  await place.settled(untilStanding('/b', 2));
  await place.settled(empty('/b'));
  if (isDeleted) await place.settled(place.client.delete('/b').catch(() => {}));
  enterings.push(...members.slice(2).map(enter));
  await place.settled(Promise.all(enterings));
  expect(entered).toBe(3);
});

it('clients that wait for an item go on waiting', async () => {
  const queues = clients.map((client) => new Queue(client, '/q'));
  const takes = queues.slice(0, 3).map((queue) => queue.take());
  await place.settled(untilStanding('/q/takers', 3));
  await place.settled(empty('/q/takers'));
  for (const item of ['a', 'b', 'c']) await place.settled((queues[4] as Queue).put(item));
  expect((await place.settled(Promise.all(takes))).map((data) => String.fromCharCode(...data)).sort()).toEqual(['a', 'b', 'c']);
});

it('a member of a partitioner that waits for a partition goes on waiting', async () => {
  const stop = new AbortController();
  const owners: string[] = [];
  const blocker = await place.settled(blockPartition());
  const work = (): void => void owners.push('a');
  const run = new Partitioner(clients[0] as Client, '/p', { id: 'a', partitions: ['1'], work }).run({ signal: stop.signal });
  await place.settled(untilStanding('/p/partitions/1', 2));
  await place.settled(empty('/p/partitions/1'));
  await place.settled(until(() => owners.length === 1));
  stop.abort();
  await place.settled(run);
  expect(blocker).toContain('lock-');
});

/** Takes the lock of the partition for another member, and returns its path. */
async function blockPartition(): Promise<string> {
  for (const path of ['/p', '/p/partitions', '/p/partitions/1']) await place.client.create(path);
  return (await place.client.create('/p/partitions/1/lock-', '', { mode: CreateMode.EPHEMERAL_SEQUENTIAL })).path;
}

it('a persistent node comes back if it is removed just after its create, whose answer was lost', async () => {
  const [client] = clients as [Client];
  const [create, exists] = [client.create.bind(client), client.exists.bind(client)];
  const lost = new ZooKeeperError('CONNECTION_LOSS', 'the answer was lost');
  vi.spyOn(client, 'create').mockImplementationOnce((...args) => create(...args).then(() => Promise.reject(lost)));
  vi.spyOn(client, 'exists').mockImplementationOnce((...args) => exists(...args).finally(() => place.client.delete('/node')));
  const node = new PersistentNode(client, '/node', 'mine').start();
  await place.settled(node.created().then(() => pause(place.clock, 100)));
  expect(String((await place.settled(client.getData('/node'))).data)).toBe('mine');
});
