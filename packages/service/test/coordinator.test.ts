import { createTask } from 'node-cron';
import type { Client } from 'quorate';
import { expect, test, vi } from 'vitest';
import { openCoordinator, runCoordinator, type Term } from '../src/index.js';
import { World } from './support/world.js';

test('one instance leads; another follows at once after a close, and after an expiry', async () => {
  const world = await World.start();
  const members = [await world.join(), await world.join(), await world.join()];
  const terms: number[] = [];
  const leaderships = members.map(({ coordinator }, index) =>
    coordinator.lead('compactor', ({ signal }: Term) => {
      terms.push(index);
      return world.sleep(Infinity, signal);
    }),
  );
  await world.pass(100);
  expect(leaderships.map(({ isLeader }) => isLeader)).toEqual([true, false, false]);
  expect(await world.settled(Promise.resolve(leaderships[2]?.leader()))).toMatchObject({ pid: process.pid });
  void members[0]?.coordinator.close();
  await world.pass(1);
  expect(terms).toEqual([0, 1]);
  members[1]?.expire();
  await world.pass(3_000);
  await world.settled(Promise.resolve(leaderships[2]?.stop()));
  await world.pass(1);
  expect(terms).toEqual([0, 1, 2, 1]);
});

test('a leader whose task throws is logged, and leads again once a second', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  coordinator.lead('x', () => Promise.reject(new Error('mine')));
  await world.pass(2_500);
  expect(log).toEqual(Array(3).fill('the task of the leader "x" has failed'));
});

test('close lets a job finish, even one that needs a lock, and refuses new work', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const other = (await world.join()).coordinator;
  coordinator.job('j', '* * * * * *', () => world.sleep(500).then(() => coordinator.locks.request('x', () => world.sleep(100))));
  void other.locks.request('taken', () => world.sleep(3_000));
  await world.pass(1_100);
  const waiting = coordinator.locks.request('taken', () => {}).catch((error) => error);
  const closed = coordinator.close();
  expect(coordinator.health).toEqual({ isReady: false, reason: 'the coordinator was closed' });
  expect(() => coordinator.lead('x', () => {})).toThrow(/was closed/);
  await world.settled(closed);
  expect(await waiting).toMatchObject({ code: 'DISPOSED' });
  expect(await world.failure(coordinator.locks.request('x', () => {}))).toMatchObject({ code: 'DISPOSED' });
  expect(await world.settled(other.job('j', '@yearly', () => {}).lastRun())).toMatchObject({ outcome: 'succeeded' });
});

test('close aborts a task at the limit, and gives its lock up even if it goes on', async () => {
  const world = await World.start();
  const [a, b] = [await world.join({ closeTimeoutMs: 300 }), await world.join()];
  const events: [string, number][] = [];
  const fromMs = world.clock.now();
  const note = (event: string): number => events.push([event, world.clock.now() - fromMs]);
  void a.coordinator.locks.request(
    'x',
    ({ signal }) => new Promise(() => signal.addEventListener('abort', () => note(signal.reason.code))),
  );
  const next = b.coordinator.locks.request('x', () => note('granted'));
  await world.pass(0);
  await world.settled(Promise.all([a.coordinator.close(), next]));
  expect(events).toEqual([
    ['DISPOSED', 300],
    ['granted', 350],
  ]);
  expect(a.log).toEqual([expect.stringMatching(/still running 300 ms/)]);
});

test('health follows an outage that is longer than the session', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  await world.pass(1);
  expect(coordinator.health).toEqual({ isReady: true });
  world.ensemble.crash(1);
  await world.pass(120_000);
  expect(coordinator.health).toEqual({ isReady: false, reason: expect.stringMatching(/^no server can be reached/) });
  const waiting = coordinator.locks.request('x', () => 'held');
  world.ensemble.restart(1);
  expect(await world.settled(waiting)).toBe('held');
  expect(coordinator.health).toEqual({ isReady: true });
});

