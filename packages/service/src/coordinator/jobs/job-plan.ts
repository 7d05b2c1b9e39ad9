/** Decides what an instance does next for a job that is not running. */
import type { JobRecord, SkipRecord } from './job-record.js';
import { type Period, periodsOf, type Witness } from './skips.js';

/** The delay up to which a run still begins without `catchUp`, in milliseconds. */
export const LATE_MS_MAX = 60_000;

/** The number of attempts for one scheduled time with `rerun`. The task may be what kills. */
export const ATTEMPTS_MAX = 3;

/** The number of skipped times that are counted in one range. */
export const COUNTED_MAX = 10_000;

/** Returns the first scheduled time after the given one, or undefined if there is none. */
export type Schedule = (afterMs: number) => number | undefined;

export interface JobRules {
  readonly schedule: Schedule;
  readonly catchUp: boolean | 'all';
  readonly rerun: boolean;
}

interface Progress {
  readonly throughMs: number;
  readonly skips: readonly SkipRecord[];
  /** The number of times in `skips`. */
  readonly skipped: number;
}

export type Step =
  | { readonly type: 'wait'; readonly untilMs: number }
  | ({ readonly type: 'skip' } & Progress)
  | ({ readonly type: 'run'; readonly scheduledAtMs: number; readonly attempt: number } & Progress);

export function nextStep(
  { throughMs, run }: JobRecord,
  { schedule, catchUp, rerun }: JobRules,
  nowMs: number,
  witness: Witness = { sinceMs: -Infinity },
): Step {
  if (rerun && run?.outcome === 'interrupted' && run.attempt < ATTEMPTS_MAX)
    return { type: 'run', throughMs, skips: [], skipped: 0, scheduledAtMs: run.scheduledAtMs, attempt: run.attempt + 1 };
  const firstMs = schedule(throughMs) ?? Infinity;
  if (firstMs > nowMs) return { type: 'wait', untilMs: firstMs };
  const dueMs = catchUp === 'all' ? firstMs : lastDue(schedule, firstMs, nowMs);
  // An end far in the future comes from a clock that has jumped, and says nothing.
  const busyUntilMs = run?.endedAtMs !== undefined && run.endedAtMs <= nowMs + LATE_MS_MAX ? run.endedAtMs : -Infinity;
  const isSkipped = catchUp === false && (dueMs < busyUntilMs || nowMs - dueMs > LATE_MS_MAX);
  const skips = skipsOf(schedule, { firstMs, limitMs: isSkipped ? dueMs : dueMs - 1 }, periodsOf(run, busyUntilMs, witness));
  const progress = { throughMs: dueMs, skips, skipped: skips.reduce((sum, { count }) => sum + count, 0) };
  return isSkipped ? { type: 'skip', ...progress } : { type: 'run', ...progress, scheduledAtMs: dueMs, attempt: 1 };
}

/**
 * Returns true if the store has lost a step that an earlier record had, which would be taken again.
 * A record from the future does not count: deleting it is the way to be rid of it.
 */
export function hasGoneBack(record: JobRecord, earlier: JobRecord, nowMs: number): boolean {
  const before = progressOf(earlier);
  const change = progressOf(record).map((part, index) => part - (before[index] as number));
  return (change.find((part) => part !== 0) ?? 0) < 0 && earlier.throughMs <= nowMs + LATE_MS_MAX;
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
    skips.push({ firstMs: nextMs, lastMs, count: countBefore(schedule, nextMs, lastMs + 1), ...why });
    nextMs = schedule(lastMs) ?? Infinity;
  }
  return skips;
}

function countBefore(schedule: Schedule, firstMs: number, endMs: number): number {
  let count = 0;
  for (let ms = firstMs; ms < endMs && count < COUNTED_MAX; ms = schedule(ms) ?? Infinity) count++;
  return count;
}
