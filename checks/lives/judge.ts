/** Judges a life by the promises of docs/service/jobs.md and docs/service/values.md. */

import { DAY_MS, HOUR_MS, MINUTE_MS, type Spec, timesOf } from '../harness/cron-oracle.ts';
import { SAFE_BLOCK_MS, Violated } from '../harness/leaping-world.ts';
import { type Chronicle, iso, type JobKind, type Line, overlaps, type Run, type Scheduling, type Span } from './chronicle.ts';
import type { Counters } from './releases.ts';

/** The time within which a run begins, if its instance must first doubt another schedule. */
const PROMPT_MS = 15_000;

/** The time after a trouble within which everything works again. */
const RECOVERY_MS = 3 * MINUTE_MS;

/** The store at the end of a life. */
export interface Ending {
  readonly endMs: number;
  /** The jobs of the last release. */
  readonly records: Map<JobKind, { readonly skipped: number; readonly isLowerBound?: boolean }>;
  readonly counters: Counters;
}

/**
 * Returns the number of times that had to run at once.
 *
 * @throws Violated
 */
export function judge(chronicle: Chronicle, ending: Ending): number {
  for (const [field, { done, unsure }] of chronicle.additions) {
    const count = ending.counters[field] ?? 0;
    check(count >= done && count <= done + unsure, 'FieldsKept', `${field} is ${count} after ${done} additions and ${unsure} unsure ones`);
  }
  const jobs = new Set(chronicle.schedulings.map(({ job }) => job));
  return [...jobs].reduce((sum, job) => sum + new JobJudge(chronicle, job, ending).judge(), 0);
}

class JobJudge {
  readonly #chronicle: Chronicle;
  readonly #job: JobKind;
  readonly #ending: Ending;
  readonly #schedulings: readonly Scheduling[];
  readonly #runs: readonly Run[];
  readonly #troubles: readonly (Span & { readonly run?: Run })[];

