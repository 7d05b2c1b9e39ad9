import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { runInThisContext } from 'node:vm';
import { Registry } from 'prom-client';
import { Lock, Permission } from 'quorate';
import { expect, test } from 'vitest';
import type { PartitionRun } from '../src/index.js';
import { type MemberOptions, World } from './support/world.ts';

/** Starts an instance that shares four partitions, and publishes its name. */
async function join(world: World, data: string, task: (run: PartitionRun) => unknown = () => {}, options?: MemberOptions) {
  const member = await world.join(options);
  const runs: PartitionRun[] = [];
  const record = (run: PartitionRun): unknown => {
    runs.push(run);
    return task(run);
  };
  const orders = member.coordinator.partitions('orders', 4, record, { data });
  const owned = (): string[] => runs.flatMap(({ partition, signal }) => (signal.aborted ? [] : partition)).sort();
  return { ...member, orders, runs, owned };
}

test('instances share the partitions, find the owner of a key, and get theirs back after an expiry', async () => {
  const world = await World.start();
  const [a, b] = [await join(world, 'a'), await join(world, 'b')];
  await world.pass(4_000);
  const before = b.owned();
  expect([before.length, [...a.owned(), ...before].sort()]).toEqual([2, ['0', '1', '2', '3']]);
  const partition = a.orders.partitionOf('user-17');
  expect(await world.settled(a.orders.ownerOf(partition))).toBe(before.includes(partition) ? 'b' : 'a');
  const greatest = Math.max(...b.runs.map(({ fencingToken }) => fencingToken));
  b.expire();
  await world.pass(5_000);
  expect([b.owned(), b.runs.length, a.log]).toEqual([before, 4, []]);
  for (const { fencingToken } of b.runs.slice(2)) expect(fencingToken).toBeGreaterThan(greatest);
  expect(await world.settled(b.orders.ownerOf(before[0] as string))).toBe('b');
});

test('the log, health and the metrics show a failing partition until it has run for 30 s', async () => {
  const world = await World.start();
  const registry = new Registry();
  let isBroken = true;
  const task = ({ partition }: PartitionRun): unknown => isBroken && partition === '2' && Promise.reject(new Error('a bad record'));
  const { coordinator, log, owned } = await join(world, 'a', task, { registry });
  const figures = async (): Promise<unknown> => (await registry.metrics()).match(/(?<=^quorate_partitions_).*/gm);
  await world.pass(500);
  expect([owned(), log]).toEqual([['0', '1', '3'], [expect.stringContaining('the work on 2 of /quorate/partitions/orders has failed')]]);
  expect(coordinator.health).toEqual({ isReady: true, warning: expect.stringContaining('"orders" has failed for "2":') });
  expect(await figures()).toEqual(['assigned{name="orders"} 4', 'owned{name="orders"} 3', 'failing{name="orders"} 1']);
  isBroken = false;
  await world.pass(30_400);
  expect(coordinator.health.warning).toBeDefined();
  await world.pass(200);
  expect(coordinator.health).toEqual({ isReady: true });
  expect(await figures()).toEqual(['assigned{name="orders"} 4', 'owned{name="orders"} 4', 'failing{name="orders"} 0']);
});

test.each([
  [10, /"\d+": see/],
  [11, /"\d+" and 1 more: see/],
])('health names ten of %d failing partitions', async (count, ending) => {
  const world = await World.start();
  const { coordinator } = await world.join();
  coordinator.partitions('orders', count, () => Promise.reject(new Error('broken')));
  await world.pass(500);
  expect(coordinator.health.warning).toMatch(ending);
});

test('a hand-over gives a task closeTimeoutMs between its two signals', async () => {
  const world = await World.start();
  const a = await join(world, 'a', ({ signal }) => world.sleep(Infinity, signal), { closeTimeoutMs: 2_000 });
  await world.pass(100);
  const b = await join(world, 'b');
  await world.pass(4_900);
  expect([a.runs.filter(({ stopping }) => stopping.aborted).length, a.owned().length, b.owned().length]).toEqual([2, 4, 0]);
  await world.pass(200);
  expect([a.owned().length, b.owned().length]).toEqual([2, 2]);
});

