/** The part of a life that concerns one job, and the excuses that the job has at each time. */
import type { PastRun, SkippedTimes } from '@quorate/service';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, Violated } from '../../harness/leaping-world.ts';
import { type Chronicle, hasFailed, type JobKind, type Order, overlaps, type Run, type Scheduling, type Trouble } from './chronicle.ts';
import type { Counters } from './releases.ts';
import type { Timetable } from './timetables.ts';

/** The time within which a run begins, if its instance must first doubt another schedule. */
export const PROMPT_MS = 15_000;

/** The time after a trouble within which everything works again. */
export const RECOVERY_MS = 3 * MINUTE_MS;

interface StoredRecord {
  readonly skipped: number;
  readonly isLowerBound?: boolean;
}

/** The store at the end of a life. */
export interface Ending {
  readonly endMs: number;
  /** The jobs of the last release. */
  readonly records: Map<JobKind, StoredRecord>;
  readonly histories: Map<JobKind, readonly (PastRun | SkippedTimes)[]>;
  readonly counters: Counters;
}

export class JobLife {
  readonly chronicle: Chronicle;
  readonly job: JobKind;
  readonly ending: Ending;
  readonly schedulings: readonly Scheduling[];
  readonly runs: readonly Run[];
  readonly orders: readonly Order[];
  readonly troubles: readonly Trouble[];
  /** The time at which it was first scheduled. */
  readonly sinceMs: number;
  /** Its schedule, if that never changes. */
  readonly timetable: Timetable | undefined;
  /** Its record at the end, if the last release has it. */
  readonly record: StoredRecord | undefined;

  constructor(chronicle: Chronicle, job: JobKind, ending: Ending) {
    this.chronicle = chronicle;
    this.job = job;
    this.ending = ending;
    this.schedulings = chronicle.schedulings.filter((scheduling) => scheduling.job === job);
    this.runs = chronicle.runs.filter((run) => run.job === job);
    this.orders = chronicle.orders.filter((order) => order.job === job);
    this.record = ending.records.get(job);
    const [{ timetable, fromMs }] = this.schedulings as [Scheduling];
    this.sinceMs = fromMs;
    this.timetable = this.schedulings.every((other) => other.timetable.name === timetable.name) ? timetable : undefined;
    // A time may be claimed just before a clock is corrected, and run just after.
    for (const { toMs, skewMs } of chronicle.wrongClocks)
      for (const run of this.runs) if (run.fromMs >= toMs && run.fromMs <= toMs + PROMPT_MS) run.skewMs ||= skewMs;
    /** Returns the time that a job may wait, because a run has held up its correction. */
    const waitMs = (rightAtMs: number): number =>
      this.runs.some((run) => overlaps(run, rightAtMs + MINUTE_MS, rightAtMs + MINUTE_MS)) ? 3 * HOUR_MS : 0;
    const ofClocks = chronicle.wrongClocks.flatMap(({ fromMs, toMs, skewMs }): Trouble[] => [
      // A job waits for a near future, and one that catches up may get no further. It passes over
      // the last times that it did in a far one.
      { fromMs, toMs: toMs + (skewMs < 2 * DAY_MS ? Math.max(0, skewMs) : job.catchUp === 'all' ? 3 * HOUR_MS : 0) },
      ...(skewMs < 2 * DAY_MS ? [] : [{ fromMs: fromMs + skewMs - waitMs(toMs), toMs: toMs + skewMs }]),
    ]);
    // A single time takes a job no further than to itself, however far a clock is ahead.
    const ofDates = chronicle.wrongClocks.flatMap(({ fromMs, toMs, skewMs }) =>
      this.schedulings
        .filter((scheduling) => skewMs > 0 && overlaps(scheduling, fromMs, toMs))
        .map(({ timetable: { onlyMs = toMs } }): Trouble => ({ fromMs, toMs: Math.min(onlyMs, toMs + skewMs) })),
    );
    this.troubles = [...chronicle.troubles, ...ofClocks, ...ofDates].map((trouble) => ({ ...trouble, toMs: trouble.toMs + RECOVERY_MS }));
  }

  isTroubled(fromMs: number, toMs: number): boolean {
    return this.troubles.some((trouble) => overlaps(trouble, fromMs, toMs));
  }

