/** The common part of the queues whose items are removed when they are taken. */
import { type CallOptions, type Client, firstOf, isMultiError, pause, throwIfAborted } from '@quorate/client/internal';
import type { WaitOptions } from '../parts/deadline.js';
import { persevere } from '../parts/persevere.js';
import { znodeAt } from '../parts/znodes.js';
import { Backlog, type Item, type QueueOptions, type Source } from './backlog.js';
import { Shortlist } from './shortlist.js';

/**
 * The longest wait without a look at the wall clock, in milliseconds. Somebody may set that clock
 * forward.
 */
const LOOK_MS_MAX = 10_000;

/** The rule that says which items may be taken. */
interface TakingRule {
  /** True if an item that is put later may have to be taken earlier. */
  readonly ranked: boolean;
  /** Returns the time until an item may be taken, in milliseconds; 0 if it may be taken now. */
  msUntilReady(item: Item): number;
}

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
  readonly #rule: TakingRule;
  readonly #shortlist: Shortlist;
  readonly #source: Source<Uint8Array> = { tryTake: (bounds) => this.#tryTake(bounds), untilWork: (bounds) => this.#untilWork(bounds) };

  /** @internal */
  protected constructor(client: Client, path: string, rule: TakingRule, options: QueueOptions) {
    this.path = path;
    this.backlog = new Backlog(client, path, options);
    this.#client = client;
    this.#rule = rule;
    this.#shortlist = new Shortlist(client, {
      isLasting: !rule.ranked,
      list: (bounds) => this.#listReady(bounds),
      isFree: (item, bounds) => this.backlog.has(item, bounds),
    });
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
    return this.backlog.take(this.#source, options);
  }

  /**
   * Takes an item if there is one; otherwise returns undefined.
   *
   * @throws as `take`.
   */
  tryTake(options?: CallOptions): Promise<Uint8Array | undefined> {
    return this.backlog.tryTake(this.#source, options);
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

  #tryTake(options: CallOptions): Promise<Uint8Array | undefined> {
    const takeItem = async (item: Item): Promise<Uint8Array | undefined> => {
      const data = (await znodeAt(this.#client, item.path, options))?.data;
      throwIfAborted(options.signal);
      return data !== undefined && (await this.#removeItem(item)) ? data : undefined;
    };
    return this.#shortlist.take((item) => persevere(this.#client, () => takeItem(item), options), options);
  }

  async #untilWork(options: CallOptions): Promise<void> {
    const listing = await this.backlog.list(options);
    const ms = listing.items.reduce((least, item) => Math.min(least, this.#rule.msUntilReady(item)), Number.POSITIVE_INFINITY);
    if (ms === 0) return;
    const tasks = [(bounds: CallOptions) => this.backlog.untilChanged(listing, bounds)];
    if (ms < Number.POSITIVE_INFINITY) tasks.push((bounds) => pause(this.#client.clock, Math.min(ms, LOOK_MS_MAX), bounds));
    await firstOf(options, tasks);
  }

  async #listReady(options: CallOptions): Promise<Item[]> {
    const { items } = await this.backlog.list(options);
    return items.filter((item) => this.#rule.msUntilReady(item) === 0);
  }

  /**
   * Removes the item that was just read. Returns false if another taker was faster.
   *
   * @throws ZooKeeperError CONNECTION_LOSS if the item must be read again.
   */
  async #removeItem({ path }: Item): Promise<boolean> {
    try {
      await this.backlog.receipts.commit([{ op: 'delete', path }], this.#client.connectionSignal);
      return true;
    } catch (error) {
      if (isMultiError(error) && error.code === 'NO_NODE') return false;
      throw error;
    }
  }
}
