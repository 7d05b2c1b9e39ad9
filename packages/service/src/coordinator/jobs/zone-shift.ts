/**
 * Keeps a local time from running twice if the zone data of two instances differ, as those of two
 * versions of Node can.
 *
 * The instance for which a local time comes first runs it. For the other one, the same local time
 * is still to come, later by a *shift*. The record has no local times, but it has the last and the
 * next time of its writer. If both are times of this instance once they are shifted, that is it.
 */
import type { JobRecord } from '@quorate/recipes/internal';
import type { Schedule } from '../../cron/schedule.js';

/**
 * The differences between two offsets of one zone that are recognized. The smallest that fits
 * counts: with a run every four hours, one hour earlier looks like three hours later.
 */
const SHIFTS_MS = [30, 60, 90, 120, 150, 180].flatMap((minutes) => [minutes * 60_000, -minutes * 60_000]);

/**
 * Returns the time by which a schedule is later here than for the writer of its record, or 0.
 *
 * @param knownMs the last result. Within a range such as `9-17`, the record fits any shift.
 */
export function zoneShiftMs(schedule: Schedule, record: JobRecord, knownMs: number): number {
  const { throughMs, nextMs, timeZone, run, skips } = record;
  if (timeZone === 'UTC' || hasIntervalOfMinutes(record.schedule)) return 0;
  // The watermark may also be the moment at which the schedule has begun, which shows no shift.
  const wasScheduled = (run?.scheduledAtMs === throughMs && !run.isRequested) || skips?.at(-1)?.lastMs === throughMs;
  if (!wasScheduled && knownMs === 0 && schedule(throughMs) === nextMs) return 0;
  const isOwnTime = (ms: number): boolean => schedule(ms - 1) === ms;
  const fits = (shiftMs: number): boolean => {
    if (!isOwnTime(throughMs + shiftMs)) return false;
    const ownNextMs = schedule(throughMs + shiftMs);
    if (ownNextMs === (nextMs && nextMs + shiftMs)) return true;
    // The clocks may change before the next time, and agree from then on.
    return ownNextMs === nextMs && (shiftMs === knownMs || !isOwnTime(throughMs));
  };
  return Math.max(0, [knownMs, 0, ...SHIFTS_MS].find(fits) ?? 0);
}

/** Returns true for a job that runs every few minutes. A shift would stop it for an hour. */
function hasIntervalOfMinutes(expression = ''): boolean {
  const fields = expression.trim().split(/\s+/);
  return /[*/-]|,.*,/.test(fields[fields.length > 5 ? 1 : 0] ?? '');
}

/** Returns a schedule without its times up to the given one. */
export function timesAfter(schedule: Schedule, ms: number): Schedule {
  return (afterMs) => schedule(Math.max(afterMs, ms));
}
