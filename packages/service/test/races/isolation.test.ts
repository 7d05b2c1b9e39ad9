/** A task with which two workers have died runs alone, so that the next death is surely its own. */
import { expect, test } from 'vitest';
import type { Queue, TaskRun } from '../../src/index.js';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

/** Starts an instance with queues that each have such a task, and are paused. */
async function start(...names: string[]) {
  const world = await World.start();
  for (let deaths = 0; deaths < 2; deaths++) {
    const { coordinator, client } = await world.join();
    for (const name of names) {
      const queue = await world.settled(coordinator.queue(name));
      queue.work(({ signal }) => world.sleep(Infinity, signal));
      await world.settled(queue.add(null, { id: name }));
    }
    await world.pass(1_500);
    await world.settled(client().close());
  }
  const member = await joinByWire(world);
  const events: string[] = [];
  const work = async ({ id }: TaskRun<unknown>): Promise<void> => {
    events.push(`+${id}`);
    await world.sleep(100);
    events.push(`-${id}`);
  };
  const queues = await world.settled(Promise.all(names.map((name) => member.coordinator.queue(name))));
  for (const queue of queues) {
    await world.settled(queue.pause());
    queue.work(work, { concurrency: 5 });
  }
  await world.pass(1_500);
  return { world, member, queues, queue: queues[0] as Queue<unknown>, events };
}

test.each(['good', 'over'])('it runs between the other tasks of its worker, if the lease is %s', async (lease) => {
  const { world, queue, events } = await start('a');
  await world.settled(Promise.all([queue.add(null, { id: 'before', priority: 1 }), queue.add(null, { id: 'after' })]));
  if (lease === 'over') world.clockErrorMs += 3_000;
  await world.settled(queue.resume());
  await world.pass(5_000);
  expect(events).toEqual(['+before', '-before', '+a', '-a', '+after', '-after']);
});

test('those of several queues take turns, and one that is cancelled holds up no other', async () => {
  const { world, queues, events } = await start('a', 'b', 'c');
  for (const queue of queues) await world.settled(queue.resume());
  await world.settled(Promise.all(queues.map((queue) => queue.cancel('b'))));
  await world.pass(500);
  expect(events).toEqual(['+a', '-a', '+c', '-c']);
});

test('a death during its run uses up an attempt', async () => {
  const { world, member, queue } = await start('a');
  const other = await world.settled((await world.join()).coordinator.queue('a'));
  await world.settled(queue.resume());
  await world.pass(10);
  await world.settled(member.client().close());
  await world.pass(10);
  expect(await world.settled(other.find('a'))).toMatchObject({ state: 'deferred', attempt: 2 });
});

test('it begins only when the log says so, because it may end the process at once', async () => {
  const { world, member, queue, events } = await start('a');
  await world.settled(queue.add(null, { id: 'before', priority: 1 }).then(() => queue.resume()));
  await world.pass(10);
  member.wire.requests.hold();
  await world.pass(200);
  expect(events).toEqual(['+before', '-before']);
  member.wire.requests.release();
  await world.pass(10);
  expect(events).toContain('+a');
});
