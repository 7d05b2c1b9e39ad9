/** The waiters of one client share their listings of a line. */
import type { Client } from '@quorate/client';
import { CreateMode } from '@quorate/protocol';
import { describe, expect, it, vi } from 'vitest';
import { type Hold, LeaderLatch, LeaderSelector, Lock, pause, ReadWriteLock, Semaphore } from '../src/index.js';
import { Traffic } from './traffic.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

const CALLERS = 200;

/** A listing of the line for each caller would have 100 times as many names. */
const NAMES_MAX = 10 * CALLERS;

const virtually = (test: (client: Client) => Promise<void>) => (): Promise<void> => place.settled(test(place.client));
const times = <T>(count: number, call: (index: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, (_, index) => call(index)));
const rest = (): Promise<void> => pause(place.clock, 10);
const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'held',
    (error) => error.code ?? error.message,
  );

describe('the names that are listed grow with the callers', () => {
  it.each<[string, (client: Client, index: number) => Promise<unknown>]>([
    ['a lock', (client) => new Lock(client, '/l').run(() => {})],
    ['a lock that is tried', async (client) => (await new Lock(client, '/l').tryAcquire())?.release()],
    ['readers', (client) => new ReadWriteLock(client, '/l').read.run(() => {})],
    ['readers and writers', (client, index) => new ReadWriteLock(client, '/l')[index % 7 === 0 ? 'write' : 'read'].run(() => {})],
    ['a semaphore', (client) => new Semaphore(client, '/l', { permits: 2 }).run(() => {})],
    ['a semaphore that is tried', async (client) => (await new Semaphore(client, '/l', { permits: 2 }).tryAcquire())?.release()],
    ['selectors', (client) => new LeaderSelector(client, '/l', async () => {}, { requeue: false }).start().ended()],
    [
      'latches',
      async (client) => {
        await using latch = new LeaderLatch(client, '/l').start();
        await latch.leadership();
      },
    ],
  ])('%s', (_, call) =>
    virtually(async () => {
      const traffic = new Traffic(place);
      const client = await traffic.connect();
      await times(CALLERS, (index) => call(client, index));
      expect(traffic.names).toBeLessThan(NAMES_MAX);
    })(),
  );

  it(
    'callers of two clients that take turns, and hold one at a time in the order of their znodes',
    virtually(async () => {
      const traffic = new Traffic(place);
      const locks = (await times(2, () => traffic.connect())).map((client) => new Lock(client, '/l'));
      const first = await new Lock(place.client, '/l').acquire();
      const tokens: number[] = [];
      const runs: Promise<void>[] = [];
      let inside = 0;
      const task = async ({ fencingToken }: Hold): Promise<void> => {
        expect(++inside).toBe(1);
        tokens.push(fencingToken);
        await place.client.sync();
        inside--;
      };
      for (let index = 0; index < CALLERS; index++) {
        runs.push((locks[index % 2] as Lock).run(task));
        await rest();
      }
      await first.release();
      await Promise.all(runs);
      expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
      expect(traffic.names).toBeLessThan(NAMES_MAX);
    }),
  );

  it(
    'waiters that time out, and name the holder',
    virtually(async () => {
      const traffic = new Traffic(place);
      const client = await traffic.connect();
      const { path } = await new Lock(place.client, '/l').acquire();
      const errors = await times(CALLERS, () => new Lock(client, '/l').acquire({ timeoutMs: 1_000 }).catch((error) => error));
      expect(errors).toMatchObject(errors.map(() => ({ code: 'TIMEOUT', holders: [{ path }] })));
      expect(traffic.names).toBeLessThan(NAMES_MAX);
    }),
  );
});

it(
  'a timeout in a long line names the present holder, and not the one that was listed',
  virtually(async (client) => {
    const theirs = new Lock(await place.ensemble.connect(), '/l');
    const [first, second] = [await theirs.acquire(), theirs.acquire()];
    await rest();
    const waits = times(20, () => new Lock(client, '/l').acquire({ timeoutMs: 1_000 }).catch((error) => error));
    await rest();
    await first.release();
    const { path } = await second;
    for (const error of await waits) expect(error).toMatchObject({ holders: [{ path }] });
  }),
);

