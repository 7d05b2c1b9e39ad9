/**
 * The record of a job, which all instances share: the data of its znode
 * (docs/reference/data-formats.md).
 *
 * A clock that is far ahead moves the record into the future. A *correction* moves it back.
 *
 * A `schedule` is a cron expression, `@every 90000ms`, or `@at 2030-01-07T14:00:00.000Z`. A
 * `timeZone` is an IANA name, or an offset like `+05:30`. A record of release 0.3.0 lacks the
 * fields from `skips` on, and the job works without them.
 */
import { type Failure, fieldsOf, type InstanceId } from './fields.js';

/** The child of a job's znode that pauses it. Any other child is the marker of a run. */
export const PAUSED = 'paused';

/** The delay up to which a run still begins without `catchUp`, in milliseconds. */
export const LATE_MS_MAX = 60_000;

/**
 * - `running`: the task has not ended.
 * - `succeeded`, `failed`: the task has returned, or has thrown.
 * - `interrupted`: its instance has died, or a signal has ended the task.
 */
export type JobOutcome = 'running' | 'succeeded' | 'failed' | 'interrupted';

/**
 * - `overlap`: the run before had not ended.
 * - `down`: the instance that has skipped the times had not started, and no other one took them.
 * - `outage`: that instance had no connection.
 * - `late`: that instance was stalled, or its clock has jumped.
 * - `paused`: the job was paused.
 * - `unknown`: the stored record has counted them without a reason.
 */
export type SkipReason = 'overlap' | 'down' | 'outage' | 'late' | 'paused' | 'unknown';

/** Scheduled times in a row that were skipped for one reason. */
export interface SkipRecord {
  readonly firstMs: number;
  readonly lastMs: number;
  readonly count: number;
  /** True if counting has stopped before `lastMs`. */
  readonly isLowerBound?: true | undefined;
  readonly reason: SkipReason;
  readonly cause?: string | undefined;
}

export interface Success {
  readonly endedAtMs: number;
  readonly tookMs: number;
}

/** One attempt. */
export interface RunRecord extends InstanceId, Failure {
  readonly scheduledAtMs: number;
  readonly startedAtMs: number;
  readonly endedAtMs?: number;
  readonly attempt: number;
  /** The number of attempts so far that a shutdown or an outage has ended. They are free. */
  readonly excused?: number | undefined;
  /** The number of earlier attempts that have failed. */
  readonly failures?: number | undefined;
  /** The number of earlier attempts that were postponed. */
  readonly postponements?: number | undefined;
  /** True if this one has `failed` by a `PostponeError`, and so is no failure for `attempts`. */
  readonly isPostponed?: true | undefined;
  /** True if somebody has asked for this attempt, outside the schedule. */
  readonly isRequested?: true | undefined;
  readonly outcome: JobOutcome;
  /** The time of the next attempt, if this one has failed and was not the last. */
  readonly retryAtMs?: number | undefined;
}

/** The part of the record with which an instance disagrees. */
export type Doubt = 'time' | 'schedule';

export interface JobRecord {
  /** The time up to which every scheduled time was run or skipped. Only a correction lowers it. */
  readonly throughMs: number;
  /** The number of scheduled times that were skipped. */
  readonly skipped: number;
  /** The last run. */
  readonly run?: RunRecord | undefined;
  /** The schedule that applies after `throughMs`. */
  readonly schedule?: string | undefined;
  readonly timeZone?: string | undefined;
  /** The next scheduled time, by the zone data of the instance that has set `throughMs`. */
  readonly nextMs?: number | undefined;
  /** The times that the last update has skipped. A stored record may lack this and all below. */
  readonly skips?: readonly SkipRecord[] | undefined;
  /** The last run that has succeeded; null if none has. */
  readonly success?: Success | null | undefined;
  /** True if `skipped` includes a count that has stopped early. */
  readonly isLowerBound?: true | undefined;
  readonly doubt?: Doubt | undefined;
  /** The last big jump of `throughMs`. No scheduled time within the jump has run. */
  readonly leap?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** The times that had run before a correction. The job does not run them again. */
  readonly spent?: { readonly fromMs: number; readonly throughMs: number } | undefined;
}

export const JOB_FORMAT = 1;

export function encodeRecord(record: JobRecord): string {
  return JSON.stringify({ ...record, format: JOB_FORMAT });
}

/** Returns undefined if the text is damaged, or has another format. */
export function decodeRecord(text: string): JobRecord | undefined {
  const record = fieldsOf(text) as unknown as JobRecord & { readonly format: unknown };
  const { format, throughMs, skipped, run, schedule, timeZone, nextMs, skips, success, isLowerBound, doubt, leap, spent } = record;
  if (format !== JOB_FORMAT || ![throughMs, skipped].every(Number.isSafeInteger) || !(run === undefined || isRun(run))) return undefined;
  return {
    throughMs,
    skipped,
    run,
    schedule,
    timeZone,
    nextMs,
    skips: Array.isArray(skips) ? skips.filter(isSkip) : undefined,
    success: success === null ? null : successIn(success),
    isLowerBound: isLowerBound === true || undefined,
    doubt: doubt === 'time' || doubt === 'schedule' ? doubt : undefined,
    leap: [leap?.fromMs, leap?.toMs].every(Number.isSafeInteger) ? leap : undefined,
    spent: [spent?.fromMs, spent?.throughMs].every(Number.isSafeInteger) ? spent : undefined,
  };
}

export function isRun(run: RunRecord | null): boolean {
  return [run?.scheduledAtMs, run?.startedAtMs, run?.attempt].every(Number.isSafeInteger);
}

export function isSameAttempt(a: RunRecord | undefined, b: RunRecord | undefined): boolean {
  return (['scheduledAtMs', 'attempt', 'startedAtMs', 'host', 'pid'] as const).every((field) => a?.[field] === b?.[field]);
}

export function isSkip(skip: SkipRecord | null): boolean {
  return [skip?.firstMs, skip?.lastMs, skip?.count].every(Number.isSafeInteger);
}

export function successIn(value: unknown): Success | undefined {
  const { endedAtMs, tookMs } = Object(value) as Success;
  return [endedAtMs, tookMs].every(Number.isSafeInteger) ? { endedAtMs, tookMs } : undefined;
}

export function successOf(run: RunRecord | undefined): Success | undefined {
  if (run?.outcome !== 'succeeded' || run.endedAtMs === undefined) return undefined;
  return { endedAtMs: run.endedAtMs, tookMs: run.endedAtMs - run.startedAtMs };
}
