/** Workers and users of a limiter, whose membership or work ends at a bad moment. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import type { TaskRun } from '../../src/index.js';
import { NOTHING, openQueue } from '../support/queues.js';
import { holdJoin, joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const WORKERS = '/quorate/queues/q/members';
const USERS = '/quorate/limiters/l/members';
const ENTRY = /^create .*\/[ql]\/members\//;

async function start() {
  const world = await World.start();
  const member = await joinByWire(world);
  const deleteAll = async (path: string): Promise<void> => {
    for (const child of await world.children(path)) await world.settled(world.operator.delete(`${path}/${child}`));
  };
  /** Ends the lease, as the sleep of a computer does. The next renewal is a second away. */
  const endLease = async (): Promise<void> => {
    await world.pass(10);
    world.clockErrorMs += 3_000;
  };
  return { ...member, world, deleteAll, endLease, limiter: member.coordinator.limiter('l', { atOnce: 1 }) };
}

async function startQueue() {
  const started = await start();
  return { ...started, queue: await started.world.settled(started.coordinator.queue('q')) };
}

test.each(['its answer is lost', 'it is deleted at once'])('a member has one znode, although %s', async (event) => {
  const { world, wire, limiter, deleteAll } = await start();
  const result = limiter.run(() => 'done');
  await wire.answers.holdFrom(ENTRY);
  if (event === 'its answer is lost') wire.cut();
  else await deleteAll(USERS);
  wire.answers.release();
  expect([await world.settled(result), (await world.children(USERS)).length]).toEqual(['done', 1]);
});

test('a permit is aborted if the znode of its member is deleted', async () => {
  const { world, limiter, deleteAll } = await start();
  const reason = limiter.run(({ signal }) => world.sleep(1_000).then(() => signal.reason));
  await world.pass(10);
  await deleteAll(USERS);
  expect(await world.settled(reason)).toMatchObject({ code: 'LOST' });
});

test('a grant that waits for the lease is not used after its member has ended', async () => {
  const { world, limiter, endLease } = await start();
  const events: string[] = [];
  await world.settled(limiter.run(() => {}));
  await endLease();
  const late = limiter.run(() => events.push('late'));
  const [own] = await world.children(USERS);
  void (await world.join()).coordinator.limiter('l', { atOnce: 1 }).run(() => world.sleep(3_000).then(() => events.push('other')));
  await world.pass(10);
  await world.settled(world.operator.delete(`${USERS}/${own}`));
  await world.settled(late);
  expect(events).toEqual(['other', 'late']);
});

test('a grant that waits for the lease is given back if its caller gives up', async () => {
  const { world, limiter, endLease } = await start();
  const [work, caller] = [vi.fn(), new AbortController()];
  await world.settled(limiter.run(() => {}));
  await endLease();
  const result = limiter.run(work, { signal: caller.signal });
  await world.pass(10);
  caller.abort('enough');
  expect([await world.failure(result), await world.settled(limiter.run(() => 'next')), work.mock.calls]).toEqual(['enough', 'next', []]);
});

test.each(['cancelled', 'given back'])('a task that is %s while it waits for the lease does not begin', async (fate) => {
  const { world, queue, endLease } = await startQueue();
  const work = vi.fn((_: TaskRun<unknown>) => world.sleep(4_000));
  const worker = queue.work(work, { concurrency: 2 });
  await world.settled(queue.add('keeps the worker alive'));
  await endLease();
  const { id } = await world.settled(queue.add('late'));
  await world.pass(10);
  void (fate === 'cancelled' ? queue.cancel(id) : worker.stop());
  await world.pass(3_000);
  expect(work).toHaveBeenCalledOnce();
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, running: 1, waiting: fate === 'cancelled' ? 0 : 1 });
});

