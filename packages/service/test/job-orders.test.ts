/** `runNow`, `pause` and `resume`. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import type { JobOptions, JobRun } from '../src/index.js';
import { linesOf } from './support/job-lines.js';
import { DAY_MS, HOUR_MS, MINUTE_MS, recorder, SlowWorld } from './support/slow-world.js';

const EVERY_MINUTE = '* * * * *';

test('a request from an instance that does not schedule the job runs once, and leaves the schedule alone', async () => {
  const world = await SlowWorld.open();
  for (const { coordinator } of [await world.join(), await world.join()]) coordinator.job('a/b', EVERY_MINUTE, () => {});
  await world.pass(10_000);
  const job = (await world.join()).coordinator.job('a/b');
  await world.settle(job.runNow());
  await world.pass(MINUTE_MS);
  expect([await linesOf(world, job), world.log.filter((line) => !line.startsWith('info'))]).toEqual([
    ['00:00:10 requested succeeded', '00:01:00 succeeded'],
    [],
  ]);
});

test('requests during a run get one run after it, which has a time of its own', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  const job = instance.coordinator.job('report', '@yearly', () => world.sleep(instance, 10_000));
  await world.settle(job.runNow());
  await world.pass(1_000);
  await world.settle(Promise.all([job.runNow(), job.runNow()]));
  await world.settle(job.runNow());
  await world.pass(MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:00:00 requested succeeded', '00:00:10 requested succeeded']);
});

test('runs in one millisecond, and with a clock that is behind, are told apart', async () => {
  const world = await SlowWorld.open();
  const { coordinator, process } = await world.join();
  let left = 3;
  const job = coordinator.job('report', EVERY_MINUTE, async () => {
    if (left === 1) process.skewMs = -2_000;
    if (left-- > 0) await job.runNow();
  });
  await world.pass(70_000);
  const times = (await world.settle(job.history())).map(({ scheduledAt }) => scheduledAt.getTime() % MINUTE_MS);
  expect([times, world.linesWith(/report/)]).toEqual([[3, 2, 1, 0], []]);
});

test('a request takes turns with a backlog, and goes after a time that is due', async () => {
  const world = await SlowWorld.open();
  const first = await world.join();
  const stored = first.coordinator.job('bill', '0 * * * *', () => {});
  await world.settle(stored.isPaused());
  await world.settle(stored.stop());
  await world.settle(stored.runNow());
  await world.switchOff(3.5 * HOUR_MS, first);
  const { times, task } = recorder();
  (await world.join()).coordinator.job('bill', '0 * * * *', task, { catchUp: 'all' });
  await world.pass(1_000);
  expect(times).toEqual(['01 01:00', '01 03:30', '01 02:00', '01 03:00']);
});

test.each([
  ['before it arrives', 0, false],
  ['while it waits', 0, true],
  ['until it has run', 1_000, true],
])('a request whose connection is lost %s runs once', async (_, lostMs, arrives) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const worker = await world.join();
  const scheduled = worker.coordinator.job('report', '@yearly', task);
  await world.pass(1);
  if (lostMs === 0) await world.settle(scheduled.stop());
  const asker = await world.join();
  const create = asker.client.create.bind(asker.client);
  vi.spyOn(asker.client, 'create').mockImplementationOnce(async (...args) => {
    if (arrives) await create(...args);
    await world.sleep(asker, lostMs);
    throw new ZooKeeperError('CONNECTION_LOSS', 'the connection was cut');
  });
  await world.settle(asker.coordinator.job('report').runNow());
  if (lostMs === 0) worker.coordinator.job('report', '@yearly', task);
  await world.pass(1_000);
  expect(times).toHaveLength(1);
});

test('each request runs once, although every other claim loses its connection', async () => {
  const world = await SlowWorld.open();
  world.cutsOneIn = 2;
  const { times, task } = recorder();
  (await world.join()).coordinator.job('report', '@yearly', task);
  const job = (await world.join()).coordinator.job('report', '@yearly', task);
  for (let count = 1; count <= 10; count++) {
    await world.settle(job.runNow());
    await world.pass(30_000);
    expect(times).toHaveLength(count);
  }
});

test('a request brings a waiting retry forward, and a requested run has its attempts', async () => {
  const world = await SlowWorld.open();
  const task = ({ attempt }: JobRun) => attempt > 1 || Promise.reject(new Error('no paper'));
  const job = (await world.join()).coordinator.job('report', '@yearly', { attempts: 2, backoff: { firstMs: DAY_MS } }, task);
  for (let count = 0; count < 2; count++) {
    await world.settle(job.runNow());
    await world.pass(5_000);
  }
  expect(await linesOf(world, job)).toEqual(['00:00:00 requested failed', '00:00:00 #2 requested succeeded']);
});

test.each<[JobOptions['catchUp'], string[], string[]]>([
  [false, ['00:02:00 paused x3'], []],
  [true, ['00:02:00 paused x2'], ['00:04:00 succeeded']],
  ['all', [], ['00:02:00 succeeded', '00:03:00 succeeded', '00:04:00 succeeded']],
])('with catchUp %j, a pause outlasts a kill, shows as %j, and is followed by %j', async (catchUp, during, after) => {
  const world = await SlowWorld.open();
  const first = await world.join();
  first.coordinator.job('poll', EVERY_MINUTE, { catchUp }, () => {});
  await world.pass(70_000);
  const job = (await world.join()).coordinator.job('poll');
  await world.settle(Promise.all([job.pause(), job.pause()]));
  await world.pass(MINUTE_MS);
  first.process.kill();
  (await world.join()).coordinator.job('poll', EVERY_MINUTE, { catchUp }, () => {});
  await world.pass(2 * MINUTE_MS);
  expect([await world.settle(job.isPaused()), await linesOf(world, job)]).toEqual([true, ['00:01:00 succeeded', ...during]]);
  await world.settle(Promise.all([job.resume(), job.resume()]));
  await world.pass(MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 succeeded', ...during, ...after, '00:05:00 succeeded']);
  expect(await world.settle(job.isPaused())).toBe(false);
  expect(world.linesWith(/^warn/)).toEqual(Array(2).fill('warn: the job "poll" is paused: call its resume() to go on'));
});

test.each([
  [40_000, 'goes on', '01:00:00 paused x1'],
  [40_000, 'closes', '01:00:00 succeeded'],
  [70_000, 'closes', '01:00:00 down x1'],
])('if a pause ends %i ms after a time, and its only instance %s, the history has %j', async (lateMs, instance, line) => {
  const world = await SlowWorld.open();
  const { coordinator } = await world.join();
  await world.settle(coordinator.job('poll', '@hourly', () => {}).pause());
  if (instance === 'closes') await world.settle(coordinator.close());
  await world.pass(HOUR_MS + lateMs);
  const next = (await world.join()).coordinator;
  await world.settle(next.job('poll').resume());
  const job = next.job('poll', '@hourly', () => {});
  await world.pass(MINUTE_MS);
  expect(await linesOf(world, job)).toEqual([line]);
});

test('a request runs during a pause, which goes on', async () => {
  const world = await SlowWorld.open();
  const job = (await world.join()).coordinator.job('poll', EVERY_MINUTE, () => {});
  await world.settle(job.pause());
  await world.pass(150_000);
  await world.settle(job.runNow());
  await world.pass(2 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 paused x2', '00:02:30 requested succeeded', '00:03:00 paused x2']);
});

test.each(['failed', 'interrupted'])('a pause lets a run end as %s, and holds its next attempt', async (outcome) => {
  const world = await SlowWorld.open();
  const first = await world.join();
  const task = ({ attempt }: JobRun) => attempt > 1 || world.sleep(first, 10_000).then(() => Promise.reject(new Error('no paper')));
  first.coordinator.job('report', '1 0 * * *', { attempts: 2 }, task);
  await world.pass(61_000);
  const job = (await world.join()).coordinator.job('report', '1 0 * * *', { attempts: 2 }, task);
  await world.settle(job.pause());
  expect(await linesOf(world, job)).toEqual(['00:01:00 running']);
  if (outcome === 'interrupted') first.process.kill();
  await world.pass(2 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual([`00:01:00 ${outcome}`]);
  await world.settle(job.resume());
  await world.pass(1);
  expect(await linesOf(world, job)).toEqual([`00:01:00 ${outcome}`, '00:01:00 #2 succeeded']);
});

test('a plain client gives each order by one write', async () => {
  const world = await SlowWorld.open();
  const { coordinator, client } = await world.join();
  const job = coordinator.job('poll', EVERY_MINUTE, () => {});
  await world.pass(1_000);
  await world.settle(client.create('/quorate/job-requests/poll', '', { parents: true }));
  await world.pass(1_000);
  await world.settle(client.create('/quorate/jobs/poll/paused'));
  await world.pass(MINUTE_MS);
  await world.settle(client.delete('/quorate/jobs/poll/paused'));
  await world.pass(MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:00:01 requested succeeded', '00:01:00 paused x1', '00:02:00 succeeded']);
  await world.settle(job.stop());
  await world.pass(1_000);
  expect(await world.settle(client.checkWatches('/quorate/job-requests/poll'))).toBe(false);
});

test('orders for an unknown job are refused and leave nothing, and so are wrong options', async () => {
  const world = await SlowWorld.open();
  const { coordinator, client } = await world.join();
  const job = coordinator.job('reprot');
  for (const order of ['runNow', 'pause', 'resume'] as const) {
    await expect(world.settle(job[order]())).rejects.toMatchObject({ code: 'NO_NODE', message: expect.stringMatching(/no job "reprot"/) });
    await expect(job[order]({ force: true } as never)).rejects.toThrow(TypeError);
    await expect(job[order]({ signal: AbortSignal.abort('enough') })).rejects.toBe('enough');
  }
  expect(await world.settle(Promise.all([job.isPaused(), job.lastRun(), job.history()]))).toEqual([false, undefined, []]);
  expect((await world.settle(client.getChildren('/quorate'))).children).not.toContain('job-requests');
  await world.settle(coordinator.close());
  await expect(job.runNow()).rejects.toMatchObject({ code: 'DISPOSED' });
});

test('a request is served although another time is due at each look', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  const multi = instance.client.multi.bind(instance.client);
  vi.spyOn(instance.client, 'multi').mockImplementation((...args) => world.sleep(instance, 150).then(() => multi(...args)));
  const job = instance.coordinator.job('poll', { everyMs: 100 }, () => {});
  await world.pass(1_000);
  await world.settle(job.runNow());
  await world.pass(1_000);
  expect((await linesOf(world, job)).filter((line) => line.includes('requested'))).toHaveLength(1);
});

test('a request is served during a pause, although another time is to be skipped at each look', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  const setData = instance.client.setData.bind(instance.client);
  vi.spyOn(instance.client, 'setData').mockImplementation((...args) => world.sleep(instance, 150).then(() => setData(...args)));
  const { times, task } = recorder();
  const job = instance.coordinator.job('poll', { everyMs: 100 }, task);
  await world.settle(job.pause());
  await world.pass(1_000);
  await world.settle(job.runNow());
  await world.pass(1_000);
  expect(times).toHaveLength(1);
});

test('a write that the servers refuse is not repeated at once', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  await world.settle(instance.coordinator.job('poll', { everyMs: MINUTE_MS }, () => {}).pause());
  const refusal = new ZooKeeperError('QUOTA_EXCEEDED', 'the quota is used up');
  const setData = vi
    .spyOn(instance.client, 'setData')
    .mockImplementation(() => world.sleep(instance, 10).then(() => Promise.reject(refusal)));
  await world.pass(MINUTE_MS + 10_000);
  expect(world.linesWith(/^error/)).toEqual([expect.stringMatching(/cannot be scheduled, and will be tried again/)]);
  setData.mockRestore();
  await world.pass(30_000);
  expect(await linesOf(world, instance.coordinator.job('poll'))).toEqual(['00:01:00 paused x1']);
});

test('requests that never end take turns with a backlog', async () => {
  const world = await SlowWorld.open();
  const first = await world.join();
  await world.settle(first.coordinator.job('bill', '0 * * * *', () => {}).runNow());
  await world.pass(1_000);
  await world.switchOff(3.5 * HOUR_MS, first);
  const { times, task } = recorder();
  const job = (await world.join()).coordinator.job('bill', '0 * * * *', { catchUp: 'all' }, async (run) => {
    task(run);
    if (times.length < 6) await job.runNow();
  });
  await world.pass(1_000);
  expect(times).toEqual(['01 01:00', '01 03:30', '01 02:00', '01 03:30', '01 03:00', '01 03:30']);
});

test('a request does not pass for a scheduled time, and goes after one that is due', async () => {
  const world = await SlowWorld.open();
  const { coordinator, client } = await world.join();
  const times: number[] = [];
  const job = coordinator.job('poll', EVERY_MINUTE, { catchUp: true }, ({ scheduledAt }) => times.push(scheduledAt.getTime() % MINUTE_MS));
  await world.settle(job.pause());
  await world.pass(MINUTE_MS - (world.nowMs % MINUTE_MS));
  await world.settle(job.runNow());
  await world.pass(10_000);
  await world.settle(
    client.multi([
      { op: 'delete', path: '/quorate/jobs/poll/paused' },
      { op: 'create', path: '/quorate/job-requests/poll' },
    ]),
  );
  await world.pass(1_000);
  expect(times).toEqual([1, 0, 10_000]);
});

test('a request is for the present, although a clock has made one in its far future', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const wrong = await world.join();
  const job = wrong.coordinator.job('report', '@yearly', task);
  await world.pass(1_000);
  wrong.process.skewMs = DAY_MS;
  await world.settle(job.runNow());
  await world.pass(1_000);
  await world.settle(job.stop());
  for (const { coordinator } of [await world.join(), await world.join()]) coordinator.job('report', '@yearly', task);
  await world.pass(1_000);
  await world.settle(job.runNow());
  await world.pass(1_000);
  expect([times, world.linesWith(/gone back/)]).toEqual([['02 00:00', '01 00:00'], []]);
});

test('a request that has waited for an instance is not blamed for the times that were missed', async () => {
  const world = await SlowWorld.open();
  const first = await world.join();
  const stored = first.coordinator.job('bill', '0 * * * *', () => {});
  await world.pass(1_000);
  await world.settle(stored.stop());
  await world.settle(stored.runNow());
  await world.switchOff(3.5 * HOUR_MS, first);
  const instance = await world.join();
  const job = instance.coordinator.job('bill', '0 * * * *', () => world.sleep(instance, 10_000));
  await world.pass(1_000);
  expect(await linesOf(world, job)).toEqual(['01:00:00 down x3', '03:30:01 requested running']);
});
