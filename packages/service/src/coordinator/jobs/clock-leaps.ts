/**
 * Takes a job back from a future to which a wrong clock has sent it.
 *
 * No instance can know whether the clocks were ahead and are right now, or were right and are
 * behind now. So a correction remembers the last times that have run, and the job passes over
 * them when its clocks get there again.
 */
import { assert } from '@quorate/protocol/internal';
import type { JobRecord } from '@quorate/recipes/internal';

/**
 * The distance up to which a job waits for the time of its record, and repeats nothing. It is the
 * one from which cron(8) of Debian takes a jump of the clock for a correction.
 */
export const FAR_MS = 3 * 3_600_000;

/**
 * Returns a record that is done up to a time, which answers any doubt.
 *
 * @param runsFromMs the time that runs in this step, or else the next one.
 */
export function advanced(record: JobRecord, throughMs: number, runsFromMs = throughMs): JobRecord {
  assert(throughMs >= record.throughMs, 'only a correction takes a job back');
  const leap = throughMs - record.throughMs > FAR_MS ? { fromMs: record.throughMs, toMs: runsFromMs } : record.leap;
  return { ...record, throughMs, leap, doubt: undefined };
}

/** Returns a record that is done up to the present, and no further. */
export function corrected(record: JobRecord, presentMs: number): JobRecord {
  const { throughMs, leap, run } = record;
  assert(throughMs > presentMs + FAR_MS, 'only a record from the far future is corrected');
  // Another instance may have been a little ahead before the leap.
  const backMs = leap !== undefined && leap.fromMs <= presentMs + FAR_MS ? Math.max(presentMs, leap.fromMs) : presentMs;
  const past = run !== undefined && run.scheduledAtMs <= backMs ? run : undefined;
  const anew = { throughMs: backMs, leap: { fromMs: backMs, toMs: backMs }, run: past, skips: [], doubt: undefined };
  return { ...record, ...anew, spent: spentOf(record) };
}

function spentOf({ throughMs, leap, run }: JobRecord): JobRecord['spent'] {
  // A last time that has not run may still do so. The earlier ones must not be caught up.
  const lastMs = run?.scheduledAtMs === throughMs ? throughMs : throughMs - 1;
  // To pass over more would stop the job for long.
  const isBrief = leap !== undefined && leap.toMs >= throughMs - FAR_MS;
  return { fromMs: isBrief ? Math.min(leap.toMs, throughMs) : throughMs, throughMs: lastMs };
}
