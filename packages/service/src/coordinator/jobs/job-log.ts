/** The lines that a job logs about its record. */
import { type JobRecord, type RunRecord, type SkipRecord, shownZone } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import type { Context } from '../context.js';
import { quoted } from '../names.js';
import { isRepeated } from './job-plan.js';
import type { NamedRules, Notice } from './job-planner.js';
import { describeSkips } from './skips.js';

export function logNotice(context: Context, job: string, rules: NamedRules, notice: Notice): void {
  const { logger } = context;
  const subject = `the job ${quoted(job)}`;
  switch (notice.type) {
    case 'skipped':
      return logSkips(context, job, notice.skips);
    case 'paused':
      return logger.warn({ job }, `${subject} is paused: call its resume() to go on`);
    case 'orphaned': {
      const { scheduledAtMs, host, pid, attempt } = notice.run;
      const fields = { job, scheduledAt: isoOf(scheduledAtMs), attempt, instance: { host, pid } };
      logger.warn(fields, `${subject} was interrupted: its instance ${quoted(`${host}:${pid}`)} has died, or has lost its session`);
      return logIfGivenUp(context, job, rules, notice.run);
    }
    case 'goneBack': {
      const remedy = `it is again recorded as done up to ${isoOf(notice.throughMs)}`;
      return logger.warn({ job }, `the store has gone back, and had lost runs of ${subject}: ${remedy}`);
    }
    case 'ahead': {
      const advice = 'set the clocks of all instances and servers right. Then it goes on by itself, within three hours at the latest';
      return logger.warn({ job }, `${subject} is done up to ${isoOf(notice.throughMs)}, which is in the future here: ${advice}`);
    }
    case 'corrected':
      return logger.warn({ job }, `${subject} goes on from now: a clock that was ahead had done it up to ${isoOf(notice.throughMs)}`);
    case 'outranked':
      return logger.info({ job }, `${subject} is left to an instance that has started later, with the schedule ${nameOf(notice.other)}`);
    case 'rescheduled': {
      if (rules.onlyMs !== undefined && rules.onlyMs <= notice.other.throughMs) {
        const fact = `${subject} does not run for ${isoOf(rules.onlyMs)}, because it is done up to ${isoOf(notice.other.throughMs)}`;
        return logger.warn({ job }, `${fact}: call its runNow(), or give it a later time`);
      }
      const own = nameOf({ schedule: rules.expression, timeZone: rules.timeZone });
      return logger.info({ job }, `${subject} has the schedule ${own} from now on, instead of ${nameOf(notice.other)}`);
    }
  }
}

/** Logs an error if `rerun` has used up the attempts of a run. */
export function logIfGivenUp({ logger }: Context, job: string, { rerun }: NamedRules, run: RunRecord): void {
  if (!rerun || run.outcome !== 'interrupted' || isRepeated(run)) return;
  const fields = { job, scheduledAt: isoOf(run.scheduledAtMs), attempt: run.attempt, reason: run.cause };
  const advice = 'see whether the task ends its process, or blocks it and so needs a longer sessionTimeoutMs, and do its work by hand';
  logger.error(fields, `the job ${quoted(job)} has given up its run for ${fields.scheduledAt} after ${run.attempt} attempts: ${advice}`);
}

/** Logs a retry that will not be made, because another run has begun. */
export function logIfOvertaken({ logger }: Context, job: string, last: RunRecord | undefined, run: RunRecord): void {
  if (last?.retryAtMs === undefined || run.attempt > 1) return;
  const fields = { job, scheduledAt: isoOf(last.scheduledAtMs), attempt: last.attempt };
  logger.warn(fields, `the job ${quoted(job)} does not try its run for ${fields.scheduledAt} again, because its next run has begun`);
}

function logSkips({ logger, metrics }: Context, job: string, skips: readonly SkipRecord[]): void {
  const skipped = skips.reduce((sum, { count }) => sum + count, 0);
  const amount = skips.some(({ isLowerBound }) => isLowerBound) ? `at least ${skipped}` : skipped;
  metrics?.skipped(job, skipped);
  const level = skips.every(({ reason }) => reason === 'paused') ? 'info' : 'warn';
  logger[level]({ job, skipped, reason: describeSkips(skips) }, `the job ${quoted(job)} has skipped ${amount} of its times`);
}

function nameOf({ schedule, timeZone }: Pick<JobRecord, 'schedule' | 'timeZone'>): string {
  return `${quoted(String(schedule))} in ${quoted(shownZone(String(timeZone)))}`;
}

function isoOf(ms: number): string {
  return dateOf(ms).toJSON() ?? `${ms} ms after 1970`;
}
