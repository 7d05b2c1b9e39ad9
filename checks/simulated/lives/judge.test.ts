import { expect, test } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../harness/cron-oracle.ts';
import { Chronicle, iso, type JobKind, type Run, type Trouble, type WrongClock } from './chronicle.ts';
import { JobLife } from './job-life.ts';
import { judge } from './judge.ts';
import { judgeOptions } from './options-judge.ts';
import { once } from './timetables.ts';

const job: JobKind = { name: 'report', catchUp: true, rerun: true, oddOneIn: 1 };
const ATTEMPT_MS = 20 * MINUTE_MS;
const FIRST_END_MS = HOUR_MS + ATTEMPT_MS;

interface Events {
  readonly troubles?: readonly Trouble[];
  readonly wrongClocks?: readonly WrongClock[];
}

/** Judges a life with one run, whose attempts end in these ways. */
function judgeAttempts(ends: readonly NonNullable<Run['end']>[], { troubles = [], wrongClocks = [] }: Events): void {
  const chronicle = new Chronicle(() => 0);
  chronicle.schedulings.push({ job, timetable: once(HOUR_MS), fromMs: 0, toMs: Infinity });
  chronicle.troubles.push(...troubles);
  chronicle.wrongClocks.push(...wrongClocks);
  chronicle.log.push({ message: 'was interrupted', fields: { job: job.name, scheduledAt: iso(HOUR_MS) } });
  for (const [index, end] of ends.entries()) {
    const fromMs = HOUR_MS + index * ATTEMPT_MS;
    const times = { scheduledAtMs: HOUR_MS, claimedMs: fromMs, fromMs, toMs: fromMs + ATTEMPT_MS, skewMs: 0 };
    chronicle.runs.push({ job, attempt: index + 1, isRequested: false, end, ...times });
  }
  judge(chronicle, { endMs: 5 * HOUR_MS, records: new Map([[job, { skipped: 0 }]]), histories: new Map(), counters: {} });
}

const before = { fromMs: FIRST_END_MS - 5 * MINUTE_MS, toMs: FIRST_END_MS };
const after = { fromMs: FIRST_END_MS, toMs: FIRST_END_MS + 5 * MINUTE_MS };

test.each<[string, Events]>([
  ['the correction of a clock that was behind', { wrongClocks: [{ ...before, skewMs: -MINUTE_MS, includesServer: true }] }],
  ['a clock that goes ahead', { wrongClocks: [{ ...after, skewMs: MINUTE_MS, includesServer: false }] }],
  ['an outage', { troubles: [{ ...before, isOutage: true }] }],
])('an abort by %s is no death, and excuses none', (_, events) => {
  expect(() => judgeAttempts(['aborted', 'killed', 'killed', 'returned'], events)).not.toThrow();
  expect(() => judgeAttempts(['killed', 'killed', 'killed', 'returned'], events)).toThrow(/repeats .* attempt 3/);
  expect(() => judgeAttempts(['aborted', 'aborted', 'killed', 'killed', 'returned'], events)).toThrow(/repeats .* attempt 4/);
});

test.each<[string, Events]>([
  ['a block', { troubles: [before] }],
  ['a clock that goes back', { wrongClocks: [{ ...after, skewMs: -MINUTE_MS, includesServer: false }] }],
])('an abort beside %s is a death', (_, events) => {
  expect(() => judgeAttempts(['aborted', 'killed', 'killed', 'returned'], events)).toThrow(/repeats .* attempt 3/);
});

/** Judges a life whose only time runs once, and again when clocks that were behind are right. */
function judgeRepetition(firstMs: number, skewMs: number): void {
  const chronicle = new Chronicle(() => 0);
  const rightAtMs = 3 * HOUR_MS;
  chronicle.schedulings.push({ job, timetable: once(HOUR_MS), fromMs: 0, toMs: Infinity });
  chronicle.wrongClocks.push({ fromMs: 2 * HOUR_MS, toMs: rightAtMs, skewMs, includesServer: true });
  for (const fromMs of [firstMs, rightAtMs]) {
    const times = { scheduledAtMs: HOUR_MS, claimedMs: fromMs, fromMs, toMs: fromMs, skewMs: 0 };
    chronicle.runs.push({ job, attempt: 1, isRequested: false, end: 'returned', ...times });
  }
  judge(chronicle, { endMs: 5 * HOUR_MS, records: new Map(), histories: new Map(), counters: {} });
}

test('a time that clocks far behind have repeated is punctual if its first run was', () => {
  expect(() => judgeRepetition(HOUR_MS, -DAY_MS)).not.toThrow();
  expect(() => judgeRepetition(HOUR_MS + MINUTE_MS, -DAY_MS)).toThrow(/has not run at/);
  expect(() => judgeRepetition(HOUR_MS, -HOUR_MS)).toThrow(/runs twice/);
});

/** Judges a life whose only time falls into a pause, and runs late, at the end of that pause. */
function judgeResumed(upFromMs: number, lateMs: number): void {
  const chronicle = new Chronicle(() => 0);
  const punctual = { ...job, catchUp: false };
  const fromMs = HOUR_MS + lateMs;
  chronicle.schedulings.push({ job: punctual, timetable: once(HOUR_MS), fromMs: upFromMs, toMs: Infinity });
  chronicle.orders.push({ job: punctual, kind: 'pause', fromMs: 0, toMs: 0, isDone: true });
  chronicle.orders.push({ job: punctual, kind: 'resume', fromMs, toMs: fromMs, isDone: true });
  const times = { scheduledAtMs: HOUR_MS, claimedMs: fromMs, fromMs, toMs: fromMs, skewMs: 0 };
  chronicle.runs.push({ job: punctual, attempt: 1, isRequested: false, end: 'returned', ...times });
  judgeOptions(new JobLife(chronicle, punctual, { endMs: 5 * HOUR_MS, records: new Map(), histories: new Map(), counters: {} }));
}

test('a time of a pause may run only within a minute, and only if nobody was up to skip it', () => {
  expect(() => judgeResumed(HOUR_MS + 40_000, 40_000)).not.toThrow();
  expect(() => judgeResumed(HOUR_MS + 70_000, 70_000)).toThrow(/fell into a pause/);
  expect(() => judgeResumed(0, 40_000)).toThrow(/fell into a pause/);
});
