/** A queue: first in, first out. */

import type { CallOptions, Client, Data } from '@quorate/client';
import { checkOptions } from '@quorate/protocol/internal';
import type { QueueOptions } from './backlog.js';
import { TakingQueue } from './taking-queue.js';

/** Options of a `Queue`. */
export interface SharedQueueOptions extends QueueOptions {
  /**
   * True to give items the names of ZooKeeper's own recipe, so that other programs can take them:
   * Curator's `SimpleDistributedQueue` at the path `items` below this one. False if absent. Items
   * that such programs put are taken in any case.
   */
  readonly sharesItems?: boolean | undefined;
}

/**
 * A queue whose items are taken in the order in which they were put. If several clients take at the
 * same time, each gets one of the first items.
 *
 * @example
 * const queue = new Queue(client, '/queues/mail');
 * await queue.put('to: somebody');
 * const data = await queue.take({ timeoutMs: 5_000 });
 */
export class Queue extends TakingQueue {
  readonly #word: 'qn' | 'item';

  /**
   * @param path the directory of the queue. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, { sharesItems = false, ...options }: SharedQueueOptions = {}) {
    super(client, path, { kind: 'Queue', msUntilReady: () => 0 }, options);
    this.#word = sharesItems ? 'qn' : 'item';
  }

  /**
   * Adds an item exactly once, even if the connection is lost.
   *
   * @throws RecipeError FULL, any error of a create, or the signal's reason: nothing was added.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the item may have been added.
   */
  async put(data: Data, options?: CallOptions): Promise<void> {
    checkOptions('put', options, ['signal', 'retry', 'idempotent']);
    return this.backlog.put(data, undefined, options, this.#word);
  }
}
