/** Signals that were taken before a stall, and are read before any timer has run. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'quorate';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  AckQueue,
  LeaderLatch,
  LeaderSelector,
  Lease,
  Lock,
  Membership,
  MultiLock,
  Partitioner,
  ReadWriteLock,
  Semaphore,
} from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();

/** Moves the time on without running a timer. */
function stall(ms: number): void {
  const spy = vi.spyOn(place.clock, 'now').mockReturnValue(place.clock.now() + ms);
  onTestFinished(() => spy.mockRestore());
}

interface Signalled {
  readonly signal: AbortSignal;
}

const SOURCES: Record<string, (client: Client) => Promise<Signalled>> = {
  leaseSignal: async (client) => ({ signal: client.leaseSignal }),
  Lock: (client) => new Lock(client, '/a').acquire(),
  'a nested Lock': async (client) => {
    const lock = new Lock(client, '/a');
    return lock.acquire({ within: await lock.acquire() });
  },
  ReadWriteLock: (client) => new ReadWriteLock(client, '/a').read.acquire(),
  Semaphore: (client) => new Semaphore(client, '/a', { permits: 2 }).acquire(),
  MultiLock: (client) => new MultiLock([new Lock(client, '/a'), new Lock(client, '/b')]).acquire(),
  Lease: (client) => new Lease(client, '/a', { durationMs: 3_600_000 }).acquire(),
  Membership: (client) => new Membership(client, '/a').join('me'),
  LeaderLatch: (client) => new LeaderLatch(client, '/a').start().leadership(),
  LeaderSelector: (client) =>
    new Promise((resolve) => new LeaderSelector(client, '/a', (term) => new Promise(() => resolve(term))).start()),
  Partitioner: (client) =>
    new Promise((work) => void new Partitioner(client, '/a', { id: 'me', partitions: ['one'], work }).run().catch(() => {})),
  AckQueue: async (client) => {
    const queue = new AckQueue(client, '/a');
    await queue.put('item');
    return queue.take();
  },
};

describe('a signal after a stall', () => {
  it.each(Object.entries(SOURCES))('is true to the clock: %s', async (_, take) => {
    const { signal } = await place.settled(take(place.client));
    const listener = vi.fn();
    signal.addEventListener('abort', listener);
    expect([signal.aborted, signal.reason, signal.throwIfAborted()]).toEqual([false, undefined, undefined]);
    stall(place.client.sessionTimeoutMs);
    expect(signal.aborted).toBe(true);
    expect(listener).toHaveBeenCalledOnce();
  });

  it.each<[string, (signal: AbortSignal) => unknown]>([
    ['reason', (signal) => Promise.reject(signal.reason)],
    ['throwIfAborted', (signal) => signal.throwIfAborted()],
    ['fetch', (signal) => fetch('data:,', { signal })],
    ['timers/promises', (signal) => sleep(0, undefined, { signal }).catch(({ cause }) => Promise.reject(cause))],
  ])('shows its reason to %s', async (_, use) => {
    const { signal } = await place.settled(new Lock(place.client, '/a').acquire());
    stall(place.client.sessionTimeoutMs);
    await expect(async () => use(signal)).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
  });

  it('aborts a signal that is derived afterwards, at the latest when it is read', async () => {
    const { signal } = await place.settled(new Lock(place.client, '/a').acquire());
    stall(place.client.sessionTimeoutMs);
    const derived = AbortSignal.any([signal]);
    expect(signal.aborted).toBe(true);
    expect(derived.reason).toMatchObject({ code: 'CONNECTION_LOSS' });
  });

  it('aborts a derived signal when it is read', async () => {
    const { signal } = await place.settled(new Lock(place.client, '/a').acquire());
    const derived = AbortSignal.any([signal]);
    stall(place.client.sessionTimeoutMs);
    expect([derived.aborted, signal.aborted, derived.aborted]).toEqual([false, true, true]);
  });

  it('is aborted for the listeners of another hold', async () => {
    const first = await place.settled(new Lock(place.client, '/a').acquire());
    const { signal } = await place.settled(new Lock(place.client, '/b').acquire());
    const seen: boolean[] = [];
    first.signal.addEventListener('abort', () => seen.push(signal.aborted));
    stall(place.client.sessionTimeoutMs);
    expect([first.signal.aborted, seen]).toEqual([true, [true]]);
  });

  it('knows that the time of a Lease is over, while the session lasts', async () => {
    const { signal } = await place.settled(new Lease(place.client, '/a', { durationMs: 100 }).acquire());
    stall(99);
    expect(signal.aborted).toBe(false);
    stall(1);
    expect([signal.reason?.code, place.client.leaseSignal.aborted]).toEqual(['TIMEOUT', false]);
  });
});
