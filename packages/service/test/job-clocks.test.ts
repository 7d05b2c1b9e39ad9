/** Jobs, and the tasks of node-cron, under clocks that are wrong and then corrected. */
import { expect, test } from 'vitest';
import { type JobOptions, runCoordinator } from '../src/index.js';
import { DAY_MS, HOUR_MS, type Instance, MINUTE_MS, recorder, SlowWorld } from './support/slow-world.js';

const EVERY_5_MINUTES = '*/5 * * * *';

function setClocks(world: SlowWorld, { process }: Instance, skewMs: number, includesServer: boolean): void {
  process.skewMs = skewMs;
  if (includesServer) world.serverSkewMs = skewMs;
}

test.each<[number, JobOptions['catchUp'], boolean]>([
  [365, false, false],
  [365, true, true],
  [1, 'all', false],
  [1, false, true],
])('a job goes on after a clock was %i days ahead, with catchUp %j; the server too: %j', async (days, catchUp, includesServer) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const instance = await world.join();
  const job = instance.coordinator.job('poll', EVERY_5_MINUTES, task, { catchUp });
  await world.pass(6 * MINUTE_MS);
  setClocks(world, instance, days * DAY_MS, includesServer);
  await world.pass(6 * MINUTE_MS);
  setClocks(world, instance, 0, includesServer);
  times.length = 0;
  await world.pass(10 * MINUTE_MS);
  expect(times).toEqual(['01 00:15', '01 00:20']);
  expect(world.linesWith(/goes on from now/)).toHaveLength(1);
  expect((await world.settle(job.history()))[0]?.scheduledAt).toEqual(new Date('2027-01-01T00:20Z'));
});

test('a job goes on after a clock was ahead only for a moment, in which the job has looked', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const { coordinator, process } = await world.join();
  coordinator.job('other', '@yearly', () => {});
  await world.pass(1_000);
  process.skewMs = 400 * DAY_MS;
  coordinator.job('poll', EVERY_5_MINUTES, task);
  await world.pass(1_000);
  process.skewMs = 0;
  await world.pass(6 * MINUTE_MS);
  expect(times).toEqual(['01 00:05']);
});

test('a record of release 0.3.0 from the far future is corrected', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const { coordinator, client } = await world.join();
  const record = { format: 1, throughMs: world.nowMs + 3_650 * DAY_MS, skipped: 7, schedule: '0 12 * * *', timeZone: 'UTC' };
  await world.settle(client.create('/quorate/jobs/poll', JSON.stringify(record)));
  coordinator.job('poll', EVERY_5_MINUTES, task);
  await world.pass(6 * MINUTE_MS);
  expect(times).toEqual(['01 00:05']);
});

test('the last times that a wrong clock has run do not run again when they come', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const instance = await world.join();
  instance.coordinator.job('poll', EVERY_5_MINUTES, task);
  await world.pass(MINUTE_MS);
  instance.process.skewMs = 4 * HOUR_MS;
  await world.pass(10 * MINUTE_MS);
  instance.process.skewMs = 0;
  await world.pass(4 * HOUR_MS + 5 * MINUTE_MS);
  expect(times.slice(0, 3)).toEqual(['01 04:05', '01 04:10', '01 00:15']);
  expect(times.slice(-2)).toEqual(['01 04:00', '01 04:15']);
});

test('a time that a wrong clock has only skipped runs when it comes', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const instance = await world.join();
  instance.coordinator.job('mail', '0 4 * * *', task);
  await world.pass(MINUTE_MS);
  instance.process.skewMs = 12 * HOUR_MS;
  await world.pass(MINUTE_MS);
  instance.process.skewMs = 0;
  await world.pass(4 * HOUR_MS);
  expect([times, world.linesWith(/skipped/).length]).toEqual([['01 04:00'], 1]);
});

test.each([
  ['run', 4 * HOUR_MS, ['01 04:02', '01 04:02']],
  ['skipped', 12 * HOUR_MS, ['01 04:02']],
])('the last time that a wrong clock has %s runs when it comes, if a requested run has followed it', async (_, skewMs, expected) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const { coordinator, process } = await world.join();
  const job = coordinator.job('mail', '2 4 * * *', task);
  await world.pass(MINUTE_MS);
  process.skewMs = skewMs;
  await world.pass(3 * MINUTE_MS);
  await world.settle(job.runNow());
  await world.pass(MINUTE_MS);
  process.skewMs = 0;
  await world.pass(4 * HOUR_MS);
  expect(times.filter((time) => time === '01 04:02')).toEqual(expected);
});

