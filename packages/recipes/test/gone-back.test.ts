/** The servers are put back to a copy of their data, and the session of a client survives. */
import { CreateMode } from '@quorate/protocol';
import { Client, type StandardSchema, SubtreeCache } from 'quorate';
import { expect, it, vi } from 'vitest';
import type { StoreCopy } from '../../../checks/harness/restorable-stores.ts';
import { AckQueue, Counter, DoubleBarrier, Lock, PersistentNode, pause, Queue, SharedValue, TwoPhaseCommit } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

/** The time in which a client reconnects and looks at what has changed, in milliseconds. */
const SETTLE_MS = 3_000;

const TEXT: StandardSchema<string, string> = {
  '~standard': { version: 1, vendor: 'test', validate: (value) => ({ value: String(value) }) },
};

const virtually = (test: (client: Client) => Promise<void>) => (): Promise<void> => place.settled(test(place.client));
const settle = (): Promise<void> => pause(place.clock, SETTLE_MS);
const failure = (promise: Promise<unknown>): Promise<unknown> => promise.catch((error) => error);
const textAt = async (client: Client, path: string): Promise<string> => String((await client.getData(path)).data);

/** Puts a copy back, and returns a new client. Its txn raises the zxid above the old clients'. */
async function putBack(copy: StoreCopy): Promise<Client> {
  await place.stores.putBack(place.ensemble, copy);
  return place.ensemble.connect();
}

/** Makes something happen just before the client's next multi. */
function beforeMulti(client: Client, happen: () => Promise<unknown>): void {
  const multi = client.multi.bind(client);
  vi.spyOn(client, 'multi').mockImplementationOnce((operations, options) => happen().then(() => multi(operations, options)));
}

it.each([1, 2, 3])('every addition counts after %i were lost, and the log says so', (lost) =>
  virtually(async () => {
    const warn = vi.fn();
    const counter = new Counter(await place.ensemble.connect({ logger: { info() {}, warn, error: warn } }), '/count');
    await counter.add(1);
    const copy = await place.stores.copy();
    for (let index = 0; index < lost; index++) await counter.add(1);
    const other = await putBack(copy);
    expect([await counter.add(10), await counter.add(10), await textAt(other, '/count')]).toEqual([11, 21, '21']);
    expect(warn).toHaveBeenCalledWith({ path: '/count' }, expect.stringMatching(/gone back/));
  })(),
);

it(
  'a put whose answer is lost with the store is made again',
  virtually(async (client) => {
    const queue = new Queue(client, '/queue');
    await queue.put('kept');
    const copy = await place.stores.copy();
    await queue.put('lost');
    const multi = client.multi.bind(client);
    vi.spyOn(client, 'multi').mockImplementationOnce(async (operations) => {
      const [answer] = await Promise.allSettled([multi(operations), putBack(copy)]);
      return answer.status === 'rejected' ? Promise.reject(answer.reason) : expect.unreachable();
    });
    await queue.put('new');
    expect([await queue.tryTake(), await queue.tryTake(), await queue.tryTake()].map(String)).toEqual(['kept', 'new', 'undefined']);
  }),
);

it.each<[string, (client: Client) => { update(change: (text: string | undefined) => Promise<string>): Promise<unknown> }]>([
  ['an update', (client) => new SharedValue<string>(client, '/value')],
  ['a typed update', (client) => client.value('/value', TEXT)],
])('%s does not overwrite another value of the same version', (_, open) =>
  virtually(async (client) => {
    const value = open(client);
    await value.update(async () => 'first');
    const copy = await place.stores.copy();
    await client.setData('/value', '"lost"');
    await value.update(async (text) => {
      if (text === 'lost') await (await putBack(copy)).setData('/value', '"other"');
      return `${text} and mine`;
    });
    expect(await textAt(client, '/value')).toBe('"other and mine"');
  })(),
);

it(
  'a take returns the item that it removes, although another had its name',
  virtually(async (client) => {
    const queue = new Queue(client, '/queue');
    await queue.put('first');
    await queue.take();
    const copy = await place.stores.copy();
    await new Queue(await place.ensemble.connect(), '/queue').put('lost');
    beforeMulti(client, async () => new Queue(await putBack(copy), '/queue').put('other'));
    expect(String(await queue.tryTake())).toBe('other');
  }),
);

it(
  'items that exist again are taken first',
  virtually(async (client) => {
    const queue = new Queue(client, '/queue');
    for (const item of 'abc') await queue.put(item);
    const copy = await place.stores.copy();
    await queue.take();
    await putBack(copy);
    expect(String(await queue.take())).toBe('a');
  }),
);

it(
  'a delivery whose claim is lost says so, and leaves the item with its name to the consumer of that',
  virtually(async (client) => {
    const queue = new AckQueue(client, '/queue');
    await queue.put('first');
    await (await queue.take()).ack();
    const copy = await place.stores.copy();
    await queue.put('lost');
    const lost = await queue.take();
    const theirs = new AckQueue(await putBack(copy), '/queue');
    await theirs.put('other');
    const other = await theirs.take();
    await settle();
    expect([lost.id, lost.signal.reason, await failure(lost.ack())]).toMatchObject([other.id, { code: 'LOST' }, { code: 'LOST' }]);
    await lost.release();
    await other.ack();
  }),
);

it(
  'a delivery whose claim is kept can be acknowledged',
  virtually(async (client) => {
    const queue = new AckQueue(client, '/queue');
    await queue.put('kept');
    const delivery = await queue.take();
    await putBack(await place.stores.copy());
    await settle();
    await delivery.ack();
    expect([delivery.signal.aborted, await queue.size()]).toEqual([false, 0]);
  }),
);

