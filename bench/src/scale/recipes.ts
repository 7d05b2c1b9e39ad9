/** Workloads for each recipe. A row has one client, unless its name says otherwise. */
import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  AckQueue,
  Barrier,
  type Client,
  Counter,
  DelayQueue,
  Discovery,
  DoubleBarrier,
  divide,
  LeaderLatch,
  LeaderSelector,
  Lease,
  Lock,
  Membership,
  MultiLock,
  Partitioner,
  PersistentNode,
  PriorityQueue,
  Queue,
  ReadWriteLock,
  Semaphore,
  SharedValue,
  TwoPhaseCommit,
  VersionedConfig,
  Voting,
} from 'quorate';
import { atOnce, repeat, type Setup, take, type Workloads } from './workload.js';

export const recipeWorkloads: Workloads = {
  lines: { title: 'Callers that wait in one line', size: 150, run: lines },
  queues: { title: 'Items of a queue', size: 400, run: queues },
  values: { title: 'Changes of one value', size: 200, run: values },
  groups: { title: 'Members of a group', size: 300, run: groups },
  sessions: { title: 'Clients that use one recipe at once', size: 30, run: sessions },
};

const nothing = async (): Promise<void> => {};

async function lines({ client, size, measure }: Setup): Promise<void> {
  const [lock, both] = [new Lock(client, '/lock'), new ReadWriteLock(client, '/both')];
  const semaphore = new Semaphore(client, '/semaphore', { permits: 3 });
  const lease = new Lease(client, '/lease', { durationMs: 60_000 });
  const steps: Record<string, (i: number) => Promise<unknown>> = {
    Lock: () => lock.run(nothing),
    'Lock, an object each': () => new Lock(client, '/lock').run(nothing),
    'Lock, a name each': (i) => new Lock(client, `/locks/${i}`).run(nothing),
    'Lock, tryAcquire': async () => (await lock.tryAcquire())?.release(),
    'ReadWriteLock, a tenth writes': (i) => (i % 10 === 0 ? both.write : both.read).run(nothing),
    Semaphore: () => semaphore.run(nothing),
    Lease: () => lease.run(nothing),
    MultiLock: () => new MultiLock([new Lock(client, '/from'), new Lock(client, '/to')]).run(nothing),
    async LeaderLatch() {
      const latch = new LeaderLatch(client, '/latch').start();
      await latch.leadership();
      await latch.close();
    },
    async LeaderSelector() {
      const led = new AbortController();
      const selector = new LeaderSelector(client, '/selector', async () => led.abort()).start();
      await once(led.signal, 'abort');
      await selector.close();
    },
  };
  for (const [step, call] of Object.entries(steps)) await measure(step, () => atOnce(size, call));
  const barrier = new Barrier(client, '/barrier');
  await barrier.set();
  await measure('Barrier', () => Promise.all([atOnce(size, () => barrier.wait()), client.sync().then(() => barrier.remove())]));
}

async function queues({ client, size, measure }: Setup): Promise<void> {
  const [plain, acked] = [new Queue(client, '/plain'), new AckQueue(client, '/acked')];
  const [ranked, delayed] = [new PriorityQueue(client, '/ranked'), new DelayQueue(client, '/delayed')];
  const kinds: Record<string, { put: (i: number) => Promise<void>; take: () => Promise<unknown> }> = {
    Queue: { put: () => plain.put('item'), take: () => plain.take() },
    PriorityQueue: { put: (i) => ranked.put('item', { priority: (i * 7_919) % 100 }), take: () => ranked.take() },
    DelayQueue: { put: (i) => delayed.put('item', { delayMs: i % 7 }), take: () => delayed.take() },
    AckQueue: { put: () => acked.put('item'), take: async () => (await acked.take()).ack() },
  };
  for (const [kind, queue] of Object.entries(kinds)) {
    await measure(`${kind}, put at once`, () => atOnce(size, queue.put));
    await measure(`${kind}, take in a row`, () => repeat(size, queue.take, 1));
    await measure(`${kind}, takers that wait`, () => Promise.all([atOnce(size / 4, queue.take), repeat(size / 4, queue.put, 1)]));
  }
}

