/** The record of the use of a queue and a limiter. The judge reads nothing else. */
import { pick, type Random, randomBelow } from '@quorate/ports/internal';
import type { Limit } from '@quorate/service';

/** A time, and a number that orders the events of one millisecond. */
export interface Moment {
  readonly ms: number;
  readonly order: number;
}

/** One process of the service. */
export interface Host {
  readonly name: string;
  /** The time at which its session was ended from outside. No lease protects against that. */
  readonly evictedAtMs?: number | undefined;
  /** Returns the true time. */
  now(): number;
  /** Returns the time of the servers' wall clock. Absent if a program cannot know it. */
  wallNow?(): number;
  /** Moves all wall clocks ahead. Absent if a program cannot do that. */
  leap?(ms: number): void;
  /** Waits for a time, or until the signal aborts. Never rejects. */
  pause(ms: number, signal?: AbortSignal): Promise<void>;
  /** Harms the process. Absent if tasks cannot do that. */
  poison?(way: Poison): Promise<void>;
}

/** The work of a task or a limited call, until it has last seen that its signal had not aborted. */
export interface Hold {
  readonly host: Host;
  readonly from: Moment;
  until: Moment;
  /** The limit of its own release. */
  readonly limit: Limit | undefined;
}

export type Outcome = 'returned' | 'failed' | 'postponed' | 'interrupted';

export interface Run extends Hold {
  readonly task: Task;
  readonly attempt: number;
  readonly fencingToken: number;
  end?: { readonly outcome: Outcome; readonly ms: number };
}

export interface Grant extends Hold {
  readonly key: string | undefined;
  readonly asked: Moment;
  readonly total: Limit | undefined;
}

/**
 * A task `blocks` for longer than a session, or `stalls` for longer than a lease. If it `crashes`,
 * the handler of its uncaught error closes the coordinator.
 */
export const POISONS = ['kills', 'blocks', 'stalls', 'crashes'] as const;
export type Poison = (typeof POISONS)[number];

/** The natures of tasks that never throw by themselves. One that `wraps` hides its abort. */
export const SOUND = ['long', 'saves', 'wraps', 'locks', 'locks', 'limited', 'limited', 'adds', 'quits'] as const;
export const THROWING = ['flaky', 'flaky', 'later', 'hangs', 'broken', 'hopeless', 'postpones'] as const;

/** A `stubborn` task postpones itself until all others are done. */
export type Nature = 'short' | 'stubborn' | (typeof SOUND | typeof THROWING)[number] | Poison;

export function isPoison(nature: Nature): nature is Poison {
  return POISONS.includes(nature as Poison);
}

/** One call of `add` or `run`. */
export interface Task {
  readonly serial: number;
  readonly nature: Nature;
  readonly key: string | undefined;
  readonly delayMs: number;
  readonly host: Host;
  readonly called: Moment;
  /** The task whose id it repeats. */
  readonly original: Task | undefined;
  /** Its id, if it replaces the task that has it. */
  readonly page: string | undefined;
  readonly runs: Run[];
  /** The number of processes that it has killed outside a shutdown. */
  kills: number;
  /** The counts of deaths that `find` has shown. */
  readonly deaths: { readonly count: number; readonly ms: number }[];
  /** The time at which `onFailed` was first called for it. */
  notifiedAtMs?: number;
  added?: Moment & { readonly id: string; readonly isNew: boolean };
  /** True once somebody has tried to cancel or remove it. */
  mayBeDropped?: true;
  /** True once somebody has tried to retry it. */
  mayBeRevived?: true;
  wasRejected?: true;
  cancelled?: Moment;
}

/** A time in which leases may have been lost. One that is `harmless` must not count as a death. */
export interface Trouble {
  readonly cause: 'accident' | 'poison' | 'harmless';
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Rules {
  /** The time from which all others derive. A session lasts for about 100 of these. */
  readonly unitMs: number;
  readonly attempts: number;
  readonly backoffMs: number;
  readonly retryAfterMs: number;
  readonly idLifetimeMs: number;
  readonly concurrency: number;
  /** The span of the rates that are judged. */
  readonly perMs: number;
}

export class Book {
  readonly rules: Rules;
  readonly random: Random;
  readonly tasks: Task[] = [];
  readonly runs: Run[] = [];
  readonly grants: Grant[] = [];
  readonly troubles: Trouble[] = [];
  /** The times in which the queue was surely paused. */
  readonly pauses: { readonly from: Moment; until?: Moment }[] = [];
  readonly resumes = { called: 0, done: 0 };
  /** The greatest difference between the clocks of two servers. Timers are off by that much. */
  clockSpreadMs = 0;
  /** True once the faults are over. Long tasks are then short. */
  isEnding = false;
  /** True once only stubborn tasks are left. */
  areOthersDone = false;
  readonly fail: (property: string, message: string) => void;
  readonly note: (text: string) => void;
  #order = 0;

  constructor(random: Random, unitMs: number, { fail, note }: Pick<Book, 'fail' | 'note'>) {
    this.random = random;
    this.fail = fail;
    this.note = note;
    this.rules = {
      unitMs,
      attempts: 3,
      backoffMs: 4 * unitMs,
      retryAfterMs: 30 * unitMs,
      idLifetimeMs: 10_000 * unitMs,
      concurrency: pick(random, [1, 2, 4]),
      perMs: 10 * unitMs,
    };
  }

  /** Returns a random time below a number of units. */
  upTo(units: number): number {
    return randomBelow(this.random, units * this.rules.unitMs);
  }

  moment(host: Host): Moment {
    return { ms: host.now(), order: ++this.#order };
  }
}
