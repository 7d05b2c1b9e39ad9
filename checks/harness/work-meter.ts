/**
 * Counts the work between two turns of the event loop, so that a stall fails without a clock. A
 * turn is one timer or deferred task, with the callbacks of promises that follow it.
 */
import { LocalTimes } from '../../packages/service/src/cron/local-times.ts';

/** The rough cost of things, in microseconds: a scheduled time, another day, a call to a server. */
const TIME = 0.1;
const DAY = 30;
export const CALL = 50;

export const WORK_MAX = 10_000;

export class WorkMeter implements Disposable {
  readonly #after = LocalTimes.prototype.after;
  #work = 0;

  constructor() {
    const after = this.#after;
    const add = (work: number): void => this.add(work);
    let lastDay = 0;
    LocalTimes.prototype.after = function (ms) {
      const day = Math.floor(ms / 86_400_000);
      add(day === lastDay ? TIME : DAY);
      lastDay = day;
      return after.call(this, ms);
    };
  }

  add(work: number): void {
    this.#work += work;
  }

  /** Returns the work of the turn that has ended. */
  take(): number {
    const work = this.#work;
    this.#work = 0;
    return work;
  }

  [Symbol.dispose](): void {
    LocalTimes.prototype.after = this.#after;
  }
}
