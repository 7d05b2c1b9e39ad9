/** The events of a life, by the true time. The judge reads nothing else. */
import type { JobOptions, RetryOptions } from '@quorate/service';
import type { Timetable } from './timetables.ts';

export interface Span {
  readonly fromMs: number;
  toMs: number;
}

export interface JobKind extends Required<Pick<JobOptions, 'catchUp' | 'rerun'>>, RetryOptions {
  readonly name: string;
  /** The rarity of a run that does not simply return. */
  readonly oddOneIn: number;
}

/** The time for which one instance has scheduled a job. */
export interface Scheduling extends Span {
  readonly job: JobKind;
  readonly timetable: Timetable;
}

/** A call for all instances, and the time within which it may have taken effect. */
export interface Order extends Span {
  readonly job: JobKind;
  readonly kind: 'runNow' | 'pause' | 'resume';
  /** True if the call has resolved. */
  isDone: boolean;
}

/** The last try of an instance to begin a run of a job. */
export interface Claim {
  readonly job: JobKind;
  readonly sentMs: number;
  readonly isRequested: boolean;
}

export interface Run extends Span {
  readonly job: JobKind;
  readonly scheduledAtMs: number;
  readonly attempt: number;
  readonly isRequested: boolean;
  /** The time at which its instance has sent the claim. */
  readonly claimedMs: number;
  /** The time by which the clock of its instance was ahead. */
  skewMs: number;
  /** The way in which the task has ended, as it knows itself. */
  end?: 'returned' | 'threw' | 'timedOut' | 'aborted' | 'closed' | 'killed';
  /** The pause that its error has asked for. It is infinite for no further attempt. */
  pauseMs?: number;
}

/** A time in which nothing is promised to run. */
export interface Trouble extends Span {
  /** The run that has caused it by blocking. */
  readonly run?: Run;
  /** True if the server was down. Otherwise a process has blocked. */
  readonly isOutage?: boolean;
}

/** A time in which a clock was wrong. */
export interface WrongClock extends Span {
  readonly skewMs: number;
  readonly includesServer: boolean;
}

export interface Line {
  readonly message: string;
  readonly fields: { readonly job?: string; readonly scheduledAt?: string; readonly attempt?: number };
}

export class Chronicle {
  readonly schedulings: Scheduling[] = [];
  readonly runs: Run[] = [];
  readonly orders: Order[] = [];
  /** The claims whose instance has ended before any run. Another one may have been first. */
  readonly lostClaims: Claim[] = [];
  readonly troubles: Trouble[] = [];
  readonly wrongClocks: WrongClock[] = [];
  readonly log: Line[] = [];
  /** For each field of the shared value, the additions that were made and that may have been. */
  readonly additions = new Map<string, { done: number; unsure: number }>();
  /** Lines for people. */
  readonly events: string[] = [];
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  note(event: string): void {
    this.events.push(`${iso(this.#nowMs())} ${event}`);
  }
}

export function hasFailed({ end }: Run): boolean {
  return end === 'threw' || end === 'timedOut';
}

export function overlaps(span: Span, fromMs: number, toMs: number): boolean {
  return span.fromMs <= toMs && span.toMs >= fromMs;
}

export function iso(ms: number): string {
  return new Date(ms).toISOString();
}
