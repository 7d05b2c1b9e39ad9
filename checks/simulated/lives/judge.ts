/** Judges a life by the promises of docs/service/jobs.md and docs/service/values.md. */

import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, SAFE_BLOCK_MS, Violated } from '../../harness/leaping-world.ts';
import { type Chronicle, hasFailed, iso, type Line, overlaps, type Run, type Scheduling } from './chronicle.ts';
import { type Ending, JobLife, PROMPT_MS, RECOVERY_MS } from './job-life.ts';
import { judgeOptions } from './options-judge.ts';
import type { Timetable } from './timetables.ts';

/**
 * Returns the number of times that had to run at once.
 *
 * @throws Violated
 */
export function judge(chronicle: Chronicle, ending: Ending): number {
  for (const [field, { done, unsure }] of chronicle.additions) {
    const count = ending.counters[field] ?? 0;
    if (count < done || count > done + unsure)
      throw new Violated('FieldsKept', `${field} is ${count} after ${done} additions and ${unsure} unsure ones`);
  }
  const jobs = new Set(chronicle.schedulings.map(({ job }) => job));
  return [...jobs].reduce((sum, job) => sum + new JobJudge(chronicle, job, ending).judge(), 0);
}

class JobJudge extends JobLife {
  judge(): number {
    const seen = new Map<string, Run>();
    for (const [index, run] of this.runs.entries()) {
      const key = `${run.scheduledAtMs} ${run.attempt}`;
      const isExcused = this.#followsTwoWrongClocks(run);
      if (!isExcused) this.#judgeRepetition(run, seen.get(key));
      seen.set(key, run);
      this.#judgeOverlap(run, this.runs[index - 1]);
      if (run.attempt === 1 && !run.isRequested && run.skewMs === 0 && !isExcused) this.#judgeTime(run);
      if (this.record !== undefined) this.#judgeEnd(run, this.runs[index + 1]);
    }
    this.#judgeCount();
    judgeOptions(this);
    const owed = new Set(this.schedulings.flatMap((scheduling) => this.#owedBy(scheduling)));
    for (const ms of owed) {
      const isPrompt = (seen.get(`${ms} 1`)?.fromMs ?? Infinity) <= ms + PROMPT_MS || this.#hasBegunAt(ms);
      // An instance whose clock was ahead may have claimed the time, and ended before its run.
      const isLost = (): boolean =>
        this.chronicle.wrongClocks.length > 0 && this.#linesOf(ms).some(({ message }) => message.includes('has died'));
      this.check(isPrompt || isLost(), 'Due', `has not run at ${iso(ms)}`);
    }
    return owed.size;
  }

  /** Returns true if a time has had a punctual run, even if a wrong clock has repeated it since. */
  #hasBegunAt(ms: number): boolean {
    return this.runs.some((run) => run.scheduledAtMs === ms && run.attempt === 1 && run.fromMs >= ms && run.fromMs <= ms + PROMPT_MS);
  }

  /** Returns true for a time that was done when a clock went far off, while the job was ahead. */
  #followsTwoWrongClocks({ fromMs, scheduledAtMs }: Run): boolean {
    const { wrongClocks } = this.chronicle;
    const far = wrongClocks.filter((wrong) => wrong.fromMs <= fromMs && Math.abs(wrong.skewMs) > 3 * HOUR_MS);
    return far.some((second) =>
      wrongClocks.some(
        ({ toMs, skewMs }) =>
          toMs < second.fromMs && toMs + skewMs >= Math.max(second.fromMs, scheduledAtMs) && scheduledAtMs < second.fromMs + 3 * HOUR_MS,
      ),
    );
  }

  /** A time runs again only if a clock was wrong by hours, and no right one could tell. */
  #judgeRepetition(run: Run, earlier: Run | undefined): void {
    if (earlier === undefined || Math.abs(earlier.skewMs) > 3 * HOUR_MS) return;
    const mayRepeat = this.chronicle.wrongClocks
      .filter(({ includesServer, skewMs, fromMs }) => includesServer && skewMs < -3 * HOUR_MS && fromMs <= run.fromMs)
      .some((wrong) => overlaps(wrong, run.fromMs, run.fromMs) || this.#isHiddenByRequest(earlier, wrong.fromMs));
    this.check(mayRepeat, 'Once', `runs twice for ${iso(run.scheduledAtMs)}`);
  }

