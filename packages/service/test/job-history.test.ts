import { openDashboard } from '@quorate/dashboard/internal';
import * as fc from 'fast-check';
import { Registry } from 'prom-client';
import { CreateMode, READ_ACL_UNSAFE } from 'quorate';
import { expect, test, vi } from 'vitest';
import { unicodeText } from '../../../checks/harness/arbitraries.ts';
import { ENTRIES_MAX, HISTORY_BYTES_MAX } from '../src/coordinator/jobs/job-history.js';
import { nextStep } from '../src/coordinator/jobs/job-plan.js';
import { failureOf, jsonBytes } from '../src/coordinator/runs/failure.js';
import type { Job } from '../src/index.js';
import { type Member, START_MS, World } from './support/world.js';

const EVERY_SECOND = '* * * * * *';
const EVERY_5_MINUTES = '*/5 * * * *';
const [RECORD, HISTORY] = ['/quorate/jobs/j', '/quorate/job-history/j'];
const secondOf = (time: Date): number => (time.getTime() - START_MS) / 1_000;

/** Returns a history as lines such as `4 failed` and `2-3 overlap x2`, the oldest first. */
async function linesOf(world: World, job: Job): Promise<string[]> {
  return (await world.settled(job.history())).toReversed().map((entry) => {
    const first = secondOf(entry.scheduledAt);
    return entry.outcome === 'skipped'
      ? `${first}-${secondOf(entry.lastScheduledAt)} ${entry.reason} x${entry.count}`
      : `${first} ${entry.outcome}`;
  });
}

async function lastSuccessIn(registry: Registry): Promise<number | undefined> {
  const [found] = (await registry.getSingleMetric('quorate_job_last_success_timestamp_seconds')?.get())?.values ?? [];
  return found && found.value - START_MS / 1_000;
}

function inspectorOf({ coordinator }: Member) {
  return openDashboard(coordinator.inspection, {}).inspectorFor(undefined as never);
}

/** Takes a step as release 0.3.0 does, which drops the fields that it does not know. */
async function stepAsEarlierRelease(world: World, second: number, skipped: number, outcome?: string): Promise<void> {
  const record = JSON.parse(String((await world.settled(world.operator.getData(RECORD))).data));
  const atMs = START_MS + 1_000 * second;
  const run = outcome ? { scheduledAtMs: atMs, startedAtMs: atMs, endedAtMs: atMs, attempt: 1, outcome, host: 'old', pid: 1 } : record.run;
  const { schedule, timeZone } = record;
  await world.settled(world.operator.setData(RECORD, JSON.stringify({ throughMs: atMs, skipped, run, schedule, timeZone, format: 1 })));
}

test('the history has the runs of all instances, their errors, and the times between them', async () => {
  const world = await World.start();
  const member = await world.join();
  const [job] = [member, await world.join()].map(({ coordinator }) =>
    coordinator.job('j', EVERY_SECOND, function print({ scheduledAt }) {
      if (secondOf(scheduledAt) === 1) throw new Error('no paper', { cause: new AggregateError([new Error('tray 1'), 'tray 2'], 'empty') });
      return world.sleep(2_500);
    }),
  ) as [Job];
  expect(await linesOf(world, job)).toEqual([]);
  await world.pass(5_500);
  expect(await linesOf(world, job)).toEqual(['1 failed', '2 succeeded', '3-4 overlap x2', '5 running']);
  const failure = {
    error: 'Error: no paper',
    cause: 'AggregateError: empty\nError: tray 1\ntray 2',
    stack: expect.stringMatching(/^ +at .*print/),
  };
  expect((await world.settled(job.history())).at(-1)).toMatchObject({ ...failure, instance: { pid: process.pid } });
  const shown = await world.settled(inspectorOf(member).job(RECORD));
  expect(shown.history).toMatchObject([{ outcome: 'running' }, { reason: 'overlap', count: 2 }, { outcome: 'succeeded' }, failure]);
});

test('times are skipped because the service was down, or because of an outage, whose cause is kept', async () => {
  const world = await World.start();
  const first = await world.join();
  first.coordinator.job('j', EVERY_5_MINUTES, () => {});
  await world.pass(310_000);
  await world.settled(first.coordinator.close());
  await world.pass(700_000);
  const job = (await world.join()).coordinator.job('j', EVERY_5_MINUTES, () => {});
  await world.pass(1_000);
  world.ensemble.crash(1);
  await world.pass(300_000);
  world.ensemble.restart(1);
  await world.pass(200_000);
  expect(await linesOf(world, job)).toEqual(['300 succeeded', '600-900 down x2', '1200-1200 outage x1', '1500 succeeded']);
  expect((await world.settled(job.history()))[1]?.cause).toMatch(/^no server can be reached/);
});

