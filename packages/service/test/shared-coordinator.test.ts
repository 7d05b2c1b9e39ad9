import { defineMachine } from '@quorate/machine';
import { startServer } from '@quorate/system';
import { Registry } from 'prom-client';
import { OPEN_ACL_UNSAFE, READ_ACL_UNSAFE } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { Authority } from '../../../checks/harness/certificates.ts';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { type CoordinatorOptions, openCoordinator, sharedCoordinator } from '../src/index.js';
import { World } from './support/world.js';

/** Starts a world, and returns what a module calls each time that it is loaded. */
async function start() {
  const world = await World.start();
  const log: string[] = [];
  const note = (_: object, message: string): void => void log.push(message);
  const load = async (options: CoordinatorOptions = {}) => {
    const taking = sharedCoordinator(world.ensemble, { logger: { info() {}, warn: note, error: note }, ...options });
    if (options.registry !== undefined) await vi.dynamicImportSettled();
    const coordinator = await world.settled(taking);
    onTestFinished(() => world.settled(coordinator.close()));
    return coordinator;
  };
  return { world, log, load };
}

test('there is one coordinator for each place and root, until it is closed', async () => {
  const [a, b] = await Promise.all([sharedCoordinator('memory'), sharedCoordinator(' MEMORY', { root: '/quorate' })]);
  await using otherRoot = await sharedCoordinator('memory', { root: '/other' });
  await using own = await openCoordinator('memory');
  expect([b, otherRoot, own].map((each) => each === a)).toEqual([true, false, false]);
  let duringClose: unknown;
  const holding = a.locks.request('x', async () => {
    void a.close();
    await new Promise((resolve) => a.closing.addEventListener('abort', resolve));
    duringClose = await sharedCoordinator('memory');
  });
  await holding;
  await a.close();
  expect(duringClose).toBe(a);
  await using next = await sharedCoordinator('memory');
  expect(next.health).toEqual({ isReady: true });
});

test('renewed credentials make no second coordinator', async () => {
  expectWarnings('fencing tokens begin anew');
  await using server = await startServer({ memory: true, client: { host: '127.0.0.1', port: 0 } });
  await server.ready();
  const connect = String(server.clientAddress);
  await using coordinator = await sharedCoordinator({ connect, auth: 'shop:old' });
  expect(await sharedCoordinator({ connect, auth: 'shop:new' })).toBe(coordinator);
});

test('a later call with another acl is refused each time, and one without any is not', async () => {
  const { load } = await start();
  const coordinator = await load();
  for (let count = 0; count < 2; count++) await expect(load({ acl: READ_ACL_UNSAFE })).rejects.toThrow('open already with another acl');
  expect([await load({ acl: OPEN_ACL_UNSAFE }), await load()].map((each) => each === coordinator)).toEqual([true, true]);
});

const [ca, otherCa] = [await Authority.found('one'), await Authority.found('other')];
const sasl = { mechanism: 'DIGEST-MD5', username: 'shop', password: 'old' } as const;
const tlsOf = async (name: string, by = ca) => ({ tls: await by.issue(undefined, { commonName: name }) });

test.each<[string, object, object, boolean]>([
  ['auth', {}, { auth: 'shop:a' }, false],
  ['auth', { auth: 'shop:a' }, { auth: 'admin:a' }, false],
  ['auth', { auth: 'shop:a' }, {}, true],
  ['sasl', { sasl }, { sasl: { ...sasl, username: 'admin' } }, false],
  ['sasl', { sasl }, { sasl: { ...sasl, password: 'new' } }, true],
  ['tls', {}, { tls: {} }, false],
  ['tls', { tls: {} }, { tls: {} }, true],
  ['tls', { tls: { ca: ca.cert } }, { tls: { ca: `${otherCa.cert}\n${ca.cert}` } }, true],
  ['tls', await tlsOf('shop'), await tlsOf('shop', otherCa), false],
  ['tls', await tlsOf('shop'), await tlsOf('admin'), false],
  ['tls', await tlsOf('shop'), await tlsOf('shop'), true],
])('a later call may only renew or leave out its %s (%#)', async (name, first, later, isShared) => {
  const waiting = new AbortController();
  const open = (more: object) => sharedCoordinator({ connect: '127.0.0.1:1', ...more }, { signal: waiting.signal }).catch(String);
  const outcomes = Promise.all([open(first), open(later)]);
  waiting.abort('waits');
  expect(await outcomes).toEqual(['waits', isShared ? 'waits' : expect.stringContaining(`open already with another ${name}`)]);
});

