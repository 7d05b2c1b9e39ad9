/** A queue whose items can be taken after a delay. */

import type { CallOptions, Client, Data } from '@quorate/client';
import { checkMs, checkOptions } from '@quorate/protocol/internal';
import type { QueueOptions } from './backlog.js';
import { TakingQueue } from './taking-queue.js';

/** Options of `DelayQueue.put`. */
export interface DelayOptions extends CallOptions {
  /** The time during which the item cannot be taken, in milliseconds; at most 2^40 (34 years). */
  readonly delayMs: number;
}

const DELAY_MS_MAX = 2 ** 40;

/**
 * A queue whose items can be taken once their time has come, the earliest one first.
 *
 * The client that puts an item computes that time by its wall clock, and the client that takes it
 * compares the time with its own. So the delay is off by the difference between these clocks.
 *
 * @example
 * const queue = new DelayQueue(client, '/queues/reminders');
 * await queue.put('call back', { delayMs: 60_000 });
 */
export class DelayQueue extends TakingQueue {
  readonly #client: Client;

  /**
   * @param path the directory of the queue. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: QueueOptions = {}) {
    super(client, path, { kind: 'DelayQueue', msUntilReady: ({ rank }) => Math.max(0, rank - client.clock.wallNow()) }, options);
    this.#client = client;
  }

  /**
   * Adds an item exactly once, even if the connection is lost.
   *
   * @throws TypeError if the delay is wrong.
   * @throws RecipeError FULL, any error of a create, or the signal's reason: nothing was added.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the item may have been added.
   */
  async put(data: Data, options: DelayOptions): Promise<void> {
    checkOptions('put', options, ['delayMs', 'signal']);
    const { delayMs, signal } = options ?? {};
    checkMs('delayMs', delayMs);
    if (delayMs > DELAY_MS_MAX) throw new TypeError(`delayMs must be at most 2^40, not ${delayMs}`);
    await this.backlog.put(data, Math.ceil(this.#client.clock.wallNow() + delayMs), { signal });
  }
}
