/** A job that is stopped, replaced or cut off in the middle of a step. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { JobPlanner } from '../../src/coordinator/jobs/job-planner.js';
import type { JobRun } from '../../src/index.js';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const AT_SECOND_1 = '1 * * * * *';
const AT_NIGHT = '0 3 * * *';
const CLAIM = /^multi .*create .*\/run-/;
const HISTORY = '/quorate/job-history/j';

async function start() {
  const world = await World.start();
  const recordAt = async (path: string) => JSON.parse(String((await world.settled(world.operator.getData(path))).data));
  return { world, recordAt, ...(await joinByWire(world)) };
}

test.each(['stop', 'close'])('%s() during a claim tells the run, and waits until that is recorded', async (call) => {
  const { world, wire, coordinator, recordAt } = await start();
  const task = vi.fn(({ stopping }: JobRun) => world.sleep(100).then(() => stopping.aborted));
  const job = coordinator.job('j', AT_SECOND_1, task);
  await wire.answers.holdFrom(CLAIM);
  const ended = call === 'stop' ? Promise.all([job.stop(), job.stop()]) : coordinator.close();
  await world.pass(10);
  wire.answers.release();
  await world.settled<unknown>(ended);
  expect(task).toHaveResolvedWith(true);
  expect((await recordAt('/quorate/jobs/j')).run.outcome).toBe('interrupted');
});

test('close() during a claim excuses the run at once, because the process may be killed', async () => {
  const { world, wire, coordinator, recordAt } = await start();
  coordinator.job('j', AT_SECOND_1, { rerun: true }, () => world.sleep(100));
  await wire.answers.holdFrom(CLAIM);
  void coordinator.close();
  await world.pass(10);
  wire.answers.release();
  await world.pass(10);
  expect((await recordAt('/quorate/jobs/j')).run).toMatchObject({ outcome: 'running', excused: 1 });
});

test('a job that replaces another waits for its run, even if the marker is gone', async () => {
  const { world, expire, coordinator } = await start();
  const events: string[] = [];
  const first = coordinator.job('j', '* * * * * *', () => world.sleep(4_500).then(() => events.push('old')));
  await world.pass(1_100);
  void first.stop();
  void coordinator.job('j', '* * * * * *', () => events.push('stopped')).stop();
  coordinator.job('j', '* * * * * *', () => events.push('new'));
  expire();
  await world.pass(5_000);
  expect(events).toEqual(['old', 'new']);
  expect(() => coordinator.job('j', AT_NIGHT, () => {})).toThrow('scheduled already');
});

test.each([true, false])('the run of a dead instance is logged once, if the answer to that write is lost: %s', async (isLost) => {
  const world = await World.start();
  const dying = await world.join();
  dying.coordinator.job('j', AT_SECOND_1, () => world.sleep(50_000));
  await world.pass(1_100);
  const warn = vi.fn();
  const { wire, coordinator } = await joinByWire(world, { logger: { info() {}, warn, error() {} } });
  coordinator.job('j', AT_SECOND_1, () => {});
  await world.pass(100);
  const held = wire.answers.holdFrom(/^setData \/quorate\/jobs\/j/);
  const { children } = await world.settled(world.operator.getChildren('/quorate/jobs/j'));
  await Promise.all([held, world.operator.delete(`/quorate/jobs/j/${children[0]}`)]);
  if (isLost) wire.cut();
  wire.answers.release();
  await world.pass(5_000);
  expect(warn.mock.calls.filter(([, line]) => line.includes('was interrupted'))).toHaveLength(1);
});

test('a request that comes while the job is read is not missed', async () => {
  const { world, wire, coordinator } = await start();
  const other = (await world.join()).coordinator.job('j');
  const task = vi.fn();
  coordinator.job('j', AT_NIGHT, task);
  await wire.answers.holdFrom(/^create/);
  wire.answers.release();
  await wire.answers.holdFrom(/^exists .*job-requests/);
  await world.settled(other.runNow());
  wire.answers.release();
  await world.pass(10);
  expect(task).toHaveBeenCalledOnce();
});

test('a job that waits hears of requests in its next session too', async () => {
  const { world, expire, coordinator } = await start();
  const task = vi.fn();
  const job = coordinator.job('j', AT_NIGHT, task);
  await world.pass(10);
  expire();
  await world.pass(2_000);
  await world.settled(job.runNow());
  await world.pass(10);
  expect(task).toHaveBeenCalledOnce();
});

test('a claim that has not reached the server is made again', async () => {
  const { world, client, coordinator } = await start();
  const task = vi.fn();
  vi.spyOn(client(), 'multi').mockRejectedValueOnce(new ZooKeeperError('THROTTLED_OP', 'not now'));
  coordinator.job('j', AT_SECOND_1, task);
  await world.pass(1_100);
  expect(task).toHaveBeenCalledOnce();
});

test('a request whose answer was lost is not repeated while it waits, because it may be served meanwhile', async () => {
  const { world, wire, client, coordinator } = await start();
  const job = coordinator.job('j', AT_NIGHT, () => {});
  await world.settled(job.runNow());
  await world.pass(10);
  await world.settled(job.stop());
  const asking = job.runNow();
  await wire.answers.holdFrom(/^create .*job-requests\/j/);
  wire.cut();
  const [sync, exists, create] = [vi.spyOn(client(), 'sync'), vi.spyOn(client(), 'exists'), vi.spyOn(client(), 'create')];
  await world.settled(asking);
  expect(create).not.toHaveBeenCalled();
  // The next server may lag behind the request.
  expect(sync).toHaveBeenCalledBefore(exists);
});

test.each([0, 1])('a late write of a history of %i runs keeps the runs that others have added', async (before) => {
  const { world, wire, coordinator, recordAt, log } = await start();
  const slow = coordinator.job('j', AT_NIGHT, () => {});
  const run = async (job: typeof slow) => world.settled(job.runNow().then(() => world.sleep(10)));
  if (before > 0) await run(slow);
  void slow.runNow();
  await wire.requests.holdFrom(/^(create|setData) .*job-history/);
  await run((await world.join()).coordinator.job('j', AT_NIGHT, () => {}));
  wire.requests.release();
  await world.pass(10);
  expect([(await recordAt(HISTORY)).runs.length, log]).toEqual([before + 2, []]);
});

test.each(['is changed', 'is deleted', 'loses its connection'])('a run reaches a history that %s before the write', async (event) => {
  const { world, wire, coordinator, recordAt, log } = await start();
  coordinator.job('j', '1,2 * * * * *', () => {});
  await wire.requests.holdFrom(/^setData .*job-history/);
  if (event === 'loses its connection') wire.cut();
  else await world.settled<unknown>(event === 'is changed' ? world.operator.setData(HISTORY, '') : world.operator.delete(HISTORY));
  wire.requests.release();
  await world.pass(2_000);
  expect([(await recordAt(HISTORY)).runs.length, log]).toEqual([2, []]);
});

test('stop() between the read and the decision prevents the claim', async () => {
  const { world, coordinator, log } = await start();
  const task = vi.fn();
  const job = coordinator.job('j', AT_SECOND_1, task);
  await world.pass(10);
  const { decide } = JobPlanner.prototype;
  using _ = vi.spyOn(JobPlanner.prototype, 'decide').mockImplementation(function (this: JobPlanner, ...args) {
    void job.stop();
    return decide.apply(this, args);
  });
  await world.pass(1_100);
  expect([task.mock.calls, log]).toEqual([[], []]);
});

test('a job that is stopped before its first step stores nothing, not even for an order', async () => {
  const { world, coordinator } = await start();
  const job = coordinator.job('j', AT_SECOND_1, () => {});
  await world.settled(job.stop());
  await world.pass(10);
  expect(await world.failure(job.pause())).toMatchObject({ code: 'NO_NODE' });
});

test('a request that was lost on its way is made again, although an earlier run is recorded', async () => {
  const { world, wire, coordinator } = await start();
  const task = vi.fn();
  const job = coordinator.job('j', AT_SECOND_1, task);
  await world.pass(1_100);
  void job.runNow();
  await wire.requests.holdFrom(/^create .*job-requests/);
  wire.cut();
  await world.pass(2_000);
  expect(task).toHaveBeenCalledTimes(2);
});

test('a write that has lost a race is not taken for one that the store has lost', async () => {
  const { world, wire, coordinator, recordAt, log } = await start();
  void coordinator.job('j', AT_SECOND_1, () => {}).pause();
  await wire.requests.holdFrom(/^setData .*jobs\/j/);
  await world.settled(world.operator.setData('/quorate/jobs/j', JSON.stringify(await recordAt('/quorate/jobs/j'))));
  wire.requests.release();
  await world.pass(10);
  expect(log).not.toContainEqual(expect.stringContaining('gone back'));
  expect(await recordAt('/quorate/jobs/j')).toMatchObject({ skipped: 1 });
});

test('a run whose claim the store has lost is remembered with its end, and not repeated', async () => {
  const { world, coordinator } = await start();
  const task = vi.fn(() => world.sleep(1_000));
  const job = coordinator.job('j', AT_SECOND_1, { rerun: true }, task);
  await world.pass(10);
  const copy = await world.copyStore();
  await world.pass(1_100);
  await world.putBack(copy);
  await world.pass(5_000);
  expect(await world.settled(job.lastRun())).toMatchObject({ outcome: 'succeeded', attempt: 1 });
  expect(task).toHaveBeenCalledOnce();
});

test('pause() and resume() resolve only when they are stored, although their first write is lost', async () => {
  const { world, wire, coordinator } = await start();
  const job = coordinator.job('j', AT_NIGHT, () => {});
  for (const order of ['pause', 'resume'] as const) {
    const stored = job[order]();
    await wire.requests.holdFrom(/^(create|delete) .*jobs\/j\//);
    wire.cut();
    await world.settled(stored);
    expect(await world.children('/quorate/jobs/j')).toHaveLength(order === 'pause' ? 1 : 0);
  }
});
