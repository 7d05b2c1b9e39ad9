import TinyQueue from 'tinyqueue';
import type { Clock, Timer } from './clock.js';

/**
 * A clock that moves only when it is told to. So tests and simulations of hours take milliseconds.
 *
 * Deferred tasks run first, in their order. Then the earliest timer fires. Timers of the same
 * instant fire in the order in which they were set. Invariant: no task runs inside another.
 */
export class VirtualClock implements Clock {
  readonly #wallOrigin: number;
  #now = 0;
  #order = 0;
  readonly #heap = new TinyQueue<VirtualTimer>([], byDueAndOrder);
  #deferred: (() => void)[] = [];
  #deferredHead = 0;

  /**
   * @param wallOrigin the result of `wallNow()` at time 0, in milliseconds since the Unix epoch;
   * 2020-01-01 if absent.
   */
  constructor(wallOrigin = 1_577_836_800_000) {
    this.#wallOrigin = wallOrigin;
  }

  now(): number {
    return this.#now;
  }

  wallNow(): number {
    return this.#wallOrigin + Math.floor(this.#now);
  }

  setTimer(delayMs: number, task: () => void): Timer {
    const timer = new VirtualTimer(this.#now + Math.max(0, delayMs), this.#order++, task);
    this.#heap.push(timer);
    return timer;
  }

  defer(task: () => void): void {
    this.#deferred.push(task);
  }

  /**
   * Returns the time of the next task: `now()` if a task is deferred, undefined if there is no
   * task.
   */
  nextDue(): number | undefined {
    if (this.#deferredHead < this.#deferred.length) return this.#now;
    this.#dropCancelled();
    return this.#heap.peek()?.due;
  }

  /**
   * Runs the next task, and moves the time to it. Returns false if there is no task, or none that
   * is due by `untilMs`.
   */
  step(untilMs = Number.POSITIVE_INFINITY): boolean {
    const deferred = this.#deferred[this.#deferredHead];
    if (deferred !== undefined) {
      this.#deferredHead++;
      if (this.#deferredHead === this.#deferred.length) {
        this.#deferred = [];
        this.#deferredHead = 0;
      }
      deferred();
      return true;
    }
    this.#dropCancelled();
    const first = this.#heap.peek();
    if (first === undefined || first.due > untilMs) return false;
    this.#heap.pop();
    this.#now = Math.max(this.#now, first.due);
    first.fire();
    return true;
  }

  /**
   * Runs everything that is due within the next `ms` milliseconds, in order, and then sets the time
   * to the end of that span.
   */
  advance(ms: number): void {
    const end = this.#now + ms;
    while (this.step(end)) {}
    this.#now = Math.max(this.#now, end);
  }

  /** Removes cancelled timers from the top of the heap. The others stay until they get there. */
  #dropCancelled(): void {
    while (this.#heap.peek()?.cancelled === true) this.#heap.pop();
  }
}

class VirtualTimer implements Timer {
  readonly due: number;
  readonly order: number;
  #task: (() => void) | undefined;

  constructor(due: number, order: number, task: () => void) {
    this.due = due;
    this.order = order;
    this.#task = task;
  }

  get cancelled(): boolean {
    return this.#task === undefined;
  }

  cancel(): void {
    this.#task = undefined;
  }

  fire(): void {
    const task = this.#task;
    this.#task = undefined;
    task?.();
  }
}

/** Compares instead of subtracting, because two timers may both be due at infinity. */
function byDueAndOrder(a: VirtualTimer, b: VirtualTimer): number {
  if (a.due === b.due) return a.order - b.order;
  return a.due < b.due ? -1 : 1;
}