describe.each([3, 60])('in a line of %i waiters of one client', (count) => {
  /** Returns the outcomes so far, and the paths of the line. */
  async function wait(signalOf?: (index: number) => AbortSignal | undefined): Promise<{ outcomes: string[]; paths: string[] }> {
    const outcomes: string[] = [];
    for (let index = 0; index < count; index++)
      void outcomeOf(new Lock(place.client, '/l').acquire({ signal: signalOf?.(index) })).then((outcome) => outcomes.push(outcome));
    await rest();
    const { children } = await place.client.getChildren('/l');
    return { outcomes, paths: children.toSorted((a, b) => Number(a.slice(-10)) - Number(b.slice(-10))).map((name) => `/l/${name}`) };
  }

  it(
    'nobody passes the holder of another client when the waiters before it give up',
    virtually(async () => {
      const held = await new Lock(await place.ensemble.connect(), '/l').acquire();
      const stop = new AbortController();
      const { outcomes } = await wait((index) => (index < 2 ? stop.signal : undefined));
      stop.abort(new Error('stopped'));
      await rest();
      expect(outcomes).toEqual(['stopped', 'stopped']);
      await held.release();
      await rest();
      expect(outcomes).toEqual(['stopped', 'stopped', 'held']);
    }),
  );

  it.each(['its own', 'another'])('a waiter whose znode was removed does not follow a holder of %s client', (whose) =>
    virtually(async (client) => {
      const held = await new Lock(whose === 'another' ? await place.ensemble.connect() : client, '/l').acquire();
      const { outcomes, paths } = await wait();
      await client.delete(paths[1] as string);
      await rest();
      await held.release();
      await rest();
      expect(outcomes.toSorted()).toEqual(['LOST', 'held']);
    })(),
  );

  it(
    'nobody holds after one txn has removed all znodes',
    virtually(async (client) => {
      await new Lock(client, '/l').acquire();
      const { outcomes, paths } = await wait();
      await client.multi(paths.map((path) => ({ op: 'delete', path })));
      await rest();
      expect(outcomes).toEqual(Array(count).fill('LOST'));
    }),
  );

  it(
    'nobody passes a holder that is back with an older store',
    virtually(async () => {
      const other = await place.ensemble.connect();
      await other.create('/l');
      const theirs = await other.create('/l/lock-', '', { mode: CreateMode.EPHEMERAL_SEQUENTIAL });
      const { outcomes, paths } = await wait();
      const copy = await place.stores.copy();
      await place.client.delete(theirs.path);
      await rest();
      await place.stores.putBack(place.ensemble, copy);
      const admin = await place.ensemble.connect();
      await pause(place.clock, 3_000);
      await admin.delete(paths[1] as string);
      await rest();
      expect(outcomes).toEqual(['held']);
    }),
  );
});

it(
  'a listing that was sent before a create does not count for it',
  virtually(async (client) => {
    await client.create('/l');
    const lock = new ReadWriteLock(client, '/l');
    const first = await lock.read.acquire();
    const writing = new ReadWriteLock(await place.ensemble.connect(), '/l').write.acquire();
    await rest();
    expect(await lock.read.tryAcquire()).toBeUndefined();
    await expect(lock.read.acquire({ timeoutMs: 100 })).rejects.toMatchObject({ code: 'TIMEOUT' });
    await first.release();
    await writing;
  }),
);

it(
  'a waiter does not pass one that has come between it and the holder of its own client',
  virtually(async (client) => {
    const held = await new Lock(client, '/l').acquire();
    const theirs = new Lock(await place.ensemble.connect(), '/l').acquire();
    await rest();
    const mine = outcomeOf(new Lock(client, '/l').acquire({ timeoutMs: 100 }));
    await rest();
    await held.release();
    await theirs;
    expect(await mine).toBe('TIMEOUT');
  }),
);

it(
  'a waiter holds without a further round trip when its own client has released',
  virtually(async (client) => {
    const lock = new Lock(client, '/l');
    const [head, first, second] = [lock.acquire(), lock.acquire(), lock.acquire()];
    await rest();
    await (await head).release();
    await rest();
    const reads = [vi.spyOn(client, 'getChildren'), vi.spyOn(client, 'exists')];
    await (await first).release();
    await second;
    for (const read of reads) expect(read).not.toHaveBeenCalled();
  }),
);

it(
  'a waiter gets the lock while other calls are refused for lack of memory',
  virtually(async (client) => {
    const held = await new Lock(await place.ensemble.connect(), '/l').acquire();
    const mine = outcomeOf(new Lock(client, '/l').acquire({ timeoutMs: 1_000 }));
    await rest();
    vi.spyOn(Reflect.get(client, 'dispatch').machine, 'isBacklogFull').mockReturnValue(true);
    await held.release();
    expect(await mine).toBe('held');
  }),
);

it(
  'readers that wake together do not each ask for all the writers before them',
  virtually(async (other) => {
    const theirs = new ReadWriteLock(other, '/l').write;
    const held = await theirs.acquire();
    const writes = times(10, () => theirs.run(() => {}));
    await rest();
    const client = await place.ensemble.connect();
    const reads = times(CALLERS, () => new ReadWriteLock(client, '/l').read.acquire());
    await rest();
    const [exists, listings] = [vi.spyOn(client, 'exists'), vi.spyOn(client, 'getChildren')];
    await held.release();
    await Promise.all([writes, reads]);
    expect(exists.mock.calls.length).toBeLessThan(2 * CALLERS);
    expect(listings.mock.calls.length).toBeLessThan(5);
  }),
);

it.each([
  [31, 1],
  [32, 0],
])('the second in a line of %i lists it %i times when it wakes', (length, count) =>
  virtually(async (client) => {
    const held = await new Lock(await place.ensemble.connect(), '/l').acquire();
    const stop = new AbortController();
    const waits = Array.from({ length: length - 1 }, () => outcomeOf(new Lock(client, '/l').acquire({ signal: stop.signal })));
    await rest();
    const listings = vi.spyOn(client, 'getChildren');
    await held.release();
    expect(await waits[0]).toBe('held');
    expect(listings).toHaveBeenCalledTimes(count);
    stop.abort(new Error('stopped'));
    await Promise.all(waits);
  })(),
);
