/** The choice of the item that a taker of a queue tries to get. */
import { type CallOptions, type Client, unlessAborted } from '@quorate/client/internal';
import { randomBelow } from '@quorate/ports';
import { NO_ZXID, type Stat, type Zxid } from '@quorate/protocol';
import { countWhile } from '../parts/sorted.js';
import { NAMES_PER_REQUEST, statOf } from '../parts/znodes.js';
import { Arrivals } from './arrivals.js';
import { type Backlog, compareItems, type Item } from './backlog.js';

/** The number of attempts after which items that were given back are noticed. */
const UNNOTICED_MAX = 100;

/** The number of items checked first after another client took the chosen item. It then doubles. */
const LOOKED_AT = 16;

/** The number of races that a call may lose before it assumes that there is contention. */
const LOSSES_BY_CHANCE = 2;

/** The number of its newest shortlists that a client keeps for further objects of their queues. */
const SHARED_MAX = 64;

/** The number of items that the listings of a client may have besides its newest one. */
const KEPT_MAX = 100_000;

/** The number of items that stay of a listing beyond that limit. */
const FRONT_MAX = 100;

/** The queue from which the items come. */
interface ItemSource {
  /** The kind of the queue. Sources of one kind and directory must behave alike. */
  readonly kind: string;
  readonly backlog: Backlog;
  /** True if an item that is put later may have to be taken earlier. */
  readonly isRanked: boolean;
  /** Returns true if the time of an item has come. Then that of all earlier items has. */
  isReady(item: Item): boolean;
  /** Returns true if an item can still be taken, as far as the server knows. */
  isFree(item: Item): Promise<boolean>;
  /** Returns the names of the items that consumers have; absent if they cannot give them back. */
  readonly listClaims?: () => Promise<ReadonlySet<string>>;
}

const shortlistsByClient = new WeakMap<Client, Map<string, Shortlist>>();

/** The shortlists with more than a front, and the sizes of their listings, the oldest first. */
const longByClient = new WeakMap<Client, Map<Shortlist, number>>();

/** Returns the shortlist that all objects of one client use for a queue. */
export function shortlistOf(client: Client, source: ItemSource): Shortlist {
  const shortlists = shortlistsByClient.get(client) ?? new Map<string, Shortlist>();
  shortlistsByClient.set(client, shortlists);
  const key = `${source.kind} ${source.backlog.directory}`;
  const shortlist = shortlists.get(key) ?? new Shortlist(client, source);
  shortlists.delete(key);
  shortlists.set(key, shortlist);
  if (shortlists.size > SHARED_MAX) shortlists.delete(shortlists.keys().next().value as string);
  return shortlist;
}

/**
 * The candidate items from the last listing. A listing is used up before the next one, so that the
 * cost of a take does not grow with the queue.
 *
 * A lone consumer gets the first remaining item, even if others consumed before it. Its first
 * failed attempts may be due to a stale listing or a lagging server, and each refusal brings that
 * server up to date. Only after repeated failures does it choose among more items, so that many
 * consumers do not all compete for one.
 */
export class Shortlist {
  /** Undefined if the queue has no ranks. */
  readonly arrivals: Arrivals | undefined;
  readonly #client: Client;
  readonly #source: ItemSource;
  /** The items, the first of the queue last. An item that is tried is removed. */
  #items: Item[] = [];
  /** The signal of the connection of the listing. On the next, earlier items may exist again. */
  #connection: AbortSignal | undefined;
  #pzxid: Zxid = NO_ZXID;
  /** The names of the items that calls are trying to get. */
  readonly #tried = new Set<string>();
  /** The items that were passed and may be given back, by their names. */
  readonly #passed = new Map<string, Item>();
  /** The number of attempts since the last look at the claims. */
  #attempts = 0;
  /** The look at the claims that is under way. All calls wait for it, and so keep their order. */
  #noticing: Promise<void> | undefined;
  /** The search for lost items that is under way. All calls that have lost one share it. */
  #dropping: Promise<void> | undefined;
  /** The listing that is under way. It resolves to the number of items that it has found. */
  #listing: Promise<number> | undefined;