  /** Returns true if, up to a time, only requested runs have followed a scheduled one. */
  #isHiddenByRequest(run: Run, ms: number): boolean {
    const later = this.runs.slice(this.runs.indexOf(run) + 1).filter(({ attempt, claimedMs }) => attempt === 1 && claimedMs <= ms);
    return !run.isRequested && later.length > 0 && later.every(({ isRequested }) => isRequested);
  }

  /** A process that has blocked or lost its server learns of its signal only later. */
  #judgeOverlap(run: Run, earlier: Run | undefined): void {
    if (earlier === undefined || earlier.end === 'killed' || this.isTroubled(run.fromMs, run.fromMs)) return;
    this.check(earlier.toMs <= run.fromMs, 'NoOverlap', `has two runs at ${iso(run.fromMs)}`);
  }

  /** A run is for a time of a schedule that held then, and is no later than `catchUp` allows. */
  #judgeTime({ scheduledAtMs: ms, fromMs }: Run): void {
    const holder = this.#latestAt(ms);
    const held = holder === undefined ? this.schedulings.filter((scheduling) => this.#mayHold(scheduling, ms)) : [holder];
    const once = this.schedulings.filter((scheduling) => scheduling.timetable.onlyMs === ms && scheduling.fromMs <= fromMs);
    const timetables = [...held, ...once].map(({ timetable }) => timetable).filter(({ times }) => times(ms - 1, ms).length > 0);
    this.check(timetables.length > 0, 'Scheduled', `has run for ${iso(ms)}, which is no time of a schedule that held then`);
    if (this.job.catchUp === 'all' || this.chronicle.troubles.some((trouble) => overlaps(trouble, fromMs - PROMPT_MS, fromMs))) return;
    const isLast = ({ times }: Timetable): boolean => times(ms, Math.min(fromMs - PROMPT_MS, ms + 2 * DAY_MS)).length === 0;
    const isInTime = this.job.catchUp ? this.timetable === undefined || timetables.some(isLast) : fromMs - ms <= MINUTE_MS + PROMPT_MS;
    this.check(isInTime, 'CatchUp', `has run for ${iso(ms)} as late as ${iso(fromMs)}`);
  }

  /** An interrupted run is logged, and repeated as `rerun` says. No other run is repeated. */
  #judgeEnd(run: Run, next: Run | undefined): void {
    const { scheduledAtMs, attempt, end } = run;
    const what = `its run for ${iso(scheduledAtMs)}, attempt ${attempt}`;
    const isRepeated = next?.scheduledAtMs === scheduledAtMs && next.attempt > attempt;
    const lines = this.#linesOf(scheduledAtMs);
    if (hasFailed(run) && this.job.attempts !== undefined) return;
    if (end === 'returned' || end === 'threw') {
      const keptSession = run.toMs - run.fromMs <= SAFE_BLOCK_MS;
      const isAlone = !this.troubles.some((trouble) => trouble.run !== run && overlaps(trouble, run.fromMs, run.toMs + PROMPT_MS));
      const wasRecorded = !this.schedulings.some(({ toMs }) => toMs >= run.fromMs && toMs <= run.toMs + PROMPT_MS);
      if (keptSession && isAlone && wasRecorded) this.check(!isRepeated, 'Finished', `repeats ${what}, which has ${end}`);
      return;
    }
    // A correction of the clocks drops the runs of their future.
    if (run.skewMs !== 0 || this.chronicle.wrongClocks.some((wrong) => wrong.skewMs < 0 && overlaps(wrong, run.fromMs, run.toMs))) return;
    const isLogged = lines.some(({ message }) => message.includes('was interrupted'));
    this.check(isLogged || this.isTroubled(run.fromMs, run.toMs), 'Reported', `has not logged the interruption of ${what}`);
    if (!this.job.rerun) return this.check(!isRepeated, 'Attempts', `repeats ${what} without rerun`);
    const closed = this.runs.filter((other) => other.scheduledAtMs === scheduledAtMs && other.attempt <= attempt && other.end === 'closed');
    const failed = this.job.attempts === undefined ? [] : this.attemptsUpTo(run).filter(hasFailed);
    const cutOff = this.attemptsUpTo(run).filter((other) => this.mayBeCutOff(other));
    if (isRepeated)
      return this.check(
        attempt - closed.length - failed.length - cutOff.length < 3 || this.isTroubled(run.fromMs, run.toMs),
        'Attempts',
        `repeats ${what}`,
      );
    const sure = [...closed.filter(({ fromMs, toMs }) => !this.isTroubled(fromMs, toMs)), ...failed.filter((it) => this.isRecorded(it))];
    const givenUpAt = lines.find(({ message }) => message.includes('has given up'))?.fields.attempt;
    this.check(givenUpAt !== undefined || this.isTroubled(run.fromMs, run.toMs), 'Attempts', `has dropped ${what} in silence`);
    this.check(
      (givenUpAt ?? Infinity) - sure.length >= 3,
      'Attempts',
      `has given up ${what}, after ${sure.length} failures and orderly shutdowns`,
    );
  }

  /** Each time of a schedule that never changes is run or counted. */
  #judgeCount(): void {
    const { record, timetable } = this;
    if (record === undefined || timetable === undefined || this.chronicle.wrongClocks.length > 0) return;
    const times = timetable.times(timetable.onlyMs === undefined ? this.sinceMs : -Infinity, this.ending.endMs).length;
    const isScheduled = ({ scheduledAtMs: ms }: Run): boolean => this.orders.length === 0 || timetable.times(ms - 1, ms).length > 0;
    const counted = new Set(this.runs.filter(isScheduled).map((run) => run.scheduledAtMs)).size + record.skipped;
    // An instance may lose its session between a claim and the run.
    const lost = this.chronicle.log.filter(({ fields, message }) => fields.job === this.job.name && message.includes('has died')).length;
    const isRight = record.isLowerBound ? counted < times : counted <= times && counted + lost >= times;
    this.check(isRight, 'Counted', `has run or skipped ${record.isLowerBound ? 'at least ' : ''}${counted} of its ${times} times`);
    const runsAll = this.job.catchUp === 'all' || (this.job.catchUp && times === 1);
    this.check(!runsAll || record.skipped === 0, 'CatchUp', 'has skipped times');
  }

  /** Returns the times at which an instance has no excuse. */
  #owedBy(scheduling: Scheduling): number[] {
    const { timetable, fromMs, toMs } = scheduling;
    return timetable.times(fromMs, Math.min(toMs, this.ending.endMs) - PROMPT_MS).filter((ms) => {
      if (this.isTroubled(ms, ms + PROMPT_MS) || this.mayBePaused(ms, ms + PROMPT_MS) || this.mayWaitForRetry(ms)) return false;
      if (this.runs.some((run) => overlaps(run, ms - PROMPT_MS, ms + PROMPT_MS) && run.scheduledAtMs !== ms)) return false;
      if (this.job.catchUp === false && this.#seemsToRunAt(ms)) return false;
      const near = this.schedulings.filter((other) => overlaps(other, ms - RECOVERY_MS, ms + PROMPT_MS));
      // An instance that is killed between its claim and its run takes the time with it.
      if (near.some((other) => other.toMs >= ms && other.toMs <= ms + PROMPT_MS)) return false;
      // If it is killed just before a run, or just after one, its marker stays for its session.
      const holds = ({ toMs: endMs }: Scheduling): boolean =>
        this.hasLostClaim(endMs - PROMPT_MS, endMs) || this.runs.some((run) => run.toMs === endMs);
      if (near.some((other) => other.toMs >= ms - EXPIRY_MS && other.toMs < ms && holds(other))) return false;
      return near.every((other) => other.timetable.name === timetable.name) || this.#latestAt(ms) === scheduling;
    });
  }

  /** Returns true if a clock that was ahead has put the end of the last run just after a time. */
  #seemsToRunAt(ms: number): boolean {
    const endMs = this.runs.findLast(({ toMs }) => toMs < ms)?.toMs ?? Number.NaN;
    const clocks = this.chronicle.wrongClocks.filter(({ fromMs, toMs }) => fromMs <= endMs && endMs <= toMs);
    return clocks.some(({ skewMs }) => endMs + skewMs >= ms && endMs + skewMs <= ms + MINUTE_MS);
  }

  /** Returns the instance that has started last, if it is there and nothing has disturbed it. */
  #latestAt(ms: number): Scheduling | undefined {
    const latest = this.schedulings.findLast(({ fromMs }) => fromMs <= ms + PROMPT_MS);
    if (latest === undefined || latest.fromMs >= ms || latest.toMs <= ms + PROMPT_MS) return undefined;
    // During a run, instances cannot name their schedules, and afterwards any may be the last.
    const hasWaited = this.runs.some((run) => overlaps(run, latest.fromMs - PROMPT_MS, latest.fromMs));
    // Nor can they while a time of the schedule before waits for a pause or a retry.
    const isHeld = this.mayWaitForRetry(latest.fromMs) || (this.job.catchUp !== false && this.mayBePaused(latest.fromMs, latest.fromMs));
    return hasWaited || isHeld || this.isTroubled(latest.fromMs, ms + PROMPT_MS) ? undefined : latest;
  }

  /** Returns false before an instance has started, and once another has taken over for certain. */
  #mayHold(scheduling: Scheduling, ms: number): boolean {
    const replaces = (other: Scheduling): boolean =>
      other.fromMs > scheduling.toMs && this.#latestAt(other.fromMs + 1) === other && other.fromMs < ms;
    // An instance takes the earliest time that its clock has shown for its start.
    const behind = this.chronicle.wrongClocks.filter((wrong) => wrong.skewMs < 0 && overlaps(wrong, scheduling.fromMs, scheduling.toMs));
    return Math.min(scheduling.fromMs, ...behind.map(({ fromMs, skewMs }) => fromMs + skewMs)) < ms && !this.schedulings.some(replaces);
  }

  #linesOf(scheduledAtMs: number): Line[] {
    return this.chronicle.log.filter(({ fields }) => fields.job === this.job.name && fields.scheduledAt === iso(scheduledAtMs));
  }
}
