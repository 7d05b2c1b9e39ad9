/**
 * Decides whether a disk call may block the event loop. On a fast device, a turn of the loop costs
 * about as much as the call. On a slow device, blocking would delay reads and heartbeats for little
 * gain.
 */
import type { Clock } from '@quorate/ports';

/** The longest time that blocking calls may take on average, in milliseconds. */
const AVERAGE_MS_MAX = 1;

/** The most time that fast calls can save up for slow ones, in milliseconds. */
const CREDIT_MS_MAX = 50;

/** The pause after a call that exceeds the budget, as a multiple of that call's duration. */
const PAUSE_FACTOR = 100;

export class BlockingBudget {
  readonly #clock: Pick<Clock, 'now'>;
  #creditMs = CREDIT_MS_MAX;
  #pausedUntilMs = 0;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  get allows(): boolean {
    return this.#clock.now() >= this.#pausedUntilMs;
  }

  /** Makes `count` blocking calls and charges their duration. Returns their error, or null. */
  spend(call: () => void, count = 1): Error | null {
    const startMs = this.#clock.now();
    try {
      call();
    } catch (error) {
      return error as Error;
    }
    const endMs = this.#clock.now();
    const tookMs = endMs - startMs;
    const creditMs = this.#creditMs + count * AVERAGE_MS_MAX - tookMs;
    if (creditMs < 0) this.#pausedUntilMs = endMs + PAUSE_FACTOR * tookMs;
    this.#creditMs = Math.max(0, Math.min(CREDIT_MS_MAX, creditMs));
    return null;
  }
}
