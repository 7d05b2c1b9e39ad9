/**
 * Keeps the puts of one client within the limit of a queue.
 *
 * A count of the items may lack the puts that were under way when it was asked for, and those that
 * have begun since. So a put begins only if these leave room for it. Otherwise it waits for them
 * and counts again. It is refused only if a count has shown that the queue is full.
 */
import { type CallOptions, throwIfAborted, unlessAborted } from '@quorate/client/internal';

/**
 * The number of clients that can fill a queue at the same time, and exceed its limit by about one
 * item each. A client uses that part of the free room before it counts again.
 */
const SHARES = 16;

export class Room {
  readonly #count: (options: CallOptions | undefined) => Promise<number>;
  #begun = 0;
  #ended = 0;
  /** The last count, and the number of puts that had ended when it was asked for. */
  #known = { items: 0, ended: 0 };
  /** Resolves when all earlier calls have begun their put, or have failed. */
  #earlier: Promise<unknown> = Promise.resolve();
  /** Wakes the first call that waits. */
  #onEnded = (): void => {};

  /** @param count returns the number of items. */
  constructor(count: (options: CallOptions | undefined) => Promise<number>) {
    this.#count = count;
  }

  /** Runs a put if it fits, and otherwise returns false. Puts begin in the order of the calls. */
  async fill(itemsMax: number, put: () => Promise<void>, options: CallOptions | undefined): Promise<boolean> {
    await this.#recount(options);
    const earlier = this.#earlier;
    const admission = unlessAborted(earlier, options).then(() => this.#admit(itemsMax, options));
    this.#earlier = admission.catch(() => earlier);
    if (!(await admission)) return false;
    try {
      await put();
      return true;
    } finally {
      this.#ended++;
      this.#onEnded();
    }
  }

  async #admit(itemsMax: number, options: CallOptions | undefined): Promise<boolean> {
    for (;;) {
      throwIfAborted(options?.signal);
      const { items, ended } = this.#known;
      if (items >= itemsMax) return false;
      if (this.#begun - ended < (itemsMax - items) / SHARES) break;
      if (this.#ended === ended) await unlessAborted(new Promise<void>((resolve) => (this.#onEnded = resolve)), options);
      await this.#recount(options);
    }
    this.#begun++;
    return true;
  }

  async #recount(options: CallOptions | undefined): Promise<void> {
    const ended = this.#ended;
    this.#known = { items: await this.#count(options), ended };
  }
}
