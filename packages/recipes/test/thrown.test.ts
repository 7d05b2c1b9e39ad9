/**
 * Errors of tasks, of listeners and of functions that connect. After the signal of a task has
 * aborted, its error is an ordinary end. Any other error is reported once.
 */
import type { Client } from '@quorate/client';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { LeaderLatch, LeaderSelector, Lock, Membership, type OwnedPartition, Partitioner, PersistentNode } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

/** The reasons with which tasks reject. Some libraries reject with nothing at all. */
const REASONS = [undefined, null, 0, 'text', new Error('mine'), new DOMException('aborted', 'AbortError')];

describe('a task that fails by itself', () => {
  it.each(REASONS)('ends a partitioner with what it has thrown: %s', async (reason) => {
    const work = vi.fn(() => Promise.reject(reason));
    const run = new Partitioner(place.client, '/p', { id: 'a', partitions: ['1'], stopOnError: true, work }).run();
    expect(await place.settled(run.then(() => 'resolved', thrown))).toEqual({ thrown: reason });
    expect(work).toHaveBeenCalledTimes(1);
  });

  it.each(REASONS)('ends a selector with what it has thrown: %s', async (reason) => {
    const task = vi.fn(() => Promise.reject(reason));
    const ended = new LeaderSelector(place.client, '/s', task).start().ended();
    expect(await place.settled(ended.then(() => 'resolved', thrown))).toEqual({ thrown: reason });
    expect(task).toHaveBeenCalledTimes(1);
  });

  it('of a selector is an unhandled rejection if nobody has asked how it ends', async () => {
    const heard = new Promise((resolve) => {
      const [handler] = process.rawListeners('unhandledRejection');
      process.removeAllListeners('unhandledRejection');
      process.once('unhandledRejection', (reason) => {
        if (handler !== undefined) process.on('unhandledRejection', handler as () => void);
        resolve(reason);
      });
    });
    const mine = new Error('mine');
    new LeaderSelector(place.client, '/s', () => Promise.reject(mine)).start();
    expect(await place.settled(heard)).toBe(mine);
  });
});

describe('a task whose signal has aborted', () => {
  it.each(REASONS)('has ended, whatever it throws then: %s', async (reason) => {
    const other = await place.settled(place.ensemble.connect());
    const work = ({ signal }: OwnedPartition): Promise<void> =>
      new Promise((_, reject) => signal.addEventListener('abort', () => reject(reason)));
    const stop = new AbortController();
    const options = { partitions: ['1', '2', '3', '4'], work };
    const first = new Partitioner(place.client, '/p', { id: 'a', ...options });
    const runs = [first.run({ signal: stop.signal })];
    await place.settled(until(() => first.owned.length === 4));
    runs.push(new Partitioner(other, '/p', { id: 'b', ...options }).run({ signal: stop.signal }));
    await place.settled(until(() => first.owned.length === 2));
    stop.abort();
    await place.settled(Promise.all(runs));
    const selector = new LeaderSelector(place.client, '/s', work as never).start();
    await place.settled(until(async () => (await selector.leader()) !== undefined));
    await place.settled(selector.close());
    await selector.ended();
  });
});

describe('a listener that throws', () => {
  const reported: unknown[] = [];
  afterEach(() => reported.splice(0));

  /**
   * Returns a client whose clock keeps the errors of deferred tasks. Otherwise the platform would
   * report them.
   */
  function reporting(client: Client): Client {
    const clock = Object.create(client.clock, {
      defer: {
        value: (task: () => void) =>
          client.clock.defer(() => {
            try {
              task();
            } catch (error) {
              reported.push(error);
            }
          }),
      },
    });
    return new Proxy(client, {
      get: (target, name) => {
        const value = name === 'clock' ? clock : Reflect.get(target, name, target);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  }

  it('stops neither a view of a group nor the other listeners, and is reported', async () => {
    const mine = new Error('mine');
    const view = await place.settled(new Membership(reporting(place.client), '/g').view());
    const other = vi.fn();
    view.onChange(() => {
      throw mine;
    });
    const remove = view.onChange(other);
    view.onChange(other);
    for (const id of ['a', 'b']) await place.settled(new Membership(place.client, '/g').join(id));
    await place.settled(until(() => view.members.length === 2));
    const calls = other.mock.calls.length;
    expect([view.ended.aborted, reported.length * 2]).toEqual([false, calls]);
    expect(reported).toContain(mine);
    // The same function is registered twice, and called twice.
    remove();
    await place.settled(new Membership(place.client, '/g').join('c'));
    await place.settled(until(() => view.members.length === 3));
    expect(other.mock.calls.length).toBe(calls + 1);
  });

  it('does not end a latch', async () => {
    const latch = new LeaderLatch(reporting(place.client), '/l').start();
    latch.onChange(() => {
      throw new Error('mine');
    });
    await place.settled(latch.leadership());
    await place.settled(place.client.sync());
    expect([latch.isStanding, reported.length]).toEqual([true, 1]);
  });
});

it('a kept znode comes back although connecting fails for a while, and says so if it fails at first', async () => {
  let fails = 0;
  const connect = async (): Promise<Client> => {
    if (fails-- > 0) throw new Error('no server');
    return place.ensemble.connect();
  };
  const clients: Client[] = [];
  const node = new PersistentNode(async () => clients[clients.push(await connect()) - 1] as Client, '/n').start();
  await place.settled(node.created());
  fails = 3;
  place.ensemble.expireSession(clients[0] as Client);
  await place.settled(until(() => !node.isThere));
  await place.settled(node.created());
  expect(clients).toHaveLength(2);
  await place.settled(node.close());
  fails = 1;
  await expect(place.settled(new PersistentNode(connect, '/m').start().created())).rejects.toThrow('no server');
});

it('a task that is not a function is refused before anything is acquired', async () => {
  await expect(place.settled(new Lock(place.client, '/a').run('work' as never))).rejects.toThrow('task must be a function, not "work"');
  expect(await place.settled(place.client.exists('/a'))).toBeUndefined();
});

function thrown(reason: unknown): { readonly thrown: unknown } {
  return { thrown: reason };
}

async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isSo())) await place.client.sync();
}

it('run of a lock ends with its task, also if no server is left', async () => {
  const { clock, client, ensemble } = place;
  let endedAt = 0;
  const task = async ({ signal }: { readonly signal: AbortSignal }): Promise<string> => {
    ensemble.crash(1);
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    endedAt = clock.now();
    return 'done';
  };
  expect(await place.settled(new Lock(client, '/a').run(task))).toBe('done');
  expect(clock.now()).toBe(endedAt);
});