  constructor(chronicle: Chronicle, job: JobKind, ending: Ending) {
    this.#chronicle = chronicle;
    this.#job = job;
    this.#ending = ending;
    this.#schedulings = chronicle.schedulings.filter((scheduling) => scheduling.job === job);
    this.#runs = chronicle.runs.filter((run) => run.job === job);
    // A time may be claimed just before a clock is corrected, and run just after.
    for (const { toMs, skewMs } of chronicle.wrongClocks)
      for (const run of this.#runs) if (run.fromMs >= toMs && run.fromMs <= toMs + PROMPT_MS) run.skewMs ||= skewMs;
    /** Returns the time that a job may wait, because a run has held up its correction. */
    const waitMs = (rightAtMs: number): number =>
      this.#runs.some((run) => overlaps(run, rightAtMs + MINUTE_MS, rightAtMs + MINUTE_MS)) ? 3 * HOUR_MS : 0;
    const ofClocks = chronicle.wrongClocks.flatMap(({ fromMs, toMs, skewMs }): Span[] => [
      // A job waits for a near future, and one that catches up may get no further. It passes over
      // the last times that it did in a far one.
      { fromMs, toMs: toMs + (skewMs < 2 * DAY_MS ? Math.max(0, skewMs) : job.catchUp === 'all' ? 3 * HOUR_MS : 0) },
      ...(skewMs < 2 * DAY_MS ? [] : [{ fromMs: fromMs + skewMs - waitMs(toMs), toMs: toMs + skewMs }]),
    ]);
    this.#troubles = [...chronicle.troubles, ...ofClocks].map((trouble) => ({ ...trouble, toMs: trouble.toMs + RECOVERY_MS }));
  }

  judge(): number {
    const seen = new Map<string, Run>();
    for (const [index, run] of this.#runs.entries()) {
      const key = `${run.scheduledAtMs} ${run.attempt}`;
      const isExcused = this.#followsTwoWrongClocks(run);
      if (!isExcused) this.#judgeRepetition(run, seen.get(key));
      seen.set(key, run);
      this.#judgeOverlap(run, this.#runs[index - 1]);
      if (run.attempt === 1 && run.skewMs === 0 && !isExcused) this.#judgeTime(run);
      if (this.#ending.records.has(this.#job)) this.#judgeEnd(run, this.#runs[index + 1]);
    }
    this.#judgeCount();
    const owed = new Set(this.#schedulings.flatMap((scheduling) => this.#owedBy(scheduling)));
    for (const ms of owed) {
      const isPrompt = (seen.get(`${ms} 1`)?.fromMs ?? Infinity) <= ms + PROMPT_MS;
      // An instance whose clock was ahead may have claimed the time, and ended before its run.
      const isLost = (): boolean =>
        this.#chronicle.wrongClocks.length > 0 && this.#linesOf(ms).some(({ message }) => message.includes('has died'));
      this.#check(isPrompt || isLost(), 'Due', `has not run at ${iso(ms)}`);
    }
    return owed.size;
  }

  /** Returns true for a time that was done when a clock went far off, while the job was ahead. */
  #followsTwoWrongClocks({ fromMs, scheduledAtMs }: Run): boolean {
    const { wrongClocks } = this.#chronicle;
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
    const isMachineBehind = this.#chronicle.wrongClocks.some(
      (wrong) => wrong.includesServer && wrong.skewMs < -3 * HOUR_MS && overlaps(wrong, run.fromMs, run.fromMs),
    );
    const mayRepeat = earlier === undefined || earlier.skewMs > 3 * HOUR_MS || earlier.skewMs < -3 * HOUR_MS || isMachineBehind;
    this.#check(mayRepeat, 'Once', `runs twice for ${iso(run.scheduledAtMs)}`);
  }

  /** A process that has blocked or lost its server learns of its signal only later. */
  #judgeOverlap(run: Run, earlier: Run | undefined): void {
    if (earlier === undefined || earlier.end === 'killed' || this.#isTroubled(run.fromMs, run.fromMs)) return;
    this.#check(earlier.toMs <= run.fromMs, 'NoOverlap', `has two runs at ${iso(run.fromMs)}`);
  }

  /** A run is for a time of a schedule that held then, and is no later than `catchUp` allows. */
  #judgeTime({ scheduledAtMs: ms, fromMs }: Run): void {
    const holder = this.#latestAt(ms);
    const held = holder === undefined ? this.#schedulings.filter((scheduling) => this.#mayHold(scheduling, ms)) : [holder];
    const specs = held.map(({ spec }) => spec).filter((spec) => timesOf(spec, ms - 1, ms).length > 0);
    this.#check(specs.length > 0, 'Scheduled', `has run for ${iso(ms)}, which is no time of a schedule that held then`);
    if (this.#job.catchUp === 'all' || this.#chronicle.troubles.some((trouble) => overlaps(trouble, fromMs - PROMPT_MS, fromMs))) return;
    const isLast = (spec: Spec): boolean => timesOf(spec, ms, Math.min(fromMs - PROMPT_MS, ms + 2 * DAY_MS)).length === 0;
    const isInTime = this.#job.catchUp ? this.#hasOtherSchedules || specs.some(isLast) : fromMs - ms <= MINUTE_MS + PROMPT_MS;
    this.#check(isInTime, 'CatchUp', `has run for ${iso(ms)} as late as ${iso(fromMs)}`);
  }

  /** An interrupted run is logged, and repeated as `rerun` says. No other run is repeated. */
  #judgeEnd(run: Run, next: Run | undefined): void {
    const { scheduledAtMs, attempt, end } = run;
    const what = `its run for ${iso(scheduledAtMs)}, attempt ${attempt}`;
    const isRepeated = next?.scheduledAtMs === scheduledAtMs && next.attempt > attempt;
    const lines = this.#linesOf(scheduledAtMs);
    if (end === 'returned' || end === 'threw') {
      const keptSession = run.toMs - run.fromMs <= SAFE_BLOCK_MS;
      const isAlone = !this.#troubles.some((trouble) => trouble.run !== run && overlaps(trouble, run.fromMs, run.toMs + PROMPT_MS));
      const wasRecorded = !this.#schedulings.some(({ toMs }) => toMs >= run.fromMs && toMs <= run.toMs + PROMPT_MS);
      if (keptSession && isAlone && wasRecorded) this.#check(!isRepeated, 'Finished', `repeats ${what}, which has ${end}`);
      return;
    }
    // A correction of the clocks drops the runs of their future.
    if (run.skewMs !== 0 || this.#chronicle.wrongClocks.some((wrong) => wrong.skewMs < 0 && overlaps(wrong, run.fromMs, run.toMs))) return;
    const isLogged = lines.some(({ message }) => message.includes('was interrupted'));
    this.#check(isLogged || this.#isTroubled(run.fromMs, run.toMs), 'Reported', `has not logged the interruption of ${what}`);
    if (!this.#job.rerun) return this.#check(!isRepeated, 'Attempts', `repeats ${what} without rerun`);
    const closed = this.#runs.filter(
      (other) => other.scheduledAtMs === scheduledAtMs && other.attempt <= attempt && other.end === 'closed',
    );
    if (isRepeated)
      return this.#check(attempt - closed.length < 3 || this.#isTroubled(run.fromMs, run.toMs), 'Attempts', `repeats ${what}`);
    const sure = closed.filter(({ fromMs, toMs }) => !this.#isTroubled(fromMs, toMs));
    const givenUpAt = lines.find(({ message }) => message.includes('has given up'))?.fields.attempt;
    this.#check(givenUpAt !== undefined || this.#isTroubled(run.fromMs, run.toMs), 'Attempts', `has dropped ${what} in silence`);
    this.#check((givenUpAt ?? Infinity) - sure.length >= 3, 'Attempts', `has given up ${what}, after ${sure.length} orderly shutdowns`);
  }

  /** Each time of a schedule that never changes is run or counted. */
  #judgeCount(): void {
    const record = this.#ending.records.get(this.#job);
    if (record === undefined || this.#hasOtherSchedules || this.#chronicle.wrongClocks.length > 0) return;
    const [{ spec, fromMs }] = this.#schedulings as [Scheduling];
    const times = timesOf(spec, fromMs, this.#ending.endMs).length;
    const counted = new Set(this.#runs.map((run) => run.scheduledAtMs)).size + record.skipped;
    // An instance may lose its session between a claim and the run.
    const lost = this.#chronicle.log.filter(({ fields, message }) => fields.job === this.#job.name && message.includes('has died')).length;
    const isRight = record.isLowerBound ? counted < times : counted <= times && counted + lost >= times;
    this.#check(isRight, 'Counted', `has run or skipped ${record.isLowerBound ? 'at least ' : ''}${counted} of its ${times} times`);
    this.#check(this.#job.catchUp !== 'all' || record.skipped === 0, 'CatchUp', 'has skipped times');
  }

  /** Returns the times at which an instance has no excuse. */
  #owedBy(scheduling: Scheduling): number[] {
    const { spec, fromMs, toMs } = scheduling;
    return timesOf(spec, fromMs, Math.min(toMs, this.#ending.endMs) - PROMPT_MS).filter((ms) => {
      if (this.#isTroubled(ms, ms + PROMPT_MS)) return false;
      if (this.#runs.some((run) => overlaps(run, ms - PROMPT_MS, ms + PROMPT_MS) && run.scheduledAtMs !== ms)) return false;
      const near = this.#schedulings.filter((other) => overlaps(other, ms - RECOVERY_MS, ms + PROMPT_MS));
      // An instance that is killed between its claim and its run takes the time with it.
      if (near.some((other) => other.toMs >= ms && other.toMs <= ms + PROMPT_MS)) return false;
      return near.every((other) => isSame(other.spec, spec)) || this.#latestAt(ms) === scheduling;
    });
  }

  /** Returns the instance that has started last, if it is there and nothing has disturbed it. */
  #latestAt(ms: number): Scheduling | undefined {
    const latest = this.#schedulings.findLast(({ fromMs }) => fromMs <= ms + PROMPT_MS);
    if (latest === undefined || latest.fromMs >= ms || latest.toMs <= ms + PROMPT_MS) return undefined;
    // During a run, instances cannot name their schedules, and afterwards any may be the last.
    const hasWaited = this.#runs.some((run) => overlaps(run, latest.fromMs - PROMPT_MS, latest.fromMs));
    return hasWaited || this.#isTroubled(latest.fromMs, ms + PROMPT_MS) ? undefined : latest;
  }

  /** Returns false before an instance has started, and once another has taken over for certain. */
  #mayHold(scheduling: Scheduling, ms: number): boolean {
    const replaces = (other: Scheduling): boolean =>
      other.fromMs > scheduling.toMs && this.#latestAt(other.fromMs + 1) === other && other.fromMs < ms;
    return scheduling.fromMs < ms && !this.#schedulings.some(replaces);
  }

  #linesOf(scheduledAtMs: number): Line[] {
    return this.#chronicle.log.filter(({ fields }) => fields.job === this.#job.name && fields.scheduledAt === iso(scheduledAtMs));
  }

  get #hasOtherSchedules(): boolean {
    return this.#schedulings.some(({ spec }) => !isSame(spec, (this.#schedulings[0] as Scheduling).spec));
  }

  #isTroubled(fromMs: number, toMs: number): boolean {
    return this.#troubles.some((trouble) => overlaps(trouble, fromMs, toMs));
  }

  #check(holds: boolean, property: string, what: string): void {
    check(holds, property, `"${this.#job.name}" (${JSON.stringify({ ...this.#job, name: undefined })}) ${what}`);
  }
}

function isSame(a: Spec, b: Spec): boolean {
  return a.expression === b.expression && a.timeZone === b.timeZone;
}

function check(holds: boolean, property: string, message: string): void {
  if (!holds) throw new Violated(property, message);
}
