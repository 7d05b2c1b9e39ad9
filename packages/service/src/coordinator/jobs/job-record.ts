/**
 * The record of a job, which all instances share: the data of its znode
 * (docs/reference/data-formats.md).
 */
import { RecipeError } from '@quorate/recipes';
import type { Instance } from '../context.js';

/**
 * - `running`: the task has not ended.
 * - `succeeded`, `failed`: the task has returned, or has thrown.
 * - `interrupted`: its instance has died, or its signal aborted before it ended.
 */
export type JobOutcome = 'running' | 'succeeded' | 'failed' | 'interrupted';

export interface RunRecord extends Instance {
  readonly scheduledAtMs: number;
  readonly startedAtMs: number;
  readonly endedAtMs?: number;
  readonly attempt: number;
  readonly outcome: JobOutcome;
  readonly error?: string;
}

export interface JobRecord {
  /** The time up to which every scheduled time was run or skipped. It never goes back. */
  readonly throughMs: number;
  /** The number of scheduled times that were skipped. */
  readonly skipped: number;
  /** The last run. */
  readonly run?: RunRecord | undefined;
  /** The schedule of the last writer and its next time. They are only shown, and decide nothing. */
  readonly schedule?: string | undefined;
  readonly timeZone?: string | undefined;
  readonly nextMs?: number | undefined;
}

const FORMAT = 1;

export function encodeRecord(record: JobRecord): string {
  return JSON.stringify({ ...record, format: FORMAT });
}

/**
 * @param isRunning true if the ephemeral znode of a run exists. A run without one was interrupted.
 * @throws RecipeError INVALID_DATA
 */
export function decodeRecord(path: string, text: string, isRunning: boolean): JobRecord {
  let record: (JobRecord & { readonly format: unknown }) | undefined;
  try {
    record = JSON.parse(text);
  } catch {
    record = undefined;
  }
  if (record?.format !== FORMAT || !hasNumbers(record))
    throw new RecipeError('INVALID_DATA', `${path} is not the record of a job in format ${FORMAT}: upgrade Quorate, or delete the znode`);
  const { throughMs, skipped, run, schedule, timeZone } = record;
  return {
    throughMs,
    skipped,
    schedule,
    timeZone,
    run: run?.outcome === 'running' && !isRunning ? { ...run, outcome: 'interrupted' } : run,
  };
}

function hasNumbers({ throughMs, skipped, run }: JobRecord): boolean {
  const ofRun = run === undefined ? [] : [run?.scheduledAtMs, run?.startedAtMs, run?.attempt];
  return [throughMs, skipped, ...ofRun].every(Number.isSafeInteger);
}
