/** Jobs whose schedule is an interval or a single time. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import type { JobOptions, JobSchedule } from '../src/index.js';
import { linesOf } from './support/job-lines.js';
import { DAY_MS, HOUR_MS, MINUTE_MS, recorder, SlowWorld, START_MS } from './support/slow-world.js';

const at = (time: string): Date => new Date(`2027-01-${time}Z`);

test('an interval has the same times in instances that start apart', async () => {
  const world = await SlowWorld.open();
  (await world.join()).coordinator.job('poll', { everyMs: 90_000 }, () => {});
  await world.pass(100_000);
  const job = (await world.join()).coordinator.job('poll', { everyMs: 90_000 }, () => {});
  await world.pass(3 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:30 succeeded', '00:03:00 succeeded', '00:04:30 succeeded']);
});

test.each<[JobSchedule, string[]]>([
  [{ everyMs: 8 * HOUR_MS }, ['01 08:00', '01 16:00']],
  [at('01T14:00'), ['01 14:00']],
])('a release with another schedule catches up the times of %j', async (schedule, expected) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const old = await world.join();
  old.coordinator.job('mail', schedule, task);
  await world.pass(1);
  await world.switchOff(20 * HOUR_MS, old);
  (await world.join()).coordinator.job('mail', '@yearly', task, { catchUp: 'all' });
  await world.pass(1_000);
  expect(times).toEqual(expected);
});

test.each<[string, Date, JobOptions, string]>([
  ['comes', at('01T00:01'), {}, '00:01:00 succeeded'],
  ['passes while the service is down', at('01T14:00'), {}, '14:00:00 succeeded'],
  ['passes while the service is down', at('01T14:00'), { catchUp: false }, '14:00:00 down x1'],
  ['is now', new Date(START_MS), {}, '00:00:00 succeeded'],
  ['is past', new Date('1960-01-01T14:00Z'), {}, '14:00:00 succeeded'],
  ['is past', new Date('2020-01-01T14:00Z'), { catchUp: false }, '14:00:00 down x1'],
])('a Date that %s, %j with %j, gives "%s" however often the service starts', async (_, date, options, expected) => {
  const world = await SlowWorld.open();
  for (let count = 0; count < 3; count++) {
    const instances = [await world.join(), await world.join()];
    for (const { coordinator } of instances) coordinator.job('launch', date, options, () => {});
    await world.pass(MINUTE_MS);
    await world.switchOff(DAY_MS, ...instances);
  }
  expect(await linesOf(world, (await world.join()).coordinator.job('launch'))).toEqual([expected]);
});

test('another Date runs if it is after all that the job has done, and otherwise a warning names a way that works', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  for (const date of [at('01T00:00:30'), at('01T14:00'), at('01T00:00:30')]) {
    const instance = await world.join();
    instance.coordinator.job('launch', date, task);
    await world.pass(MINUTE_MS);
    await world.switchOff(DAY_MS, instance);
  }
  expect(world.linesWith(/^warn/)).toEqual([expect.stringMatching(/not run for 2027-01-01T00:00:30.*done up to 2027-01-01T14:00.*runNow/)]);
  await world.settle((await world.join()).coordinator.job('launch', at('01T00:00:30'), task).runNow());
  await world.pass(1);
  expect(times).toEqual(['01 00:00', '01 14:00', '04 00:03']);
});

test('a past Date that is caught up with the times of the schedule before runs, and no warning denies that', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const old = await world.join();
  old.coordinator.job('launch', '0 3 * * *', task);
  await world.pass(1);
  await world.switchOff(20 * HOUR_MS, old);
  (await world.join()).coordinator.job('launch', at('01T14:00'), task);
  await world.pass(1_000);
  expect(times).toEqual(['01 14:00']);
  expect(world.linesWith(/does not run/)).toEqual([]);
});

test.each(['stalls', 'loses a write'])('a Date runs after a rollback, although its instance %s at that time', async (trouble) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const old = await world.join();
  old.coordinator.job('launch', at('01T00:02'), task);
  await world.pass(1);
  const canary = await world.join();
  canary.coordinator.job('launch', '@yearly', task);
  await world.pass(MINUTE_MS);
  await world.settle(canary.coordinator.close());
  if (trouble === 'stalls') old.process.block(5 * MINUTE_MS);
  else vi.spyOn(old.client, 'setData').mockRejectedValueOnce(new ZooKeeperError('CONNECTION_LOSS', 'the connection was cut'));
  await world.pass(10 * MINUTE_MS);
  expect(times).toEqual(['01 00:02']);
});

test.each<[unknown, unknown, RegExp]>([
  [undefined, {}, /a cron expression like .*, an interval like .*, or a Date, not undefined/],
  [5_000, {}, /an interval like/],
  [new Date(Number.NaN), {}, /a valid Date/],
  [{}, {}, /everyMs must be a whole number from 10/],
  [{ everyMs: 9 }, {}, /everyMs must be/],
  [{ everyMs: '5000' }, {}, /everyMs must be/],
  [{ every: 5_000 }, {}, /every is not an option of an interval/],
  ['@every 5000ms', {}, /must be a cron expression like .*, an interval like/],
  [{ everyMs: DAY_MS }, { timeZone: 'Europe/Berlin' }, /timeZone must be left out/],
  ['@daily', { attempts: 0 }, /attempts must be/],
  ['@daily', { backoff: 1_000 }, /backoff must be an object/],
])('the schedule %j with %j is refused', async (schedule, options, message) => {
  const { coordinator } = await (await SlowWorld.open()).join();
  expect(() => coordinator.job('j', schedule as JobSchedule, options as JobOptions, () => {})).toThrow(message);
});
