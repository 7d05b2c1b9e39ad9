import { openMachine } from '@quorate/machine';
import { expect, test, vi } from 'vitest';
import { limiterMachine } from '../src/coordinator/limits/machine/limiter-machine.js';
import { type PermitCall, Permits } from '../src/coordinator/limits/permits.js';
import { Registry } from '../src/coordinator/members/registry.js';
import type { Limit } from '../src/index.js';
import { World } from './support/world.js';

async function start(limit: Limit) {
  const world = await World.start();
  const [one, other] = [await world.join(), await world.join()];
  return { world, one, other, here: one.coordinator.limiter('api', limit), there: other.coordinator.limiter('api', limit) };
}

test('both limits hold among all instances, and callers are served in order', async () => {
  const { world, here, there } = await start({ atOnce: 5, rate: { count: 20, perMs: 1_000 } });
  const starts: { call: number; atMs: number }[] = [];
  let [running, most] = [0, 0];
  const calls: Promise<number>[] = [];
  for (let call = 0; call < 70; call++) {
    const work = async (): Promise<number> => {
      starts.push({ call, atMs: world.nowMs });
      most = Math.max(most, ++running);
      await world.sleep(100 + call);
      running--;
      return call;
    };
    calls.push((call % 3 === 0 ? here : there).run(work));
    await world.pass(5);
  }
  const all = calls.map((_, call) => call);
  expect([await world.settled(Promise.all(calls)), starts.map(({ call }) => call), most]).toEqual([all, all, 5]);
  const spans = starts.slice(20).map(({ atMs }, at) => atMs - (starts[at]?.atMs as number));
  expect(Math.min(...spans)).toBeGreaterThanOrEqual(1_000);
  expect(Math.max(...spans)).toBeLessThan(1_200);
});

test('each key has the limit for itself, and leaves nothing behind', async () => {
  const { world, one, here } = await start({ rate: { count: 1, perMs: 1_000 } });
  const beganMs = world.nowMs;
  const seconds = [undefined, '', 'a', 'a', undefined].map((key) => here.run(() => Math.floor((world.nowMs - beganMs) / 1_000), { key }));
  expect(await world.settled(Promise.all(seconds))).toEqual([0, 0, 0, 1, 1]);
  await world.pass(2_000);
  const replica = await world.settled(openMachine(one.client(), '/quorate/limiters/api', limiterMachine));
  expect(await world.settled(replica.read(({ lines, histories, bytes }) => [lines.size, histories.size, bytes]))).toEqual([0, 0, 0]);
  expect(replica.status.timers).toBe(0);
  await world.settled(replica.close());
});

test('ifAvailable says when to try again, and is granted then', async () => {
  const { world, here, there } = await start({ rate: { count: 2, perMs: 10_000 } });
  const ask = () => world.settled(there.run(() => 'done', { ifAvailable: true }));
  await world.settled(here.run(() => {}));
  await world.pass(3_000);
  expect(await ask()).toEqual({ isGranted: true, value: 'done' });
  const { isGranted, retryAfterMs = 0 } = await ask();
  expect([isGranted, Math.round(retryAfterMs / 100)]).toEqual([false, 70]);
  await world.pass(retryAfterMs - 100);
  expect(await ask()).toMatchObject({ isGranted: false });
  await world.pass(100);
  expect(await ask()).toMatchObject({ isGranted: true });
});

test('a caller that gives up, and a task that throws, block nobody', async () => {
  const { world, here, there } = await start({ atOnce: 1 });
  const controller = new AbortController();
  const first = world.failure(here.run(() => world.sleep(1_000).then(() => Promise.reject(new Error('declined')))));
  await world.pass(100);
  let hasRun = false;
  const second = there.run(() => (hasRun = true), { signal: controller.signal }).catch((error) => error);
  const third = here.run(() => 'third');
  expect(await world.settled(there.run(() => {}, { ifAvailable: true }))).toEqual({ isGranted: false, retryAfterMs: 100 });
  controller.abort(new Error('too late'));
  expect(await world.settled(Promise.all([first, second, third]))).toMatchObject([
    { message: 'declined' },
    { message: 'too late' },
    'third',
  ]);
  expect(hasRun).toBe(false);
});