test.each([
  [7_900, false],
  [8_100, true],
])('close() with 8 s, and a task that drains for %d ms: aborted is %s', async (drainMs, isAborted) => {
  const world = await World.start();
  const seen = new Set<boolean>();
  const task = async ({ stopping, signal }: PartitionRun): Promise<void> => {
    await world.sleep(Infinity, stopping);
    await world.sleep(drainMs, signal);
    seen.add(signal.aborted);
  };
  const { coordinator } = await join(world, 'a', task);
  await world.pass(100);
  await world.settled(coordinator.close({ timeoutMs: 8_000 }));
  expect([...seen]).toEqual([isAborted]);
  expect(() => coordinator.partitions('orders', 4, task)).toThrow('closed');
});

test('a task that outlasts its session is left behind, and the instance joins again', async () => {
  const world = await World.start();
  const a = await join(world, 'a', ({ partition, signal }) => world.sleep(Infinity, partition === '0' ? undefined : signal), {
    closeTimeoutMs: 3_000,
  });
  await world.pass(100);
  a.expire();
  await world.pass(2_900);
  expect(a.owned()).toEqual([]);
  await world.pass(2_000);
  expect([a.owned().length, a.log]).toEqual([4, [expect.stringContaining('"0" of the partitions "orders" has outlasted its session')]]);
});

test('an instance whose znode is removed says so, and joins again', async () => {
  const world = await World.start();
  const a = await join(world, 'a');
  await world.pass(100);
  const [name] = await world.children('/quorate/partitions/orders/members');
  await world.settled(world.operator.delete(`/quorate/partitions/orders/members/${name}`));
  await world.pass(1_500);
  expect([a.runs.length, a.owned().length, a.log]).toEqual([
    8,
    4,
    [expect.stringContaining('was removed'), expect.stringContaining('has dropped out')],
  ]);
});

test('stop() hands everything over, also from within a task', async () => {
  const world = await World.start();
  const a = await join(world, 'a', ({ partition }) => partition === '0' && world.sleep(50).then(() => a.orders.stop()));
  await world.pass(200);
  expect([a.owned(), await world.settled(a.orders.ownerOf('0')), a.log]).toEqual([[], undefined, []]);
});

test('an instance publishes its host and pid by default, under the ACL of the coordinator', async () => {
  const world = await World.start();
  const acl = [{ id: { scheme: 'world', id: 'anyone' }, perms: Permission.ALL & ~Permission.ADMIN }];
  const { coordinator } = await world.join({ acl });
  const orders = coordinator.partitions('orders', ['eu'], () => {});
  await world.pass(100);
  expect(await world.settled(orders.ownerOf('eu'))).toMatchObject({ pid: process.pid });
  for (const path of ['', '/orders/members', '/orders/joining', '/orders/partitions/eu'])
    expect(await world.settled(world.operator.getACL(`/quorate/partitions${path}`))).toMatchObject({ acl });
});

test('wrong arguments are refused at once', async () => {
  const { coordinator } = await (await World.start()).join();
  const call = (partitions: unknown, options?: object) => () => void coordinator.partitions('a', partitions as 1, () => {}, options).stop();
  for (const count of [1, 100_000]) expect(call(count)).not.toThrow();
  for (const count of [0, 100_001, '64']) expect(call(count)).toThrow('from 1 to 100000');
  expect(call([1, 2])).toThrow('the name of a partition must be a string');
  expect(call(1, { id: 'a' })).toThrow(TypeError);
  expect(call(1, { rebalanceDelayMs: -1 })).toThrow('rebalanceDelayMs');
});

