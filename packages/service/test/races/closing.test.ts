/** The things that are under way, or are asked for, while a coordinator closes. */
import { expect, test, vi } from 'vitest';
import { NonRetriableError } from '../../src/index.js';
import { holdJoin, joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const DISPOSED = { code: 'DISPOSED' };

async function start() {
  const world = await World.start();
  return { world, ...(await joinByWire(world)) };
}

test('no job begins while a lock holder finishes, even if the instance connects anew', async () => {
  const { world, wire, coordinator } = await start();
  const task = vi.fn();
  coordinator.job('j', '* * * * * *', task);
  const held = coordinator.locks.request('l', ({ signal }) => world.sleep(3_000).then(() => signal.aborted));
  await world.pass(10);
  const closed = Promise.all([coordinator.close(), coordinator.close({ timeoutMs: 0 })]);
  expect(() => coordinator.job('late', '* * * * * *', task)).toThrow('the coordinator was closed');
  await world.settled((await world.join()).coordinator.job('j').runNow());
  wire.cut();
  await world.settled(closed);
  expect([await world.settled(held), task.mock.calls]).toEqual([false, []]);
});

test('a lock that is granted meanwhile is kept until its holder has finished', async () => {
  const { world, coordinator } = await start();
  const hold = () => coordinator.locks.request('l', ({ signal }) => world.sleep(20).then(() => signal.aborted));
  const holds = Promise.all([hold(), hold()]);
  await world.pass(10);
  await world.settled(coordinator.close());
  expect(await world.settled(holds)).toEqual([false, false]);
});

test('a call that waits for a permit is refused, and so is a later one, before any server answers', async () => {
  const { world, wire, coordinator } = await start();
  const limiter = coordinator.limiter('l', { atOnce: 1 });
  void (await world.join()).coordinator.limiter('l', { atOnce: 1 }).run(() => world.sleep(1_000));
  await world.pass(10);
  const [work, onRefused] = [vi.fn(), vi.fn()];
  limiter.run(work).catch(() => limiter.run(work).catch(onRefused));
  await world.pass(10);
  wire.answers.hold();
  void coordinator.close();
  await world.pass(10);
  expect([onRefused.mock.calls, work.mock.calls]).toMatchObject([[[DISPOSED]], []]);
});

test('a task whose answer has not come is reported as perhaps added', async () => {
  const { world, wire, coordinator } = await start();
  const queue = await world.settled(coordinator.queue('q'));
  await world.settled(queue.add(0));
  wire.answers.hold();
  const added = queue.add(1).catch((error) => error);
  await world.settled(coordinator.close({ timeoutMs: 0 }));
  expect(await world.settled(added)).toMatchObject({ ...DISPOSED, message: expect.stringContaining('may or may not') });
  expect(await world.failure(queue.add(2))).toMatchObject({ ...DISPOSED, message: 'the coordinator was closed' });
});

test('a worker gets time to leave in order, although its tasks get none', async () => {
  const { world, wire, log, coordinator } = await start();
  const other = await world.join();
  const queue = await world.settled(coordinator.queue('q'));
  await world.settled(other.coordinator.queue('q'));
  queue.work(() => world.sleep(Infinity));
  await world.settled(queue.add(1));
  await world.pass(10);
  wire.requests.hold();
  const [added, closed] = [queue.add(2), coordinator.close({ timeoutMs: 0 })];
  await world.pass(500);
  wire.requests.release();
  await world.settled(closed);
  await world.pass(10);
  expect(await added).toMatchObject({ isNew: true });
  expect([...log, ...other.log]).not.toContainEqual(expect.stringContaining('has died'));
});

test('a run that gives itself up is not excused', async () => {
  const { world, coordinator } = await start();
  coordinator.job('j', '1 * * * * *', ({ stopping }) =>
    world.sleep(Infinity, stopping).then(() => Promise.reject(new NonRetriableError('no paper'))),
  );
  await world.pass(1_100);
  await world.settled(coordinator.close());
  expect(await world.settled((await world.join()).coordinator.job('j').lastRun())).toMatchObject({ outcome: 'failed' });
});

test('a worker whose join is answered meanwhile takes no task, and close ends with the last holder', async () => {
  const { world, wire, coordinator } = await start();
  const work = vi.fn();
  const queue = await world.settled(coordinator.queue('q'));
  await world.settled(queue.add(1));
  const held = coordinator.locks.request('l', () => world.sleep(500).then(() => world.nowMs));
  queue.work(work);
  await holdJoin(wire);
  const closed = coordinator.close();
  await world.pass(10);
  wire.answers.release();
  await world.settled(closed);
  expect([work.mock.calls, world.nowMs]).toEqual([[], await held]);
});
