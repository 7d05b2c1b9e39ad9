/**
 * Schedules socket writes for the end of the event loop turn. Many writes are spread over several
 * turns of a few milliseconds each.
 *
 * An event for 10,000 clients takes 10,000 system calls. In a single turn they would block the
 * process for a tenth of a second, including the heartbeats of its servers.
 */
import { macrotask, nextTick } from '@quorate/ports/internal';

/** The time budget for the writes of one turn, in milliseconds. */
export const FLUSH_MS_MAX = 5;

/** The number of flushes between two checks of the clock. */
const FLUSHES_PER_CHECK = 16;

export class FlushScheduler {
  /** The queue of flushes. Those before `#next` have already run. */
  #flushes: (() => void)[] = [];
  #next = 0;

  /** Calls `flush` at the end of this turn or in a later one. */
  readonly schedule = (flush: () => void): void => {
    // nextTick runs after the current callback and before the event loop waits for I/O.
    if (this.#flushes.length === 0) nextTick(this.#runFlushes);
    this.#flushes.push(flush);
  };

  readonly #runFlushes = (): void => {
    const end = performance.now() + FLUSH_MS_MAX;
    while (this.#next < this.#flushes.length) {
      (this.#flushes[this.#next++] as () => void)();
      if (this.#next % FLUSHES_PER_CHECK === 0 && this.#next < this.#flushes.length && performance.now() > end) {
        macrotask(this.#runFlushes);
        return;
      }
    }
    this.#flushes = [];
    this.#next = 0;
  };
}
