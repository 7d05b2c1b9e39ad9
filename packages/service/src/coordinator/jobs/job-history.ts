/**
 * The past of a job: the data of its znode in `job-history` (docs/reference/data-formats.md).
 *
 * It decides nothing. It is made by merging records of the job, in any order and as often as any
 * instance likes.
 *
 * Consecutive paused ranges are merged, so the range in the record may be a part of the last range
 * here.
 */
import {
  fieldsOf,
  isRun,
  isSkip,
  type JobRecord,
  RecipeError,
  type RunRecord,
  type SkipRecord,
  type Success,
  successIn,
  successOf,
} from '@quorate/recipes/internal';
import type { Schedule } from '../../cron/schedule.js';
import { jsonBytes } from '../runs/failure.js';
import { FAR_MS } from './clock-leaps.js';
import { lastDue } from './job-plan.js';

/** The number of runs that are kept. Skips have their own limit, so they replace no run. */
export const ENTRIES_MAX = 20;

export const HISTORY_BYTES_MAX = 16_384;

const FORMAT = 1;

export interface JobHistory {
  /** The txn that created the job's znode. A job that was deleted begins another history. */
  readonly czxid: number;
  /** The greatest `throughMs` and `skipped` of the merged records. */
  readonly throughMs: number;
  readonly skipped: number;
  readonly success: Success | undefined;
  /** The runs that have ended, and the skipped times, the oldest first. */
  readonly runs: readonly RunRecord[];
  readonly skips: readonly SkipRecord[];
}

/** The creation of a job's znode. */
export interface ZnodeCreation {
  readonly czxid: number;
  readonly ctime: number;
}

export function merged(earlier: JobHistory, record: JobRecord, schedule: Schedule): JobHistory {
  const history = record.spent !== undefined && earlier.throughMs > record.throughMs + FAR_MS ? upTo(earlier, record.throughMs) : earlier;
  const isPast = (success: Success | null | undefined): success is Success =>
    !!success && (record.spent === undefined || success.endedAtMs < Math.max(record.spent.fromMs, record.throughMs + FAR_MS));
  const successes = [history.success, record.success, successOf(record.run)].filter(isPast);
  const runs = withRun(history.runs, record.run);
  return {
    czxid: history.czxid,
    throughMs: Math.max(history.throughMs, record.throughMs),
    skipped: Math.max(history.skipped, record.skipped),
    success: successes.sort((a, b) => a.endedAtMs - b.endedAtMs).at(-1),
    runs: runs.slice(-ENTRIES_MAX),
    skips: withSkips(history.skips, newSkips(history, record, schedule), runs).slice(-ENTRIES_MAX),
  };
}

/** Drops what a clock that was ahead has done, which would replace the runs of the present. */
function upTo(history: JobHistory, throughMs: number): JobHistory {
  const runs = history.runs.filter(({ scheduledAtMs }) => scheduledAtMs <= throughMs);
  return { ...history, throughMs, runs, skips: history.skips.filter(({ lastMs }) => lastMs <= throughMs) };
}

function withRun(runs: readonly RunRecord[], run: RunRecord | undefined): readonly RunRecord[] {
  if (run === undefined || run.outcome === 'running') return runs;
  const known = runs.find((other) => compareRuns(other, run) === 0);
  // An instance that has lost its session may still report the end of its run.
  return known?.endedAtMs === undefined ? [...runs.filter((other) => other !== known), run].sort(compareRuns) : runs;
}

function compareRuns(a: RunRecord, b: RunRecord): number {
  return a.scheduledAtMs - b.scheduledAtMs || a.attempt - b.attempt;
}

/** Joins the times of a pause, which are skipped one by one and would replace all other ranges. */
function withSkips(skips: readonly SkipRecord[], added: readonly SkipRecord[], runs: readonly RunRecord[]): readonly SkipRecord[] {
  const [last, next] = [skips.at(-1), added[0]];
  if (last?.reason !== 'paused' || next?.reason !== 'paused') return [...skips, ...added];
  if (runs.some(({ scheduledAtMs }) => scheduledAtMs > last.lastMs && scheduledAtMs < next.firstMs)) return [...skips, ...added];
  const joined = { ...last, lastMs: next.lastMs, count: last.count + next.count, isLowerBound: last.isLowerBound ?? next.isLowerBound };
  return [...skips.slice(0, -1), joined, ...added.slice(1)];
}

/** Returns the skips that a history lacks. Those that a record only counts are inferred. */
function newSkips(history: JobHistory, { skipped, skips = [], throughMs, run }: JobRecord, schedule: Schedule): readonly SkipRecord[] {
  if (skipped <= history.skipped) return [];
  const count = skips.reduce((rest, skip) => rest - skip.count, skipped - history.skipped);
  if (count <= 0) return skips;
  const limitMs = skips[0] === undefined && throughMs !== run?.scheduledAtMs ? throughMs : (skips[0]?.firstMs ?? throughMs) - 1;
  const firstMs = count === 1 && limitMs === throughMs ? limitMs : Math.min(schedule(history.throughMs) ?? limitMs, limitMs);
  return [{ firstMs, lastMs: lastDue(schedule, firstMs, limitMs), count, reason: 'unknown' }, ...skips];
}

/** Returns the JSON. If that is too long, the oldest stacks go first, then the oldest entries. */
export function encodeHistory(history: JobHistory): string {
  const [runs, skips] = [[...history.runs], [...history.skips]];
  const stored = { ...history, runs, skips, format: FORMAT };
  while (jsonBytes(stored) > HISTORY_BYTES_MAX) {
    const index = runs.slice(0, -1).findIndex(({ stack }) => stack !== undefined);
    if (index !== -1) runs[index] = { ...(runs[index] as RunRecord), stack: undefined };
    else if ((skips[0]?.firstMs ?? Infinity) < (runs[0]?.scheduledAtMs ?? Infinity)) skips.shift();
    else runs.shift();
  }
  return JSON.stringify(stored);
}

/**
 * Returns an empty history if the text is damaged, or belongs to an earlier job of that name.
 *
 * @throws RecipeError INVALID_DATA if a later release has written it.
 */
export function decodeHistory(path: string, text: string, { czxid, ctime }: ZnodeCreation): JobHistory {
  const found = fieldsOf(text);
  if (typeof found.format === 'number' && found.format > FORMAT)
    throw new RecipeError('INVALID_DATA', `${path} is the history of a job in format ${found.format}: upgrade Quorate`);
  const { throughMs, skipped, runs, skips } = found as unknown as JobHistory;
  if (found.czxid !== czxid || ![throughMs, skipped].every(Number.isSafeInteger) || ![runs, skips].every(Array.isArray))
    return { czxid, throughMs: ctime, skipped: 0, success: undefined, runs: [], skips: [] };
  return { czxid, throughMs, skipped, success: successIn(found.success), runs: runs.filter(isRun), skips: skips.filter(isSkip) };
}