test('runs whose instances die one after the other are all kept', async () => {
  const world = await World.start();
  const member = await world.join();
  const job = member.coordinator.job('j', '@daily', () => {});
  await world.pass(100);
  for (const second of [1, 2]) {
    const doomed = await world.settled(world.ensemble.connect());
    const run = { scheduledAtMs: START_MS + 1_000 * second, startedAtMs: START_MS, attempt: 1, outcome: 'running', host: 'a', pid: 1 };
    await world.settled(doomed.create(`${RECORD}/run-0x1`, '', { mode: CreateMode.EPHEMERAL }));
    await world.settled(
      doomed.setData(RECORD, JSON.stringify({ format: 1, throughMs: run.scheduledAtMs, skipped: 0, success: null, run })),
    );
    await world.settled(doomed.close());
    await world.pass(31_000);
  }
  expect(await linesOf(world, job)).toEqual(['1 interrupted', '2 interrupted']);
});

test('the steps of an earlier release are kept, and so is the last success, which it drops', async () => {
  const world = await World.start();
  const registry = new Registry();
  const job = (await world.join({ registry })).coordinator.job('j', EVERY_5_MINUTES, () => {});
  await world.pass(310_000);
  for (const [second, skipped, outcome] of [
    [600, 0, 'succeeded'],
    [1_200, 2],
    [1_500, 2, 'failed'],
  ] as const) {
    await stepAsEarlierRelease(world, second, skipped, outcome);
    await world.pass(31_000);
  }
  expect(await linesOf(world, job)).toEqual(['300 succeeded', '600 succeeded', '900-1200 unknown x2', '1500 failed']);
  expect(await world.children(RECORD)).toEqual([]);
  const restarted = new Registry();
  (await world.join({ registry: restarted })).coordinator.job('j', EVERY_5_MINUTES, () => {});
  await world.pass(100);
  expect([await lastSuccessIn(registry), await lastSuccessIn(restarted)]).toEqual([600, 600]);
});

test('every instance has the time of the last success, and only the one that has run reads the history', async () => {
  const world = await World.start();
  const registries = [new Registry(), new Registry(), new Registry()] as const;
  const reads: unknown[][][] = [];
  const start = async (registry: Registry): Promise<void> => {
    const { coordinator, client } = await world.join({ registry });
    reads.push(vi.spyOn(client(), 'getData').mock.calls);
    coordinator.job('j', EVERY_SECOND, ({ scheduledAt }) => (secondOf(scheduledAt) === 2 ? undefined : Promise.reject(new Error('no'))));
  };
  await start(registries[0]);
  await start(registries[1]);
  await world.pass(1_500);
  expect(await lastSuccessIn(registries[0])).toBeUndefined();
  await world.pass(3_000);
  await start(registries[2]);
  await world.pass(100);
  expect(await Promise.all(registries.map(lastSuccessIn))).toEqual([2, 2, 2]);
  expect(reads.flat().filter(([path]) => path === HISTORY)).toHaveLength(4);
});

test.each([
  ['nothing', undefined, ENTRIES_MAX],
  ['a megabyte', Object.assign(new Error('\0'.repeat(1e6), { cause: '€'.repeat(1e6) }), { stack: 'x'.repeat(1e6) }), 6],
])('the history of a task that throws %s stays within its limits', async (_, thrown, length) => {
  const world = await World.start();
  const job = (await world.join()).coordinator.job('j', EVERY_SECOND, () => Promise.reject(thrown));
  await world.pass(30_500);
  const history = await world.settled(job.history());
  expect([history.length, history.map(({ scheduledAt }) => secondOf(scheduledAt))[0]]).toEqual([length, 30]);
  expect((await world.settled(world.operator.exists(HISTORY)))?.dataLength).toBeLessThanOrEqual(HISTORY_BYTES_MAX);
});

test('whatever is thrown becomes a few kilobytes of text', async () => {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  const cycle = new Error('a');
  cycle.cause = new Error('b', { cause: cycle });
  const endless = (): object => ({
    get cause() {
      return endless();
    },
    errors: Array(1e9),
  });
  const long = unicodeText().map((text) => text.repeat(1_000));
  const errors = fc.tuple(long, long, long).map(([message, cause, stack]) => Object.assign(new Error(message, { cause }), { stack }));
  const isSmall = (thrown: unknown): boolean => jsonBytes(failureOf(thrown)) < 4_100;
  expect([proxy, cycle, Symbol('s'), 1n, endless()].every(isSmall)).toBe(true);
  await fc.assert(fc.property(fc.oneof(fc.anything(), errors), isSmall));
  expect([failureOf(cycle).cause, failureOf({ status: 503 }).error]).toEqual(['Error: b', '{"status":503}']);
});

