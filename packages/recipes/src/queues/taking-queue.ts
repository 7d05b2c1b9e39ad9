/** The common part of the queues whose items are removed when they are taken. */
import type { CallOptions, Client } from '@quorate/client';
import { CreateMode, validatePath } from '@quorate/protocol/internal';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import { catchUp } from '../parts/persevere.js';
import { Receipts } from '../parts/receipts.js';
import { Watchpost } from '../parts/watchpost.js';
import { Backlog, type QueueOptions } from './backlog.js';
import { Taking, type TakingRule } from './taking.js';
import { WaitingLine } from './waiting-line.js';

/**
 * A queue of which each item goes to one taker at most, and is removed at that moment. If a process
 * dies after taking an item, the item is lost; with an `AckQueue` it is not. One object serves any
 * number of callers.
 */
export abstract class TakingQueue implements AsyncDisposable {
  readonly path: string;
  /** @internal */
  protected readonly backlog: Backlog;
  readonly #client: Client;
  readonly #receipts: Receipts;
  readonly #taking: Taking;
  readonly #line: WaitingLine;

  /** @internal */
  protected constructor(client: Client, path: string, rule: TakingRule, options: QueueOptions) {
    validatePath(path);
    const znodes = { acl: options.acl };
    const watchpost = new Watchpost(client);
    this.path = path;
    this.#client = client;
    this.#receipts = new Receipts(client, path, CreateMode.CONTAINER, znodes);
    this.backlog = new Backlog(client, path, this.#receipts, watchpost, options);
    this.#taking = new Taking(client, this.backlog, this.#receipts, rule);
    this.#line = new WaitingLine(client, path, watchpost, znodes);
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
    return beforeDeadline(this.#client, `waiting for an item of ${this.path}`, options, (bounds) => this.#line.take(this.#taking, bounds));
  }

  /**
   * Takes an item if there is one; otherwise returns undefined.
   *
   * @throws as `take`.
   */
  async tryTake(options?: CallOptions): Promise<Uint8Array | undefined> {
    options?.signal?.throwIfAborted();
    const taken = await this.#taking.tryTake({ ...options });
    if (taken !== undefined) return taken;
    // A server that lags behind may not know yet what was put elsewhere.
    await catchUp(this.#client, this.path, options);
    return this.#taking.tryTake({ ...options });
  }

  /** Returns the number of items, including those that may not be taken yet. */
  async size(options?: CallOptions): Promise<number> {
    await catchUp(this.#client, this.path, options);
    return this.backlog.count(options);
  }

  /**
   * Removes the znodes that this object has left besides the items. The next call creates them
   * again.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#receipts.remove();
  }
}
