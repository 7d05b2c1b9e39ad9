/** Reads the record of a coordinator's job. */
import type { Job, JobRun } from '../answers.js';
import type { Reader } from '../reader.js';
import { fieldsOf, numberIn, textIn } from './names.js';

/** The delay after which no instance begins a run without `catchUp`. */
const LATE_MS_MAX = 60_000;

export async function readJob(reader: Reader, path: string, name: string): Promise<Job | undefined> {
  const found = await reader.text(path);
  if (found === undefined) return undefined;
  const { schedule, timeZone, nextMs, skipped, run } = fieldsOf(found.text);
  const isRunning = found.stat.numChildren > 0;
  const nextAtMs = numberIn(nextMs);
  return {
    name,
    path,
    schedule: textIn(schedule),
    timeZone: textIn(timeZone),
    nextAtMs,
    isOverdue: !isRunning && reader.client.clock.wallNow() - (nextAtMs ?? Infinity) > LATE_MS_MAX,
    skipped: numberIn(skipped) ?? 0,
    lastRun: runOf(Object(run), isRunning),
  };
}

function runOf(run: Readonly<Record<string, unknown>>, isRunning: boolean): JobRun | undefined {
  const startedAtMs = numberIn(run.startedAtMs);
  if (startedAtMs === undefined) return undefined;
  return {
    // The marker of a run ends with its instance, which cannot record that.
    outcome: run.outcome === 'running' && !isRunning ? 'interrupted' : (textIn(run.outcome) ?? 'unknown'),
    instance: `${textIn(run.host)}:${numberIn(run.pid)}`,
    startedAtMs,
    endedAtMs: numberIn(run.endedAtMs),
    attempt: numberIn(run.attempt) ?? 1,
    error: textIn(run.error),
  };
}
