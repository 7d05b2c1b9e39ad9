import * as fc from 'fast-check';
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { nextStep } from '../src/coordinator/jobs/job-plan.js';
import type { JobOptions, JobRun } from '../src/index.js';
import { START_MS, World } from './support/world.js';

const EVERY_SECOND = '* * * * * *';
const secondOf = ({ scheduledAt }: Pick<JobRun, 'scheduledAt'>): number => (scheduledAt.getTime() - START_MS) / 1_000;

test.each([[[0, 0, 0]], [[0, 300, -2_500]]])('runs each time once, with clocks that are ahead by %j ms', async (skews) => {
  const world = await World.start();
  const runs: JobRun[] = [];
  for (const skewMs of skews) (await world.join({ skewMs })).coordinator.job('j', EVERY_SECOND, (run) => runs.push(run));
  await world.pass(10_100);
  expect(runs.map(secondOf)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(runs.every((run, index) => run.fencingToken > (runs[index - 1]?.fencingToken ?? 0))).toBe(true);
});

test('runs a time whose claim was made, although the answer was lost', async () => {
  const world = await World.start();
  const member = await world.join();
  const multi = member.client().multi.bind(member.client());
  const lost = new ZooKeeperError('CONNECTION_LOSS', 'the answer was lost');
  vi.spyOn(member.client(), 'multi').mockImplementationOnce((operations) => multi(operations).then(() => Promise.reject(lost)));
  const seconds: number[] = [];
  member.coordinator.job('j', EVERY_SECOND, (run) => seconds.push(secondOf(run)));
  await world.pass(2_500);
  expect(seconds).toEqual([1, 2]);
});

test('does not take the claim of another instance for its own, if its answer was lost', async () => {
  const world = await World.start();
  const [winner, loser] = [await world.join(), await world.join()];
  const lost = new ZooKeeperError('CONNECTION_LOSS', 'the answer was lost');
  vi.spyOn(loser.client(), 'multi').mockImplementationOnce(() => world.sleep(100).then(() => Promise.reject(lost)));
  const runners: unknown[] = [];
  for (const member of [loser, winner]) member.coordinator.job('j', EVERY_SECOND, () => world.sleep(500).then(() => runners.push(member)));
  await world.pass(1_900);
  expect(runners).toHaveLength(1);
});

test('skips and counts the times that pass during a run', async () => {
  const world = await World.start();
  const seconds: number[] = [];
  const work = (run: JobRun): Promise<void> => {
    seconds.push(secondOf(run));
    return world.sleep(2_500);
  };
  const job = (await world.join()).coordinator.job('j', EVERY_SECOND, work);
  (await world.join()).coordinator.job('j', EVERY_SECOND, work);
  await world.pass(8_000);
  expect(seconds).toEqual([1, 4, 7]);
  expect(await world.settled(job.lastRun())).toMatchObject({ outcome: 'running', skipped: 4, endedAt: undefined });
});

test.each<[JobOptions['catchUp'], number[], number]>([
  [false, [300, 1_200], 2],
  [true, [300, 900, 1_200], 1],
  ['all', [300, 600, 900, 1_200], 0],
])('with catchUp %j, a service that was down runs the times %j', async (catchUp, expected, skipped) => {
  const world = await World.start();
  const seconds: number[] = [];
  const start = async () => {
    const { coordinator } = await world.join();
    return { coordinator, job: coordinator.job('j', '*/5 * * * *', (run) => seconds.push(secondOf(run)), { catchUp }) };
  };
  const first = await start();
  await world.pass(310_000);
  await world.settled(first.coordinator.close());
  await world.pass(700_000);
  const { job } = await start();
  await world.pass(200_000);
  expect(seconds).toEqual(expected);
  expect(await world.settled(job.lastRun())).toMatchObject({ skipped });
});

test('runs a time late if the ensemble was briefly away', async () => {
  const world = await World.start();
  const seconds: number[] = [];
  (await world.join()).coordinator.job('j', '* * * * *', (run) => seconds.push(secondOf(run)));
  await world.pass(55_000);
  world.ensemble.crash(1);
  await world.pass(20_000);
  world.ensemble.restart(1);
  await world.pass(10_000);
  expect(seconds).toEqual([60]);
});

test.each([
  [false, [1]],
  [true, [1, 2, 3]],
])('with rerun %j, a run whose instance is lost has the attempts %j', async (rerun, expected) => {
  const world = await World.start();
  const attempts: number[] = [];
  const members = [await world.join(), await world.join()];
  const [job] = members.map((member) =>
    member.coordinator.job('j', '* * * * *', { rerun }, ({ attempt, signal }) => {
      attempts.push(attempt);
      member.expire();
      return world.sleep(Infinity, signal);
    }),
  );
  await world.pass(90_000);
  expect(attempts).toEqual(expected);
  expect(await world.settled(Promise.resolve(job?.lastRun()))).toMatchObject({ outcome: 'interrupted', attempt: expected.length });
});

test.each([new Error('no paper'), undefined, Object.create(null)])('logs and records the error %o, and goes on', async (error) => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const job = coordinator.job('j', EVERY_SECOND, () => {
    throw error;
  });
  expect(await world.settled(job.lastRun())).toBeUndefined();
  await world.pass(2_100);
  expect(log).toEqual(Array(2).fill('the job "j" has failed'));
  const at = new Date(START_MS + 2_000);
  expect(await world.settled(job.lastRun())).toMatchObject({
    scheduledAt: at,
    endedAt: at,
    instance: { pid: process.pid },
    outcome: 'failed',
    error: error instanceof Error ? 'Error: no paper' : expect.any(String),
  });
});