  hasWrongClock(fromMs: number, toMs: number): boolean {
    return this.chronicle.wrongClocks.some((wrong) => overlaps(wrong, fromMs - RECOVERY_MS, toMs));
  }

  /** Returns true if an instance schedules the job, none leaves, and nothing is amiss. */
  isCalm(fromMs: number, toMs: number): boolean {
    const near = this.schedulings.filter((scheduling) => overlaps(scheduling, fromMs - EXPIRY_MS, toMs));
    const isServed = near.some((scheduling) => scheduling.fromMs <= fromMs);
    return isServed && near.every((scheduling) => scheduling.toMs > toMs) && !this.isTroubled(fromMs, toMs);
  }

  /** Returns true if nothing can have kept the outcome of a run from the store. */
  isRecorded({ fromMs, toMs }: Run): boolean {
    const hasLeft = this.schedulings.some((scheduling) => scheduling.toMs >= fromMs && scheduling.toMs <= toMs + PROMPT_MS);
    return !hasLeft && !this.isTroubled(fromMs, toMs + PROMPT_MS);
  }

  /**
   * Returns true if a run was aborted while its session may have survived, which is no death. An
   * outage does that. So does a clock that jumps ahead, because the computer may have slept.
   */
  mayBeCutOff({ end, toMs }: Run): boolean {
    const { troubles, wrongClocks } = this.chronicle;
    const jumps = wrongClocks.map((wrong) => (wrong.skewMs > 0 ? wrong.fromMs : wrong.toMs)).map((ms) => ({ fromMs: ms, toMs: ms }));
    const causes = [...troubles.filter(({ isOutage }) => isOutage), ...jumps];
    return end === 'aborted' && causes.some((cause) => overlaps(cause, toMs - EXPIRY_MS, toMs));
  }

  /** Returns true if an instance may have claimed a run, and ended before it has begun. */
  hasLostClaim(fromMs: number, toMs: number): boolean {
    return this.chronicle.lostClaims.some(({ job, sentMs }) => job === this.job && sentMs >= fromMs && sentMs <= toMs);
  }

  /** Returns true if the job is paused throughout, in whichever order calls have taken effect. */
  isPaused(fromMs: number, toMs: number): boolean {
    return this.orders.some(
      (pause) =>
        pause.kind === 'pause' &&
        pause.isDone &&
        pause.toMs < fromMs &&
        !this.orders.some((resume) => resume.kind === 'resume' && overlaps(resume, pause.fromMs, toMs)),
    );
  }

  mayBePaused(fromMs: number, toMs: number): boolean {
    return this.orders.some(
      (pause) =>
        pause.kind === 'pause' &&
        pause.fromMs <= toMs &&
        !this.orders.some((resume) => resume.kind === 'resume' && resume.isDone && resume.fromMs > pause.toMs && resume.toMs < fromMs),
    );
  }

  /** Returns true if a failure may hold up later times, as it does with `catchUp: 'all'`. */
  mayWaitForRetry(ms: number): boolean {
    const last = this.runs.findLast(({ fromMs }) => fromMs < ms);
    return this.job.catchUp === 'all' && (this.job.attempts ?? 1) > 1 && last !== undefined && hasFailed(last);
  }

  /** Returns the end of the run that goes on at a time, or else that time. */
  freeAt(ms: number): number {
    return Math.max(ms, ...this.runs.filter((run) => run.claimedMs <= ms && run.toMs > ms).map(({ toMs }) => toMs));
  }

  /** Returns the attempts of a run, up to and including this one. */
  attemptsUpTo(run: Run): Run[] {
    const end = this.runs.indexOf(run) + 1;
    let start = end - 1;
    const precedes = (earlier: Run | undefined, later: Run): boolean =>
      earlier?.scheduledAtMs === later.scheduledAtMs && earlier.attempt < later.attempt;
    while (precedes(this.runs[start - 1], this.runs[start] as Run)) start--;
    return this.runs.slice(start, end);
  }

  /** @throws Violated */
  check(holds: boolean, property: string, what: string): void {
    if (!holds) throw new Violated(property, `"${this.job.name}" (${JSON.stringify({ ...this.job, name: undefined })}) ${what}`);
  }
}
