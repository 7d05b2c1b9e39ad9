/** Jobs whose code changes. */
import { expect, test } from 'vitest';
import { ATTEMPTS_IN_ALL_MAX } from '../src/coordinator/jobs/job-plan.js';
import type { JobOptions, JobRun } from '../src/index.js';
import { DAY_MS, EXPIRY_MS, HOUR_MS, type Instance, MINUTE_MS, recorder, SlowWorld } from './support/slow-world.js';

test.each<[string, JobOptions]>([
  ['0 9 * * *', { catchUp: true }],
  ['0 * * * *', { catchUp: 'all' }],
  ['0 * * * *', {}],
  ['0 3 * * *', { catchUp: true, timeZone: 'America/New_York' }],
])('the new schedule %s with %j has no times before its release', async (schedule, options) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  world.leap(3 * HOUR_MS - MINUTE_MS);
  const old = await world.join();
  old.coordinator.job('mail', '0 3 * * *', task);
  await world.pass(2 * MINUTE_MS);
  await world.switchOff(12.5 * HOUR_MS, old);
  const job = (await world.join()).coordinator.job('mail', schedule, task, options);
  await world.pass(MINUTE_MS);
  expect([times, (await world.settle(job.lastRun()))?.skipped]).toEqual([['01 03:00'], 0]);
});

test.each<[JobOptions['catchUp'], string[]]>([
  [false, []],
  [true, ['02 03:00']],
  ['all', ['01 03:00', '02 03:00']],
])('with catchUp %j, the times that the old schedule has missed before a release are %j', async (catchUp, expected) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const old = await world.join();
  old.coordinator.job('mail', '0 3 * * *', task, { catchUp });
  await world.pass(1_000);
  await world.switchOff(DAY_MS + 16 * HOUR_MS - MINUTE_MS, old);
  const job = (await world.join()).coordinator.job('mail', '0 * * * *', task, { catchUp });
  await world.pass(2 * MINUTE_MS);
  expect([times, (await world.settle(job.lastRun()))?.skipped]).toEqual([[...expected, '02 16:00'], 2 - expected.length]);
});

test.each(['closes', 'is killed'])('the schedule of the instance that has started last holds, until that %s', async (how) => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  (await world.join()).coordinator.job('mail', '10,30,50 * * * *', task, { catchUp: 'all' });
  await world.pass(15 * MINUTE_MS);
  const canary = await world.join();
  canary.coordinator.job('mail', '20,40,45 * * * *', task, { catchUp: 'all' });
  await world.pass(27 * MINUTE_MS);
  if (how === 'closes') await world.switchOff(0, canary);
  else canary.process.kill();
  await world.pass(40 * MINUTE_MS);
  expect(times).toEqual(['01 00:10', '01 00:20', '01 00:40', '01 00:50', '01 01:10']);
  expect(world.linesWith(/"mail"/)).toEqual(
    [/has the schedule "20,40,45/, /is left to an instance that has started later/, /has the schedule "10,30,50/].map((line) =>
      expect.stringMatching(line),
    ),
  );
});

test.each([false, true])(
  'after a rollback from a yearly schedule, the next time runs; another instance starts just then: %j',
  async (starts) => {
    const world = await SlowWorld.open();
    const { times, task } = recorder();
    (await world.join()).coordinator.job('mail', '10 * * * *', task);
    await world.pass(1_000);
    const canary = await world.join();
    canary.coordinator.job('mail', '@yearly', task);
    await world.pass(1_000);
    await world.switchOff(0, canary);
    await world.pass(10 * MINUTE_MS);
    if (starts) (await world.join()).coordinator.job('mail', '10 * * * *', task);
    await world.pass(MINUTE_MS);
    expect(times).toEqual(['01 00:10']);
  },
);

