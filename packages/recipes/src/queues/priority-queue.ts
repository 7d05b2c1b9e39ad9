/** A queue whose items have priorities. */

import type { CallOptions, Client, Data } from '@quorate/client';
import { checkOptions, checkWhole } from '@quorate/protocol/internal';
import type { QueueOptions } from './backlog.js';
import { TakingQueue } from './taking-queue.js';

/** The greatest number of a priority. Its items are taken last. */
const PRIORITY_MAX = 999_999_999;

/** Options of `PriorityQueue.put`. */
export interface PriorityOptions extends CallOptions {
  /** A whole number from 0 to 999,999,999. The items with 0 are taken first. */
  readonly priority: number;
}

/**
 * A queue whose items are taken by priority, 0 before 1. Items of one priority are taken in the
 * order in which they were put.
 *
 * @example
 * const queue = new PriorityQueue(client, '/queues/repairs');
 * await queue.put('bridge 7', { priority: 0 });
 */
export class PriorityQueue extends TakingQueue {
  /**
   * @param path the directory of the queue. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: QueueOptions = {}) {
    super(client, path, { kind: 'PriorityQueue', msUntilReady: () => 0 }, options);
  }

  /**
   * Adds an item exactly once, even if the connection is lost.
   *
   * @throws TypeError if the priority is wrong.
   * @throws RecipeError FULL, any error of a create, or the signal's reason: nothing was added.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the item may have been added.
   */
  async put(data: Data, options: PriorityOptions): Promise<void> {
    checkOptions('put', options, ['priority', 'signal']);
    const { priority, signal } = options ?? {};
    checkWhole('priority', priority, 0, PRIORITY_MAX);
    await this.backlog.put(data, priority, { signal });
  }
}