test('a failed open fails all its callers, and the next call tries again', async () => {
  const { world } = await start();
  const connect = vi.fn(() => world.ensemble.connect()).mockRejectedValueOnce(new Error('no luck'));
  const where = { connect };
  const failures = await Promise.all([sharedCoordinator(where), sharedCoordinator(where)].map((each) => world.failure(each)));
  expect(failures).toMatchObject([{ message: 'no luck' }, { message: 'no luck' }]);
  await world.settled((await world.settled(sharedCoordinator(where))).close());
  expect(connect).toHaveBeenCalledTimes(2);
});

test('a signal ends the wait of its caller, and the opening only if nobody else waits', async () => {
  const { world } = await start();
  const where = { connect: vi.fn(() => world.sleep(100).then(() => world.ensemble.connect())) };
  const leave = (): Promise<unknown> => {
    const controller = new AbortController();
    const left = sharedCoordinator(where, { signal: controller.signal }).catch((reason) => reason);
    world.clock.setTimer(10, () => controller.abort('left'));
    return left;
  };
  expect(await world.settled(leave())).toBe('left');
  await world.pass(200);
  expect(await where.connect.mock.results[0]?.value).toMatchObject({ state: 'CLOSED' });
  const [reason, coordinator] = await world.settled(Promise.all([leave(), sharedCoordinator(where)]));
  expect([reason, coordinator.health.isReady]).toEqual(['left', true]);
  await world.settled(coordinator.close());
});

test('a coordinator that has stopped for good is replaced', async () => {
  const { world } = await start();
  const where = { connect: vi.fn(() => world.ensemble.connect()) };
  const logger = { info() {}, warn() {}, error() {} };
  const first = await world.settled(sharedCoordinator(where, { logger }));
  await world.settled((await where.connect.mock.results[0]?.value).close());
  await world.pass(100);
  const second = await world.settled(sharedCoordinator(where));
  expect([first.health.isReady, second.health.isReady]).toEqual([false, true]);
  await world.settled(second.close());
});

test('after each of ten loads only the newest job and leader run, and no time is lost', async () => {
  const { world, log, load } = await start();
  const runs: number[] = [];
  const leading = new Set<number>();
  let stopEarlier = async (): Promise<unknown> => undefined;
  for (let save = 0; save < 10; save++) {
    const coordinator = await load();
    const job = coordinator.job('j', '* * * * * *', () => runs.push(save));
    const leadership = coordinator.lead('l', async ({ signal }) => {
      expect(leading.add(save).size).toBe(1);
      await world.sleep(Infinity, signal);
      await world.sleep(50);
      leading.delete(save);
    });
    await world.settled(stopEarlier());
    stopEarlier = () => Promise.all([job.stop(), leadership.stop()]);
    await world.pass(2_500 - (world.nowMs % 1_000));
    expect([...leading]).toEqual([save]);
  }
  expect(runs).toEqual(Array.from({ length: 20 }, (_, at) => at >> 1));
  expect(log).toEqual([]);
});

test('a coordinator of openCoordinator replaces nothing', async () => {
  const { world } = await start();
  const { coordinator } = await world.join();
  coordinator.job('j', '* * * * *', () => {});
  expect(() => coordinator.job('j', '* * * * *', () => {})).toThrow('is scheduled already');
  const stand = () => coordinator.lead('l', ({ signal }) => world.sleep(Infinity, signal));
  const first = stand();
  await world.pass(100);
  const second = stand();
  await world.pass(100);
  expect([first.isLeader, second.isLeader]).toEqual([true, false]);
});

