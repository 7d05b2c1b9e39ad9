/**
 * Local times in a zone whose clocks change, by the rules of cron(8) in Debian.
 *
 * An interval follows the new time at once. A fixed time that the change skips is made up right
 * after it, and one that the change repeats counts only the first time.
 */

import type { LocalTimes } from './local-times.js';
import type { Schedule } from './schedule.js';
import { DAY_MS, type Stretch, type TimeZone } from './time-zone.js';

/** The size from which a change is no summer time, so that every job follows the new time. */
const CHANGE_MS_MAX = 3 * 3_600_000;

/** The time between two times that are made up, and their greatest number. */
const SPACING_MS = 10_000;
const MADE_UP_MAX = 120;

export function zonedSchedule(times: LocalTimes, zone: TimeZone): Schedule {
  return (afterMs) => {
    for (let fromMs = afterMs; ;) {
      const stretch = zone.around(fromMs);
      const nextMs = nextIn(stretch, times, fromMs);
      if (nextMs === Infinity) return undefined;
      if (nextMs < stretch.endMs) return nextMs;
      // The offset of that day may differ, but by less than a day.
      fromMs = Math.max(stretch.endMs, nextMs - DAY_MS) - 1;
    }
  };
}

/** Returns the next time, as if the clocks did not change after the stretch. */
function nextIn(stretch: Stretch, times: LocalTimes, afterMs: number): number {
  const { changeMs, earlierOffsetMs, laterOffsetMs } = stretch;
  const earlyMs = afterMs < changeMs ? times.after(afterMs + earlierOffsetMs) - earlierOffsetMs : Infinity;
  if (earlyMs < changeMs || changeMs === Infinity) return earlyMs;
  const keepsTimes = times.isFixed && Math.abs(laterOffsetMs - earlierOffsetMs) < CHANGE_MS_MAX;
  const resumeMs = changeMs + (keepsTimes ? Math.max(earlierOffsetMs, laterOffsetMs) : laterOffsetMs);
  const lateMs = times.after(Math.max(afterMs + laterOffsetMs, resumeMs - 1)) - laterOffsetMs;
  const mayMakeUp = keepsTimes && afterMs < changeMs + MADE_UP_MAX * SPACING_MS;
  return mayMakeUp ? Math.min(lateMs, nextMadeUp(stretch, times, afterMs)) : lateMs;
}

function nextMadeUp({ changeMs, earlierOffsetMs, laterOffsetMs }: Stretch, times: LocalTimes, afterMs: number): number {
  let localMs = changeMs + earlierOffsetMs - 1;
  for (let atMs = changeMs; atMs < changeMs + MADE_UP_MAX * SPACING_MS; atMs += SPACING_MS) {
    const isTaken = times.after(atMs + laterOffsetMs - 1) === atMs + laterOffsetMs;
    if (isTaken) continue;
    localMs = times.after(localMs);
    if (localMs >= changeMs + laterOffsetMs) break;
    if (atMs > afterMs) return atMs;
  }
  return Infinity;
}
