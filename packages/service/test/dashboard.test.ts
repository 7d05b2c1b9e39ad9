/** The dashboard reads the znodes of a coordinator, so these tests hold the two together. */
import { mkdtempSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDashboard } from '@quorate/dashboard/internal';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { type Coordinator, openCoordinator } from '../src/index.js';
import { START_MS, World } from './support/world.ts';

const HOUR_MS = 3_600_000;
const never = ({ signal }: { signal: AbortSignal }): Promise<void> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve()));
const instance = `${hostname().replace(/[^\w.-]/g, '_')}:${process.pid}`;

function partsOf(coordinator: Coordinator) {
  const host = openDashboard(coordinator.inspection, {});
  return { monitor: host.monitor, inspector: host.inspectorFor(undefined as never) };
}

test('locks and leaders have their names, their instances and their ages', async () => {
  const world = await World.start();
  const [one, two] = [await world.join({ root: '/a/shop' }), await world.join({ root: '/a/shop' })];
  const names = ['customer/7 ä', 'x'.repeat(600), '..'];
  for (const name of names) {
    for (const { coordinator } of [one, two]) {
      coordinator.locks.request(name, never).catch(() => {});
      await world.pass(1_000);
    }
  }
  for (const { coordinator } of [two, one]) coordinator.lead('mailer', never);
  await world.pass(1_000);
  const { locks, elections, sessions } = await world.settled(partsOf(one.coordinator).inspector.lists.coordination());
  expect(locks.map(({ name }) => name)).toEqual(names);
  expect(locks[0]).toMatchObject({ holders: [{ instance, isShared: false }], waiters: [{ instance }], holderCount: 1, waiterCount: 1 });
  expect(Math.round((world.nowMs - (locks[0]?.holders[0]?.sinceAtMs ?? 0)) / 1_000)).toBe(7);
  expect(elections).toMatchObject([{ name: 'mailer', holderCount: 1, waiterCount: 1 }]);
  expect(sessions.find(({ id }) => id === locks[0]?.holders[0]?.session)?.owns[0]?.role).toBe('holds the lock customer/7 ä');
});

test('the filter finds the last of many locks by a name that is stored under a hash', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  for (let index = 0; index < 210; index++) coordinator.locks.request(`${'x'.repeat(600)} no. ${index}.`, never).catch(() => {});
  await world.pass(1_000);
  const { lists } = partsOf(coordinator).inspector;
  const { rows } = await world.settled(lists.page('locks', { find: '', page: 5 }));
  const { name, path } = rows.at(-1) as { name: string; path: string };
  expect((await world.settled(lists.page('locks', { find: name.slice(600), page: 1 }))).rows).toMatchObject([{ path }]);
  expect(await world.settled(lists.line(path, 1))).toMatchObject({ name, contenders: [{ instance, position: 1 }] });
});

test('a coordinator at the default root is found in a crowded tree, and after the search', async () => {
  const world = await World.start();
  const { operator } = world;
  await world.settled(Promise.all(Array.from({ length: 2_100 }, (_, index) => operator.create(`/a${index}`))));
  const inspector = openDashboard({ blueprint: () => operator.blueprint }, {}).inspectorFor(undefined as never);
  expect(await world.settled(inspector.lists.coordination())).toMatchObject({ jobs: [] });
  const { coordinator } = await world.join();
  coordinator.job('report', new Date(world.nowMs + 500), () => Promise.reject(new Error('no paper')));
  await world.settled(coordinator.queue('mails').then((queue) => queue.add('to ann')));
  await world.pass(10_000);
  expect(await world.settled(inspector.lists.coordination())).toMatchObject({
    jobs: [{ name: 'report' }],
    taskQueues: [{ name: 'mails' }],
  });
  expect(await world.settled(inspector.warnings())).toMatchObject([{ text: expect.stringContaining('report') }]);
});

test('a job has its schedule, its last and next run, and is overdue if nobody schedules it', async () => {
  const world = await World.start();
  const [{ coordinator }, doomed] = [await world.join(), await world.join()];
  const { inspector } = partsOf(coordinator);
  const look = async (ms: number) => world.pass(ms).then(async () => (await world.settled(inspector.lists.coordination())).jobs[0]);
  const first = coordinator.job('report', '0 5 * * *', () => {}, { timeZone: '+09:00' });
  expect(await look(1_000)).toMatchObject({
    name: 'report',
    timeZone: '+09:00',
    nextAtMs: START_MS + 20 * HOUR_MS,
    lastRun: undefined,
  });
  await world.settled(first.stop());
  const second = doomed.coordinator.job('report', '10 * * * * *', never);
  expect(await look(1_000)).toMatchObject({ schedule: '10 * * * * *', timeZone: 'UTC', nextAtMs: START_MS + 10_000 });
  expect(await look(10_000)).toMatchObject({ nextAtMs: START_MS + 70_000, lastRun: { outcome: 'running', attempt: 1 } });
  void second.stop();
  doomed.expire();
  expect(await look(1_000)).toMatchObject({ isOverdue: false, lastRun: { outcome: 'interrupted' } });
  expect(await look(120_000)).toMatchObject({ isOverdue: true });
});

test('a value has its JSON unless it is large, and one that was never set is left out', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  for (const [name, initial] of [
    ['a/b', 'on'],
    ['large', 'x'.repeat(20_000)],
  ] as const)
    await world.settled(coordinator.value(name, z.string(), { initial }));
  await world.settled(world.operator.create('/quorate/values/unset'));
  expect((await world.settled(partsOf(coordinator).inspector.lists.coordination())).values).toMatchObject([
    { name: 'a/b', text: '"on"', version: 1 },
    { name: 'large', text: undefined, bytes: 20_002 },
  ]);
});

test('instances with different schedules do not fight over the record', async () => {
  const world = await World.start();
  for (const hour of [5, 6]) (await world.join()).coordinator.job('report', `0 ${hour} * * *`, () => {});
  await world.pass(100_000);
  expect((await world.settled(world.operator.exists('/quorate/jobs/report')))?.version).toBeLessThan(3);
});

test('an instance of a service sees the addresses and disks of all, and hands over through its thread', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-dashboard-'));
  const members = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const logger = { info() {}, warn() {}, error() {} };
  const open = (listen: string, index: number) =>
    openCoordinator({ join: { name: 'shop', dataDir: join(folder, String(index)), listen, members, handleSigterm: false } }, { logger });
  const coordinators = await Promise.all(members.map(open));
  onTestFinished(() => Promise.all(coordinators.map((each) => each.close())).then(() => rmSync(folder, { recursive: true })));
  const { monitor, inspector } = partsOf(coordinators[0] as Coordinator);
  await expect.poll(() => monitor.health(), { timeout: 60_000 }).toMatchObject({ mayFail: 1 });
  const { leader, servers } = await monitor.health();
  expect(servers.map(({ address }) => address).sort()).toEqual(members.toSorted());
  expect(servers.map(({ disk }) => (disk?.total ?? 0) > 0)).toEqual([true, true, true]);
  expect((await inspector.lists.coordination()).gaps).toEqual([]);
  await inspector.handOver();
  await expect.poll(async () => (await monitor.health()).leader ?? leader, { timeout: 60_000 }).not.toBe(leader);
});
