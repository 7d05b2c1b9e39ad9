/**
 * A copy of a subtree that follows its changes (Apache Curator: class `CuratorCache`).
 *
 * One recursive watch tells which znode has changed, and a read shows its present state. After a
 * reconnection during which events may have been missed, the cache compares the subtree with its
 * copy, znode by znode. Invariants:
 * - A path has one read at a time, so the last answer is the present state, even if its zxids are
 *   lower because the servers have gone back.
 * - The cache removes a znode only after a read that did not find it, or was not allowed.
 * - The cache reads a path again if an event for it came after the last read was sent.
 * - The changes that a loop gets, applied in order to the copy at the beginning of the loop, give
 *   the current copy.
 */
import { bindContext, logTo } from '@quorate/ports/internal';
import { baseNameOf, checkWhole, isZooKeeperError, joinPath, parentOf, type Stat, TextMap, TextSet } from '@quorate/protocol/internal';
import { type CallOptions, checkPath, signalOf, takes } from '../calls/arguments.js';
import type { ZnodeData } from '../calls/readable.js';
import { WHILE_IT_LIVES } from '../calls/retries.js';
import type { WatchEvent } from '../calls/watcher.js';
import type { Client } from '../client.js';
import { isFinal } from '../connection/client-state.js';
import type { PersistentWatch } from '../persistent-watches/persistent-watch.js';
import { waitFor } from '../waiting/aborts.js';
import { EVENTS_KEPT_MAX, EventStream } from '../watches/event-stream.js';
import { sameWrite } from './follow.js';

/** The number of znodes that a cache may hold if its options do not say otherwise. */
export const CACHE_NODES_MAX = 100_000;

/** The number of paths that a cache reads at a time. */
const READS_MAX = 256;
/** The limit on the total length of the paths that are being read. */
const READS_LENGTH_MAX = 1024 * 1024;

/** A znode in a cache. Callers must not write to it. */
export interface CachedNode {
  readonly data: ZnodeData;
  /**
   * The Stat of the last read of this znode. Its fields about children (numChildren, cversion,
   * pzxid) may be older than the children in the cache.
   */
  readonly stat: Stat;
}

/** A change in a cache. If a znode was deleted and created again, the cache reports both. */
export type CacheChange =
  | { readonly type: 'CREATED'; readonly path: string; readonly node: CachedNode }
  | { readonly type: 'CHANGED'; readonly path: string; readonly node: CachedNode; readonly previous: CachedNode }
  | { readonly type: 'DELETED'; readonly path: string; readonly previous: CachedNode }
  /** The loop was too slow and has lost the oldest changes. The cache has the current state. */
  | { readonly type: 'CHANGES_MISSED'; readonly path: string };

/** The error that says why a cache has stopped following. */
export class CacheError extends Error {
  override readonly name = 'CacheError';
  readonly code: 'TOO_MANY_NODES' | 'WATCH_REMOVED' | 'CLOSED';

  constructor(code: CacheError['code'], message: string) {
    super(message);
    this.code = code;
  }
}

/** The options of `SubtreeCache.open`. */
export interface SubtreeCacheOptions extends CallOptions {
  /**
   * The number of znodes that the cache may hold; 100,000 when absent. One more ends the cache with
   * TOO_MANY_NODES.
   */
  readonly nodesMax?: number | undefined;
}

/** A copy of a subtree in memory, which a watch keeps up to date. */
export class SubtreeCache implements AsyncIterable<CacheChange>, AsyncDisposable {
  readonly path: string;
  readonly #client: Client;
  readonly #nodesMax: number;
  readonly #nodes = new TextMap<CachedNode>();
  /**
   * The names of the children in the cache, by the path of their parent. The parent itself may not
   * be in the cache yet.
   */
  readonly #names = new TextMap<TextSet>();
  readonly #changes: EventStream<CacheChange>;
  /** The paths that are to be read. The value is true if the children are to be compared too. */
  readonly #due = new TextMap<boolean>();
  readonly #reading = new TextSet();
  #readingLength = 0;
  readonly #waiters = new Set<() => void>();
  readonly #stopListening: () => void;
  #watch: PersistentWatch | undefined;
  readonly #end = new AbortController();
  /** Aborts `ended` in the context that has opened the cache. */
  readonly #abort = bindContext((reason: unknown) => this.#end.abort(reason));
  /** True once `open` has read the subtree. */
  #isOpen = false;

