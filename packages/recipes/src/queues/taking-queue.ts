/** The common part of the queues whose items are removed when they are taken. */
import { type CallOptions, type Client, firstOf, isMultiError, pause, throwIfAborted } from '@quorate/client/internal';
import { briefly } from '../parts/clean-up.js';
import type { WaitOptions } from '../parts/deadline.js';
import { persevere } from '../parts/persevere.js';
import { znodeAt } from '../parts/znodes.js';
import { Backlog, type Item, type QueueOptions, type Source } from './backlog.js';
import { type Shortlist, shortlistOf } from './shortlist.js';

/**
 * The longest wait without a look at the wall clock, in milliseconds. Somebody may set that clock
 * forward.
 */
const LOOK_MS_MAX = 10_000;

/** The rule that says which items may be taken. */
interface TakingRule {
  readonly kind: 'Queue' | 'PriorityQueue' | 'DelayQueue';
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
    this.#shortlist = shortlistOf(client, {
      kind: rule.kind,
      backlog: this.backlog,
      isRanked: rule.kind !== 'Queue',
      isReady: (item) => rule.msUntilReady(item) === 0,
      isFree: (item) => this.backlog.has(item),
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
  async [Symbol.asyncDispose](): Promise<void> {
    const { arrivals } = this.#shortlist;
    await Promise.all([this.backlog.receipts.remove(), arrivals && briefly(this.#client, arrivals.stop())]);
  }

  #tryTake(options: CallOptions): Promise<Uint8Array | undefined> {
    const takeItem = async (item: Item): Promise<Uint8Array | undefined> => {
      const found = await znodeAt(this.#client, item.path, options);
      throwIfAborted(options.signal);
      if (found === undefined || this.#shortlist.dropIfOutdated(found.stat)) return undefined;
      return (await this.#removeItem(item)) ? found.data : undefined;
    };
    return this.#shortlist.take((item) => persevere(this.#client, () => takeItem(item), options), options);
  }

  async #untilWork(options: CallOptions): Promise<void> {
    const { arrivals, first } = this.#shortlist;
    if (arrivals?.isWatching === true && first !== undefined)
      return this.#untilReady(first, (bounds) => arrivals.untilNext(bounds), options);
    const listing = await this.backlog.list(options);
    return this.#untilReady(listing.items[0], (bounds) => this.backlog.untilChanged(listing, bounds), options);
  }

  /** Waits until the time of the first item has come, or until the items have changed. */
  async #untilReady(first: Item | undefined, untilChanged: (options: CallOptions) => Promise<void>, options: CallOptions): Promise<void> {
    if (first === undefined) return untilChanged(options);
    const ms = Math.min(this.#rule.msUntilReady(first), LOOK_MS_MAX);
    if (ms > 0) await firstOf(options, [untilChanged, (bounds) => pause(this.#client.clock, ms, bounds)]);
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
