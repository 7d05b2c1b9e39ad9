/** Cron expressions, read by croner. */
import { checkOption } from '@quorate/protocol/internal';
import { Cron } from 'croner';
import type { Schedule } from './coordinator/jobs/job-plan.js';

const EXAMPLE = "a cron expression like '0 3 * * *', or '*/10 * * * * *' with seconds";

/** @throws TypeError if the expression or the time zone is invalid, or if no time matches. */
export function cronSchedule(expression: string, timeZone: string, nowMs: number): Schedule {
  // Croner would take text with a colon for a single date.
  checkOption(typeof expression === 'string' && !expression.includes(':'), 'the schedule of a job', EXAMPLE, expression);
  checkOption(isTimeZone(timeZone), 'timeZone', "an IANA name like 'Europe/Berlin'", timeZone);
  let schedule: Schedule;
  let firstMs: number | undefined;
  try {
    const cron = new Cron(expression.trim(), timeZone === 'UTC' ? { utcOffset: 0 } : { timezone: timeZone });
    schedule = (afterMs) => cron.nextRun(new Date(afterMs))?.getTime();
    firstMs = schedule(nowMs) ?? schedule(0);
  } catch (cause) {
    throw new TypeError(`the schedule of a job must be ${EXAMPLE}, not ${JSON.stringify(expression)}: ${(cause as Error).message}`, {
      cause,
    });
  }
  checkOption(firstMs !== undefined, 'the schedule of a job', 'one that some day matches', expression);
  return schedule;
}

function isTimeZone(timeZone: string): boolean {
  try {
    return typeof timeZone === 'string' && (timeZone === 'UTC' || Boolean(new Intl.DateTimeFormat('en', { timeZone })));
  } catch {
    return false;
  }
}
