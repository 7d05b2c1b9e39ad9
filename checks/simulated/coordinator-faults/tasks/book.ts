/** The record of the use of a queue and a limiter. The judge reads nothing else. */
import { pick, type Random } from '@quorate/ports/internal';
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
  /** Waits for a time, or until the signal aborts. Never rejects. */
  pause(ms: number, signal?: AbortSignal): Promise<void>;
  /** Kills the process, or blocks it for longer than a session. Absent if tasks cannot do that. */
  poison?(way: 'kills' | 'blocks'): Promise<void>;
}

/** The work of a task or a limited call, until it has last seen that its signal had not aborted. */
export interface Hold {
  readonly host: Host;
  readonly from: Moment;
  until: Moment;
}

export interface Run extends Hold {
  readonly task: Task;
  readonly attempt: number;
  readonly fencingToken: number;
  end?: { readonly outcome: 'returned' | 'failed' | 'interrupted'; readonly ms: number };
}

export interface Grant extends Hold {
  readonly key: string | undefined;
  readonly asked: Moment;
}

export type Nature = 'short' | 'long' | 'saves' | 'flaky' | 'later' | 'hangs' | 'broken' | 'hopeless' | 'kills' | 'blocks';

/** One call of `add`. */
export interface Task {
  readonly serial: number;
  readonly nature: Nature;
  readonly key: string | undefined;
  readonly delayMs: number;
  readonly host: Host;
  readonly called: Moment;
  /** The task whose id it repeats. */
  readonly original: Task | undefined;
  readonly runs: Run[];
  added?: Moment & { readonly id: string; readonly isNew: boolean };
  /** True once somebody has tried to cancel or remove it. */
  mayBeDropped?: true;
  /** True once somebody has tried to retry it. */
  mayBeRevived?: true;
  wasRejected?: true;
  cancelled?: Moment;
}

/** A time in which sessions may have been lost: by an accident, or by a task. */
export interface Trouble {
  readonly cause: 'accident' | 'poison';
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
  readonly queueLimit: Limit | undefined;
  readonly limiterLimit: Limit;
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
  readonly fail: (property: string, message: string) => void;
  readonly note: (text: string) => void;
  #order = 0;

  constructor(random: Random, unitMs: number, { fail, note }: Pick<Book, 'fail' | 'note'>) {
    const rate = { count: pick(random, [1, 3, 5]), perMs: 10 * unitMs };
    const limits = [{ atOnce: 1 }, { atOnce: 3 }, { rate }, { atOnce: 2, rate }];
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
      queueLimit: pick(random, [undefined, undefined, ...limits.slice(1)]),
      limiterLimit: pick(random, limits),
    };
  }

  moment(host: Host): Moment {
    return { ms: host.now(), order: ++this.#order };
  }
}
