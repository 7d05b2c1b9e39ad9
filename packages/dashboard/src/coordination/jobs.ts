/** Reads the record and the history of a coordinator's job (docs/reference/data-formats.md). */
import { baseNameOf, joinPath, parentOf, type Stat } from '@quorate/protocol';
import {
  type Fields,
  fieldsOf,
  type JobRecord,
  LATE_MS_MAX,
  PAUSED,
  type RunRecord,
  type SkipRecord,
  type Success,
  shownZone,
  speltName,
} from '@quorate/recipes/internal';
import type { Job, JobDetail, JobRun, Skip } from '../answers/coordination.js';
import type { Reader } from '../reader.js';
import { instanceIn, listIn, numberIn, STACK_LENGTH_MAX, textIn, timeIn } from './fields.js';

/** A run hangs if it takes both this many times as long as the last success, and this long. */
const HANGING_FACTOR = 10;
const HANGING_MS_MIN = 600_000;

const EXPLANATIONS = new Map([
  ['overlap', 'the run before had not ended'],
  ['down', 'no instance was up to run it'],
  ['outage', 'the instances had no connection'],
  ['late', 'the instances were stalled, or a clock has jumped'],
  ['paused', 'the job was paused'],
]);

/** The things that the children of a job's znode say. */
interface JobChildren {
  readonly isRunning: boolean;
  readonly pausedAtMs: number | undefined;
}

export async function readJob(reader: Reader, path: string, name: string): Promise<Job | undefined> {
  const found = await reader.text(path);
  if (found === undefined) return undefined;
  return { name, path, ...jobOf(fieldsOf(found.text), await readChildren(reader, path, found.stat), reader.client.clock.wallNow()) };
}

export async function readJobDetail(reader: Reader, path: string): Promise<JobDetail | undefined> {
  const found = await reader.text(path);
  if (found === undefined) return undefined;
  const record: Fields<JobRecord> = fieldsOf(found.text);
  const children = await readChildren(reader, path, found.stat);
  const job = { ...jobOf(record, children, reader.client.clock.wallNow()), requestedAtMs: await requestedAtMs(reader, path) };
  const stored = fieldsOf((await reader.text(besideJob(path, 'job-history')))?.text ?? '');
  // A job that was deleted and has begun anew may still have the history of its predecessor.
  const past = stored.czxid === found.stat.czxid ? stored : {};
  const runs = [...listIn(past.runs), Object(record.run)].flatMap((run) => {
    const shown = runOf(run, children.isRunning);
    return shown === undefined ? [] : { ...shown, stack: textIn(run.stack, STACK_LENGTH_MAX) };
  });
  // The history joins the ranges of a pause, so its last one may contain that of the record.
  const joinedMs = timeIn(listIn(past.skips).findLast(({ reason }) => reason === 'paused')?.lastMs) ?? -Infinity;
  const newer = listIn(record.skips).filter(({ reason, lastMs }) => reason !== 'paused' || (timeIn(lastMs) ?? 0) > joinedMs);
  const skips = [...listIn(past.skips), ...newer].flatMap((skip) => skipOf(skip) ?? []);
  const isListed = skips.some(({ lastScheduledAtMs }) => lastScheduledAtMs === job.missed?.lastScheduledAtMs);
  const entries = [...runs, ...skips, ...(job.missed === undefined || isListed ? [] : [job.missed])];
  const attemptOf = (entry: JobRun | Skip): number => ('attempt' in entry ? entry.attempt : 0);
  const history = [...new Map(entries.map((entry) => [`${entry.scheduledAtMs} ${attemptOf(entry)}`, entry])).values()];
  history.sort((a, b) => b.scheduledAtMs - a.scheduledAtMs || attemptOf(b) - attemptOf(a));
  const succeededAtMs = job.succeededAtMs ?? timeIn(Object(past.success).endedAtMs);
  return { name: speltName(baseNameOf(path)), path, ...job, succeededAtMs, history };
}

/** Returns the znode that a job has in another folder of its coordinator. */
export function besideJob(path: string, folder: 'job-history' | 'job-requests'): string {
  const above = (child: string): string => (child === '/' ? child : parentOf(child));
  return joinPath(joinPath(above(above(path)), folder), baseNameOf(path) || '-');
}