test('says so if a run hangs', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  coordinator.job('j', EVERY_SECOND, ({ signal }) => world.sleep(Infinity, signal));
  await world.pass(63_000);
  expect(log).toEqual([expect.stringMatching(/is still running/)]);
});

test('a clock that jumps ahead during a run does not stop the job', () => {
  const run = { host: 'a', pid: 1, scheduledAtMs: 0, startedAtMs: 0, endedAtMs: 1e10, attempt: 1, outcome: 'succeeded' } as const;
  const rules = { schedule: (afterMs: number) => afterMs + 1_000, catchUp: false, rerun: false };
  expect(nextStep({ throughMs: 0, skipped: 0, run }, rules, 1_000)).toMatchObject({ type: 'run' });
});

test('stop waits for the run, and frees the name', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const job = coordinator.job('j', EVERY_SECOND, () => world.sleep(700));
  expect(() => coordinator.job('j', EVERY_SECOND, () => {})).toThrow(/scheduled already/);
  await world.pass(1_100);
  await world.settled(job.stop());
  expect(await world.settled(job.lastRun())).toMatchObject({ outcome: 'succeeded' });
  await world.pass(5_000);
  expect(secondOf((await world.settled(job.lastRun())) ?? { scheduledAt: new Date(0) })).toBe(1);
  coordinator.job('j', EVERY_SECOND, () => {});
});

test('says so if the record is damaged or in the future, and goes on when it is deleted', async () => {
  for (const [data, message] of [
    ['null', /cannot be scheduled/],
    [JSON.stringify({ format: 1, throughMs: START_MS * 2, skipped: 0 }), /in the future here/],
  ] as const) {
    const world = await World.start();
    const { coordinator, log } = await world.join();
    await world.settled(world.operator.create('/quorate/jobs/j', data));
    let runs = 0;
    coordinator.job('j', EVERY_SECOND, () => runs++);
    await world.pass(5_000);
    expect([runs, log]).toEqual([0, [expect.stringMatching(message)]]);
    await world.settled(world.operator.delete('/quorate/jobs/j'));
    await world.pass(30_000);
    expect(runs).toBeGreaterThan(0);
  }
});

test('finds the last due time and counts the others, for gaps of any length', async () => {
  const gaps = fc.array(
    fc.nat(40).chain((bits) => fc.integer({ min: 1, max: 2 ** bits })),
    { minLength: 1, maxLength: 50 },
  );
  await fc.assert(
    fc.property(gaps, fc.nat(), fc.nat(1), (lengths, pick, lateMs) => {
      let sum = 0;
      const times = lengths.map((length) => (sum += length));
      const nowMs = (times[pick % times.length] as number) + lateMs;
      const due = times.filter((ms) => ms <= nowMs);
      const rules = { schedule: (afterMs: number) => times.find((ms) => ms > afterMs), catchUp: true, rerun: false };
      expect(nextStep({ throughMs: 0, skipped: 0 }, rules, nowMs)).toMatchObject({
        type: 'run',
        throughMs: due.at(-1),
        skipped: due.length - 1,
      });
    }),
  );
});

test.each<[unknown[], RegExp]>([
  [['j', 'daily', () => {}], /like '0 3 \* \* \*'/],
  [['j', '2026-01-01T00:00:00', () => {}], /cron expression/],
  [['j', 60_000, () => {}], /cron expression/],
  [['j', '0 0 30 2 *', () => {}], /some day matches/],
  [['j', '@daily', () => {}, { timeZone: 'Berlin' }], /IANA name/],
  [['j', '@daily', () => {}, { timezone: 'UTC' }], /not an option.*timeZone/],
  [['j', '@daily', () => {}, { catchUp: 5 }], /false, true or 'all'/],
  [['j', '@daily'], /must be a function/],
])('refuses the arguments %o', async (args, message) => {
  const { coordinator } = await (await World.start()).join();
  const call = (): unknown => Reflect.apply(coordinator.job, coordinator, args);
  expect(call).toThrow(TypeError);
  expect(call).toThrow(message);
});
