/** Intervals and single times, and the expressions by which the record of a job names them. */
import { isDate } from 'node:util/types';
import { checkOption, checkOptions, checkWhole } from '@quorate/protocol/internal';
import type { Schedule } from './schedule.js';

/** The kinds of schedule, for errors. */
export const KINDS = "a cron expression like '0 3 * * *', an interval like { everyMs: 90_000 }, or a Date";

/** The limits of an interval. The greater one is a hundred years. */
const EVERY_MS_MIN = 10;
const EVERY_MS_MAX = 36_525 * 86_400_000;

export interface PlainSchedule {
  readonly expression: string;
  readonly schedule: Schedule;
  /** The time of a schedule that has only one. */
  readonly onlyMs?: number | undefined;
}

/** @throws TypeError if the value is neither an interval nor a valid `Date`. */
export function plainScheduleOf(given: unknown): PlainSchedule {
  if (isDate(given)) {
    checkOption(!Number.isNaN(given.getTime()), 'the schedule of a job', 'a valid Date', given);
    return once(given.getTime());
  }
  checkOption(typeof given === 'object' && given !== null && !Array.isArray(given), 'the schedule of a job', KINDS, given);
  checkOptions('an interval', given as object, ['everyMs']);
  const { everyMs } = given as { everyMs: number };
  checkWhole('everyMs', everyMs, EVERY_MS_MIN, EVERY_MS_MAX);
  return every(everyMs);
}

/** Returns undefined for any other expression. */
export function parsePlainSchedule(expression: string): Schedule | undefined {
  const everyMs = Number(/^@every ([1-9]\d{1,14})ms$/.exec(expression)?.[1]);
  if (!Number.isNaN(everyMs)) return every(everyMs).schedule;
  const atMs = Date.parse(/^@at (.+Z)$/.exec(expression)?.[1] ?? '');
  return Number.isNaN(atMs) ? undefined : once(atMs).schedule;
}

/** Counts from 1970, so that all instances have the same times whenever they have started. */
function every(everyMs: number): PlainSchedule {
  return { expression: `@every ${everyMs}ms`, schedule: (afterMs) => (Math.floor(afterMs / everyMs) + 1) * everyMs };
}

function once(onlyMs: number): PlainSchedule {
  return { expression: `@at ${new Date(onlyMs).toISOString()}`, schedule: (afterMs) => (afterMs < onlyMs ? onlyMs : undefined), onlyMs };
}
