/** The instance that serves the dashboard, if an order or its own office is taken from it. */
import { CreateMode } from 'quorate';
import { expect, test } from 'vitest';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const REPORTER = '/quorate/queues/q/reporter';
const ORDER = '/quorate/queues/q/orders/o';
const PAUSE = JSON.stringify({ format: 1, command: 'pause' });

async function start() {
  const world = await World.start();
  const member = await joinByWire(world);
  const queue = await world.settled(member.coordinator.queue('q'));
  await world.pass(10);
  const isPaused = () => world.settled(world.sleep(10).then(() => queue.isPaused()));
  return { ...member, world, operator: world.operator, queue, isPaused };
}

test.each(['taken by another', 'withdrawn'])('an order that is %s after the read is left out, and holds up no other', async (fate) => {
  const { world, operator, wire, isPaused } = await start();
  void operator.create(ORDER, PAUSE);
  await wire.requests.holdFrom(/^setData .*orders/);
  await world.settled<unknown>(fate === 'withdrawn' ? operator.delete(ORDER) : operator.setData(ORDER, PAUSE));
  wire.requests.release();
  expect(await isPaused()).toBe(false);
  await world.settled(operator.create(`${ORDER}2`, PAUSE));
  expect(await isPaused()).toBe(true);
});

test('a reporter whose znode is replaced takes no order, and does not delete that znode', async () => {
  const { world, operator, coordinator, isPaused } = await start();
  await world.settled(Promise.all([operator.delete(REPORTER), operator.create(REPORTER, '', { mode: CreateMode.EPHEMERAL })]));
  await world.pass(10);
  await world.settled(operator.create(ORDER, PAUSE));
  expect(await isPaused()).toBe(false);
  await world.settled(coordinator.close());
  expect(await world.settled(operator.exists(REPORTER))).toMatchObject({ ephemeralOwner: operator.sessionId });
});

test('an instance takes over from a reporter that leaves while it looks', async () => {
  const { world, operator, coordinator } = await start();
  const next = await joinByWire(world);
  void next.coordinator.queue('q').then((queue) => queue.work(() => {}));
  await next.wire.requests.holdFrom(/^exists .*reporter/);
  await world.settled(coordinator.close());
  next.wire.requests.release();
  await world.pass(10);
  expect(await world.settled(operator.exists(REPORTER))).toMatchObject({ ephemeralOwner: next.client().sessionId });
});

test('a change during the write of a summary gets into the next one', async () => {
  const { world, operator, wire, queue } = await start();
  const other = await world.settled((await world.join()).coordinator.queue('q'));
  await world.settled(queue.add(1));
  await wire.requests.holdFrom(/^setData .*summary/);
  await world.settled(other.add(2));
  wire.requests.release();
  await world.pass(1_500);
  expect(String((await world.settled(operator.getData('/quorate/queues/q/summary'))).data)).toContain('"waiting":2');
});
