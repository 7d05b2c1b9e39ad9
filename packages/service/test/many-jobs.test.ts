/** Many jobs, and long outages. The world fails if one turn of the event loop does much work. */
import { expect, test, vi } from 'vitest';
import { WORK_MAX } from '../../../checks/harness/work-meter.ts';
import { JOBS_MAX } from '../src/coordinator/jobs/jobs.js';
import { STEPS_MAX } from '../src/coordinator/jobs/step-queue.js';
import { DAY_MS, MINUTE_MS, SlowWorld } from './support/slow-world.js';

const ZONES = ['Europe/Berlin', 'America/New_York', 'Asia/Tokyo'];

test.each([
  ['* * * * *', 2, 2_880, false],
  ['* * * * * *', 3_650, 10_000, true],
  ['0 3 * * MON-FRI', 365, 50, true],
])('the job %s counts its times in an outage of %i days up to %i', async (schedule, days, count, isLowerBound) => {
  const world = await SlowWorld.open();
  const before = await world.join();
  before.coordinator.job('poll', schedule, () => {}, { timeZone: 'Europe/Berlin' });
  await world.pass(1);
  await world.switchOff(days * DAY_MS + MINUTE_MS, before);
  const job = (await world.join()).coordinator.job('poll', schedule, () => {}, { timeZone: 'Europe/Berlin', catchUp: true });
  await world.pass(1);
  expect(await world.settle(job.history())).toMatchObject([{ outcome: 'succeeded' }, { count, isLowerBound, reason: 'down' }]);
  expect(await world.settle(job.lastRun())).toMatchObject({ skipped: count, isLowerBound });
  expect(world.linesWith(/poll/)).toEqual([`warn: the job "poll" has skipped ${isLowerBound ? 'at least ' : ''}${count} of its times`]);
});

test('jobs that are due together all run, a few at a time, however long that takes', async () => {
  const world = await SlowWorld.open();
  const { coordinator, client, process } = await world.join();
  const runs = Array.from({ length: 500 }, () => 0);
  const calls = { open: 0, most: 0 };
  const multi = client.multi.bind(client);
  vi.spyOn(client, 'multi').mockImplementation((...args) => {
    calls.most = Math.max(calls.most, ++calls.open);
    return multi(...args).finally(() => calls.open--);
  });
  for (const index of runs.keys()) {
    const task = (): void => {
      runs[index] = (runs[index] as number) + 1;
      process.block(200);
    };
    coordinator.job(`tenant ${index}`, '1 * * * *', task, { timeZone: ZONES[index % ZONES.length] });
  }
  await world.pass(5 * MINUTE_MS);
  expect([new Set(runs), world.linesWith(/tenant/)]).toEqual([new Set([1]), []]);
  expect(calls.most).toBeLessThanOrEqual(STEPS_MAX);
  expect((await world.settle(client.getChildren('/quorate/job-history'))).children).toHaveLength(runs.length);
});

test('close() tells and aborts each running task in a turn of its own', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  let aborts = 0;
  const listener = (): void => world.meter.add(WORK_MAX / 2 + aborts++);
  for (let index = 0; index < 10; index++)
    instance.coordinator.job(`tenant ${index}`, '* * * * *', ({ signal, stopping }) => {
      for (const each of [signal, stopping]) each.addEventListener('abort', listener);
      return new Promise(() => {});
    });
  await world.pass(MINUTE_MS);
  await world.switchOff(0, instance);
  expect(aborts).toBe(20);
});

test('jobs that wait ask the servers nothing, share a timer, and leave no watch when they stop', async () => {
  const world = await SlowWorld.open();
  const { coordinator, client, process } = await world.join();
  const timers = vi.spyOn(process, 'setTimer');
  const jobs = Array.from({ length: 200 }, (_, index) => coordinator.job(`tenant ${index}`, `${index % 60} 12 * * *`, () => {}));
  await world.pass(1_000);
  const reads = vi.spyOn(client, 'getData');
  await world.pass(2 * MINUTE_MS);
  expect(reads).not.toHaveBeenCalled();
  expect(timers.mock.calls.length).toBeLessThan(jobs.length / 2);
  const isWatched = (): Promise<boolean> => world.settle(client.checkWatches('/quorate/jobs/tenant%200'));
  expect(await isWatched()).toBe(true);
  await world.settle(Promise.all(jobs.slice(0, 10).map((job) => job.stop())));
  await world.pass(1_000);
  expect(await isWatched()).toBe(false);
});

test('one job too many is refused, and fits after another has stopped', async () => {
  const world = await SlowWorld.open();
  const { coordinator } = await world.join();
  const add = (index: number) => coordinator.job(`tenant ${index}`, '@daily', () => {});
  const [first] = Array.from({ length: JOBS_MAX }, (_, index) => add(index));
  expect(() => add(JOBS_MAX)).toThrow(expect.objectContaining({ code: 'FULL', message: expect.stringMatching(/100000 jobs.*stop some/) }));
  await first?.stop();
  add(JOBS_MAX);
});