  constructor(client: Client, source: ItemSource) {
    this.#client = client;
    this.#source = source;
    const keeper = { insert: (item: Item) => this.#insert(item), remove: (item: Item) => this.#remove(item) };
    this.arrivals = source.isRanked ? new Arrivals(client, source.backlog, keeper) : undefined;
  }

  get first(): Item | undefined {
    return this.#items.at(-1);
  }

  /**
   * Tries items until it gets one; returns undefined if there is none. Calls at the same time get
   * their items in the order of the calls.
   *
   * @param attempt tries to get an item. It returns undefined if another client has the item.
   */
  async take<T>(attempt: (item: Item) => Promise<T | undefined>, options: CallOptions): Promise<T | undefined> {
    const { arrivals } = this;
    for (let losses = 0; ; losses++) {
      if (this.#attempts >= UNNOTICED_MAX) this.#noticing ??= this.#noticeReturns().finally(() => (this.#noticing = undefined));
      if (this.#noticing !== undefined) await unlessAborted(this.#noticing, options);
      const stat = arrivals && (await statOf(this.#client, this.#source.backlog.directory, options));
      arrivals?.noteUse(stat);
      if (this.#connection?.aborted === true) this.#items = [];
      // A listing that is under way may lack an item that was put before this call. And other calls
      // may take all items of a listing. Only a new listing without items shows that there is none.
      let lacksPuts = arrivals?.covers(stat) === false;
      for (let isNew = this.#listing === undefined; lacksPuts || this.#items.length === 0; isNew = true) {
        if ((await unlessAborted(this.#list(stat), options)) === 0 && isNew) break;
        lacksPuts = !isNew && arrivals?.covers(stat) === false;
      }
      const item = this.#choose(losses <= LOSSES_BY_CHANCE ? 1 : 4 * (losses - LOSSES_BY_CHANCE));
      if (item === undefined) return undefined;
      const got = await this.#try(item, attempt);
      if (got !== undefined) return got;
      this.#dropping ??= this.#dropLost().finally(() => (this.#dropping = undefined));
      await unlessAborted(this.#dropping, options);
    }
  }

  /**
   * Returns true if the item with this Stat is not the one that was listed, and drops the listing.
   * Somebody has then deleted the directory, and the names have begun anew.
   */
  dropIfOutdated({ czxid }: Stat): boolean {
    const isOutdated = this.arrivals === undefined && czxid > this.#pzxid;
    if (isOutdated) this.#items = [];
    return isOutdated;
  }

  /** Removes one of the first items that are ready, and returns it. */
  #choose(spreadMax: number): Item | undefined {
    const spread = this.#items.slice(-spreadMax).filter(this.#source.isReady).length;
    return spread === 0 ? undefined : this.#items.splice(-1 - randomBelow(this.#client.random, spread), 1)[0];
  }

  async #try<T>(item: Item, attempt: (item: Item) => Promise<T | undefined>): Promise<T | undefined> {
    this.#tried.add(item.name);
    try {
      const got = await attempt(item);
      this.#pass(item);
      if (this.#source.listClaims !== undefined) this.#attempts++;
      return got;
    } catch (error) {
      // The item may still be there.
      this.#insert(item);
      this.arrivals?.wake();
      throw error;
    } finally {
      this.#tried.delete(item.name);
    }
  }

  /** Lists the items, once for all calls that wait for the list. */
  #list(before: Stat | undefined): Promise<number> {
    const list = async (): Promise<number> => {
      this.#items = [];
      await (this.arrivals?.restart(before?.numChildren ?? 0, () => this.#read()) ?? this.#read());
      return this.#items.length;
    };
    this.#listing ??= list().finally(() => {
      this.#listing = undefined;
    });
    return this.#listing;
  }

  /** Replaces the items, and returns the Stat of their directory. */
  async #read(): Promise<Stat | undefined> {
    const { backlog, listClaims } = this.#source;
    // The claims must be read before the items. In the other order, an item that is acknowledged
    // between the two reads would look free.
    const claimed = listClaims && (await listClaims());
    const { items, pzxid, stat } = await backlog.list({});
    this.#connection = this.#client.connectionSignal;
    this.#pzxid = pzxid;
    this.#attempts = 0;
    this.#passed.clear();
    this.#items = [];
    for (const item of items.toReversed()) {
      if (claimed?.has(item.name) === true) this.#pass(item);
      else if (!this.#tried.has(item.name)) this.#items.push(item);
    }
    this.#makeRoom(stat?.numChildren ?? 0);
    return stat;
  }

  /** Counts a new listing, and cuts the oldest ones of the client if they have too many items. */
  #makeRoom(size: number): void {
    const long = longByClient.get(this.#client) ?? new Map<Shortlist, number>();
    longByClient.set(this.#client, long);
    long.delete(this);
    if (size <= FRONT_MAX) return;
    let kept = [...long.values()].reduce((sum, items) => sum + items, 0);
    for (const [oldest, items] of long) {
      if (kept <= KEPT_MAX) break;
      kept -= items;
      long.delete(oldest);
      oldest.#items = oldest.#items.slice(-FRONT_MAX);
      oldest.#passed.clear();
      // The watch would add items behind the front, and keeps an unused shortlist alive.
      void oldest.arrivals?.stop();
    }
    long.set(this, size);
  }

  /** Drops the items that others have taken, up to the first one that is left. */
  async #dropLost(): Promise<void> {
    for (let requests = LOOKED_AT; !this.#dropIfCheaper(2 * requests - LOOKED_AT); requests *= 2) {
      const first = this.#items.slice(-requests);
      const free = await Promise.all(first.map((item) => this.#source.isFree(item)));
      for (const item of first.filter((_, index) => free[index] === false)) {
        this.#remove(item);
        this.#pass(item);
      }
      if (free.includes(true)) return;
    }
  }

  /** Takes in the passed items that have no claim any more, and still exist. */
  async #noticeReturns(): Promise<void> {
    this.#attempts = 0;
    if (this.#dropIfCheaper(UNNOTICED_MAX)) return;
    const passed = [...this.#passed.values()];
    const claimed = await this.#source.listClaims?.();
    const unclaimed = passed.filter(({ name }) => claimed?.has(name) !== true);
    if (this.#dropIfCheaper(unclaimed.length)) return;
    const exist = await Promise.all(unclaimed.map((item) => this.#source.backlog.has(item)));
    for (const [index, item] of unclaimed.entries()) {
      if (this.#passed.delete(item.name) && exist[index] === true) this.#insert(item);
    }
  }

  /** Drops all items and returns true, if a new listing costs less than these requests. */
  #dropIfCheaper(requests: number): boolean {
    if (requests * NAMES_PER_REQUEST > this.#items.length) this.#items = [];
    return this.#items.length === 0;
  }

  #pass(item: Item): void {
    if (this.#source.listClaims !== undefined) this.#passed.set(item.name, item);
  }

  /** Adds an item, unless there are none. Then the next take lists them all anyway. */
  #insert(item: Item): void {
    if (this.#items.length === 0) return;
    const index = this.#indexOf(item);
    if (this.#items[index]?.name !== item.name) this.#items.splice(index, 0, item);
  }

  #remove(item: Item): void {
    const index = this.#indexOf(item);
    if (this.#items[index]?.name === item.name) this.#items.splice(index, 1);
  }

  #indexOf(item: Item): number {
    return countWhile(this.#items, (other) => compareItems(other, item) > 0);
  }
}
