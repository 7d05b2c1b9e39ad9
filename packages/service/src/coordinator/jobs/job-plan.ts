/** Decides which of a job's scheduled times runs next, and which are skipped. */
import { type JobRecord, LATE_MS_MAX, type RunRecord, type SkipRecord } from '@quorate/recipes/internal';
import type { Schedule } from '../../cron/schedule.js';
import type { RetryRules } from '../runs/retries.js';
import { FAR_MS } from './clock-leaps.js';
import { type Period, periodsOf, type SkipEvidence } from './skips.js';

/** The number of interruptions of one run with `rerun`. The task may be what kills. */
export const ATTEMPTS_MAX = 3;

/** The same number, with those that a shutdown has caused. The task may be what stops. */
export const ATTEMPTS_IN_ALL_MAX = 100;

/** The number of skipped times that are counted in one range, and the number of their days. */
export const COUNTED_MAX = 10_000;
export const COUNTED_DAYS_MAX = 50;

const DAY_MS = 86_400_000;

export interface JobRules {
  readonly schedule: Schedule;
  readonly catchUp: boolean | 'all';
  readonly rerun: boolean;
  readonly retries: RetryRules;
}

interface Progress {
  readonly throughMs: number;
  readonly skips: readonly SkipRecord[];
  /** The number of times in `skips`. */
  readonly skipped: number;
}

export type Step =
  | { readonly type: 'wait'; readonly untilMs: number }
  /** The time `throughMs` is run, or is the last that is skipped. */
  | ({ readonly type: 'run' | 'skip' } & Progress);

export function nextStep(
  { throughMs, run }: JobRecord,
  { schedule, catchUp }: Pick<JobRules, 'schedule' | 'catchUp'>,
  nowMs: number,
  evidence: SkipEvidence = { sinceMs: -Infinity },
): Step {
  const firstMs = schedule(throughMs) ?? Infinity;
  if (firstMs > nowMs) return { type: 'wait', untilMs: firstMs };
  if (evidence.isPaused) return stepInPause({ schedule, catchUp }, firstMs, nowMs);
  const dueMs = catchUp === 'all' ? firstMs : lastDue(schedule, firstMs, nowMs);
  // An end far in the future comes from a clock that has jumped, and says nothing.
  const busyUntilMs = run?.endedAtMs !== undefined && run.endedAtMs <= nowMs + LATE_MS_MAX ? run.endedAtMs : -Infinity;
  const isLate = nowMs - (evidence.queuedMs ?? 0) - dueMs > LATE_MS_MAX;
  const isSkipped = catchUp === false && (dueMs < busyUntilMs || isLate);
  const skips = skipsOf(schedule, { firstMs, limitMs: isSkipped ? dueMs : dueMs - 1 }, periodsOf(run, busyUntilMs, evidence));
  return { type: isSkipped ? 'skip' : 'run', throughMs: dueMs, skips, skipped: skips.reduce((sum, { count }) => sum + count, 0) };
}

/** Skips the times that `catchUp` will not run after the pause, and leaves the others due. */
function stepInPause({ schedule, catchUp }: Pick<JobRules, 'schedule' | 'catchUp'>, firstMs: number, nowMs: number): Step {
  if (catchUp === 'all') return { type: 'wait', untilMs: Infinity };
  const dueMs = lastDue(schedule, firstMs, nowMs);
  if (catchUp && dueMs === firstMs) return { type: 'wait', untilMs: schedule(dueMs) ?? Infinity };
  const lastMs = catchUp ? lastDue(schedule, firstMs, dueMs - 1) : dueMs;
  const skip: SkipRecord = { firstMs, lastMs, ...countOf(schedule, firstMs, lastMs), reason: 'paused' };
  return { type: 'skip', throughMs: lastMs, skips: [skip], skipped: skip.count };
}

/** Returns true if `rerun` makes another attempt at a run. */
export function isRepeated({ outcome, attempt, excused = 0, failures = 0, postponements = 0 }: RunRecord): boolean {
  const interrupted = attempt - failures - postponements;
  return outcome === 'interrupted' && interrupted - excused < ATTEMPTS_MAX && interrupted < ATTEMPTS_IN_ALL_MAX;
}