test('a task that was assigned just before stop() is given back', async () => {
  const { world, wire, queue } = await startQueue();
  const other = await openQueue(world);
  // This makes it a replica, which needs no answer from the first instance.
  await world.settled(other.queue.work(() => {}).stop());
  const work = vi.fn(() => world.sleep(1_000));
  const worker = queue.work(work, { concurrency: 2 });
  await world.settled(queue.add('keeps the worker alive'));
  await world.pass(10);
  wire.answers.hold();
  await world.settled(other.queue.add('late'));
  void worker.stop();
  wire.answers.release();
  await world.pass(100);
  expect(work).toHaveBeenCalledOnce();
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, running: 1, waiting: 1 });
});

test.each(['creates its znode', 'joins'])('a worker that is stopped while it %s runs nothing, and leaves no znode', async (step) => {
  const { world, wire, queue, log } = await startQueue();
  const work = vi.fn();
  await world.settled(queue.add(1));
  const worker = queue.work(work);
  await (step === 'joins' ? holdJoin(wire) : wire.answers.holdFrom(ENTRY));
  void worker.stop();
  await world.pass(10);
  wire.answers.release();
  await world.pass(100);
  expect([work.mock.calls, await world.children(WORKERS), log]).toEqual([[], [], []]);
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, waiting: 1 });
});

test('stop() waits for a task of an earlier session', async () => {
  const { world, expire, queue } = await startQueue();
  const work = vi.fn().mockImplementationOnce(() => world.sleep(3_000).then(() => 'old'));
  const worker = queue.work(work);
  await world.settled(queue.add(1));
  await world.pass(10);
  expire();
  await world.pass(2_000);
  await world.settled(worker.stop());
  expect(work).toHaveResolvedWith('old');
});

test('a task that has lost the lease is given back only if its session has survived', async () => {
  const { world, expire, queue, endLease, log } = await startQueue();
  queue.work(({ signal }) => world.sleep(50).then(() => signal.throwIfAborted()));
  const { id } = await world.settled(queue.add(1));
  await world.pass(1);
  await world.settled(queue.pause());
  await endLease();
  await world.pass(100);
  expect(await world.settled(queue.find(id))).toMatchObject({ state: 'running' });
  expire();
  await world.pass(3_000);
  expect(log).toContainEqual(expect.stringContaining('has died, or has lost its session'));
});

test('tasks are added in the order of the calls, however long their checks take', async () => {
  const { world, coordinator } = await start();
  const validate = (value: unknown) => (value === 0 ? { value } : world.sleep(value as number).then(() => ({ value })));
  const queue = await world.settled(coordinator.queue('q', { '~standard': { version: 1, vendor: 'test', validate } }));
  const caller = new AbortController();
  const adds = [queue.add(10), queue.add(100), queue.add(50, { signal: caller.signal }).catch(() => {})];
  await world.pass(20);
  caller.abort();
  await world.settled(Promise.all([...adds, queue.add(0)]));
  expect((await world.settled(queue.list('waiting'))).map(({ data }) => data)).toEqual([10, 100, 0]);
});

test('tasks of one turn have the limits of their own producers, and come before later calls', async () => {
  const { world, coordinator, queue } = await startQueue();
  const strict = await world.settled(coordinator.queue('q', z.number(), { tasksMax: 1 }));
  const calls = [queue.add(1), strict.add(2).catch((error) => error.code), queue.add(3, { id: 'c' }), queue.cancel('c'), queue.counts()];
  expect(await world.settled(Promise.all(calls))).toMatchObject([{ isNew: true }, 'FULL', { isNew: true }, true, { waiting: 1 }]);
});

test('stop() aborts a task at its timeout, before another worker gets it', async () => {
  const { world, queue } = await startQueue();
  const events: string[] = [];
  const worker = queue.work(async ({ signal }) => {
    await world.sleep(Infinity, signal);
    await world.sleep(10);
    events.push('old');
  });
  await world.settled(queue.add(1));
  await world.pass(10);
  queue.work(() => events.push('new'));
  await world.settled(worker.stop({ timeoutMs: 100 }));
  await world.pass(100);
  expect(events).toEqual(['old', 'new']);
});