it(
  'a holder learns that its znode is gone',
  virtually(async (client) => {
    const copy = await place.stores.copy();
    const held = await new Lock(client, '/lock').acquire();
    await putBack(copy);
    await settle();
    expect(held.signal.reason).toMatchObject({ code: 'LOST' });
  }),
);

it.each([0, 1])('a lock that was released and exists again ends its session at once, after %i earlier reconnections', (restarts) =>
  virtually(async (client) => {
    if (restarts > 0) await putBack(await place.stores.copy());
    const held = await new Lock(client, '/lock').acquire();
    const copy = await place.stores.copy();
    await held.release();
    await client.sync();
    await new Lock(await putBack(copy), '/lock').acquire({ timeoutMs: SETTLE_MS });
    expect([client.state, client.disconnectReason?.message]).toEqual(['EXPIRED', expect.stringContaining(held.path)]);
  })(),
);

it(
  'a session goes on with an ephemeral that another client has made in it',
  virtually(async () => {
    const connector = place.ensemble.connector();
    let turn = 'owner';
    // Out of its turn, a client asks for a server that does not exist.
    const connectAs = (name: string, session?: Client['session']): Promise<Client> => {
      const connect: typeof connector.connect = (_, handler) => connector.connect(turn === name ? 0 : 1, handler);
      return Client.connect({ connector: { servers: 1, connect }, clock: place.clock, session });
    };
    const client = await connectAs('owner');
    const options = { mode: CreateMode.EPHEMERAL };
    await client.delete((await client.create('/mine', '', options)).path);
    turn = 'heir';
    await (await connectAs('heir', client.session)).create('/mine', '', options);
    turn = 'owner';
    for (let round = 0; round < 2; round++) {
      await client.create(`/later-${round}`, '', options);
      await putBack(await place.stores.copy());
      expect(await client.getEphemerals()).toContain('/mine');
    }
  }),
);

it(
  'loops, caches and a watch that catches up show the older state',
  virtually(async (client) => {
    await client.create('/tree/a', 'old', { parents: true });
    const copy = await place.stores.copy();
    await client.setData('/tree/a', 'lost');
    await client.create('/tree/b');
    const [data, names] = [client.watchData('/tree/a')[Symbol.asyncIterator](), client.watchChildren('/tree')[Symbol.asyncIterator]()];
    const events: string[] = [];
    await Promise.all([data.next(), names.next()]);
    await client.addWatch('/tree', { recursive: true, catchUp: true, watch: ({ type, path }) => events.push(`${type} ${path}`) });
    const cache = await SubtreeCache.open(client, '/tree');
    const seen: unknown[] = [];
    void data.next().then(({ value }) => seen.push(String(value?.data)));
    void names.next().then(({ value }) => seen.push(value?.children));
    await putBack(copy);
    await settle();
    expect(seen).toEqual(['old', ['a']]);
    expect([String(cache.get('/tree/a')?.data), cache.children('/tree')]).toEqual(['old', ['a']]);
    expect(events).toEqual(['NODE_DELETED /tree/b', 'NODE_DATA_CHANGED /tree/a']);
  }),
);

it(
  'a persistent node gets its newest data again',
  virtually(async (client) => {
    const node = new PersistentNode(client, '/node', 'old').start();
    await node.created();
    const copy = await place.stores.copy();
    await node.setData('new');
    const other = await putBack(copy);
    await settle();
    expect(await textAt(other, '/node')).toBe('new');
  }),
);

it(
  'a persistent node leaves the znode of another session alone',
  virtually(async (client) => {
    const earlier = await place.ensemble.connect();
    await earlier.create('/node', 'theirs', { mode: CreateMode.EPHEMERAL });
    const copy = await place.stores.copy();
    await earlier.close();
    const node = new PersistentNode(client, '/node', 'mine').start();
    await node.created();
    const [other] = await Promise.all([putBack(copy), node.setData('newer')]);
    await settle();
    expect([node.isThere, await textAt(other, '/node')]).toEqual([false, 'theirs']);
    await node.created();
    expect(await textAt(other, '/node')).toBe('newer');
  }),
);

it.each(['proposal', 'vote'])('a wait for an outcome rejects if the %s is lost, and proposing and voting again decides', (lost) =>
  virtually(async (client) => {
    const commit = new TwoPhaseCommit(client, '/commit');
    const propose = (): Promise<void> => commit.propose(['a', 'b'], '');
    if (lost === 'vote') await propose();
    const copy = await place.stores.copy();
    await propose();
    await commit.vote('a', 'COMMIT');
    const [error] = await Promise.all([failure(commit.outcome({ closeAfterMs: SETTLE_MS })), putBack(copy)]);
    expect(error).toMatchObject({ code: 'LOST', message: expect.stringMatching(/propose and vote again/) });
    await propose();
    for (const voter of 'ab') await commit.vote(voter, 'COMMIT');
    expect(await commit.outcome()).toBe('COMMIT');
  })(),
);

it(
  'the members of a round that is lost cannot leave together, and say so',
  virtually(async (client) => {
    const members = [client, await place.ensemble.connect()].map((each) => new DoubleBarrier(each, '/barrier', { members: 2 }));
    const copy = await place.stores.copy();
    await Promise.all(members.map((member) => member.enter()));
    await putBack(copy);
    expect(await Promise.all(members.map((member) => failure(member.leave())))).toMatchObject([{ code: 'LOST' }, { code: 'LOST' }]);
  }),
);
