/**
 * Keeps a listing of a queue with ranks complete. There, a new item may come before all others.
 *
 * The Stat of the directory tells how many children were ever created, and so whether the listing
 * lacks one. A long queue is also watched, so that a put does not cost a new listing. Nothing
 * relies on that watch: if an event is missing, the Stat shows it.
 */
import { type CallOptions, type Client, isTransient, type PersistentWatch, type WatchEvent, waitFor } from '@quorate/client/internal';
import { baseNameOf, parentOf, type Stat } from '@quorate/protocol';
import type { Backlog, Item } from './backlog.js';

/** The number of items from which a queue is watched. */
export const WATCHED_MIN = 1_000;

/** The counter of a directory has 31 bits. An Apache server does not count beyond this number. */
const COUNTER_MAX = 2 ** 31 - 1;

/** The listing that is kept complete. */
interface Keeper {
  insert(item: Item): void;
  remove(item: Item): void;
}

export class Arrivals {
  readonly #client: Client;
  readonly #backlog: Backlog;
  readonly #keeper: Keeper;
  readonly #waiting = new Set<() => void>();
  /** The directory, and the number of the first item that the keeper does not know. */
  #known: { readonly czxid: Stat['czxid']; next: number } | undefined;
  #watch: PersistentWatch | undefined;
  /** True if the servers have refused a watch. */
  #isRefused = false;
  /** The items that have arrived while a listing is under way. */
  #early: Item[] | undefined;
  /** The number of events after which a watch that no taker uses has cost more than a listing. */
  #eventsLeft = 0;

  constructor(client: Client, backlog: Backlog, keeper: Keeper) {
    this.#client = client;
    this.#backlog = backlog;
    this.#keeper = keeper;
  }

  get isWatching(): boolean {
    return this.#watch !== undefined;
  }

  /** Notes that a taker has read this Stat of the directory. */
  noteUse(stat: Stat | undefined): void {
    this.#eventsLeft = Math.max(WATCHED_MIN, stat?.numChildren ?? 0);
  }

  /** Returns true if the keeper has got all items that were put before a Stat was read. */
  covers(stat: Stat | undefined): boolean {
    if (stat === undefined || this.#known?.czxid !== stat.czxid) return false;
    const next = nextNumberOf(stat);
    // The shift turns the difference of two counters into a signed number.
    return next !== COUNTER_MAX && (this.#known.next - next) << 1 >= 0;
  }

  /**
   * Begins anew with a listing.
   *
   * @param size the number of items that the listing is expected to have.
   * @param list gives a listing to the keeper, and returns its Stat.
   */
  async restart(size: number, list: () => Promise<Stat | undefined>): Promise<void> {
    this.#known = undefined;
    if (size < WATCHED_MIN) void this.stop();
    else this.#watch ??= await this.#addWatch();
    const early: Item[] = [];
    this.#early = early;
    try {
      const stat = await list();
      this.#known = stat && { czxid: stat.czxid, next: nextNumberOf(stat) };
      for (const item of early) this.#add(item);
    } finally {
      this.#early = undefined;
    }
  }

  /** Resolves when an item may have arrived, or the watch has ended. */
  untilNext({ signal }: CallOptions): Promise<void> {
    return waitFor<void>(signal, (resolve) => {
      const ignoreStates = this.#client.onState(() => resolve());
      this.#waiting.add(resolve);
      return () => {
        ignoreStates();
        this.#waiting.delete(resolve);
      };
    });
  }

  /** Removes the watch. Never rejects. */
  async stop(): Promise<void> {
    const watch = this.#watch;
    this.#watch = undefined;
    this.wake();
    await watch?.remove();
  }

  async #addWatch(): Promise<PersistentWatch | undefined> {
    if (this.#isRefused) return undefined;
    try {
      return await this.#client.addWatch(this.#backlog.directory, { recursive: true, retry: false, watch: (event) => this.#on(event) });
    } catch (error) {
      this.#isRefused = !isTransient(error);
      return undefined;
    }
  }

  #on({ type, path }: WatchEvent): void {
    if (type === 'PERSISTENT_WATCH_REMOVED' || --this.#eventsLeft < 0) return void this.stop();
    const item = path !== '/' && parentOf(path) === this.#backlog.directory ? this.#backlog.parseItem(baseNameOf(path)) : undefined;
    if (item !== undefined && type === 'NODE_DELETED') return this.#keeper.remove(item);
    if (item !== undefined && type === 'NODE_CREATED') {
      if (this.#early === undefined) this.#add(item);
      else this.#early.push(item);
    }
    this.wake();
  }

  #add(item: Item): void {
    if (!this.isWatching || this.#known?.next !== (item.number & COUNTER_MAX)) return;
    this.#known.next = (item.number + 1) & COUNTER_MAX;
    this.#keeper.insert(item);
  }

  /** Lets the takers that wait look again. */
  wake(): void {
    for (const resolve of this.#waiting) resolve();
  }
}

/** Returns the number of creates in a directory. Its cversion counts creates and deletions. */
function nextNumberOf({ cversion, numChildren }: Stat): number {
  return (cversion + numChildren) >>> 1;
}
