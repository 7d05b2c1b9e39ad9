/**
 * Decides what one instance does next with the record of a job that is not running.
 *
 * An instance may disagree with the record: it has another schedule, or the record lies far in its
 * future. Then it writes a doubt into the record, and any instance that agrees with the record
 * removes that. A doubt that stands shows that no such instance is left, and the doubter prevails.
 * So instances never take turns at overwriting each other, and none waits for one that is gone.
 */
import { assert } from '@quorate/protocol/internal';
import { type Doubt, type JobRecord, LATE_MS_MAX, type RunRecord, type SkipRecord } from '@quorate/recipes/internal';
import { parsePlainSchedule } from '../../cron/plain-schedules.js';
import type { Schedule } from '../../cron/schedule.js';
import type { ScheduleOf } from '../context.js';
import type { Outage } from '../outages.js';
import { advanced, corrected, FAR_MS } from './clock-leaps.js';
import { failuresOf, hasGoneBack, type JobRules, nextAttemptMs, nextStep, requestedMs } from './job-plan.js';

/** The time for which a doubt must stand, and the least time between two, in milliseconds. */
export const DOUBT_MS = 10_000;
const DOUBT_INTERVAL_MS = 60_000;

/** The time for which a doubter looks back when it prevails. Its last time may lie in there. */
const LOOK_BACK_MS = LATE_MS_MAX / 2;

/** A time this soon after a run counts as a backlog. A short interval is due at every look. */
const BACKLOG_MS = 1_000;

/** The rules of a job, with its schedule in the words of the application. */
export interface NamedRules extends JobRules {
  readonly expression: string;
  readonly timeZone: string;
  /** The time of a schedule that has only one. */
  readonly onlyMs: number | undefined;
}

/** A record as it was read. */
export interface ObservedRecord {
  readonly record: JobRecord;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  /** True if a request for a run waits. */
  readonly isRequested: boolean;
  /** True if the record says that a run goes on whose instance has lost its session. */
  readonly isOrphaned: boolean;
  /** True if release 0.3.0 has written it, which answers no doubt. */
  readonly isOfFirstRelease: boolean;
  /** The write of the record, with the time of the ensemble's leader. */
  readonly stat: { readonly mzxid: number; readonly mtime: number };
  readonly connection: object;
}

export interface PlanningTime {
  readonly nowMs: number;
  readonly monotonicMs: number;
  /** The time for which this look has waited behind those of other jobs. */
  readonly queuedMs: number;
  readonly outage: Outage | undefined;
}

/** Something to log. Of a write or a claim, only the instance that has succeeded tells. */
export type Notice =
  | { readonly type: 'skipped'; readonly skips: readonly SkipRecord[] }
  | { readonly type: 'paused' }
  | { readonly type: 'orphaned'; readonly run: RunRecord }
  | { readonly type: 'goneBack' | 'ahead' | 'corrected'; readonly throughMs: number }
  | { readonly type: 'outranked' | 'rescheduled'; readonly other: JobRecord };

/** The part of a run that is known before its claim. */
type PlannedRun = Pick<RunRecord, 'scheduledAtMs' | 'attempt' | 'excused' | 'failures' | 'postponements' | 'isRequested'>;

/** A write or a claim, which also creates the marker of a run. */
export type Decision = { readonly notice?: Notice | undefined } & (
  | { readonly type: 'wait'; readonly untilMs: number }
  | { readonly type: 'write'; readonly record: JobRecord }
  | { readonly type: 'claim'; readonly record: JobRecord; readonly run: PlannedRun }
);

export class JobPlanner {
  readonly #rules: NamedRules;
  readonly #scheduleOf: ScheduleOf;
  /** The time since which this instance schedules the job. */
  #sinceMs: number;
  /** The newest record that this instance has read or written. */
  #newest: JobRecord | undefined;
  /** True until the record has named this instance's schedule. */
  #isLatest = true;
  /** The time of this instance's last doubt. */
  #doubtedAtMs = -Infinity;
  /** A doubt that counts once it is written. */
  #doubting: { readonly record: JobRecord; readonly atMs: number } | undefined;
  /** The doubt in the record, and the monotonic time at which this instance has first seen it. */
  #standing: { readonly mzxid: number; readonly connection: object; readonly sinceMs: number } | undefined;