test('a run of the far future that was interrupted is not repeated under a right clock', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const wrong = await world.join({ skewMs: DAY_MS });
  wrong.coordinator.job('poll', EVERY_5_MINUTES, () => new Promise(() => {}), { rerun: true });
  await world.pass(6 * MINUTE_MS);
  await world.switchOff(0, wrong);
  (await world.join()).coordinator.job('poll', EVERY_5_MINUTES, task, { rerun: true });
  await world.pass(5 * MINUTE_MS);
  expect(times).toEqual(['01 00:10']);
});

test('no time runs twice while one instance is ahead, and the job goes on when that is gone', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const [right, wrong] = [await world.join(), await world.join({ skewMs: 10 * DAY_MS })];
  for (const { coordinator } of [right, wrong]) coordinator.job('poll', EVERY_5_MINUTES, task);
  await world.pass(16 * MINUTE_MS);
  wrong.process.kill();
  await world.pass(5 * MINUTE_MS);
  expect(times).toEqual(['11 00:00', '11 00:05', '11 00:10', '11 00:15', '01 00:20']);
});

test.each([
  ['an instance is a day behind', DAY_MS, false, []],
  ['the machine is an hour behind', HOUR_MS, true, []],
  ['the machine is a day behind', DAY_MS, true, ['31 00:10', '31 00:15']],
])('if %s for a while, no time of the present runs twice', async (_, behindMs, includesServer, meanwhile) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const instance = await world.join();
  instance.coordinator.job('poll', EVERY_5_MINUTES, task, { catchUp: 'all' });
  await world.pass(6 * MINUTE_MS);
  setClocks(world, instance, -behindMs, includesServer);
  await world.pass(10 * MINUTE_MS);
  setClocks(world, instance, 0, includesServer);
  await world.pass(MINUTE_MS);
  expect(times).toEqual(['01 00:05', ...meanwhile, '01 00:10', '01 00:15']);
  expect(world.linesWith(/in the future here/)).toHaveLength(1);
});

test.each(['request', 'retry'])('a %s waits while a clock is far behind, but not for the next scheduled time', async (cause) => {
  const world = await SlowWorld.open();
  const { coordinator, process } = await world.join();
  let runs = 0;
  const task = (): void => {
    if (++runs === 1 && cause === 'retry') throw new Error('the first attempt fails');
  };
  const job = coordinator.job('mail', '1 0 1 6 *', task, { attempts: 2, backoff: { firstMs: 3 * MINUTE_MS, maxMs: HOUR_MS } });
  await world.settle(job.runNow());
  await world.pass(MINUTE_MS);
  process.skewMs = -2 * DAY_MS;
  if (cause === 'request') await world.settle(job.runNow());
  await world.pass(10 * MINUTE_MS);
  expect(runs).toBe(1);
  process.skewMs = 0;
  await world.pass(MINUTE_MS);
  expect(runs).toBe(2);
});

test('an instance that stays far behind does not shorten the pause before a retry', async () => {
  const world = await SlowWorld.open();
  let runs = 0;
  const task = async (): Promise<void> => {
    runs++;
    await new Promise<void>((resolve) => world.clock.setTimer(1_000, resolve));
    throw new Error('every attempt fails');
  };
  for (const skewMs of [0, -3.5 * HOUR_MS]) {
    const { coordinator } = await world.join({ skewMs });
    coordinator.job('mail', '1 0 * * *', task, { attempts: 3, backoff: { firstMs: 3 * HOUR_MS, maxMs: DAY_MS } });
    await world.pass(1_000);
  }
  await world.pass(HOUR_MS);
  expect(runs).toBe(1);
});

