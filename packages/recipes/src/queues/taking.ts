/** Removal of items from a queue, such that each item goes to one taker. */
import { type CallOptions, type Client, firstOf, MultiError, pause } from '@quorate/client/internal';
import { persevere } from '../parts/persevere.js';
import { znodeAt } from '../parts/znodes.js';
import type { Backlog, Item } from './backlog.js';
import { Shortlist } from './shortlist.js';
import type { Source } from './waiting-line.js';

/**
 * The longest wait without a look at the wall clock, in milliseconds. Somebody may set that clock
 * forward.
 */
const LOOK_MS_MAX = 10_000;

/** The rule that says which items may be taken. */
export interface TakingRule {
  /** True if an item that is put later may have to be taken earlier. */
  readonly ranked: boolean;
  /** Returns the time until an item may be taken, in milliseconds; 0 if it may be taken now. */
  msUntilReady(item: Item): number;
}

export class Taking implements Source<Uint8Array> {
  readonly #client: Client;
  readonly #backlog: Backlog;
  readonly #rule: TakingRule;
  readonly #shortlist: Shortlist;

  constructor(client: Client, backlog: Backlog, rule: TakingRule) {
    this.#client = client;
    this.#backlog = backlog;
    this.#rule = rule;
    this.#shortlist = new Shortlist(client, {
      isLasting: !rule.ranked,
      list: (bounds) => this.#listReady(bounds),
      isFree: (item, bounds) => backlog.has(item, bounds),
    });
  }

  tryTake(options: CallOptions): Promise<Uint8Array | undefined> {
    const takeItem = async (item: Item): Promise<Uint8Array | undefined> => {
      const data = (await znodeAt(this.#client, item.path, options))?.data;
      options.signal?.throwIfAborted();
      return data !== undefined && (await this.#removeItem(item)) ? data : undefined;
    };
    return this.#shortlist.take((item) => persevere(this.#client, () => takeItem(item), options), options);
  }

  async untilWork(options: CallOptions): Promise<void> {
    const listing = await this.#backlog.list(options);
    const ms = listing.items.reduce((least, item) => Math.min(least, this.#rule.msUntilReady(item)), Number.POSITIVE_INFINITY);
    if (ms === 0) return;
    const tasks = [(bounds: CallOptions) => this.#backlog.untilChanged(listing, bounds)];
    if (ms < Number.POSITIVE_INFINITY) tasks.push((bounds) => pause(this.#client.clock, Math.min(ms, LOOK_MS_MAX), bounds));
    await firstOf(options, tasks);
  }

  async #listReady(options: CallOptions): Promise<Item[]> {
    const { items } = await this.#backlog.list(options);
    return items.filter((item) => this.#rule.msUntilReady(item) === 0);
  }

  /**
   * Removes the item that was just read. Returns false if another taker was faster.
   *
   * @throws ZooKeeperError CONNECTION_LOSS if the item must be read again.
   */
  async #removeItem({ path }: Item): Promise<boolean> {
    try {
      await this.#backlog.receipts.commit([{ op: 'delete', path }], this.#client.connectionSignal);
      return true;
    } catch (error) {
      if (error instanceof MultiError && error.code === 'NO_NODE') return false;
      throw error;
    }
  }
}
