/** The events of a life, by the true time. The judge reads nothing else. */
import type { JobOptions } from '@quorate/service';
import type { Spec } from '../harness/cron-oracle.ts';

export interface Span {
  readonly fromMs: number;
  toMs: number;
}

export interface JobKind extends Required<Pick<JobOptions, 'catchUp' | 'rerun'>> {
  readonly name: string;
  /** The rarity of a run that does not simply return. */
  readonly oddOneIn: number;
}

/** The time for which one instance has scheduled a job. */
export interface Scheduling extends Span {
  readonly job: JobKind;
  readonly spec: Spec;
}

export interface Run extends Span {
  readonly job: JobKind;
  readonly scheduledAtMs: number;
  readonly attempt: number;
  /** The time by which the clock of its instance was ahead. */
  skewMs: number;
  /** The way in which the task has ended, as it knows itself. */
  end?: 'returned' | 'threw' | 'aborted' | 'closed' | 'killed';
}

/** A time in which nothing is promised to run. */
export interface Trouble extends Span {
  /** The run that has caused it by blocking. */
  readonly run?: Run;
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

export function overlaps(span: Span, fromMs: number, toMs: number): boolean {
  return span.fromMs <= toMs && span.toMs >= fromMs;
}

export function iso(ms: number): string {
  return new Date(ms).toISOString();
}