test('an instance that stays far behind does not hurry the retry of a run that has failed hours after the watermark', async () => {
  const world = await SlowWorld.open();
  let runs = 0;
  const task = (): void => {
    runs++;
    throw new Error('every attempt fails');
  };
  const options = { attempts: 3, backoff: { firstMs: 12 * HOUR_MS, maxMs: DAY_MS } };
  const job = (await world.join()).coordinator.job('mail', '0 0 1 6 *', task, options);
  await world.pass(1_000);
  (await world.join({ skewMs: -8 * HOUR_MS })).coordinator.job('mail', '0 0 1 6 *', task, options);
  await world.pass(4 * HOUR_MS);
  await world.settle(job.runNow());
  await world.pass(6 * HOUR_MS);
  expect(runs).toBe(1);
});

test('a damaged end of the last run holds up no job while a clock is far behind', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const { coordinator, client, process } = await world.join();
  await world.settle(coordinator.job('mail', '0 0 1 6 *', () => {}).runNow());
  await world.pass(MINUTE_MS);
  const { data } = await world.settle(client.getData('/quorate/jobs/mail'));
  const record = JSON.parse(Buffer.from(data ?? []).toString());
  await world.settle(client.setData('/quorate/jobs/mail', JSON.stringify({ ...record, run: { ...record.run, endedAtMs: 'x' } })));
  process.skewMs = -DAY_MS;
  coordinator.job('poll', EVERY_5_MINUTES, task);
  await world.pass(5 * MINUTE_MS);
  expect(times).toEqual(['31 00:05']);
});

test('a restart ends the wait of a request after clocks were corrected one after the other', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const instance = await world.join();
  setClocks(world, instance, 2 * DAY_MS, true);
  const job = instance.coordinator.job('mail', '@yearly', task);
  for (const includesServer of [false, true]) {
    await world.pass(5 * MINUTE_MS);
    setClocks(world, instance, 0, includesServer);
  }
  await world.settle(job.runNow());
  await world.pass(5 * MINUTE_MS);
  expect(times).toEqual([]);
  await world.settle(instance.coordinator.close());
  (await world.join()).coordinator.job('mail', '@yearly', task);
  await world.pass(MINUTE_MS);
  expect(times).toHaveLength(1);
});

test('a machine that was far behind catches up no time from before the job', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const instance = await world.join();
  instance.coordinator.job('mail', '0 3 * * *', task, { catchUp: 'all' });
  for (const skewMs of [0, -30 * DAY_MS, 0]) {
    setClocks(world, instance, skewMs, true);
    await world.pass(2 * MINUTE_MS);
  }
  expect([times, world.linesWith(/goes on from now/).length]).toEqual([[], 1]);
});

async function nodeCron(world: SlowWorld, count: number): Promise<(...offsetsMs: number[]) => Promise<boolean[]>> {
  const instances: ReturnType<typeof runCoordinator>[] = [];
  while (instances.length < count) instances.push(runCoordinator((await world.join()).coordinator));
  return async (...offsetsMs) => {
    await world.pass(MINUTE_MS);
    const answers: boolean[] = [];
    for (const [index, offsetMs] of offsetsMs.entries()) {
      const key = `report:${new Date(world.nowMs + offsetMs).toISOString()}`;
      answers.push(await world.settle(Promise.resolve(instances[index]?.shouldRun(key, 30_000)).then(Boolean)));
    }
    return answers;
  };
}

test('a task of node-cron goes on after a clock was far ahead, and runs no time twice meanwhile', async () => {
  const world = await SlowWorld.open();
  const ask = await nodeCron(world, 3);
  expect([await ask(0, DAY_MS, 0), await ask(0, DAY_MS, 0), await ask(0, 0, 0)]).toEqual([
    [true, true, false],
    [true, true, false],
    [true, false, false],
  ]);
  expect(world.linesWith(/"report" of node-cron .* goes on from now/)).not.toEqual([]);
});

test.each([HOUR_MS, DAY_MS])('a task of node-cron waits, and says so once, if its clock is %i ms behind', async (behindMs) => {
  const world = await SlowWorld.open();
  const ask = await nodeCron(world, 1);
  expect([await ask(0), await ask(-behindMs), await ask(-behindMs), await ask(0)].flat()).toEqual([true, false, false, true]);
  expect(world.linesWith(/set the clocks right/)).toHaveLength(1);
});
