/** The lags of one value's copy, for which callbacks wait (freshness.ts). */
import type { Context } from './context.js';
import { quoted } from './names.js';

/**
 * The time for which an asynchronous schema can hold up callbacks, in milliseconds. Without a
 * limit, a schema that hangs, or that takes a lock, would stop all work of the instance.
 */
const SCHEMA_MS_MAX = 5_000;

export class ValueLag {
  readonly #context: Context;
  readonly #name: string;
  #lags: readonly number[] = [];
  /** The number of checks by the schema that have taken too long, and have not ended. */
  #overdue = 0;

  constructor(context: Context, name: string) {
    this.#context = context;
    this.#name = name;
  }

  /** Notes that the copy may lack a change. */
  begin(): void {
    if (this.#overdue === 0) this.#lags = [...this.#lags, this.#context.freshness.begin()];
  }

  /** Returns the function that ends the present lags, for the end of a read that begins now. */
  cover(): () => void {
    const covered = this.#lags;
    return () => {
      this.#lags = this.#lags.filter((lag) => !covered.includes(lag));
      this.#context.freshness.end(covered);
    };
  }

  /** Ends the lags of a copy that will not catch up soon. */
  abandon(): void {
    this.cover()();
  }

  /** Waits for a check by the schema, and lets callbacks go on if it takes too long. */
  async limit<T>(check: Promise<T>): Promise<T> {
    const { sessions, logger } = this.#context;
    let isOverdue = false;
    const timer = sessions.clock.setTimer(SCHEMA_MS_MAX, () => {
      const fact = `the schema of the value ${quoted(this.#name)} has taken over ${SCHEMA_MS_MAX} ms, so tasks begin although current may be old`;
      logger.warn({ value: this.#name }, `${fact}: make the schema quicker, or read the value by get()`);
      isOverdue = true;
      this.#overdue++;
      this.abandon();
    });
    timer.unref?.();
    try {
      return await check;
    } finally {
      timer.cancel();
      if (isOverdue) this.#overdue--;
    }
  }
}