test('an instance with more partitions refuses the keys that move, until the earlier one has stopped', async () => {
  const world = await World.start();
  const old = await join(world, 'a');
  await world.pass(500);
  const orders = (await world.join()).coordinator.partitions('orders', 8, () => {});
  const key = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].find((one) => Number(orders.partitionOf(one)) >= 4) as string;
  await world.pass(4_000);
  expect(() => orders.partitionOf(key)).toThrow('has begun earlier with another list');
  await world.settled(old.orders.stop());
  await world.pass(500);
  expect(Number(orders.partitionOf(key))).toBeGreaterThanOrEqual(4);
});

test('the task of the manual ends if stopping aborts during its load', async () => {
  const page = await readFile(new URL('../../../docs/service/partitions.md', import.meta.url), 'utf8');
  const afterLoad = /\/\/ Load .*\n([^]*?)\n\}, /.exec(page)?.[1];
  expect(afterLoad).toContain('stopping');
  const code = `async (once, run, runs = new Map()) => {${afterLoad}\n}`;
  const rest = runInThisContext(code) as (wait: typeof once, run: PartitionRun) => unknown;
  const world = await World.start();
  await join(world, 'a', (run) => world.sleep(4_000).then(() => rest(once, run)));
  await world.pass(100);
  const b = await join(world, 'b');
  await world.pass(8_000);
  expect(b.owned()).toHaveLength(2);
});

test.each([
  ['members', false, 4],
  ['lists', false, 0],
  ['lists', true, 0],
])('after the removal of a znode in %s (during a drain: %s), %d signals are still good', async (directory, isDraining, count) => {
  const world = await World.start();
  const a = await join(world, 'a', ({ signal }) => world.sleep(Infinity, signal), { closeTimeoutMs: 2_000 });
  await world.pass(100);
  if (isDraining) void a.orders.stop();
  await world.pass(100);
  const path = `/quorate/partitions/orders/${directory}`;
  await world.settled(world.operator.delete(`${path}/${(await world.children(path))[0]}`));
  await world.pass(100);
  expect([a.owned().length, a.runs.every(({ stopping }) => stopping.aborted)]).toEqual([count, true]);
  await world.pass(4_000);
  expect(a.owned()).toHaveLength(isDraining ? 0 : 4);
});

test('the log and health show a wait for the lock of joining, 5 s beyond the delay', async () => {
  const world = await World.start();
  const held = await world.settled(new Lock(world.operator, '/quorate/partitions/orders/joining').acquire());
  const { coordinator, log, owned } = await join(world, 'a');
  await world.pass(7_900);
  expect([log, coordinator.health]).toEqual([[], { isReady: true }]);
  await world.pass(200);
  const warning = expect.stringContaining('has waited for the lock /quorate/partitions/orders/joining');
  expect([log, coordinator.health]).toEqual([[warning], { isReady: true, warning }]);
  await world.settled(held.release());
  await world.pass(100);
  expect([owned().length, coordinator.health]).toEqual([4, { isReady: true }]);
});

test('a stuck task does not delay the news of a removed znode, and health names it until it ends', async () => {
  const world = await World.start();
  const finish = new AbortController();
  const task = ({ partition }: PartitionRun): unknown => partition === '0' && world.sleep(Infinity, finish.signal);
  const { coordinator, log } = await join(world, 'a', task, { closeTimeoutMs: 1_000 });
  await world.pass(100);
  const path = '/quorate/partitions/orders/members';
  await world.settled(world.operator.delete(`${path}/${(await world.children(path))[0]}`));
  await world.pass(100);
  expect(log).toEqual([expect.stringContaining('was removed')]);
  await world.pass(5_800);
  expect(coordinator.health).toEqual({ isReady: true });
  await world.pass(200);
  expect(coordinator.health).toEqual({ isReady: true, warning: expect.stringContaining('holds up "0":') });
  finish.abort();
  await world.pass(100);
  expect(coordinator.health).toEqual({ isReady: true });
});
