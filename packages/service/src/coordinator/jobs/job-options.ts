/** The schedule and the options of a job, as the application gives them. */
import { checkBoolean, checkOption, checkOptions } from '@quorate/protocol/internal';
import { storedZone } from '@quorate/recipes/internal';
import { refuseForeignHabits } from '../../cron/foreign-habits.js';
import { plainScheduleOf } from '../../cron/plain-schedules.js';
import type { ScheduleOf } from '../context.js';
import { RETRY_OPTIONS, type RetryOptions, retryRulesOf } from '../runs/retries.js';
import type { NamedRules } from './job-planner.js';

/**
 * A cron expression, an interval, or a single time.
 *
 * `0/5` is a step, as in Spring and Quartz. Sunday is 0 or 7, and words like `@daily` work. AWS's
 * six fields are refused, and so is a numbered weekday with `?` as the day, because 2 is Monday in
 * Quartz and AWS, and Tuesday in cron and Spring. An interval runs at its multiples since 1970, so
 * the first run may come at once. With `catchUp: false`, a `Date` that is over a minute past is
 * skipped. The znodes of such a job stay after it has run. Times before the job was first scheduled
 * are not missed.
 *
 * Times before a new schedule belong to the old one. The new one is stored only when none of those
 * waits to be caught up, which a run, a retry or a pause can delay. If the instance restarts before
 * that, it applies from the restart. Only instances with the schedule that applies run the job. If
 * they all stop, the others take over with their own, at its next time at the latest. That run is
 * then ten seconds late. Another `Date` runs only if it is later than all times that the job has
 * run or skipped, and than the start of the previous schedule. Otherwise the log warns.
 *
 * Times that a clock ran up to three hours early do not run again. After a larger error, future
 * entries leave the history, and these times can run twice:
 *
 * - Those that ran early, except the last, unless they all ran within three hours.
 * - Past times, if the clocks of an instance and of the ensemble's leader are both over three hours
 *   behind. With `file:`, those are one clock.
 * - Any time, if a clock goes far wrong while the job is still ahead.
 * - The last scheduled time, if the last run was one by `runNow`.
 *
 * With `catchUp: false`, a time is skipped if a clock that was ahead has put the end of the last
 * run into the minute after that time.
 *
 * If clocks are corrected one by one, the job and its requested runs may wait for its next time, or
 * for a restart of one instance. An instance whose clock alone is behind repeats no scheduled time,
 * but may begin a requested run, and may begin a retry too early.
 */
export type JobSchedule = string | { readonly everyMs: number } | Date;

export interface JobOptions extends RetryOptions {
  /**
   * The zone of a cron expression: an IANA name like `'Europe/Berlin'`, or a fixed offset like
   * `'+01:00'`. The default is `'UTC'` on every machine.
   *
   * Names without today's summer time (`EST`, `MST`, `SystemV`), ambiguous ones (`ACT`, `ART`,
   * `AST`, `BST`, `CST`, `ECT`, `IST`, `MIT`, `NST`, `SST`) and those with a reversed sign
   * (`Etc/GMT-3`, `UTC+1`) are refused. For example, Node takes `BST` for Bangladesh.
   *
   * A fixed time that the change in spring leaves out runs right after it, and several run ten
   * seconds apart. In autumn, it runs only the first time. A schedule whose second, minute or hour
   * begins with `*` or is like `0/5` follows the clock: it does not run in spring, and runs both
   * times in autumn. So does any schedule if the clocks change by three hours or more.
   *
   * If the zone data of instances differ by up to three hours, a local time runs once, where it
   * comes first, even if that instance has the old data. If instances start or stop between two
   * times that are a few hours apart at most, that day can have one run more or less. A schedule
   * with an interval, a range or over two values for its minutes runs at the times of both.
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
   *
   * Only deaths count for those three, and an exit without `close` is one. Other interruptions give
   * the run up at the hundredth. They use up none of `attempts`, but `attempt` rises with them.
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