export async function requestedAtMs(reader: Reader, path: string): Promise<number | undefined> {
  return (await reader.stat(besideJob(path, 'job-requests')))?.ctime;
}

async function readChildren(reader: Reader, path: string, { numChildren }: Stat): Promise<JobChildren> {
  const paused = numChildren === 0 ? undefined : await reader.stat(joinPath(path, PAUSED));
  return { isRunning: numChildren > (paused === undefined ? 0 : 1), pausedAtMs: paused?.ctime };
}

function jobOf(record: Fields<JobRecord>, { isRunning, pausedAtMs }: JobChildren, nowMs: number): Omit<Job, 'name' | 'path'> {
  const nextAtMs = timeIn(record.nextMs);
  const lastRun = runOf(Object(record.run), isRunning);
  const success: Fields<Success> = Object(record.success);
  const usualMs = Math.max(HANGING_MS_MIN, HANGING_FACTOR * (numberIn(success.tookMs) ?? Infinity));
  const startedAtMs = lastRun?.outcome === 'running' ? lastRun.startedAtMs : Infinity;
  // With `catchUp`, a time that has passed waits for the end of a pause, or for a retry.
  const dueAtMs =
    pausedAtMs === undefined ? Math.max(nextAtMs ?? lastRun?.retryAtMs ?? Infinity, lastRun?.retryAtMs ?? -Infinity) : Infinity;
  return {
    schedule: textIn(record.schedule),
    timeZone: textIn(typeof record.timeZone === 'string' ? shownZone(record.timeZone) : undefined),
    nextAtMs,
    isOverdue: !isRunning && nowMs - dueAtMs > LATE_MS_MAX,
    pausedAtMs,
    skipped: numberIn(record.skipped) ?? 0,
    isLowerBound: record.isLowerBound === true,
    lastRun,
    missed: missedOf(record, lastRun),
    isHanging: nowMs - Math.max(startedAtMs, dueAtMs) > LATE_MS_MAX || nowMs - startedAtMs > usualMs,
    succeededAtMs: lastRun?.outcome === 'succeeded' ? lastRun.endedAtMs : timeIn(success.endedAtMs),
  };
}

function runOf(run: Fields<RunRecord>, isRunning: boolean): JobRun | undefined {
  const startedAtMs = timeIn(run.startedAtMs);
  if (startedAtMs === undefined) return undefined;
  return {
    // The marker of a run ends with its instance, which cannot record that.
    outcome: run.outcome === 'running' && !isRunning ? 'interrupted' : (textIn(run.outcome) ?? 'unknown'),
    instance: instanceIn(run),
    scheduledAtMs: timeIn(run.scheduledAtMs) ?? startedAtMs,
    startedAtMs,
    endedAtMs: timeIn(run.endedAtMs),
    attempt: numberIn(run.attempt) ?? 1,
    isRequested: run.isRequested === true,
    retryAtMs: timeIn(run.retryAtMs),
    error: textIn(run.error),
    cause: textIn(run.cause),
  };
}

function missedOf(record: Fields<JobRecord>, lastRun: JobRun | undefined): Skip | undefined {
  const throughMs = timeIn(record.throughMs);
  if (throughMs === undefined || !numberIn(record.skipped)) return undefined;
  // A record without `success` has only the last of the times. Others raise it for a new schedule.
  const last = record.success === undefined ? { firstMs: throughMs, lastMs: throughMs } : listIn(record.skips).at(-1);
  const skip = last && skipOf(last);
  return skip !== undefined && skip.lastScheduledAtMs > (lastRun?.scheduledAtMs ?? -Infinity) ? skip : undefined;
}

function skipOf(skip: Fields<SkipRecord>): Skip | undefined {
  const [scheduledAtMs, lastScheduledAtMs] = [timeIn(skip.firstMs), timeIn(skip.lastMs)];
  if (scheduledAtMs === undefined || lastScheduledAtMs === undefined) return undefined;
  const reason = textIn(skip.reason) ?? 'unknown';
  const explanation = [EXPLANATIONS.get(reason) ?? 'no reason was recorded', textIn(skip.cause)].filter(Boolean).join(': ');
  const amount = { count: numberIn(skip.count) ?? 1, isLowerBound: skip.isLowerBound === true };
  return { outcome: 'skipped', scheduledAtMs, lastScheduledAtMs, ...amount, reason, explanation };
}