test('a schedule that this release cannot read is replaced', async () => {
  const world = await SlowWorld.open();
  const { times, task } = recorder();
  const { coordinator, client } = await world.join();
  const record = { format: 1, throughMs: world.nowMs - DAY_MS, skipped: 0, schedule: '@fortnightly', timeZone: 'Mars', success: null };
  await world.settle(client.create('/quorate/jobs/mail', JSON.stringify(record)));
  coordinator.job('mail', '* * * * *', task, { catchUp: 'all' });
  await world.pass(MINUTE_MS);
  expect(times).toEqual(['01 00:01']);
});

/** Tasks of ten minutes, by the way in which they meet a shutdown. */
const LONG_TASKS: Record<string, (world: SlowWorld, instance: Instance, run: JobRun) => Promise<void>> = {
  'heeds its signal': (world, instance, { signal }) => world.sleep(instance, 10 * MINUTE_MS, signal).then(() => signal.throwIfAborted()),
  'ignores it': (world, instance) => world.sleep(instance, 10 * MINUTE_MS),
  'saves its progress': (world, instance, { stopping }) =>
    world.sleep(instance, 10 * MINUTE_MS, stopping).then(() => stopping.throwIfAborted()),
};

test.each([
  ['heeds its signal', false],
  ['ignores it', false],
  ['saves its progress', false],
  ['ignores it', true],
])('a rolling update uses up no attempt of a task that %s; killed during close: %j', async (kind, isKilled) => {
  const world = await SlowWorld.open();
  const attempts: number[] = [];
  for (let count = 1; ; count++) {
    const instance = await world.join();
    const job = instance.coordinator.job('invoices', '1 0 * * *', { rerun: true }, (run) => {
      attempts.push(run.attempt);
      return LONG_TASKS[kind]?.(world, instance, run);
    });
    await world.pass(count < 5 ? 2 * MINUTE_MS : 12 * MINUTE_MS);
    if (count === 5)
      return expect([attempts, await world.settle(job.lastRun())]).toMatchObject([[1, 2, 3, 4, 5], { outcome: 'succeeded' }]);
    const closed = instance.coordinator.close();
    await (isKilled ? world.pass(1_000) : world.settle(closed));
    instance.process.kill();
  }
});

test('a task learns of a shutdown while it can still use its locks, and is done if it says so', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  const { coordinator } = instance;
  const seen: unknown[] = [];
  coordinator.job('import', '* * * * *', { rerun: true }, async ({ stopping, signal, markComplete }) => {
    await world.sleep(instance, HOUR_MS, stopping);
    markComplete();
    seen.push(
      stopping.reason.code,
      coordinator.closing.aborted,
      signal.aborted,
      await coordinator.locks.request('progress', () => 'saved'),
    );
  });
  await world.pass(70_000);
  expect(coordinator.closing.aborted).toBe(false);
  await world.switchOff(0, instance);
  const job = (await world.join()).coordinator.job('import', '* * * * *', () => {});
  expect([seen, await world.settle(job.lastRun())]).toMatchObject([['DISPOSED', true, false, 'saved'], { outcome: 'succeeded' }]);
});

test.each([
  ['kills its process', 3, ({ process }: Instance) => process.kill()],
  ['closes its coordinator', 3, ({ coordinator }: Instance) => void coordinator.close()],
  ['always meets a shutdown', ATTEMPTS_IN_ALL_MAX, undefined],
])('a task that %s is given up after %i attempts, with one error', async (_, expected, harm) => {
  const world = await SlowWorld.open();
  let attempts = 0;
  for (let before = -1; attempts > before;) {
    before = attempts;
    const instance = await world.join();
    instance.coordinator.job('invoices', '1 0 1 1 *', { rerun: true }, () => {
      attempts++;
      harm?.(instance);
      return new Promise(() => {});
    });
    await world.pass(harm !== undefined || before === 0 ? MINUTE_MS + EXPIRY_MS : 1);
    if (harm === undefined) await world.switchOff(0, instance);
  }
  expect([attempts, world.linesWith(/^error/)]).toEqual([
    expected,
    [expect.stringMatching(/"invoices" has given up its run for 2027-01-01T00:01/)],
  ]);
});
