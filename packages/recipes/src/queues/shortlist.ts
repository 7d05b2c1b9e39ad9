/** The choice of the item that a taker of a queue tries to get. */
import { type CallOptions, type Client, unlessAborted } from '@quorate/client/internal';
import { randomBelow } from '@quorate/ports';
import type { Item } from './backlog.js';

/** The number of items of one listing that are tried before the queue is listed again. */
const TRIED_MAX = 100;

/** The number of items checked in one batch after another client took the chosen item. */
const LOOKED_AT = 16;

/** The number of races that a call may lose before it assumes that there is contention. */
const LOSSES_BY_CHANCE = 2;

/** The queue from which the items come. */
interface ItemSource {
  /** Returns all items that can be taken now, in queue order. */
  list(options: CallOptions): Promise<Item[]>;
  /** Returns true if an item can still be taken, as far as the server knows. */
  isFree(item: Item, options: CallOptions): Promise<boolean>;
  /**
   * True if items that are put later come after all present ones. Otherwise the items are listed
   * for every take.
   */
  readonly isLasting: boolean;
}

/**
 * The candidate items from the last listing.
 *
 * A lone consumer gets the first remaining item, even if others consumed before it. Its first
 * failed attempts may be due to a stale listing or a lagging server, and each refusal brings that
 * server up to date. Only after repeated failures does it choose among more items, so that many
 * consumers do not all compete for one.
 */
export class Shortlist {
  readonly #client: Client;
  readonly #source: ItemSource;
  /** The items in queue order. An item that is tried is removed. */
  #items: Item[] = [];
  /** The signal of the connection of the listing. On the next, earlier items may exist again. */
  #connection: AbortSignal | undefined;
  /** The names of the items that calls of this object are trying to get. */
  readonly #tried = new Set<string>();
  /** The listing that is under way. It resolves to the number of items that it has found. */
  #listing: Promise<number> | undefined;

  constructor(client: Client, source: ItemSource) {
    this.#client = client;
    this.#source = source;
  }

  /**
   * Tries items until it gets one; returns undefined if there is none. Calls at the same time get
   * their items in the order of the calls.
   *
   * @param attempt tries to get an item. It returns undefined if another client has the item.
   */
  async take<T>(attempt: (item: Item) => Promise<T | undefined>, options: CallOptions): Promise<T | undefined> {
    for (let losses = 0; ; losses++) {
      if (this.#connection?.aborted === true) this.#items = [];
      if (!this.#source.isLasting) this.#setItems(await this.#source.list(options));
      // A listing that is under way may lack an item that was put before this call. And other calls
      // may take all items of a listing. Only a new listing without items shows that there is none.
      for (let isNew = this.#listing === undefined; this.#source.isLasting && this.#items.length === 0; isNew = true)
        if ((await unlessAborted(this.#list(), options)) === 0 && isNew) break;
      const spread = Math.min(this.#items.length, losses <= LOSSES_BY_CHANCE ? 1 : 4 * (losses - LOSSES_BY_CHANCE));
      if (spread === 0) return undefined;
      const [item] = this.#items.splice(randomBelow(this.#client.random, spread), 1) as [Item];
      this.#tried.add(item.name);
      try {
        const got = await attempt(item);
        if (got !== undefined) return got;
      } catch (error) {
        // The item may still be there, before those that are left here.
        this.#items = [];
        throw error;
      } finally {
        this.#tried.delete(item.name);
      }
      await this.#dropLost(options);
    }
  }

  /** Lists the items, once for all calls that wait for the list. */
  #list(): Promise<number> {
    this.#listing ??= this.#source
      .list({})
      .then((items) => this.#setItems(items))
      .finally(() => {
        this.#listing = undefined;
      });
    return this.#listing;
  }

  /** Returns the number of candidates. */
  #setItems(items: readonly Item[]): number {
    this.#connection = this.#client.connectionSignal;
    this.#items = items.filter(({ name }) => !this.#tried.has(name)).slice(0, TRIED_MAX);
    return this.#items.length;
  }

  /** Drops the items that others have taken, up to the first one that is left. */
  async #dropLost(options: CallOptions): Promise<void> {
    while (this.#source.isLasting && this.#items.length > 0) {
      const first = this.#items.slice(0, LOOKED_AT);
      const free = await Promise.all(first.map((item) => this.#source.isFree(item, options)));
      const lost = new Set(first.filter((_, index) => free[index] === false));
      this.#items = this.#items.filter((item) => !lost.has(item));
      if (lost.size < first.length) return;
    }
  }
}