  constructor(rules: NamedRules, scheduleOf: ScheduleOf, sinceMs: number) {
    this.#rules = rules;
    this.#scheduleOf = scheduleOf;
    this.#sinceMs = sinceMs;
  }

  /** Returns the record for a job that has none. One that was deleted begins anew. */
  firstRecord(nowMs: number): JobRecord {
    const throughMs = this.#newest === undefined ? this.#startFrom(Math.min(this.#sinceMs, nowMs)) : nowMs;
    return this.#named({ throughMs, skipped: 0, success: null, leap: { fromMs: throughMs, toMs: throughMs } });
  }

  /** Notes a record that this instance has written. */
  wrote(record: JobRecord): void {
    this.#newest = record;
    if (record === this.#doubting?.record) this.#doubtedAtMs = this.#doubting.atMs;
    if (this.#isOwn(record)) this.#isLatest = false;
  }

  /** Returns undefined while the job runs. */
  decide(observed: ObservedRecord, time: PlanningTime): Decision | undefined {
    const { record } = observed;
    const { nowMs } = time;
    this.#sinceMs = Math.min(this.#sinceMs, nowMs);
    if (this.#doubtedAtMs > nowMs) this.#doubtedAtMs = -Infinity;
    const lost = this.#newest && hasGoneBack(record, this.#newest, nowMs) ? this.#newest : undefined;
    this.#newest = lost ?? record;
    this.#isLatest = !this.#isOwn(record) && (this.#isLatest || observed.isOfFirstRelease);
    if (observed.isRunning) return undefined;
    if (lost !== undefined) return writeBack(lost);
    const { run, doubt } = record;
    if (observed.isOrphaned) return { type: 'write', record, notice: { type: 'orphaned', run: run as RunRecord } };
    const isFarAhead = record.throughMs > nowMs + FAR_MS;
    if (doubt === 'time' ? !isFarAhead : doubt === 'schedule' && this.#isOwn(record))
      return { type: 'write', record: { ...record, doubt: undefined } };
    if (isFarAhead) return this.#doubtTime(observed, time);
    return this.#nextRun(observed, time);
  }

  /** Chooses among another attempt at the last run, a scheduled time, and a request. */
  #nextRun(observed: ObservedRecord, time: PlanningTime): Decision {
    const { record, isPaused, isRequested } = observed;
    const { run } = record;
    const { nowMs } = time;
    const againMs = run && nextAttemptMs(run, this.#rules, nowMs);
    if (run === undefined || againMs === undefined) return this.#newRun(observed, time);
    // An operator who has mended the cause of a failure wants the time that has failed.
    if (isRequested) return repeat(record, run, true);
    if (run.outcome === 'interrupted' && !isPaused) return repeat(record, run);
    const decision = this.#bySchedule(observed, time);
    // The next time takes the place of a retry, unless every time matters.
    if (isPaused || decision.type === 'write' || (decision.type === 'claim' && this.#rules.catchUp !== 'all')) return decision;
    if (againMs <= nowMs) return repeat(record, run);
    return decision.type === 'wait' ? { ...decision, untilMs: Math.min(decision.untilMs, againMs) } : { type: 'wait', untilMs: againMs };
  }

  /** Runs a due time before a request, which would make it overlap. A backlog takes turns. */
  #newRun(observed: ObservedRecord, time: PlanningTime): Decision {
    const { record, isPaused, isRequested } = observed;
    const { run } = record;
    if (!isRequested) return this.#bySchedule(observed, time);
    // During a pause, a short interval may have another time to skip at every look.
    const decision = isPaused ? undefined : this.#bySchedule(observed, time);
    const busyUntilMs = run?.isRequested ? -Infinity : (run?.endedAtMs ?? -Infinity) + BACKLOG_MS;
    if (decision?.type === 'write' || (decision?.type === 'claim' && decision.run.scheduledAtMs >= busyUntilMs)) return decision;
    const scheduledAtMs = requestedMs(record, this.#storedSchedule(record), time.nowMs);
    return { type: 'claim', record: { ...record, skips: [] }, run: { scheduledAtMs, attempt: 1, isRequested } };
  }

  #bySchedule(observed: ObservedRecord, time: PlanningTime): Decision {
    const { record } = observed;
    const { spent } = record;
    const { nowMs } = time;
    if (spent !== undefined && nowMs >= spent.fromMs) return { type: 'write', record: this.#pastSpent(record, spent.throughMs) };
    if (this.#isOwn(record)) return this.#follow(observed, this.#rules.schedule, time);
    return this.#isLatest ? this.#takeOver(observed, time) : this.#doubtSchedule(observed, time);
  }

  #follow({ record, isPaused }: ObservedRecord, schedule: Schedule, { nowMs, queuedMs, outage }: PlanningTime): Decision {
    const step = nextStep(record, { ...this.#rules, schedule }, nowMs, { sinceMs: this.#sinceMs, queuedMs, outage, isPaused });
    if (step.type === 'wait') return { ...step, notice: isPaused ? { type: 'paused' } : aheadNotice(record, nowMs) };
    const { throughMs, skips, skipped } = step;
    assert(throughMs > record.throughMs, 'a step leaves a scheduled time behind');
    assert(throughMs <= nowMs, 'no time is taken before it has come');
    const isLowerBound = record.isLowerBound || skips.some((skip) => skip.isLowerBound) || undefined;
    const runsFromMs = step.type === 'run' ? throughMs : schedule(throughMs);
    const stepped = { ...advanced(record, throughMs, runsFromMs), skips, skipped: record.skipped + skipped, isLowerBound };
    // The record names an earlier schedule for as long as that has times left.
    const isNamed = this.#isOwn(record) || throughMs > this.#startFrom(this.#sinceMs);
    const next = isNamed ? this.#named(stepped) : { ...stepped, nextMs: schedule(throughMs) };
    const notice: Notice | undefined = skipped > 0 ? { type: 'skipped', skips } : undefined;
    if (step.type === 'skip') return { type: 'write', record: next, notice };
    return { type: 'claim', record: next, run: { scheduledAtMs: throughMs, attempt: 1 }, notice };
  }

  /** Follows the stored schedule up to the start of this instance, and its own from then on. */
  #takeOver(observed: ObservedRecord, time: PlanningTime): Decision {
    const { record } = observed;
    // An earlier doubter goes first, because one of its times may be due.
    const leftMs = this.#leftOfDoubt('schedule', observed, time) ?? 0;
    if (leftMs > 0) return { type: 'wait', untilMs: time.nowMs + leftMs };
    if (record.schedule === undefined) return { type: 'write', record: this.#named(record) };
    const [stored, sinceMs] = [this.#storedSchedule(record), this.#startFrom(this.#sinceMs)];
    if ((stored(record.throughMs) ?? Infinity) > sinceMs) return this.#reschedule(record, sinceMs);
    const joined: Schedule = (afterMs) => {
      const earlierMs = stored(afterMs) ?? Infinity;
      return earlierMs <= sinceMs ? earlierMs : this.#rules.schedule(Math.max(afterMs, sinceMs));
    };
    return this.#follow(observed, joined, time);
  }

  #reschedule(record: JobRecord, fromMs: number): Decision {
    const throughMs = Math.max(record.throughMs, fromMs);
    const next = this.#named(advanced(record, throughMs, this.#rules.schedule(throughMs)));
    return { type: 'write', record: next, notice: { type: 'rescheduled', other: record } };
  }

  /** Doubts a schedule at each of this instance's own times, or if nobody takes the next of its. */
  #doubtSchedule(observed: ObservedRecord, time: PlanningTime): Decision {
    const { record } = observed;
    const notice: Notice = { type: 'outranked', other: record };
    const leftMs = this.#leftOfDoubt('schedule', observed, time);
    if (leftMs === 0) return this.#reschedule(record, this.#startFrom(time.nowMs - LOOK_BACK_MS));
    if (leftMs !== undefined) return { type: 'wait', untilMs: time.nowMs + leftMs, notice };
    const ownMs = this.#rules.schedule(Math.max(record.throughMs, this.#doubtedAtMs)) ?? Infinity;
    const overdueMs = (this.#storedSchedule(record)(record.throughMs) ?? Infinity) + DOUBT_MS;
    return this.#doubtAt(Math.min(ownMs, overdueMs), { ...record, doubt: 'schedule' }, time, notice);
  }

  /** Doubts a time at once, and again shortly before each time that it would hold up. */
  #doubtTime(observed: ObservedRecord, time: PlanningTime): Decision {
    const { record, stat } = observed;
    const leftMs = this.#leftOfDoubt('time', observed, time);
    const notice = aheadNotice(record, time.nowMs);
    if (leftMs !== undefined && leftMs > 0) return { type: 'wait', untilMs: time.nowMs + leftMs, notice };
    // If the servers have reached that time, the clock of this instance is behind.
    if (leftMs === 0 && record.throughMs > stat.mtime + FAR_MS) {
      const next = corrected(record, time.nowMs - LOOK_BACK_MS);
      const nextMs = this.#storedSchedule(next)(next.throughMs);
      return { type: 'write', record: { ...next, nextMs }, notice: { type: 'corrected', throughMs: record.throughMs } };
    }
    const isFirst = this.#doubtedAtMs === -Infinity;
    const atMs = isFirst ? -Infinity : (this.#rules.schedule(this.#doubtedAtMs + 2 * DOUBT_MS) ?? Infinity) - 2 * DOUBT_MS;
    return this.#doubtAt(atMs, { ...record, doubt: 'time' }, time, notice);
  }

  #doubtAt(atMs: number, record: JobRecord, { nowMs }: PlanningTime, notice: Notice | undefined): Decision {
    const untilMs = Math.max(atMs, this.#doubtedAtMs + DOUBT_INTERVAL_MS);
    if (untilMs > nowMs) return { type: 'wait', untilMs, notice };
    this.#doubting = { record, atMs: nowMs };
    return { type: 'write', record };
  }

  /** Returns the time for which a doubt must still stand; undefined if the record has none. */
  #leftOfDoubt(doubt: Doubt, { record, stat: { mzxid }, connection }: ObservedRecord, { monotonicMs }: PlanningTime): number | undefined {
    if (record.doubt !== doubt) return undefined;
    // While this instance had no connection, the others may have had none.
    if (this.#standing?.mzxid !== mzxid || this.#standing.connection !== connection)
      this.#standing = { mzxid, connection, sinceMs: monotonicMs };
    return Math.max(0, Math.ceil(this.#standing.sinceMs + DOUBT_MS - monotonicMs));
  }

  #pastSpent(record: JobRecord, spentMs: number): JobRecord {
    const next = advanced(record, Math.max(record.throughMs, spentMs));
    return { ...next, spent: undefined, nextMs: this.#storedSchedule(record)(next.throughMs) };
  }

  /** Returns the time from which the own schedule holds. A single time holds even if past. */
  #startFrom(ms: number): number {
    return Math.min(ms, (this.#rules.onlyMs ?? Infinity) - 1);
  }

  #storedSchedule(record: JobRecord): Schedule {
    return record.schedule === undefined || this.#isOwn(record) ? this.#rules.schedule : storedScheduleOf(record, this.#scheduleOf);
  }

  #isOwn({ schedule, timeZone }: JobRecord): boolean {
    return schedule === this.#rules.expression && timeZone === this.#rules.timeZone;
  }

  #named(record: JobRecord): JobRecord {
    const { schedule, expression, timeZone } = this.#rules;
    return { ...record, schedule: expression, timeZone, nextMs: schedule(record.throughMs) };
  }
}

/** Returns the schedule that a record names. It has no times if this release cannot read it. */
export function storedScheduleOf({ schedule = '', timeZone = 'UTC' }: JobRecord, scheduleOf: ScheduleOf): Schedule {
  try {
    return parsePlainSchedule(schedule) ?? scheduleOf(schedule, timeZone);
  } catch {
    // A later release or another platform may know more expressions and zones.
    return () => undefined;
  }
}

/** Writes a record that the store has lost, so that no instance runs its times again. */
function writeBack(lost: JobRecord): Decision {
  const run: RunRecord | undefined = lost.run?.outcome === 'running' ? { ...lost.run, outcome: 'interrupted' } : lost.run;
  return { type: 'write', record: { ...lost, run }, notice: { type: 'goneBack', throughMs: lost.throughMs } };
}

function repeat(record: JobRecord, last: RunRecord, isRequested?: true): Decision {
  const { scheduledAtMs, attempt, excused } = last;
  const postponements = last.isPostponed ? (last.postponements ?? 0) + 1 : last.postponements;
  const run = { scheduledAtMs, attempt: attempt + 1, excused, failures: failuresOf(last) || undefined, postponements, isRequested };
  return { type: 'claim', record: { ...record, skips: [] }, run };
}

function aheadNotice({ throughMs }: JobRecord, nowMs: number): Notice | undefined {
  return throughMs > nowMs + LATE_MS_MAX ? { type: 'ahead', throughMs } : undefined;
}