test('the skipped ranges cover each missed time once, and a long outage takes bounded work', async () => {
  const schedule = vi.fn((afterMs: number) => afterMs - (afterMs % 10_000) + 10_000);
  const time = fc.integer({ min: 0, max: 1_000_000 });
  const property = fc.property(time, time, time, time, fc.boolean(), (endedAtMs, sinceMs, fromMs, toMs, catchUp) => {
    const run = { host: 'a', pid: 1, scheduledAtMs: 0, startedAtMs: 0, endedAtMs, attempt: 1, outcome: 'succeeded' } as const;
    const step = nextStep({ throughMs: 0, skipped: 0, run }, { schedule, catchUp }, 1_000_000, {
      sinceMs,
      outage: { fromMs, toMs, cause: '' },
    });
    const skips = step.type === 'wait' ? [] : step.skips;
    const times = skips.flatMap(({ firstMs, count }) => Array.from({ length: count }, (_, index) => firstMs + 10_000 * index));
    expect(times).toEqual(Array.from({ length: 99 }, (_, index) => 10_000 * (index + 1)));
    for (const { firstMs, lastMs, count, reason } of skips)
      expect([lastMs - firstMs, reason === 'overlap']).toEqual([10_000 * (count - 1), lastMs < endedAtMs]);
  });
  await fc.assert(property, { numRuns: 50 });
  schedule.mockClear();
  expect(nextStep({ throughMs: 0, skipped: 0 }, { schedule, catchUp: true }, 1e12, { sinceMs: 1e12 })).toMatchObject({
    skips: [{ firstMs: 10_000, lastMs: 1e12 - 10_000, count: 10_000, reason: 'down' }],
  });
  expect(schedule.mock.calls.length).toBeLessThan(10_200);
});

test.each([
  ['damaged', '{"runs":7', undefined, []],
  ['of a later release', '{"format":2}', undefined, [expect.stringMatching(/cannot be kept/)]],
  ['read-only', '', READ_ACL_UNSAFE, [expect.stringMatching(/cannot be kept/)]],
])('a job goes on if its history is %s', async (_, data, acl, warnings) => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  await world.settled(world.operator.ensurePath('/quorate/job-history'));
  await world.settled(world.operator.create(HISTORY, data, { acl }));
  let runs = 0;
  coordinator.job('j', EVERY_SECOND, () => runs++);
  await world.pass(3_500);
  expect([runs, log]).toEqual([3, warnings]);
});

test('a job whose znode was deleted begins another history', async () => {
  const world = await World.start();
  const job = (await world.join()).coordinator.job('j', EVERY_SECOND, () => {});
  await world.pass(2_500);
  await world.settled(world.operator.delete(RECORD));
  await world.pass(2_000);
  expect(await linesOf(world, job)).toEqual(['3 succeeded', '4 succeeded']);
});

test('the dashboard takes a new schedule for no missed time', async () => {
  const world = await World.start();
  const member = await world.join();
  const job = member.coordinator.job('j', EVERY_SECOND, () => world.sleep(1_500));
  await world.pass(3_100);
  await world.settled(job.stop());
  await world.pass(100);
  member.coordinator.job('j', '@daily', () => {}, { catchUp: true });
  await world.pass(3_000);
  expect(await world.settled(inspectorOf(member).job(RECORD))).toMatchObject({ schedule: '@daily', skipped: 1, missed: undefined });
});

test('the dashboard warns of a job that has failed, hangs, was missed or is scheduled by nobody', async () => {
  const world = await World.start();
  const [member, leaver] = [await world.join(), await world.join()];
  const { coordinator } = member;
  coordinator.job('fine', EVERY_5_MINUTES, () => {});
  coordinator.job('failing', EVERY_5_MINUTES, () => Promise.reject(new Error('no paper')));
  coordinator.job('hanging', EVERY_5_MINUTES, ({ signal }) => world.sleep(Infinity, signal));
  coordinator.job('slow', '1,5 0 * * *', ({ scheduledAt, signal }) => secondOf(scheduledAt) > 60 && world.sleep(Infinity, signal));
  for (const name of ['missed', 'orphan']) leaver.coordinator.job(name, EVERY_5_MINUTES, () => {});
  await world.pass(310_000);
  await world.settled(leaver.coordinator.close());
  await world.pass(700_000);
  coordinator.job('missed', EVERY_5_MINUTES, () => {});
  await world.pass(100);
  const warnings = await world.settled(inspectorOf(member).warnings());
  expect(warnings.map(({ text, advice }) => `${text} ${advice}`)).toEqual(
    [
      /"failing" has failed at .* 00:15:00 UTC on .* Error: no paper/,
      /"hanging" seems to hang/,
      /"missed" did not run at 2026-03-29 00:15:00 UTC.* no instance was up/,
      /"orphan" was due at .* 00:10:00 UTC/,
      /"slow" seems to hang/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});
