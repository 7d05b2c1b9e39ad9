/** The three kinds of schedule, and the oracle of their times. */
import { oneIn, pick, type Random, randomBelow } from '@quorate/ports/internal';
import type { JobSchedule } from '@quorate/service';
import { DAY_MS, HOUR_MS, MINUTE_MS, type Spec, timesOf } from '../../harness/cron-oracle.ts';

export interface Timetable {
  /** Words that differ for different schedules. */
  readonly name: string;
  readonly schedule: JobSchedule;
  readonly timeZone?: string;
  /** The time of a schedule that has only one. It holds even if it is past. */
  readonly onlyMs?: number;
  /** Returns the times after `afterMs`, up to `throughMs`. */
  times(afterMs: number, throughMs: number): number[];
}

export function cron(spec: Spec): Timetable {
  const { expression, timeZone } = spec;
  return { name: `${expression} in ${timeZone}`, schedule: expression, timeZone, times: (...span) => timesOf(spec, ...span) };
}

/** Draws an interval, or a single time near the present. */
export function drawPlain(random: Random, nowMs: number, { isSparse }: { readonly isSparse: boolean }): Timetable {
  if (oneIn(random, 3)) return once(nowMs + (oneIn(random, 3) ? -randomBelow(random, DAY_MS) : randomBelow(random, HOUR_MS)));
  return every(isSparse ? 12 * HOUR_MS + randomBelow(random, DAY_MS) : pick(random, [90_000, 7 * MINUTE_MS + 1, 25 * MINUTE_MS]));
}

function every(everyMs: number): Timetable {
  const times = (afterMs: number, throughMs: number): number[] => {
    const all: number[] = [];
    for (let ms = afterMs - (afterMs % everyMs) + everyMs; ms <= throughMs; ms += everyMs) all.push(ms);
    return all;
  };
  return { name: `every ${everyMs} ms`, schedule: { everyMs }, times };
}

export function once(onlyMs: number): Timetable {
  const schedule = new Date(onlyMs);
  const times = (afterMs: number, throughMs: number): number[] => (afterMs < onlyMs && onlyMs <= throughMs ? [onlyMs] : []);
  return { name: `at ${schedule.toISOString()}`, schedule, onlyMs, times };
}
