/** The schedule and the options of a job, as the application gives them. */
import { checkBoolean, checkOption, checkOptions } from '@quorate/protocol/internal';
import { storedZone } from '@quorate/recipes/internal';
import { refuseForeignHabits } from '../../cron/foreign-habits.js';
import { plainScheduleOf } from '../../cron/plain-schedules.js';
import type { ScheduleOf } from '../context.js';
import { RETRY_OPTIONS, type RetryOptions, retryRulesOf } from '../runs/retries.js';
import type { NamedRules } from './job-planner.js';

/** A cron expression, an interval, or a single time. */
export type JobSchedule = string | { readonly everyMs: number } | Date;

export interface JobOptions extends RetryOptions {
  /**
   * The zone of a cron expression: an IANA name like `'Europe/Berlin'`, or a fixed offset like
   * `'+01:00'`. The default is `'UTC'` on every machine.
   */
  readonly timeZone?: string | undefined;
  /**
   * The missed times that still run: none (`false`), the last (`true`) or `'all'`. The default is
   * `true` for a `Date`, and otherwise `false`.
   */
  readonly catchUp?: boolean | 'all' | undefined;
  /**
   * If true, a run that was interrupted is repeated, until it has failed to end three times. The
   * default is true if `attempts` is more than 1.
   */
  readonly rerun?: boolean | undefined;
}

/** @throws TypeError if the schedule or an option is invalid, or can mislead. */
export function jobRulesOf(given: JobSchedule, options: JobOptions, scheduleOf: ScheduleOf): NamedRules {
  checkOptions('job', options, ['timeZone', 'catchUp', 'rerun', ...RETRY_OPTIONS]);
  const { timeZone = 'UTC' } = options;
  if (typeof given === 'string') refuseForeignHabits(given, timeZone);
  const { expression, schedule, onlyMs } =
    typeof given === 'string' ? { expression: given, schedule: scheduleOf(given, timeZone), onlyMs: undefined } : plainScheduleOf(given);
  checkOption(typeof given === 'string' || timeZone === 'UTC', 'timeZone', 'left out unless the schedule is a cron expression', timeZone);
  const retries = retryRulesOf(options, { attempts: 1 });
  const { catchUp = onlyMs !== undefined, rerun = retries.attempts > 1 } = options;
  checkOption(typeof catchUp === 'boolean' || catchUp === 'all', 'catchUp', "false, true or 'all'", catchUp);
  checkBoolean('rerun', rerun);
  return { schedule, expression, timeZone: storedZone(timeZone), onlyMs, catchUp, rerun, retries };
}
