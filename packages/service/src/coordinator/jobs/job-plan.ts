/** Decides what an instance does next for a job that is not running. */
import type { JobRecord } from './job-record.js';

/** The delay up to which a run still begins without `catchUp`, in milliseconds. */
export const LATE_MS_MAX = 60_000;

/** The number of attempts for one scheduled time with `rerun`. The task may be what kills. */
export const ATTEMPTS_MAX = 3;

/** The number of skipped times that are counted in one gap. */
export const COUNTED_MAX = 10_000;

/** Returns the first scheduled time after the given one, or undefined if there is none. */
export type Schedule = (afterMs: number) => number | undefined;

export interface JobRules {
  readonly schedule: Schedule;
  readonly catchUp: boolean | 'all';
  readonly rerun: boolean;
}

export type Step =
  | { readonly type: 'wait'; readonly untilMs: number }
  | { readonly type: 'skip'; readonly throughMs: number; readonly skipped: number }
  | {
      readonly type: 'run';
      readonly throughMs: number;
      readonly skipped: number;
      readonly scheduledAtMs: number;
      readonly attempt: number;
    };

export function nextStep({ throughMs, run }: JobRecord, { schedule, catchUp, rerun }: JobRules, nowMs: number): Step {
  if (rerun && run?.outcome === 'interrupted' && run.attempt < ATTEMPTS_MAX)
    return { type: 'run', throughMs, skipped: 0, scheduledAtMs: run.scheduledAtMs, attempt: run.attempt + 1 };
  const firstMs = schedule(throughMs) ?? Infinity;
  if (firstMs > nowMs) return { type: 'wait', untilMs: firstMs };
  const dueMs = catchUp === 'all' ? firstMs : lastDue(schedule, firstMs, nowMs);
  const skipped = countBefore(schedule, firstMs, dueMs);
  // An end far in the future comes from a clock that has jumped, and says nothing.
  const wasBusy = run?.endedAtMs !== undefined && dueMs < run.endedAtMs && run.endedAtMs <= nowMs + LATE_MS_MAX;
  const isMissed = wasBusy || nowMs - dueMs > LATE_MS_MAX;
  if (isMissed && catchUp === false) return { type: 'skip', throughMs: dueMs, skipped: skipped + 1 };
  return { type: 'run', throughMs: dueMs, skipped, scheduledAtMs: dueMs, attempt: 1 };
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
function lastDue(schedule: Schedule, firstMs: number, nowMs: number): number {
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

function countBefore(schedule: Schedule, firstMs: number, endMs: number): number {
  let count = 0;
  for (let ms = firstMs; ms < endMs && count < COUNTED_MAX; ms = schedule(ms) ?? Infinity) count++;
  return count;
}
