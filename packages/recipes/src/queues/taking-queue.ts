/** The common part of the queues whose items are removed when they are taken. */
import type { CallOptions, Client } from '@quorate/client';
import type { WaitOptions } from '../parts/deadline.js';
import { Backlog, type QueueOptions } from './backlog.js';
import { Taking, type TakingRule } from './taking.js';

/**
 * A queue of which each item goes to one taker at most, and is removed at that moment. If a process
 * dies after taking an item, the item is lost; with an `AckQueue` it is not. One object serves any
 * number of callers.
 */
export abstract class TakingQueue implements AsyncDisposable {
  readonly path: string;
  /** @internal */
  protected readonly backlog: Backlog;
  readonly #taking: Taking;

  /** @internal */
  protected constructor(client: Client, path: string, rule: TakingRule, options: QueueOptions) {
    this.path = path;
    this.backlog = new Backlog(client, path, options);
    this.#taking = new Taking(client, this.backlog, rule);
  }

  /**
   * Waits for an item and takes it.
   *
   * If the time is over or the signal aborts while an item is being taken, the call takes it all
   * the same: otherwise the item would be lost without anybody knowing. That needs a connection, or
   * the end of the session.
   *
   * @throws RecipeError TIMEOUT, or the signal's reason: nothing was taken.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED, or RecipeError LOST: an item may have
   * been taken.
   */
  take(options?: WaitOptions): Promise<Uint8Array> {
    return this.backlog.take(this.#taking, options);
  }

  /**
   * Takes an item if there is one; otherwise returns undefined.
   *
   * @throws as `take`.
   */
  tryTake(options?: CallOptions): Promise<Uint8Array | undefined> {
    return this.backlog.tryTake(this.#taking, options);
  }

  /** Returns the number of items, including those that may not be taken yet. */
  size(options?: CallOptions): Promise<number> {
    return this.backlog.size(options);
  }

  /**
   * Removes the znodes that this object has left besides the items. The next call creates them
   * again.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.backlog.receipts.remove();
  }
}
