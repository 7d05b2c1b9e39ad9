/** Failed tasks stay, and a warning comes long before they fill the queue. */
import { expect, test } from 'vitest';
import { NonRetriableError, type QueueOptions } from '../../src/index.js';
import { openQueue } from '../support/queues.js';
import { type MemberOptions, World } from '../support/world.js';

const DOWN = new NonRetriableError('down');

async function start(options: QueueOptions = {}, memberOptions: MemberOptions = {}) {
  const world = await World.start();
  const { queue, member } = await openQueue(world, options, memberOptions);
  queue.work(() => Promise.reject(DOWN), { concurrency: 2_000 });
  const fail = async (count: number, data = ''): Promise<void> => {
    await world.settled(Promise.all(Array.from({ length: count }, () => queue.add(data))));
    await world.pass(6_000);
  };
  const warnings = () => member.log.filter((line) => line.includes('failed tasks take'));
  return { world, queue, fail, warnings, coordinator: member.coordinator };
}

test('no failed task is dropped by default', async () => {
  const { world, queue, fail } = await start();
  await fail(10_001);
  expect(await world.settled(queue.counts())).toMatchObject({ failed: 10_001 });
});

test.each<[string, QueueOptions, string]>([
  ['tasksMax', { tasksMax: 100 }, ''],
  ['bytesMax', { bytesMax: 105_000 }, 'x'.repeat(1_000)],
])('the log and health warn from a tenth of %s, and the instance stays ready', async (_, options, data) => {
  const { world, queue, fail, warnings, coordinator } = await start(options);
  await fail(9, data);
  expect([coordinator.health, warnings()]).toEqual([{ isReady: true }, []]);
  await fail(1, data);
  expect(coordinator.health).toEqual({ isReady: true, warning: expect.stringMatching(/^10 failed tasks take 10% .* "q".*retryAll/) });
  expect(warnings()).toEqual([coordinator.health.warning]);
  await world.settled(queue.clear('failed'));
  expect(coordinator.health).toEqual({ isReady: true });
});

test('they warn of the memory too, but not for tasks that only wait', async () => {
  const { world, queue, fail, coordinator } = await start({}, { memoryBytes: 128 * 2 ** 20 });
  const large = 'x'.repeat(100_000);
  await world.settled(Promise.all(Array.from({ length: 4 }, () => queue.add(large, { delayMs: 1e9 }))));
  await fail(1);
  expect(coordinator.health).toEqual({ isReady: true });
  await fail(4, large);
  expect(coordinator.health.warning).toMatch(/^5 failed tasks take/);
});

test.each([
  [5, 1],
  [4, 2],
])('after a fall to %i percent and a new rise, the log has warned %i times', async (left, times) => {
  const { world, queue, fail, warnings } = await start({ tasksMax: 100 });
  await fail(10);
  for (const { id } of (await world.settled(queue.list('failed'))).slice(left)) await world.settled(queue.remove(id));
  await world.pass(6_000);
  await fail(6);
  expect(warnings()).toHaveLength(times);
});

test('FULL says how to clear failed tasks', async () => {
  const { world, queue, fail } = await start({ tasksMax: 2 });
  await fail(2);
  expect(await world.failure(queue.add(''))).toMatchObject({ code: 'FULL', message: expect.stringContaining("clear('failed')") });
});