  private constructor(client: Client, path: string, nodesMax: number) {
    this.path = path;
    this.#client = client;
    this.#nodesMax = nodesMax;
    this.#changes = new EventStream<CacheChange>(EVENTS_KEPT_MAX, () => ({ type: 'CHANGES_MISSED', path }));
    this.#stopListening = client.onState((state) => {
      if (isFinal(state)) this.#endWithSession();
    });
  }

  /**
   * Opens a cache, and waits until it has read the subtree. The znode at the path need not exist.
   *
   * Opening costs a `getData` and a `getChildren` for each znode. After that each change costs a
   * `getData`. After a reconnection during which events may have been missed, the cache makes a
   * `getChildren` for each znode, and a `getData` for each one that has changed.
   *
   * A znode below the path that turns out to be unreadable after this call is left out, with a
   * warning to the client's logger.
   *
   * @throws CacheError TOO_MANY_NODES if there are more than `nodesMax` znodes.
   * @throws ZooKeeperError NO_AUTH if a znode of the subtree may not be read.
   * @throws ZooKeeperError BAD_ARGUMENTS or SESSION_EXPIRED.
   * @throws the reason of the signal.
   *
   * @example
   * await using cache = await SubtreeCache.open(client, '/services');
   * console.log(cache.children('/services'));
   * for await (const change of cache) console.log(change.type, change.path);
   */
  static async open(client: Client, path: string, options: SubtreeCacheOptions = {}): Promise<SubtreeCache> {
    if (typeof client?.addWatch !== 'function') throw new TypeError('client must be a Client: SubtreeCache.open(client, path)');
    checkPath(path);
    const signal = signalOf(options, takes('SubtreeCache.open', 'nodesMax'));
    const { nodesMax = CACHE_NODES_MAX } = options;
    checkWhole('nodesMax', nodesMax, 1, Number.MAX_SAFE_INTEGER);
    const cache = new SubtreeCache(client, path, nodesMax);
    try {
      const watch = (event: WatchEvent): void => cache.#onEvent(event);
      cache.#watch = await client.addWatch(path, { recursive: true, watch, signal, retry: WHILE_IT_LIVES });
      cache.#read(path, true);
      await cache.ready({ signal });
      cache.#isOpen = true;
      return cache;
    } catch (error) {
      await cache.close();
      throw error;
    }
  }

  /** The number of znodes in the cache, with the znode at the path itself. */
  get size(): number {
    return this.#nodes.size;
  }

  /**
   * True if a server is connected and the cache has read every change that the server has reported.
   */
  get isCurrent(): boolean {
    return !this.ended.aborted && this.#isIdle && this.#client.state === 'CONNECTED';
  }

  /**
   * A signal that aborts when the cache stops following, with the reason for that. From then on the
   * cache keeps its last content.
   */
  get ended(): AbortSignal {
    return this.#end.signal;
  }

  /** Returns a znode of the subtree, or undefined if there is none at the path. */
  get(path: string): CachedNode | undefined {
    return this.#nodes.get(path);
  }

  /**
   * Returns the names of the children of a znode, in no particular order. Returns an empty list if
   * there is no znode.
   */
  children(path: string): string[] {
    return this.#nodes.has(path) ? [...(this.#names.get(path) ?? [])] : [];
  }

  /** Returns every znode with its path, as they are now, in no particular order. */
  entries(): IterableIterator<[string, CachedNode]> {
    return this.#nodes[Symbol.iterator]();
  }

  /**
   * Returns every change from the beginning of the loop to the end of the cache. A loop that is
   * more than 1,024 changes behind loses the oldest, and gets CHANGES_MISSED in their place.
   *
   * @throws the reason of `ended`, in the loop, unless `close` or the session ended the cache.
   */
  [Symbol.asyncIterator](): AsyncIterableIterator<CacheChange> {
    return this.#changes[Symbol.asyncIterator]();
  }

  /**
   * Waits until the cache has read every change that the server has reported. After `client.sync()`
   * that is everything that was committed before the call of `sync`.
   *
   * @throws CacheError or ZooKeeperError if the cache has stopped following: the reason for that.
   * @throws the reason of the signal.
   */
  async ready(options?: CallOptions): Promise<void> {
    await waitFor<void>(signalOf(options, takes('ready')), (resolve, reject) => {
      const look = (): void => {
        if (this.ended.aborted) reject(this.ended.reason);
        else if (this.#isIdle) resolve();
      };
      this.#waiters.add(look);
      look();
      return () => this.#waiters.delete(look);
    });
  }

  /** Stops following the subtree. The cache keeps its present content. */
  async close(): Promise<void> {
    this.#finish(new CacheError('CLOSED', `the cache of ${this.path} was closed`));
    await this.#watch?.remove();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #isIdle(): boolean {
    return this.#due.size === 0 && this.#reading.size === 0;
  }

  #onEvent({ type, path }: WatchEvent): void {
    if (type === 'PERSISTENT_WATCH_REMOVED')
      return this.#fail(new CacheError('WATCH_REMOVED', `the watch of the cache of ${this.path} was removed by removeWatches`));
    this.#read(path, type === 'EVENTS_MISSED');
    // No listing leads to the znodes below an unreadable one.
    if (type === 'EVENTS_MISSED') for (const parent of this.#names.keys()) if (!this.#nodes.has(parent)) this.#readChildren(parent, true);
  }

  /**
   * Schedules a read of a path: at once, or when earlier reads have ended.
   *
   * @param deep true if the children are to be compared too.
   */
  #read(path: string, deep: boolean): void {
    if (this.ended.aborted) return;
    this.#due.set(path, deep || this.#due.get(path) === true);
    if (this.#due.size > 2 * this.#nodesMax) return this.#fail(this.#tooMany());
    this.#readMore();
  }

  #readChildren(path: string, deep: boolean): void {
    for (const name of this.#names.get(path) ?? []) this.#read(joinPath(path, name), deep);
  }

  #readMore(): void {
    for (const [path, deep] of this.#due) {
      if (this.#reading.size >= READS_MAX || this.#readingLength >= READS_LENGTH_MAX) return;
      // The answer of the read that is under way may not show the change, so the path is read again
      // after it.
      if (this.#reading.has(path)) continue;
      this.#due.delete(path);
      this.#reading.add(path);
      this.#readingLength += path.length;
      void this.#readNow(path, deep);
    }
  }

  async #readNow(path: string, deep: boolean): Promise<void> {
    try {
      const stat = deep ? await this.#compareChildren(path) : undefined;
      if (stat === undefined || !sameWrite(this.#nodes.get(path)?.stat, stat)) {
        const { data, stat } = await this.#client.getData(path, { retry: WHILE_IT_LIVES });
        this.#put(path, { data, stat });
      }
    } catch (error) {
      if (isZooKeeperError(error, 'NO_NODE')) this.#remove(path);
      else if (isZooKeeperError(error, 'NO_AUTH') && this.#isOpen && path !== this.path) this.#leaveOut(path);
      else if (isZooKeeperError(error, 'SESSION_EXPIRED')) this.#endWithSession();
      else this.#fail(error);
    }
    this.#reading.delete(path);
    this.#readingLength -= path.length;
    this.#readMore();
    if (this.#isIdle) this.#wakeWaiters();
  }

  async #compareChildren(path: string): Promise<Stat> {
    const { children, stat } = await this.#client.getChildren(path, { retry: WHILE_IT_LIVES });
    const there = new TextSet(children);
    for (const name of there) this.#read(joinPath(path, name), true);
    for (const name of this.#names.get(path) ?? []) if (!there.has(name)) this.#read(joinPath(path, name), false);
    return stat;
  }

  #put(path: string, node: CachedNode): void {
    if (this.ended.aborted) return;
    const previous = this.#nodes.get(path);
    if (previous === undefined) return this.#create(path, node);
    if (node.stat.czxid !== previous.stat.czxid) {
      this.#remove(path);
      return this.#create(path, node);
    }
    this.#nodes.set(path, node);
    if (!sameWrite(node.stat, previous.stat)) this.#changes.push({ type: 'CHANGED', path, node, previous });
  }

  #create(path: string, node: CachedNode): void {
    if (this.#nodes.size >= this.#nodesMax) return this.#fail(this.#tooMany());
    this.#nodes.set(path, node);
    if (path !== this.path) {
      const parent = parentOf(path);
      const names = this.#names.get(parent);
      if (names === undefined) this.#names.set(parent, new TextSet([baseNameOf(path)]));
      else names.add(baseNameOf(path));
    }
    this.#changes.push({ type: 'CREATED', path, node });
  }

  /**
   * Removes a znode that does not exist any more. Znodes below it were deleted before it, unless
   * somebody has created the path again since. So each of them is read again.
   */
  #remove(path: string): void {
    const previous = this.#nodes.get(path);
    if (previous === undefined || this.ended.aborted) return;
    this.#nodes.delete(path);
    if (path !== this.path) {
      const names = this.#names.get(parentOf(path));
      names?.delete(baseNameOf(path));
      if (names?.size === 0) this.#names.delete(parentOf(path));
    }
    this.#changes.push({ type: 'DELETED', path, previous });
    this.#readChildren(path, false);
  }

  /** Removes a znode that the client may not read. The znodes below it may be readable. */
  #leaveOut(path: string): void {
    this.#remove(path);
    this.#readChildren(path, true);
    logTo(
      this.#client.logger,
      'warn',
      { path, code: 'NO_AUTH' },
      `the cache of ${this.path} leaves out ${path}, which its client may not read`,
    );
  }

  #tooMany(): CacheError {
    return new CacheError('TOO_MANY_NODES', `there are more than ${this.#nodesMax} znodes at ${this.path}: allow more by nodesMax`);
  }

  #endWithSession(): void {
    this.#finish(new CacheError('CLOSED', `the session of the cache of ${this.path} has ended: open another one over a new client`));
  }

  /** Ends the cache by a failure that no caller may be waiting for. */
  #fail(error: unknown): void {
    if (this.ended.aborted) return;
    this.#changes.fail(error);
    this.#finish(error);
    void this.#watch?.remove();
    if (this.#isOpen)
      logTo(this.#client.logger, 'error', { path: this.path, err: error }, `the cache of ${this.path} has stopped following`);
  }

  #finish(reason: unknown): void {
    if (this.ended.aborted) return;
    this.#due.clear();
    this.#stopListening();
    this.#changes.end();
    this.#abort(reason);
    this.#wakeWaiters();
  }

  #wakeWaiters(): void {
    for (const look of [...this.#waiters]) look();
  }
}
