/** Jobs that fail: attempts, pauses and time limits. */
import { expect, test } from 'vitest';
import { type JobOptions, type JobRun, NonRetriableError, RetryAfterError } from '../src/index.js';
import { linesOf } from './support/job-lines.js';
import { DAY_MS, EXPIRY_MS, HOUR_MS, MINUTE_MS, SlowWorld } from './support/slow-world.js';

const NIGHTLY = '1 0 * * *';

/** Matches a pause with its jitter. */
const pauseOf = (ms: number): unknown => expect.toSatisfy((pauseMs: number) => pauseMs >= ms && pauseMs <= 1.25 * ms);

function fail(): never {
  throw new Error('no paper');
}

test('a run that throws is tried again after growing pauses, once among all instances', async () => {
  const world = await SlowWorld.open();
  const runs: JobRun[] = [];
  const starts: number[] = [];
  const task = (run: JobRun): void => {
    runs.push(run);
    starts.push(world.nowMs);
    fail();
  };
  const options = { attempts: 5, backoff: { firstMs: 4_000, maxMs: 20_000 } };
  (await world.join()).coordinator.job('report', NIGHTLY, options, task);
  const job = (await world.join()).coordinator.job('report', NIGHTLY, options, task);
  await world.pass(5 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 failed', ...[2, 3, 4, 5].map((attempt) => `00:01:00 #${attempt} failed`)]);
  const pauses = starts.slice(1).map((ms, index) => ms - (starts[index] as number));
  expect(pauses).toEqual([pauseOf(4_000), pauseOf(8_000), pauseOf(16_000), pauseOf(20_000)]);
  const planned = (await world.settle(job.history())).reverse().map((run) => ('retryAt' in run ? run.retryAt?.getTime() : 0));
  expect(planned).toEqual([...starts.slice(1), undefined]);
  expect(runs.every(({ fencingToken }, index) => fencingToken > (runs[index - 1]?.fencingToken ?? 0))).toBe(true);
  expect(world.linesWith(/^warn.*"report" has failed, and is tried again in \d+ ms/)).toHaveLength(4);
  expect(world.linesWith(/^error/)).toEqual(['error: the job "report" has failed']);
});

test.each<[string, JobOptions, unknown, string[]]>([
  ['without attempts', {}, new RetryAfterError('busy', 1), ['failed']],
  ['an Error', { attempts: 3 }, new Error('busy'), ['failed', '#2 succeeded']],
  ['undefined', { attempts: 3 }, undefined, ['failed', '#2 succeeded']],
  ['a NonRetriableError', { attempts: 3 }, new NonRetriableError('no such customer'), ['failed']],
  ['a RetryAfterError', { attempts: 3, backoff: { firstMs: DAY_MS } }, new RetryAfterError('busy', 30_000), ['failed', '#2 succeeded']],
  ['a RetryAfterError for ever', { attempts: 3 }, new RetryAfterError('busy', 1e300), ['failed']],
])('a task throws %s', async (_, options, thrown, expected) => {
  const world = await SlowWorld.open();
  const job = (await world.join()).coordinator.job('report', NIGHTLY, options, ({ attempt }) => attempt > 1 || Promise.reject(thrown));
  await world.pass(2 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(expected.map((line) => `00:01:00 ${line}`));
  expect((await world.settle(job.lastRun()))?.retryAt?.getTime()).not.toBeNaN();
});

test.each(['is killed', 'closes'])('a retry is made on time after its instance %s, by a release with another schedule', async (how) => {
  const world = await SlowWorld.open();
  const options = { attempts: 2, backoff: { firstMs: 5 * MINUTE_MS, maxMs: 5 * MINUTE_MS } };
  const first = await world.join();
  first.coordinator.job('report', NIGHTLY, options, fail);
  await world.pass(2 * MINUTE_MS);
  if (how === 'closes') await world.switchOff(0, first);
  else first.process.kill();
  const job = (await world.join()).coordinator.job('report', '0 3 * * *', options, () => {});
  const planned = (await world.settle(job.lastRun()))?.retryAt;
  await world.pass(6 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 failed', '00:01:00 #2 succeeded']);
  expect((await world.settle(job.lastRun()))?.startedAt).toEqual(planned);
});

test('a release that has lowered attempts makes no stored retry', async () => {
  const world = await SlowWorld.open();
  const first = await world.join();
  first.coordinator.job('report', NIGHTLY, { attempts: 2, backoff: { firstMs: 5 * MINUTE_MS } }, fail);
  await world.pass(2 * MINUTE_MS);
  await world.switchOff(HOUR_MS, first);
  const job = (await world.join()).coordinator.job('report', NIGHTLY, () => {});
  await world.pass(1_000);
  expect(await linesOf(world, job)).toEqual(['00:01:00 failed']);
});

test.each<[JobOptions['catchUp'], string[], number]>([
  [false, ['00:01:00 failed', '00:02:00 succeeded', '00:03:00 succeeded'], 1],
  [true, ['00:01:00 failed', '00:02:00 succeeded', '00:03:00 succeeded'], 1],
  ['all', ['00:01:00 failed', '00:01:00 #2 succeeded', '00:02:00 succeeded', '00:03:00 succeeded'], 0],
])('with catchUp %j, a retry that meets the next time gives %j', async (catchUp, expected, warnings) => {
  const world = await SlowWorld.open();
  let runs = 0;
  const options = { catchUp, attempts: 2, backoff: { firstMs: 70_000 } };
  const job = (await world.join()).coordinator.job('poll', '* * * * *', options, () => runs++ > 0 || fail());
  await world.pass(3 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(expected);
  expect(world.linesWith(/does not try its run for 2027-01-01T00:01/)).toHaveLength(warnings);
});

test('a time that is skipped does not take the place of a retry', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  const task = ({ attempt }: JobRun) => attempt > 1 || world.sleep(instance, 70_000).then(fail);
  const job = instance.coordinator.job('poll', '* * * * *', { attempts: 2 }, task);
  await world.pass(2.5 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 failed', '00:01:00 #2 succeeded', '00:02:00 overlap x1']);
});

test.each<[JobOptions, string, number]>([
  [{ attempts: 3 }, 'throw kill throw kill throw throw', 5],
  [{ attempts: 9 }, 'kill throw kill throw kill throw', 5],
  [{ attempts: 3, rerun: false }, 'throw kill throw', 2],
  [{ rerun: true }, 'kill throw throw', 2],
])('with %j, a task that does "%s" runs %i times', async (options, script, expected) => {
  const world = await SlowWorld.open();
  const attempts: number[] = [];
  for (let count = 0; count < 4; count++) {
    const { coordinator, process } = await world.join();
    coordinator.job('report', NIGHTLY, options, ({ attempt }) => {
      attempts.push(attempt);
      return script.split(' ')[attempt - 1] === 'kill' ? process.kill() : fail();
    });
    await world.pass(EXPIRY_MS + 10_000);
  }
  expect(attempts).toEqual(Array.from({ length: expected }, (_, index) => index + 1));
});

test.each([
  ['heeds its signal', 10_000, /is its timeoutMs$/],
  ['ignores it', 15_000, /still runs, and is left behind/],
])('a task that takes too long and %s has failed after %i ms, and is tried again', async (kind, tookMs, error) => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  const task = ({ attempt, signal }: JobRun) => attempt > 1 || world.sleep(instance, HOUR_MS, kind === 'ignores it' ? undefined : signal);
  const job = instance.coordinator.job('report', NIGHTLY, { attempts: 2, timeoutMs: 10_000 }, task);
  await world.pass(2 * MINUTE_MS);
  const endedAt = new Date(Date.parse('2027-01-01T00:01Z') + tookMs);
  const failure = { outcome: 'failed', endedAt, error: expect.stringMatching(error) };
  expect(await world.settle(job.history())).toMatchObject([{ outcome: 'succeeded', attempt: 2 }, failure]);
});

test('a retry that a clock has planned in its far future is made when the clock is right', async () => {
  const world = await SlowWorld.open();
  const { coordinator, process } = await world.join();
  const job = coordinator.job('report', NIGHTLY, { attempts: 2, backoff: { firstMs: HOUR_MS } }, ({ attempt }) => {
    if (attempt > 1) return;
    process.skewMs = DAY_MS / 2;
    fail();
  });
  await world.pass(2 * MINUTE_MS);
  process.skewMs = 0;
  await world.pass(MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 failed', '00:01:00 #2 succeeded']);
});

test('failures do not count for the hundred attempts of a run that is interrupted', async () => {
  const world = await SlowWorld.open();
  const options = { attempts: 200, backoff: { maxMs: 0 } };
  const first = await world.join();
  first.coordinator.job('report', NIGHTLY, options, ({ attempt }) => (attempt > 100 ? first.process.kill() : fail()));
  await world.pass(2 * MINUTE_MS + EXPIRY_MS);
  const job = (await world.join()).coordinator.job('report', NIGHTLY, options, () => {});
  await world.pass(1_000);
  expect(await world.settle(job.lastRun())).toMatchObject({ attempt: 102, outcome: 'succeeded' });
});

test('a retry that waits holds up neither the record of a skipped time nor the next run', async () => {
  const world = await SlowWorld.open();
  const instance = await world.join();
  let runs = 0;
  const task = () => runs++ > 0 || world.sleep(instance, 70_000).then(fail);
  const job = instance.coordinator.job('poll', '* * * * *', { attempts: 2, backoff: { firstMs: HOUR_MS } }, task);
  await world.pass(3 * MINUTE_MS);
  expect(await linesOf(world, job)).toEqual(['00:01:00 failed', '00:02:00 overlap x1', '00:03:00 succeeded']);
});
