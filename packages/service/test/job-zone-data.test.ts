/** Instances whose zone data differ, as those of two versions of Node can. */
import { describe, expect, test } from 'vitest';
import { JobPlanner } from '../src/coordinator/jobs/job-planner.js';
import { retryRulesOf } from '../src/coordinator/runs/retries.js';
import { Schedules } from '../src/cron/schedules.js';

const DAY_MS = 86_400_000;
const ENDED = { outcome: 'succeeded', host: 'a', pid: 1 } as const;
const schedules = new Schedules();

/** Returns the planner of an instance whose data for Vancouver are those of another zone. */
function plannerOf(expression: string, data: string, sinceMs: number): JobPlanner {
  const scheduleOf = (text: string) => schedules.of(text, data);
  const retries = retryRulesOf({}, { attempts: 1 });
  const rules = { expression, timeZone: 'America/Vancouver', onlyMs: undefined, catchUp: true, rerun: false, retries };
  return new JobPlanner({ ...rules, schedule: scheduleOf(expression) }, scheduleOf, sinceMs);
}

/** Returns the times that run within some days. `plannersAt` gives the instances that are up. */
function runsOf(fromMs: number, days: number, plannersAt: (nowMs: number) => JobPlanner[]): number[] {
  let record = (plannersAt(fromMs)[0] as JobPlanner).firstRecord(fromMs);
  const flags = { isRunning: false, isPaused: false, isRequested: false, isOrphaned: false };
  const observed = { ...flags, stat: { mzxid: 1, mtime: fromMs }, connection: {} };
  const runs: number[] = [];
  for (let nowMs = fromMs; nowMs < fromMs + days * DAY_MS; nowMs += 300_000)
    for (const planner of plannersAt(nowMs)) {
      const decision = planner.decide({ ...observed, record }, { nowMs, monotonicMs: nowMs, queuedMs: 0, outage: undefined });
      if (decision === undefined || decision.type === 'wait') continue;
      const run = decision.type === 'claim' ? { ...decision.run, ...ENDED, startedAtMs: nowMs, endedAtMs: nowMs } : record.run;
      record = { ...decision.record, run };
      planner.wrote(record);
      if (decision.type === 'claim') runs.push(decision.run.scheduledAtMs);
    }
  return runs;
}

function countOf(expression: string, zones: readonly string[], fromMs: number, days = 4): number {
  const planners = zones.map((data) => plannerOf(expression, data, fromMs));
  return runsOf(fromMs, days, () => planners).length;
}

describe.each([
  ['in winter', '2027-01-11T10:00Z'],
  ['while the clocks come to differ', '2027-11-05T10:00Z'],
  ['while the clocks come to agree', '2027-03-12T10:00Z'],
])('%s', (_, from) => {
  test.each([
    ['0 9 * * *', 4],
    ['0 9,10 * * *', 8],
    ['0,30 9 * * *', 8],
    ['0 9,11,13 * * *', 12],
    ['0 9-17 * * *', 36],
    ['0 */6 * * *', 16],
    ['*/10 * * * *', 575],
  ])('"%s" runs %i times in four days, whichever instance is quicker', (expression, count) => {
    const zones = ['America/Los_Angeles', 'America/Phoenix'];
    expect([zones, zones.toReversed()].map((each) => countOf(expression, each, Date.parse(from)))).toEqual([count, count]);
  });
});

test.each([
  ['+00:30', 4],
  ['+03:00', 4],
  ['+03:30', 8],
])('with a difference of %s, a daily job runs %i times in four days', (offset, count) => {
  expect(countOf('0 9 * * *', ['+00:00', offset], Date.parse('2027-01-11T00:00Z'))).toBe(count);
});

test.each(['0 9 * * *', '0 9 * * 1-5'])('"%s" goes on at the later time if the earlier instance is replaced', (expression) => {
  const [fromMs, replacedMs] = [Date.parse('2027-01-11T10:00Z'), Date.parse('2027-01-11T16:30Z')];
  const [before, after] = [plannerOf('0 9 * * *', 'America/Phoenix', fromMs), plannerOf(expression, 'America/Los_Angeles', replacedMs)];
  const runs = runsOf(fromMs, 2, (nowMs) => [nowMs < replacedMs ? before : after]).map((ms) => new Date(ms).toISOString().slice(8, 13));
  // Another expression is a new schedule, which applies from its start.
  expect(runs).toEqual(expression === '0 9 * * *' ? ['11T16', '12T17'] : ['11T16', '11T17', '12T17']);
});

test('a job of every four hours loses no run if its instance gets data that are an hour earlier', () => {
  const [fromMs, replacedMs] = [Date.parse('2027-01-11T07:50Z'), Date.parse('2027-01-11T08:50Z')];
  const [before, after] = [
    plannerOf('0 */4 * * *', 'America/Los_Angeles', fromMs),
    plannerOf('0 */4 * * *', 'America/Phoenix', replacedMs),
  ];
  const runs = runsOf(fromMs, 0.4, (nowMs) => [nowMs < replacedMs ? before : after]);
  expect(runs.map((ms) => new Date(ms).getUTCHours())).toEqual([8, 11, 15]);
});

test.each(['*/10 * * * 1-5', '0 */10 * * * 1-5', '0,10,20,30,40,50 * * * 1-5'])(
  '"%s" has no gap if the earlier instance stops',
  (expression) => {
    const [fromMs, stopMs] = [Date.parse('2027-01-11T06:50Z'), Date.parse('2027-01-11T09:02Z')];
    const planners = ['America/Phoenix', 'America/Los_Angeles'].map((data) => plannerOf(expression, data, fromMs));
    const runs = runsOf(fromMs, 0.2, (nowMs) => planners.slice(nowMs < stopMs ? 0 : 1));
    expect(runs.filter((ms) => ms > stopMs && ms < stopMs + 3_600_000)).toHaveLength(6);
  },
);

test('an instance that is left alone within a range runs the rest of it', () => {
  const fromMs = Date.parse('2027-01-11T10:00Z');
  const planners = ['America/Los_Angeles', 'America/Phoenix'].map((data) => plannerOf('0 9-17 * * *', data, fromMs));
  expect(runsOf(fromMs, 1, (nowMs) => planners.slice(0, nowMs < Date.parse('2027-01-11T19:30Z') ? 2 : 1))).toHaveLength(9);
});

test.each([
  ['*/10 1 * * *', 12],
  ['30 1 * * *', 1],
])('with equal data, "%s" runs %i times in the night with the repeated hour', (expression, count) => {
  expect(countOf(expression, ['America/Los_Angeles', 'America/Los_Angeles'], Date.parse('2027-11-07T00:00Z'), 1)).toBe(count);
});

test('with equal data, a schedule that begins an hour before its first time loses none', () => {
  const fromMs = Date.parse('2027-01-11T16:00Z');
  expect(countOf('0 9,10 * * *', ['America/Los_Angeles'], fromMs, 1)).toBe(2);
  const [before, after] = ['0 8 * * *', '0 9,10 * * *'].map((expression) => plannerOf(expression, 'America/Los_Angeles', fromMs - 1));
  expect(runsOf(fromMs - 300_000, 1, (nowMs) => [nowMs <= fromMs ? before : after] as JobPlanner[])).toHaveLength(3);
});
