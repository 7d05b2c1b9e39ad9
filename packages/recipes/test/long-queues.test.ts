/** Queues with many items, many takers, or many puts at once. */
import type { Client } from '@quorate/client';
import { CreateMode, type Stat, ZooKeeperError } from '@quorate/protocol';
import { describe, expect, it, vi } from 'vitest';
import { AckQueue, DelayQueue, PriorityQueue, pause, Queue } from '../src/index.js';
import { WATCHED_MIN } from '../src/queues/arrivals.js';
import { Traffic } from './traffic.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

const virtually = (test: (client: Client) => Promise<void>) => (): Promise<void> => place.settled(test(place.client));
const times = <T>(count: number, call: (index: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, (_, index) => call(index)));
const isWatched = (client: Client): Promise<boolean> => client.checkWatches('/q/items');

/** Adds items whose data are their numbers. It is quicker than `put`. */
async function fill(count: number, rank?: number): Promise<void> {
  if ((await place.client.exists('/q/items')) === undefined) await place.client.create('/q/items', '', { parents: true });
  const path = `/q/items/item${rank === undefined ? '' : String(rank).padStart(15, '0')}-`;
  const mode = CreateMode.PERSISTENT_SEQUENTIAL;
  await place.client.multi(Array.from({ length: count }, (_, index) => ({ op: 'create', path, data: String(index), mode })));
}

async function takeText(queue: Queue | AckQueue | PriorityQueue | DelayQueue): Promise<string> {
  const taken = await queue.take();
  if (taken instanceof Uint8Array) return String(taken);
  await taken.ack();
  return String(taken.data);
}

describe.each([Queue, AckQueue, PriorityQueue, DelayQueue])('%o', (Kind) => {
  it(
    'lists a long backlog once for the takes of all objects',
    virtually(async () => {
      await fill(2_000);
      const traffic = new Traffic(place);
      const client = await traffic.connect();
      for (let index = 0; index < 120; index++) expect(await takeText(new Kind(client, '/q'))).toBe(String(index));
      expect(traffic.names).toBe(2_000);
    }),
  );

  it(
    'serves many takers that wait with a few listings',
    virtually(async () => {
      const traffic = new Traffic(place);
      const client = await traffic.connect();
      const takes = times(100, () => takeText(new Kind(client, '/q')));
      await pause(place.clock, 10);
      await fill(100);
      expect(new Set(await takes).size).toBe(100);
      expect(traffic.names).toBeLessThan(1_000);
    }),
  );

  it(
    'begins with the first item after its directory was made anew',
    virtually(async (client) => {
      await fill(3);
      await takeText(new Kind(client, '/q'));
      for (const name of (await client.getChildren('/q/items')).children) await client.delete(`/q/items/${name}`);
      await client.delete('/q/items');
      await fill(3);
      expect(await takeText(new Kind(client, '/q'))).toBe('0');
    }),
  );
});

it.each([
  [20, 0],
  [600, 1],
])('a taker that others have passed by %i items lists again %i times', (passed, listings) =>
  virtually(async () => {
    await fill(2_000);
    const traffic = new Traffic(place);
    const queue = new Queue(await traffic.connect(), '/q');
    await queue.take();
    const { children } = await place.client.getChildren('/q/items');
    const taken = children.toSorted().slice(0, passed);
    await place.client.multi(taken.map((name) => ({ op: 'delete', path: `/q/items/${name}` })));
    traffic.names = 0;
    traffic.requests = 0;
    expect(await takeText(queue)).toBe(String(passed + 1));
    expect(traffic.names).toBe(listings * (1_999 - passed));
    expect(traffic.requests).toBeLessThan(150);
  })(),
);

it(
  'takers that others have passed share a search of a few round trips for the first item that is left',
  virtually(async (other) => {
    await fill(4_200);
    const client = await place.ensemble.connect();
    const queue = new Queue(client, '/q');
    await queue.take();
    const { children } = await other.getChildren('/q/items');
    const taken = children.toSorted().slice(0, 220);
    await other.multi(taken.map((name) => ({ op: 'delete', path: `/q/items/${name}` })));
    const exists = client.exists.bind(client);
    const sentAtMs: number[] = [];
    vi.spyOn(client, 'exists').mockImplementation((...args) => {
      sentAtMs.push(place.clock.now());
      return pause(place.clock, 10).then(() => exists(...args));
    });
    expect(await times(20, () => takeText(queue))).toEqual(Array.from({ length: 20 }, (_, index) => String(221 + index)));
    expect([sentAtMs.length, new Set(sentAtMs).size]).toEqual([16 + 32 + 64 + 128, 4]);
  }),
);

it.each([200, 2_000])('an item that is given back comes again within 100 takes, among %i', (count) =>
  virtually(async (client) => {
    await fill(count);
    const theirs = await new AckQueue(await place.ensemble.connect(), '/q').take();
    const queue = new AckQueue(client, '/q');
    const [mine, kept] = [await queue.take(), await queue.take()];
    await Promise.all([theirs.release(), mine.release()]);
    const got: string[] = [];
    for (let index = 0; index < 101; index++) got.push(await takeText(queue));
    expect(got.slice(-4)).toEqual(['100', '0', '1', '101']);
    await kept.ack();
  })(),
);

