/** The ids of tasks that were given none. */
import { SeededRandom } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { GeneratedIds } from '../../src/coordinator/queues/generated-ids.js';
import { openQueue } from '../support/queues.js';
import { World } from '../support/world.js';

test('generated ids differ among queues and instances, and after a deletion or a restore', async () => {
  const world = await World.start();
  const alike = () => ({ client: { random: new SeededRandom(7) } });
  const [{ queue, member }, twin] = [await openQueue(world, {}, alike()), await openQueue(world, {}, alike())];
  const other = await world.settled(member.coordinator.queue('other'));
  const copy = await world.copyStore();
  const added = await world.settled(Promise.all([queue.add('a'), twin.queue.add('a'), other.add('a'), queue.add('a', { key: 'k' })]));
  await world.settled(other.delete());
  added.push(await world.settled(other.add('a')));
  await world.putBack(copy);
  await world.pass(30_000);
  added.push(await world.settled(queue.add('a')));
  expect(new Set(added.map(({ id }) => id)).size).toBe(6);
  for (const each of added) expect(each).toEqual({ id: expect.stringMatching(/^quorate#\w{13}-\d$/), isNew: true });
});

test('a generated id names its task for all calls and for the worker', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  const [first, second] = await world.settled(Promise.all([queue.add('a'), queue.add('a')]));
  expect(await world.settled(queue.find(first.id))).toMatchObject({ id: first.id, state: 'waiting' });
  expect(await world.settled(queue.cancel(second.id))).toBe(true);
  const seen: string[] = [];
  queue.work(({ id }) => void seen.push(id));
  await world.pass(100);
  expect(seen).toEqual([first.id]);
});

test('a running task that was stored without an id is aborted by cancel', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  const next = vi.spyOn(GeneratedIds.prototype, 'next').mockReturnValue(undefined as never);
  onTestFinished(() => next.mockRestore());
  const aborted: string[] = [];
  queue.work(({ id, signal }) => world.sleep(1_000, signal).then(() => signal.aborted && aborted.push(id)), { concurrency: 2 });
  await world.settled(Promise.all([queue.add(''), queue.add('')]));
  await world.pass(100);
  expect(await world.settled(queue.cancel('quorate#2'))).toBe(true);
  await world.pass(100);
  expect(aborted).toEqual(['quorate#2']);
});