test('the permits of a lost session come back after its signals have aborted, and its callers go on waiting', async () => {
  const { world, one, here, there } = await start({ atOnce: 1 });
  const seen: string[] = [];
  const held = here.run(({ signal }) => world.sleep(Infinity, signal).then(() => seen.push('aborted')));
  await world.pass(100);
  const calls = [here.run(() => seen.push('same instance')), there.run(() => seen.push('other instance'))];
  await world.pass(100);
  one.expire();
  await world.settled(Promise.all([held, ...calls]));
  expect(seen).toEqual(['aborted', 'other instance', 'same instance']);
});

test('an instance that has left thousands of requests blocks nobody', async () => {
  const { world, one, here, there } = await start({ atOnce: 1 });
  const calls = Array.from({ length: 2_500 }, () => here.run(({ signal }) => world.sleep(Infinity, signal)).catch(({ code }) => code));
  await world.pass(100);
  const last = there.run(() => 'last');
  await world.settled(one.client().close());
  expect(await world.settled(last)).toBe('last');
  expect(new Set(await world.settled(Promise.all(calls)))).toEqual(new Set([undefined, 'DISPOSED']));
});

test('close lets a holder finish, and then refuses calls', async () => {
  const { world, one, here, there } = await start({ atOnce: 1 });
  const held = here.run(({ signal }) => world.sleep(1_000).then(() => signal.aborted));
  await world.pass(100);
  const next = there.run(() => world.sleep(5_000));
  await world.pass(100);
  const waiting = here.run(() => {}).catch(({ code }) => code);
  await world.settled(one.coordinator.close());
  expect(await world.settled(Promise.all([held, waiting, next]))).toEqual([false, 'DISPOSED', undefined]);
  expect(await world.failure(here.run(() => {}))).toMatchObject({ code: 'DISPOSED' });
});

test.each([
  [{}, 'limiter needs atOnce, rate or both'],
  [{ atOnce: 0 }, 'atOnce must be a whole number, 1 or more'],
  [{ concurrency: 5 }, 'concurrency is not an option of limiter'],
  [{ rate: 20 }, 'the options of rate must be an object like { count, perMs }'],
  [{ rate: { count: 20 } }, 'rate.perMs must be a whole number'],
  [undefined, 'the options of limiter must be an object like { atOnce, rate, total }'],
  [{ rate: { count: 1_000_001, perMs: 1 } }, 'rate.count must be'],
  [{ atOnce: 1, total: {} }, 'total needs atOnce, rate or both'],
  [{ total: { atOnce: 1, total: { atOnce: 1 } } }, 'total is not an option of total'],
])('a wrong limit is refused at once: %j', async (limit, message) => {
  const { coordinator } = await (await World.start()).join();
  expect(() => coordinator.limiter('api', limit as Limit)).toThrow(message);
});

test('beyond 100,000 calls, or 1,000 limiters, run rejects at once', async () => {
  const { world, one, here } = await start({ atOnce: 1 });
  const ignore = (): void => {};
  const ask = vi.spyOn(Permits.prototype, 'ask');
  here.run(ignore).catch(ignore);
  const [permits, call] = [ask.mock.contexts[0] as Permits, { ...(ask.mock.lastCall?.[0] as PermitCall), onFailure: ignore }];
  ask.mockRestore();
  // The other calls are copies of the first, because their promises would take seconds.
  for (let count = 1; count < 100_000; count++) permits.ask(call);
  await expect(world.settled(here.run(ignore))).rejects.toMatchObject({
    code: 'FULL',
    message: expect.stringContaining('await some, or use a queue'),
  });
  await world.settled(one.coordinator.close({ timeoutMs: 0 }));
  const replica = { current: undefined, problem: undefined, ready: async () => {}, close: async () => {} };
  const leave = async (): Promise<void> => {};
  const registry = new Registry('limiters', () => ({ group: { replica, spec: { subject: '' }, reporter: { leave } }, leave }));
  for (let name = 0; name < 1_000; name++) registry.get(String(name));
  expect(() => registry.get('further')).toThrow('use one for many with the option key');
  expect(registry.get('0')).toBe(registry.all[0]);
});
