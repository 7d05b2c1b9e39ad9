/** Tests of a client that runs for months, beside a tracer and many requests. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { tracingChannel } from 'node:diagnostics_channel';
import { CREATOR_ALL_ACL, CreateMode, Lock, Membership, SharedValue, SubtreeCache, VersionedConfig } from 'quorate';
import { expect, it, onTestFinished } from 'vitest';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();
const sleep = (ms: number): Promise<void> => place.settled(new Promise((resolve) => place.clock.setTimer(ms, resolve)));
const failure = (promise: Promise<unknown>): Promise<unknown> => place.settled(promise.catch((error) => error));
const drain = async (loop: AsyncIterable<unknown>): Promise<void> => {
  for await (const each of loop) void each;
};

it('runs these tests under a tracer', () => {
  expect(tracingChannel('quorate:client.call').start.hasSubscribers).toBe(true);
});

it('shows every member in a view, however many promise turns lie between two joins', async () => {
  const { ensemble } = place;
  const run = async (): Promise<number[]> => {
    const view = await new Membership(place.client, '/group').view();
    const other = await ensemble.connect();
    await other.create('/group');
    const sizes: number[] = [];
    for (let turns = 0; turns < 40; turns++) {
      const join = (id: string): Promise<unknown> => other.create(`/group/${id}${turns}`, '', { mode: CreateMode.EPHEMERAL });
      const first = join('a');
      while (place.clock.step(place.clock.now()));
      const second = join('b');
      for (let turn = 0; turn < turns; turn++) await undefined;
      while (place.clock.step(place.clock.now()));
      await Promise.all([first, second]);
      await new Promise<void>((resolve) => place.clock.setTimer(10, resolve));
      sizes.push(view.members.length);
    }
    return sizes;
  };
  expect(await place.settled(run())).toEqual(Array.from({ length: 40 }, (_, index) => 2 * index + 2));
});

it('throws in the loops of a cache and a view that have failed', async () => {
  const { client, settled } = place;
  const cache = await settled(SubtreeCache.open(client, '/cached', { nodesMax: 1 }));
  await settled(client.create('/cached/more', '', { parents: true }));
  expect(await failure(drain(cache))).toMatchObject({ code: 'TOO_MANY_NODES' });
  expect(await settled(client.checkWatches('/cached'))).toBe(false);
  const view = await settled(new Membership(client, '/group').view());
  await settled(client.removeWatches('/group'));
  expect(await failure(drain(view.changes))).toMatchObject({ code: 'LOST' });
});

it('keeps a cache current beside a znode that has become private', async () => {
  const { client, settled } = place;
  const owner = await settled(place.ensemble.connect());
  await settled(owner.addAuth('digest', 'owner:word'));
  await settled(owner.create('/cached/secret', '', { parents: true }));
  const cache = await settled(SubtreeCache.open(client, '/cached'));
  await settled(Promise.all([owner.setData('/cached/secret', 'x'), owner.setACL('/cached/secret', CREATOR_ALL_ACL)]));
  await settled(owner.create('/cached/public'));
  await settled(client.sync().then(() => cache.ready()));
  expect(cache.children('/cached')).toEqual(['public']);
});

it('removes the watch of an abandoned wait, and keeps that of another waiter', async () => {
  const { client, settled } = place;
  const held = await settled(new Lock(await settled(place.ensemble.connect()), '/lock').acquire());
  await failure(new Lock(client, '/lock').acquire({ timeoutMs: 100 }));
  const loops = [client.watchData('/absent'), client.watchData('/absent')].map((loop) => loop[Symbol.asyncIterator]());
  await settled(Promise.all(loops.map((loop) => loop.next())));
  const watched = [];
  for (const loop of loops) {
    await loop.return?.();
    watched.push(await settled(client.checkWatches('/absent')));
  }
  expect([...watched, await settled(client.checkWatches(held.path))]).toEqual([true, false, false]);
});

it('does not pile up directories, or take one for a holder', async () => {
  const { client, settled } = place;
  const lockAll = async (): Promise<void> => {
    for (let block = 0; block < 400; block++) await new Lock(client, `/volume/block-${String(block).padStart(10, '0')}`).run(() => {});
  };
  await settled(lockAll());
  expect((await settled(client.exists('/volume')))?.numChildren).toBeLessThan(300);
  expect(await settled(new Lock(client, '/volume').tryAcquire())).toBeDefined();
});

it('leaves no directory of an attempt that was given up', async () => {
  const { client, settled } = place;
  const stop = new AbortController();
  await settled(client.exists('/unused', { watch: () => stop.abort() }));
  expect(await failure(new Lock(client, '/unused').acquire({ signal: stop.signal }))).toBe(stop.signal.reason);
  await sleep(130_000);
  expect(await settled(client.exists('/unused'))).toBeUndefined();
});

it('calls a callback in the context in which it was registered', async () => {
  const { client, settled } = place;
  const tenant = new AsyncLocalStorage<string>();
  onTestFinished(() => tenant.disable());
  const seen: unknown[] = [];
  const note = (): void => void seen.push(tenant.getStore());
  const register = async (): Promise<{ release(): Promise<void> }> => {
    await client.exists('/a', { watch: note });
    await client.addWatch('/a', { watch: note });
    client.onState(note);
    const held = await new Lock(client, '/lock').acquire();
    held.signal.addEventListener('abort', note);
    return held;
  };
  const held = await settled(tenant.run('mine', register));
  await tenant.run('other', () => settled(Promise.all([client.create('/a'), held.release(), client.close()])));
  tenant.disable();
  expect(seen).toEqual(['mine', 'mine', 'mine', 'mine']);
});

it('returns a finished result at once if the ensemble has gone', async () => {
  const began = place.clock.now();
  await place.settled(new Lock(place.client, '/lock').run(() => void place.ensemble.crash()));
  expect(place.clock.now() - began).toBeLessThan(500);
});

it('says why a wait has timed out', async () => {
  const { client, settled } = place;
  const { path } = await settled(new Lock(client, '/lock', { data: 'host:1' }).acquire());
  const attempt = (): Promise<unknown> => failure(new Lock(client, '/lock').acquire({ timeoutMs: 200 }));
  expect(await attempt()).toMatchObject({ code: 'TIMEOUT', reason: 'HELD', holders: [{ path, data: 'host:1' }] });
  place.ensemble.crash();
  expect(await attempt()).toMatchObject({ code: 'TIMEOUT', reason: 'NO_CONNECTION' });
});

it('transforms a value only once', async () => {
  const { client, settled } = place;
  const schema = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value: Number(value) * 60 }) } } as const;
  const shared = new SharedValue(client, '/shared', { schema });
  await settled(shared.set(2));
  expect((await settled(shared.update((minutes = 0) => minutes + 1))).value).toBe(180);
  const typed = client.value('/shared', schema);
  await settled(typed.update((same) => same));
  expect((await settled(typed.get())).value).toBe(180);
  const config = new VersionedConfig(client, '/config', { schema });
  await settled(config.publish(2).then((version) => config.rollBack(version)));
  expect(await settled(config.get())).toEqual({ value: 120, version: 2 });
});