async function values({ client, size, measure }: Setup): Promise<void> {
  const counter = new Counter(client, '/counter');
  const shared = new SharedValue<number>(client, '/shared');
  const config = new VersionedConfig<number>(client, '/config');
  await measure('Counter', () => atOnce(size, () => counter.add(1)));
  await measure('Counter, an object each', () => atOnce(size / 2, () => new Counter(client, '/counter').add(1)));
  await measure('SharedValue, update', () => atOnce(size, () => shared.update((old = 0) => old + 1)));
  await measure('SharedValue, follow', () => atOnce(size, () => take(1, shared.follow())));
  await measure('VersionedConfig, publish', () => atOnce(size, (i) => config.publish(i)));
  await measure('VersionedConfig, history', () => repeat(10, () => config.history(), 1));
}

async function groups({ client, size, measure }: Setup): Promise<void> {
  const name = (i: number): string => `web-${(i * 7_919) % 1_000_003}`;
  const [group, discovery] = [new Membership(client, '/group'), new Discovery(client, '/services')];
  const members = await measure('Membership, join', () => atOnce(size, (i) => group.join(name(i))));
  const view = await measure('Membership, view', () => group.view());
  await measure('Membership, changes', () =>
    Promise.all([take(size, view.changes), repeat(size, async (i) => members[i]?.update('load'), 1)]),
  );
  const service = await discovery.view('mail');
  await measure('Discovery, register beside a view', () => repeat(size, (i) => discovery.register('mail', { id: name(i), data: i }), 1));
  await measure('Discovery, 1,000 calls of use', () => repeat(1_000, () => service.use(() => nextTurn()), 1));
  const nodes = await measure('PersistentNode', () =>
    atOnce(size, async (i) => {
      const node = new PersistentNode(client, `/nodes/${i}`).start();
      await node.created();
      return node;
    }),
  );
  await Promise.all(nodes.map((node) => node.close()));
  const partitions = Array.from({ length: size }, (_, i) => name(i));
  await measure('divide, among 10', async () => divide(partitions, partitions.slice(0, 10)));
  await measure('Partitioner, take and give up', () => ownAll(client, partitions));
  await Promise.all([view[Symbol.asyncDispose](), service[Symbol.asyncDispose]()]);
}

async function ownAll(client: Client, partitions: readonly string[]): Promise<void> {
  const all = new AbortController();
  let owned = 0;
  const work = async ({ signal }: { readonly signal: AbortSignal }): Promise<void> => {
    if (++owned === partitions.length) all.abort();
    if (!signal.aborted) await once(signal, 'abort');
  };
  await new Partitioner(client, '/partitions', { id: 'a', partitions, work }).run({ signal: all.signal }).catch((error) => {
    if (error !== all.signal.reason) throw error;
  });
}

async function sessions({ client, connect, size, measure }: Setup): Promise<void> {
  const clients = await measure('connect', () => atOnce(size, connect));
  const names = clients.map((_, i) => `member-${i}`);
  const each = (step: string, call: (own: Client, name: string) => Promise<unknown>) =>
    measure(`${step}, a client each`, () => atOnce(size, (i) => call(clients[i] as Client, names[i] as string)));
  await each('Lock', (own) => new Lock(own, '/lock').run(nothing));
  await each('Semaphore', (own) => new Semaphore(own, '/semaphore', { permits: 3 }).run(nothing));
  await each('Counter', (own) => new Counter(own, '/counter').add(1));
  await each('DoubleBarrier', async (own) => {
    const barrier = new DoubleBarrier(own, '/double', { members: size });
    await barrier.enter();
    await barrier.leave();
  });
  await new Voting(client, '/voting').open(names);
  // No choice can win before the last vote.
  await each('Voting', (own, name) => new Voting(own, '/voting').vote(name, names.indexOf(name) % 2 === 0 ? 'yes' : 'no'));
  await new TwoPhaseCommit(client, '/commit').propose(names, '');
  await each('TwoPhaseCommit', (own, name) => new TwoPhaseCommit(own, '/commit').vote(name, 'COMMIT'));
}
