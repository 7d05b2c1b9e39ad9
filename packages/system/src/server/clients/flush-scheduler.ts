/**
 * Schedules socket writes for the end of the event loop turn. Many writes are spread over several
 * turns of a few milliseconds each.
 *
 * An event for 10,000 clients takes 10,000 system calls. In a single turn they would block the
 * process for a tenth of a second, including the heartbeats of its servers.
 */
import { macrotask, nextTick } from '@quorate/ports/internal';
import { Fifo } from '@quorate/protocol/internal';

/** The time budget for the writes of one turn, in milliseconds. */
export const FLUSH_MS_MAX = 5;

/** The number of flushes between two checks of the clock. */
const FLUSHES_PER_CHECK = 16;

export class FlushScheduler {
  readonly #flushes = new Fifo<() => void>();
  #isScheduled = false;

  /** Calls `flush` at the end of this turn or in a later one. */
  readonly schedule = (flush: () => void): void => {
    // nextTick runs after the current callback and before the event loop waits for I/O.
    if (!this.#isScheduled) nextTick(this.#runFlushes);
    this.#isScheduled = true;
    this.#flushes.push(flush);
  };

  readonly #runFlushes = (): void => {
    const end = performance.now() + FLUSH_MS_MAX;
    for (let count = 1; this.#flushes.length > 0; count++) {
      this.#flushes.shift()?.();
      if (count % FLUSHES_PER_CHECK === 0 && this.#flushes.length > 0 && performance.now() > end) {
        macrotask(this.#runFlushes);
        return;
      }
    }
    this.#isScheduled = false;
  };
}