it.each([200, 2_000])('takes at the same time keep their order while returns are noticed, among %i', (count) =>
  virtually(async (client) => {
    await fill(count);
    const queue = new AckQueue(client, '/q');
    await times(100, () => takeText(queue));
    expect(await times(3, () => takeText(queue))).toEqual(['100', '101', '102']);
  })(),
);

it.each([
  [64, 0],
  [65, 1],
])('a new object of the first of %i queues lists again %i times', (queues, listings) =>
  virtually(async () => {
    await fill(3);
    const traffic = new Traffic(place);
    const client = await traffic.connect();
    await new Queue(client, '/q').take();
    for (let index = 1; index < queues; index++) new Queue(client, `/other-${index}`);
    await new Queue(client, '/q').take();
    expect(traffic.names).toBe(3 + 2 * listings);
  })(),
);

describe('a client that reads further long queues', () => {
  /** Lets a client list a queue whose Stat claims this many items. */
  async function listOther(client: Client, path: string, numChildren: number): Promise<void> {
    await new Queue(client, path).put('item');
    const found = await client.getChildren(`${path}/items`);
    vi.spyOn(client, 'getChildren').mockResolvedValueOnce({ ...found, stat: { ...found.stat, numChildren } });
    await new Queue(client, path).take();
  }

  describe.each([Queue, PriorityQueue])('%o', (Kind) => {
    it.each([
      [100_000, false],
      [100_001, true],
    ])('with %i items in its earlier lists keeps only the front of the oldest: %s', (items, isCut) =>
      virtually(async () => {
        await fill(WATCHED_MIN, 5);
        const traffic = new Traffic(place);
        const client = await traffic.connect();
        const queue = new Kind(client, '/q');
        await takeText(queue);
        await listOther(client, '/second', items - WATCHED_MIN);
        await listOther(client, '/short', 100);
        expect(await isWatched(client)).toBe(Kind === PriorityQueue);
        await listOther(client, '/third', 101);
        expect(await isWatched(client)).toBe(Kind === PriorityQueue && !isCut);
        traffic.names = 0;
        for (let index = 1; index < 100; index++) expect(await takeText(queue)).toBe(String(index));
        expect(traffic.names).toBe(0);
        expect([await takeText(queue), await takeText(queue)]).toEqual(['100', '101']);
        expect(traffic.names).toBe(isCut ? WATCHED_MIN - 101 : 0);
      })(),
    );
  });

  it(
    'adds no item behind the front that it has kept',
    virtually(async (client) => {
      await fill(WATCHED_MIN, 5);
      const addWatch = vi.spyOn(client, 'addWatch');
      const queue = new PriorityQueue(client, '/q');
      await queue.take();
      // Events arrive until the servers have removed the watch.
      vi.spyOn(await addWatch.mock.results[0]?.value, 'remove').mockResolvedValue(undefined);
      await listOther(client, '/second', 100_000);
      await listOther(client, '/third', 101);
      await queue.put('last', { priority: 9 });
      for (let index = 1; index < 103; index++) expect(await takeText(queue)).toBe(String(index));
    }),
  );
});

