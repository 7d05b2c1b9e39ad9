/** The costs of a backlog. */
import { expect, onTestFinished, test } from 'vitest';
import { queries } from '../../src/coordinator/queues/queries.js';
import { openQueue } from '../support/queues.js';
import { World } from '../support/world.js';

const QUERIES_PER_TURN = 512;

test.each(['replica', 'caller'])('the calls of run in a %s are not all looked at after each change, and none is missed', async (role) => {
  const { result } = queries;
  let looks = 0;
  queries.result = (queue, waiter) => {
    looks++;
    return result(queue, waiter);
  };
  onTestFinished(() => void Object.assign(queries, { result }));
  const world = await World.start();
  const replica = await openQueue(world);
  const { queue } = role === 'replica' ? replica : await openQueue(world);
  const count = 4 * QUERIES_PER_TURN;
  const ended: number[] = [];
  for (let at = 0; at < count; at++) queue.run('', { id: `${at}` }).catch(() => ended.push(at));
  await world.pass(1_000);

  looks = 0;
  const changes = 20;
  const change = async (): Promise<void> => {
    for (let at = 0; at < changes; at++) await replica.queue.add('');
  };
  await world.settled(change());
  await world.pass(1_000);
  expect(looks).toBeGreaterThanOrEqual(count);
  // A change takes two turns. After the last one, a pass ends and another follows.
  expect(looks).toBeLessThanOrEqual(2 * changes * QUERIES_PER_TURN + 2 * count);

  for (const at of [count - 1, 0, count / 2]) {
    await world.settled(replica.queue.cancel(`${at}`));
    await world.pass(50);
    expect(ended.splice(0)).toEqual([at]);
  }
});

test('a backlog is not copied into snapshots while it grows, and leaves the servers when it has run', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  const snapshots = () => world.children('/quorate/queues/q/snapshots');
  const addBatch = () => Promise.all(Array.from({ length: 100 }, () => queue.add('x'.repeat(10_000))));
  const before = await snapshots();
  for (let batch = 0; batch < 6; batch++) await world.settled(addBatch());
  await world.pass(20_000);
  expect(await snapshots()).toEqual(before);
  const segments = await world.children('/quorate/queues/q/log');
  queue.work(() => {}, { concurrency: 100 });
  await world.pass(20_000);
  expect(await world.children('/quorate/queues/q/log')).not.toContain(segments.at(-1));
});

test('calls go on at once after one command has dropped a large backlog', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  await world.settled(Promise.all(Array.from({ length: 180 }, () => queue.add('x'.repeat(130_000)))));
  await world.pass(20_000);
  const beganMs = world.clock.now();
  await world.settled(queue.clear('waiting').then(() => queue.add('')));
  expect(world.clock.now() - beganMs).toBeLessThan(1_000);
});

test('a change costs a worker nothing for the runs that it does not concern', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  const count = 200;
  const aborted: string[] = [];
  queue.work(({ id, signal }) => world.sleep(10_000, signal).then(() => signal.aborted && aborted.push(id)), { concurrency: 2 * count });
  await world.settled(Promise.all(Array.from({ length: count }, (_, at) => queue.add('', { id: `${at}` }))));
  await world.pass(100);

  const { get } = Map.prototype;
  const looked = new Set<unknown>();
  Map.prototype.get = function (key) {
    const found = get.call(this, key);
    if (found?.extras?.id !== undefined) looked.add(found.extras.id);
    return found;
  };
  onTestFinished(() => void Object.assign(Map.prototype, { get }));
  await world.settled(Promise.all([queue.add('', { id: 'new' }), queue.cancel('7')]));
  await world.pass(100);
  expect([[...looked].sort(), aborted]).toEqual([['7', 'new'], ['7']]);
});