test('a replaced leader that ignores its signal is logged, and the new one waits', async () => {
  const { world, log, load } = await start();
  (await load()).lead('l', () => world.sleep(8_000));
  await world.pass(100);
  const next = (await load()).lead('l', ({ signal }) => world.sleep(Infinity, signal));
  await world.pass(6_000);
  expect([next.isLeader, log]).toEqual([false, [expect.stringMatching(/^the replaced task of the leader "l" still runs/)]]);
  await world.pass(3_000);
  expect(next.isLeader).toBe(true);
});

test('each load reads a value by its own schema, and a named listener replaces the earlier', async () => {
  const { world, load } = await start();
  const heard: unknown[] = [];
  const loadWith = async (step: number) => {
    const schema = z.object({ n: z.number(), step: z.number().default(step) });
    const value = await world.settled((await load()).value('v', schema, { initial: { n: 0 } }));
    return { value, stop: value.onChange((each) => heard.push(each), { name: 'log' }) };
  };
  const [older, newer] = [await loadWith(1), await loadWith(2)];
  older.stop();
  const newest = await loadWith(3);
  await world.settled(older.value.set({ n: 5 }));
  await world.pass(100);
  expect([older, newer, newest].map(({ value }) => value.current.step)).toEqual([1, 2, 3]);
  expect(heard).toEqual([{ n: 5, step: 3 }]);
});

test('a machine has one replica, which a higher version replaces', async () => {
  const { world, load } = await start();
  const first = () => defineMachine({ name: 'm', initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
  const coordinator = await load();
  const replica = await world.settled(coordinator.machine(first()));
  expect(await world.settled(coordinator.machine(first()))).toBe(replica);
  await world.settled(replica.submit('add'));
  const second = defineMachine({
    name: 'm',
    version: 2,
    previous: first(),
    initial: () => ({ n: 0 }),
    commands: { add: (state) => (state.n += 10) },
  });
  const next = await world.settled(coordinator.machine(second));
  await world.pass(5_000);
  expect(await world.settled(next.submit('add'))).toBe(11);
  expect(await world.settled(coordinator.machine(first()))).toBe(next);
  expect(coordinator.health).toEqual({ isReady: true });
});

test('a changed option is logged once, and each registry gets the metrics', async () => {
  const { log, load } = await start();
  const [first, second] = [new Registry(), new Registry()];
  await load({ closeTimeoutMs: 100, registry: first });
  await load();
  await load({ closeTimeoutMs: 100, registry: second });
  expect(log).toEqual([]);
  first.clear();
  for (const registry of [first, second]) await load({ closeTimeoutMs: 200, registry });
  expect(log).toEqual([expect.stringMatching(/keeps its first closeTimeoutMs: .* restart the process$/)]);
  for (const registry of [first, second]) expect(await registry.metrics()).toContain('quorate_coordinator_ready 1');
});

test('the registry of reloaded code gets the metrics of earlier and later machines', async () => {
  const { world, load } = await start();
  const machineOf = (name: string) => defineMachine({ name, initial: () => ({}), commands: {} });
  const [first, second] = [new Registry(), new Registry()];
  await world.settled((await load({ registry: first })).machine(machineOf('earlier')));
  await world.settled((await load({ registry: second })).machine(machineOf('later')));
  expect(await second.getSingleMetricAsString('quorate_machine_connected')).toMatch(/"earlier".* 1\n.*"later".* 1/);
});

test('a reloaded module replaces the worker of a queue, with its schema', async () => {
  const { world, load } = await start();
  const seen: string[] = [];
  for (const release of ['old', 'new']) {
    const schema = z.string().transform((data) => `${release} ${data}`);
    const queue = await world.settled((await load()).queue('q', schema));
    queue.work(({ data }) => world.sleep(100).then(() => seen.push(data)), { concurrency: 2 });
    await world.pass(100);
    await world.settled(Promise.all([queue.add('a'), queue.add('b')]));
    await world.pass(50);
  }
  await world.pass(1_000);
  expect(seen).toEqual(['old a', 'old b', 'new a', 'new b']);
});