test('says so if its ensemble is closed, and waits for nothing', async () => {
  const world = await World.start();
  const note = (_: object, message: string): void => void log.push(message);
  const log: string[] = [];
  const coordinator = await world.settled(openCoordinator(world.ensemble, { logger: { info() {}, warn() {}, error: note } }));
  const job = coordinator.job('j', '@daily', () => {});
  await world.settled(world.ensemble.close());
  expect(await world.failure(job.lastRun())).toMatchObject({ code: 'DISPOSED' });
  expect([coordinator.health.reason, ...log]).toEqual(Array(2).fill(expect.stringMatching(/stopped for good/)));
  await world.settled(coordinator.close());
});

test('keeps trying if the next session cannot be opened, and says why once', async () => {
  const world = await World.start();
  const clients: Client[] = [];
  let attempts = 0;
  const connect = async (): Promise<Client> => {
    if (++attempts > 1 && attempts < 6) throw new Error('the vault is down');
    clients.push(await world.ensemble.connect());
    return clients.at(-1) as Client;
  };
  const warn = vi.fn();
  const coordinator = await world.settled(openCoordinator({ connect }, { logger: { info() {}, warn, error() {} } }));
  world.ensemble.expireSession(clients[0] as Client);
  await world.pass(1_500);
  expect(coordinator.health.reason).toMatch(/the vault is down/);
  expect(await world.settled(coordinator.locks.request('x', () => 'held'))).toBe('held');
  expect(warn).toHaveBeenCalledOnce();
  await world.settled(coordinator.close());
});

test('two roots share nothing', async () => {
  const world = await World.start();
  const [a, b] = [await world.join({ root: '/a/b' }), await world.join({ root: '/' })];
  expect(await world.settled(a.coordinator.locks.request('x', () => b.coordinator.locks.request('x', () => 'both')))).toBe('both');
});

test('lets one instance run each time of node-cron', async () => {
  const world = await World.start();
  const all = [await world.join(), await world.join(), await world.join()].map(({ coordinator }) => runCoordinator(coordinator));
  const winners = async (key: string): Promise<number> =>
    (await world.settled(Promise.all(all.map((each) => each.shouldRun(key, 30_000))))).filter(Boolean).length;
  const keys = ['a:b:2026-01-01T00:00:01.000Z', 'c:2026-01-01T00:00:01.000Z', 'a:b:2026-01-01T00:00:02.000Z'];
  const counts: number[] = [];
  for (const key of [...keys, ...keys]) counts.push(await winners(key));
  expect(counts).toEqual([1, 1, 1, 0, 0, 0]);
});

test('works with the real node-cron', async () => {
  await using coordinator = await openCoordinator('memory');
  const options = { name: 'report', distributed: true, runCoordinator: runCoordinator(coordinator) };
  const tasks = [0, 1].map(() => createTask('* * * * * *', () => {}, options));
  const outcomes = tasks.map(
    (task) =>
      new Promise((resolve) => {
        task.on('execution:finished', () => resolve('ran'));
        task.on('execution:skipped', ({ reason }) => resolve(reason));
      }),
  );
  await Promise.all(tasks.map((task) => task.start()));
  expect(await Promise.all(outcomes)).toContain('ran');
  await Promise.all(tasks.map((task) => task.destroy()));
});

test.each<[unknown, RegExp]>([
  [{ root: 'shop' }, /like '\/shop'/],
  [{ logger: () => {} }, /info, warn and error/],
  [{ registry: {} }, /Registry of prom-client/],
  [{ sessionTimeout: 1 }, /not an option.*sessionTimeoutMs/],
  [{ closeTimeoutMs: '5s' }, /closeTimeoutMs must be/],
])('refuses the options %o', async (options, message) => {
  await expect(openCoordinator('memory', options as object)).rejects.toMatchObject({
    name: 'TypeError',
    message: expect.stringMatching(message),
  });
});