/** Returns the number of attempts of a run that have failed, up to and including this one. */
export function failuresOf({ outcome, failures = 0, isPostponed }: RunRecord): number {
  return outcome === 'failed' && !isPostponed ? failures + 1 : failures;
}

/** Returns the time from which this instance makes another attempt at a run, if it does. */
export function nextAttemptMs(run: RunRecord, { rerun, retries }: JobRules, nowMs: number): number | undefined {
  if (run.outcome !== 'failed') return rerun && isRepeated(run) ? nowMs : undefined;
  // A release may have lowered `attempts`, because the task is no longer safe to repeat.
  if (!Number.isSafeInteger(run.retryAtMs) || failuresOf(run) >= retries.attempts) return undefined;
  // An end far in the future comes from a clock that has jumped.
  return (run.endedAtMs ?? 0) > nowMs + FAR_MS ? nowMs : run.retryAtMs;
}

/**
 * Returns the time for which a requested run is. The history and `hasGoneBack` tell runs apart by
 * their times, so it is after that of the last run, and is no time of the schedule.
 */
export function requestedMs({ run }: JobRecord, schedule: Schedule, nowMs: number): number {
  const ms = run === undefined || run.scheduledAtMs > nowMs + FAR_MS ? nowMs : Math.max(nowMs, run.scheduledAtMs + 1);
  return schedule(ms - 1) === ms ? ms + 1 : ms;
}

/**
 * Returns true if the store has lost a step that an earlier record had, which would be taken again.
 * A record from the future does not count, because it may have been corrected or deleted.
 */
export function hasGoneBack(record: JobRecord, earlier: JobRecord, nowMs: number): boolean {
  if (earlier.spent === undefined && record.spent !== undefined) return false;
  const before = progressOf(earlier);
  const change = progressOf(record).map((part, index) => part - (before[index] as number));
  const latestMs = Math.max(earlier.throughMs, earlier.run?.scheduledAtMs ?? -Infinity);
  return (change.find((part) => part !== 0) ?? 0) < 0 && latestMs <= nowMs + LATE_MS_MAX;
}

/** Returns numbers of which each step raises one, and leaves those before it as they are. */
function progressOf({ throughMs, run }: JobRecord): number[] {
  return [throughMs, run?.scheduledAtMs ?? 0, run?.attempt ?? 0, run?.endedAtMs === undefined ? 0 : 1];
}

/** Returns the last scheduled time up to now. It bisects, because an outage may last for years. */
export function lastDue(schedule: Schedule, firstMs: number, nowMs: number): number {
  let dueMs = firstMs;
  // No time is due after this one.
  let limitMs = nowMs;
  while ((schedule(dueMs) ?? Infinity) <= limitMs) {
    const middleMs = Math.floor((dueMs + limitMs) / 2);
    const nextMs = schedule(middleMs) ?? Infinity;
    if (nextMs <= limitMs) dueMs = nextMs;
    else limitMs = middleMs;
  }
  return dueMs;
}

/** Splits the scheduled times from the first up to a limit into a range for each period. */
function skipsOf(schedule: Schedule, { firstMs, limitMs }: { firstMs: number; limitMs: number }, periods: readonly Period[]): SkipRecord[] {
  const skips: SkipRecord[] = [];
  let nextMs = firstMs;
  for (const { untilMs, ...why } of periods) {
    if (nextMs > Math.min(untilMs, limitMs)) continue;
    const lastMs = lastDue(schedule, nextMs, Math.min(untilMs, limitMs));
    skips.push({ firstMs: nextMs, lastMs, ...countOf(schedule, nextMs, lastMs), ...why });
    nextMs = schedule(lastMs) ?? Infinity;
  }
  return skips;
}

/** Counts the times of a range, with bounded work. Finding another day costs the most. */
function countOf(schedule: Schedule, firstMs: number, lastMs: number): Pick<SkipRecord, 'count' | 'isLowerBound'> {
  let [count, days, ms] = [0, 0, firstMs];
  for (; ms <= lastMs && count < COUNTED_MAX && days < COUNTED_DAYS_MAX; count++) {
    const nextMs = schedule(ms) ?? Infinity;
    if (Math.floor(nextMs / DAY_MS) !== Math.floor(ms / DAY_MS)) days++;
    ms = nextMs;
  }
  return ms <= lastMs ? { count, isLowerBound: true } : { count };
}