describe('a queue with ranks', () => {
  it.each([
    [WATCHED_MIN - 1, false],
    [WATCHED_MIN, true],
  ])('of %i items gives a new urgent item first, and is watched: %s', (count, isLong) =>
    virtually(async (other) => {
      await fill(count, 5);
      const traffic = new Traffic(place);
      const client = await traffic.connect();
      const queue = new PriorityQueue(client, '/q');
      expect([await takeText(queue), await isWatched(client)]).toEqual(['0', isLong]);
      await new PriorityQueue(other, '/q').put('urgent', { priority: 1 });
      expect([await takeText(queue), await takeText(queue)]).toEqual(['urgent', '1']);
      expect(traffic.names).toBe(isLong ? count : 2 * count);
      await queue[Symbol.asyncDispose]();
      expect(await isWatched(client)).toBe(false);
    })(),
  );

  it.each(['refused', 'silent'])('gives a new urgent item first if its watch is %s', (how) =>
    virtually(async (client) => {
      await fill(WATCHED_MIN + 10, 5);
      const addWatch = client.addWatch.bind(client);
      vi.spyOn(client, 'addWatch').mockImplementation((path) =>
        how === 'silent' ? addWatch(path) : Promise.reject(new ZooKeeperError('UNIMPLEMENTED', 'too old')),
      );
      const queue = new PriorityQueue(client, '/q');
      await queue.take();
      await queue.put('urgent', { priority: 1 });
      expect(await takeText(queue)).toBe('urgent');
      expect(client.addWatch).toHaveBeenCalledOnce();
    })(),
  );

  it(
    'gives a new urgent item first if the counter of its directory has stopped',
    virtually(async (client) => {
      await fill(3, 5);
      const stopped = (stat: Stat): Stat => ({ ...stat, cversion: (2 * (2 ** 31 - 1) - stat.numChildren) | 0 });
      const [exists, getChildren] = [client.exists.bind(client), client.getChildren.bind(client)];
      vi.spyOn(client, 'exists').mockImplementation((...args) => exists(...args).then((stat) => stat && stopped(stat)));
      vi.spyOn(client, 'getChildren').mockImplementation((...args) =>
        getChildren(...args).then((found) => ({ ...found, stat: stopped(found.stat) })),
      );
      const queue = new PriorityQueue(client, '/q');
      await queue.take();
      await queue.put('urgent', { priority: 1 });
      expect(await takeText(queue)).toBe('urgent');
    }),
  );

  it(
    'is no longer watched by a consumer that has stopped taking',
    virtually(async (client) => {
      await fill(WATCHED_MIN, 5);
      const queue = new PriorityQueue(client, '/q');
      await queue.take();
      await fill(WATCHED_MIN - 1, 5);
      expect(await isWatched(client)).toBe(true);
      await fill(1, 1);
      expect([await isWatched(client), await takeText(queue)]).toEqual([false, '0']);
    }),
  );

  it(
    'wakes a taker on time for an item that is put before a long backlog, without a listing',
    virtually(async (other) => {
      await fill(WATCHED_MIN, Math.ceil(place.clock.wallNow()) + 3_600_000);
      const traffic = new Traffic(place);
      const taking = takeText(new DelayQueue(await traffic.connect(), '/q'));
      await pause(place.clock, 10);
      const putAtMs = place.clock.now();
      await new DelayQueue(other, '/q').put('soon', { delayMs: 100 });
      expect(await taking).toBe('soon');
      expect(Math.floor((place.clock.now() - putAtMs) / 100)).toBe(1);
      expect(traffic.names).toBeLessThan(2 * WATCHED_MIN);
    }),
  );
});

describe('itemsMax', () => {
  const putAll = (count: number, put: (index: number) => Promise<void>): Promise<string[]> =>
    times(count, (index) =>
      put(index).then(
        () => 'put',
        (error) => error.code ?? error.message,
      ),
    );

  it.each([1, 10, 100])('of %i admits the first puts of a client that overlap, and no others', (itemsMax) =>
    virtually(async (client) => {
      const outcomes = await putAll(itemsMax + 20, () => new Queue(client, '/q', { itemsMax }).put('item'));
      expect(outcomes).toEqual([...Array(itemsMax).fill('put'), ...Array(20).fill('FULL')]);
      expect(await new Queue(client, '/q').size()).toBe(itemsMax);
    })(),
  );

  it.each([3, 16])('is exceeded by one item at most for each further client of %i', (clients) =>
    virtually(async (client) => {
      const queues = await times(clients, async () => new Queue(await place.ensemble.connect(), '/q', { itemsMax: 320 }));
      await putAll(600, (index) => (queues[index % clients] as Queue).put('item'));
      const excess = (await new Queue(client, '/q').size()) - 320;
      expect(excess).toBeGreaterThanOrEqual(0);
      expect(excess).toBeLessThan(clients);
    })(),
  );

  it(
    'gives the room of a put that fails or is aborted to the next',
    virtually(async (client) => {
      const queue = new Queue(client, '/q', { itemsMax: 2 });
      const stop = new AbortController();
      const multi = client.multi.bind(client);
      vi.spyOn(client, 'multi').mockImplementation((...args) => {
        stop.abort(new Error('stopped'));
        return multi(...args);
      });
      const outcomes = await putAll(5, (index) =>
        queue.put(new Uint8Array(index === 0 ? 2 ** 21 : 1), index === 1 ? { signal: stop.signal } : {}),
      );
      expect(outcomes).toEqual(['BAD_ARGUMENTS', 'stopped', 'put', 'put', 'FULL']);
    }),
  );

  it(
    'makes no put wait for another while there is plenty of room',
    virtually(async (client) => {
      const queue = new Queue(client, '/q');
      const exists = vi.spyOn(client, 'exists');
      await putAll(100, () => queue.put('item'));
      expect(exists.mock.calls.filter(([path]) => path === '/q/items').length).toBeLessThan(120);
    }),
  );
});

it(
  'a taker of a watched DelayQueue gets the item that another call has failed to read',
  virtually(async (client) => {
    await fill(WATCHED_MIN, 9_999_999_999_999);
    const queue = new DelayQueue(client, '/q');
    await queue.put('due', { delayMs: 0 });
    vi.spyOn(client, 'getData').mockImplementationOnce(() => pause(place.clock, 100).then(() => Promise.reject(new Error('aborted'))));
    const failing = expect(queue.tryTake()).rejects.toThrow('aborted');
    await pause(place.clock, 10);
    expect(String(await queue.take({ timeoutMs: 1_000 }))).toBe('due');
    await failing;
  }),
);