test('the signals of a permit and of a task abort when their work has ended', async () => {
  const { world, queue, limiter } = await startQueue();
  const signals = [await world.settled(limiter.run(({ signal }) => signal))];
  queue.work(({ signal }) => signals.push(signal));
  await world.settled(queue.add(1));
  await world.pass(10);
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, true]);
});

test.each(['is idle', 'joins'])('a limiter goes on after a session has expired while it %s', async (state) => {
  const { world, wire, expire, limiter } = await start();
  const first = limiter.run(() => 1);
  await (state === 'joins' ? holdJoin(wire) : world.settled(first));
  expire();
  wire.cut();
  await world.pass(3_000);
  expect(await world.settled(Promise.all([first, limiter.run(() => 2)]))).toEqual([1, 2]);
});

test('a member that has died while nobody watched is found by the next instance', async () => {
  const { world, client, queue } = await startQueue();
  queue.work(({ signal }) => world.sleep(Infinity, signal));
  await world.settled(queue.add(1));
  await world.pass(10);
  await world.settled(client().close());
  const next = await openQueue(world);
  await world.pass(10);
  expect(await world.settled(next.queue.counts())).toEqual({ ...NOTHING, deferred: 1 });
});

test('a long run counts for a rate from its start', async () => {
  const { world, coordinator } = await start();
  const limit = { rate: { count: 1, perMs: 100 } };
  const work = vi.fn(() => world.sleep(1_000));
  const queue = await world.settled(coordinator.queue('q', undefined, { limit }));
  queue.work(work, { concurrency: 2 });
  for (const data of [1, 2]) void Promise.all([queue.add(data), coordinator.limiter('l', limit).run(work)]);
  await world.pass(500);
  expect(work).toHaveBeenCalledTimes(4);
});

test('two workers of one session are two members', async () => {
  const { world, queue } = await startQueue();
  const work = vi.fn();
  for (const concurrency of [1, 2]) queue.work(work, { concurrency });
  await world.pass(10);
  await world.settled(queue.add(1));
  await world.pass(10);
  expect([work.mock.calls.length, (await world.children(WORKERS)).length]).toEqual([1, 2]);
});

test('a read waits for an earlier command that is throttled', async () => {
  const { world, client, queue } = await startQueue();
  await world.pass(10);
  const throttled = new ZooKeeperError('THROTTLED_OP', 'not now');
  for (const write of ['create', 'multi'] as const) vi.spyOn(client(), write).mockRejectedValueOnce(throttled);
  const calls = Promise.all([queue.add(1), queue.counts()]);
  expect(await world.settled(calls)).toMatchObject([{ isNew: true }, { waiting: 1 }]);
});

test('stop() resolves when the log has the last success', async () => {
  const { world, wire, queue } = await startQueue();
  const worker = queue.work(() => world.sleep(100));
  await world.settled(queue.add(1));
  await world.pass(10);
  wire.requests.hold();
  const onStopped = vi.fn();
  const stopped = worker.stop().then(onStopped);
  await world.pass(500);
  expect(onStopped).not.toHaveBeenCalled();
  wire.requests.release();
  await world.settled(stopped);
  expect(await world.settled(queue.counts())).toEqual(NOTHING);
});

test('a task that is added after the replica has failed waits for the next one', async () => {
  const { world, coordinator, queue } = await startQueue();
  await world.settled(queue.add(1));
  await world.putBack();
  const hasFailed = (): boolean => coordinator.health.reason?.includes('is opened again') === true;
  for (let looks = 0; looks < 200 && !hasFailed(); looks++) await world.pass(100);
  expect(hasFailed()).toBe(true);
  expect(await world.settled(queue.add(2))).toMatchObject({ isNew: true });
});
