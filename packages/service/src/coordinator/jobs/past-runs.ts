/** The past of a job, as the application sees it. */
import type { InstanceId, JobOutcome, RunRecord, SkipReason, SkipRecord } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import type { JobHistory } from './job-history.js';

/** A run of a job, in any instance. */
export interface PastRun {
  readonly outcome: JobOutcome;
  readonly scheduledAt: Date;
  readonly startedAt: Date;
  /** The end of the task; undefined while it runs, or if its instance has died. */
  readonly endedAt: Date | undefined;
  readonly instance: InstanceId;
  readonly attempt: number;
  /** True if `runNow` has begun this attempt. */
  readonly isRequested: boolean;
  /** The time that was planned for the next attempt, if this one has failed. */
  readonly retryAt: Date | undefined;
  /** The error of the task, as text. */
  readonly error: string | undefined;
  /** The causes of the error, one in each line; or the reason why the run was interrupted. */
  readonly cause: string | undefined;
  /** The frames of the error's stack. */
  readonly stack: string | undefined;
}

/** Scheduled times in a row that did not run, for one reason. */
export interface SkippedTimes {
  readonly outcome: 'skipped';
  /** The first of the times, and the last. */
  readonly scheduledAt: Date;
  readonly lastScheduledAt: Date;
  readonly count: number;
  /** True if there were more than `count`. Counting stops after 10,000 times, or 50 days. */
  readonly isLowerBound: boolean;
  readonly reason: SkipReason;
  /** The cause of an outage. */
  readonly cause: string | undefined;
}

/** Returns the entries of a history and the run that is going on, the newest first. */
export function entriesOf({ runs, skips }: JobHistory, last: RunRecord | undefined): (PastRun | SkippedTimes)[] {
  const entries = [...skips.map(skippedTimesOf), ...[...runs, ...(last?.outcome === 'running' ? [last] : [])].map(pastRunOf)];
  return entries.sort((a, b) => a.scheduledAt.getTime() - b.scheduledAt.getTime()).reverse();
}

export function pastRunOf(run: RunRecord): PastRun {
  const { outcome, scheduledAtMs, startedAtMs, host, pid, attempt, error, cause, stack } = run;
  const [endedAt, retryAt] = [run.endedAtMs, run.retryAtMs].map((ms) => (ms === undefined ? undefined : dateOf(ms)));
  const times = { scheduledAt: dateOf(scheduledAtMs), startedAt: dateOf(startedAtMs), endedAt, retryAt };
  return { outcome, ...times, instance: { host, pid }, attempt, isRequested: run.isRequested === true, error, cause, stack };
}

function skippedTimesOf({ firstMs, lastMs, count, isLowerBound, reason, cause }: SkipRecord): SkippedTimes {
  const range = { scheduledAt: dateOf(firstMs), lastScheduledAt: dateOf(lastMs) };
  return { outcome: 'skipped', ...range, count, isLowerBound: isLowerBound === true, reason, cause };
}
