/** The verdict on the runs of the job that is scheduled for every second. */
import assert from 'node:assert/strict';
import { until } from '../../harness/until.ts';
import type { Journal } from './journal.ts';
import { nowMs } from './journal.ts';

const PERIOD_MS = 1_000;

/** Waits for a run that begins from now on. */
export function nextRun(journal: Journal): Promise<void> {
  const sinceMs = nowMs();
  return until('the job runs', () => journal.all('ran', sinceMs).length > 0);
}

/**
 * Counts the scheduled times that have run, and those between them that have not.
 *
 * @throws if a time has run twice.
 */
export function countRuns(journal: Journal, fromMs = 0, toMs = Infinity): { readonly ran: number; readonly missing: number } {
  const all = journal.all('ran').map(({ scheduledAtMs }) => scheduledAtMs);
  assert.equal(new Set(all).size, all.length, 'a scheduled time has run twice');
  const times = all.filter((ms) => fromMs <= ms && ms <= toMs);
  return { ran: times.length, missing: (Math.max(...times) - Math.min(...times)) / PERIOD_MS + 1 - times.length };
}
