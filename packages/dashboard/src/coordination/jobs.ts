/** Reads the record and the history of a coordinator's job (docs/reference/data-formats.md). */
import { baseNameOf, joinPath, parentOf, type Stat } from '@quorate/protocol';
import type { Job, JobDetail, JobRun, Skip } from '../answers.js';
import type { Reader } from '../reader.js';
import { decodeName, fieldsOf, numberIn, textIn, timeIn } from './names.js';

/** The delay after which no instance begins a run without `catchUp`. */
const LATE_MS_MAX = 60_000;

/** A run hangs if it takes both this many times as long as the last success, and this long. */
const HANGING_FACTOR = 10;
const HANGING_MS_MIN = 600_000;

/** The limits on the entries of one kind in a history, and on the characters of a stack. */
const ENTRIES_MAX = 100;
const STACK_LENGTH_MAX = 4_000;

const EXPLANATIONS = new Map([
  ['overlap', 'the run before had not ended'],
  ['down', 'no instance was up to run it'],
  ['outage', 'the instances had no connection'],
  ['late', 'the instances were stalled, or a clock has jumped'],
]);

type Fields = Readonly<Record<string, unknown>>;

export async function readJob(reader: Reader, path: string, name: string): Promise<Job | undefined> {
  const found = await reader.text(path);
  return found && { name, path, ...jobOf(fieldsOf(found.text), found.stat, reader.client.clock.wallNow()) };
}

export async function readJobDetail(reader: Reader, path: string): Promise<JobDetail | undefined> {
  const found = await reader.text(path);
  if (found === undefined) return undefined;
  const record = fieldsOf(found.text);
  const job = jobOf(record, found.stat, reader.client.clock.wallNow());
  const stored = fieldsOf((await reader.text(historyPathOf(path)))?.text ?? '');
  // A job that was deleted and has begun anew may still have the history of its predecessor.
  const past = stored.czxid === found.stat.czxid ? stored : {};
  const runs = [...listIn(past.runs), Object(record.run)].flatMap((run) => {
    const shown = runOf(run, found.stat.numChildren > 0);
    return shown === undefined ? [] : { ...shown, stack: textIn(run.stack, STACK_LENGTH_MAX) };
  });
  const skips = [...listIn(past.skips), ...listIn(record.skips)].flatMap((skip) => skipOf(skip) ?? []);
  const isListed = skips.some(({ lastScheduledAtMs }) => lastScheduledAtMs === job.missed?.lastScheduledAtMs);
  const entries = [...runs, ...skips, ...(job.missed === undefined || isListed ? [] : [job.missed])];
  const attemptOf = (entry: JobRun | Skip): number => ('attempt' in entry ? entry.attempt : 0);
  const history = [...new Map(entries.map((entry) => [`${entry.scheduledAtMs} ${attemptOf(entry)}`, entry])).values()];
  history.sort((a, b) => b.scheduledAtMs - a.scheduledAtMs || attemptOf(b) - attemptOf(a));
  const succeededAtMs = job.succeededAtMs ?? timeIn(Object(past.success).endedAtMs);
  return { name: decodeName(baseNameOf(path)), path, ...job, succeededAtMs, history };
}

function historyPathOf(path: string): string {
  const above = (child: string): string => (child === '/' ? child : parentOf(child));
  return joinPath(joinPath(above(above(path)), 'job-history'), baseNameOf(path) || '-');
}

function jobOf(record: Fields, { numChildren }: Stat, nowMs: number): Omit<Job, 'name' | 'path'> {
  const isRunning = numChildren > 0;
  const nextAtMs = timeIn(record.nextMs);
  const lastRun = runOf(Object(record.run), isRunning);
  const success: Fields = Object(record.success);
  const usualMs = Math.max(HANGING_MS_MIN, HANGING_FACTOR * (numberIn(success.tookMs) ?? Infinity));
  const startedAtMs = lastRun?.outcome === 'running' ? lastRun.startedAtMs : Infinity;
  return {
    schedule: textIn(record.schedule),
    timeZone: textIn(record.timeZone),
    nextAtMs,
    isOverdue: !isRunning && nowMs - (nextAtMs ?? Infinity) > LATE_MS_MAX,
    skipped: numberIn(record.skipped) ?? 0,
    isLowerBound: record.isLowerBound === true,
    lastRun,
    missed: missedOf(record, lastRun),
    isHanging: nowMs - Math.max(startedAtMs, nextAtMs ?? Infinity) > LATE_MS_MAX || nowMs - startedAtMs > usualMs,
    succeededAtMs: lastRun?.outcome === 'succeeded' ? lastRun.endedAtMs : timeIn(success.endedAtMs),
  };
}

function runOf(run: Fields, isRunning: boolean): JobRun | undefined {
  const startedAtMs = timeIn(run.startedAtMs);
  if (startedAtMs === undefined) return undefined;
  return {
    // The marker of a run ends with its instance, which cannot record that.
    outcome: run.outcome === 'running' && !isRunning ? 'interrupted' : (textIn(run.outcome) ?? 'unknown'),
    instance: `${textIn(run.host)}:${numberIn(run.pid)}`,
    scheduledAtMs: timeIn(run.scheduledAtMs) ?? startedAtMs,
    startedAtMs,
    endedAtMs: timeIn(run.endedAtMs),
    attempt: numberIn(run.attempt) ?? 1,
    error: textIn(run.error),
    cause: textIn(run.cause),
  };
}

function missedOf(record: Fields, lastRun: JobRun | undefined): Skip | undefined {
  const throughMs = timeIn(record.throughMs);
  if (throughMs === undefined || !numberIn(record.skipped)) return undefined;
  // Release 0.3.0 records only the last of the times. Later ones also raise it for a new schedule.
  const last = record.success === undefined ? { firstMs: throughMs, lastMs: throughMs } : listIn(record.skips).at(-1);
  const skip = last && skipOf(last);
  return skip !== undefined && skip.lastScheduledAtMs > (lastRun?.scheduledAtMs ?? -Infinity) ? skip : undefined;
}

function skipOf(skip: Fields): Skip | undefined {
  const [scheduledAtMs, lastScheduledAtMs] = [timeIn(skip.firstMs), timeIn(skip.lastMs)];
  if (scheduledAtMs === undefined || lastScheduledAtMs === undefined) return undefined;
  const reason = textIn(skip.reason) ?? 'unknown';
  const explanation = [EXPLANATIONS.get(reason) ?? 'no reason was recorded', textIn(skip.cause)].filter(Boolean).join(': ');
  const amount = { count: numberIn(skip.count) ?? 1, isLowerBound: skip.isLowerBound === true };
  return { outcome: 'skipped', scheduledAtMs, lastScheduledAtMs, ...amount, reason, explanation };
}

function listIn(value: unknown): Fields[] {
  return Array.isArray(value) ? value.slice(-ENTRIES_MAX).map(Object) : [];
}
