/** A persistent watch, as its owner sees it (ZooKeeper: `addWatch`). */
import { bindContext } from '@quorate/ports/internal';
import { type CallOptions, signalOf, takes } from '../calls/arguments.js';
import type { WatchEvent, Watcher } from '../calls/watcher.js';
import { unlessAborted } from '../waiting/aborts.js';
import { EVENTS_KEPT_MAX, EventStream } from '../watches/event-stream.js';

/**
 * A persistent watch, which stays until it is removed: on one path, or also on everything below it.
 * `Client.addWatch` sets it.
 *
 * It gets an event for every change, in the order of the changes, and before any reply that shows
 * the change: `NODE_CREATED`, `NODE_DELETED` and `NODE_DATA_CHANGED`, and `NODE_CHILDREN_CHANGED`
 * unless it is recursive. No server keeps the changes that happen while the client is between two
 * connections. After such a time the watch gets `EVENTS_MISSED`: something may have changed, so
 * read again.
 *
 * @example
 * await using watch = await client.addWatch('/config', { recursive: true });
 * for await (const { type, path } of watch) {
 *   if (type === 'EVENTS_MISSED') await readAll();
 *   else await readAgain(path);
 * }
 */
export class PersistentWatch implements AsyncIterable<WatchEvent>, AsyncDisposable {
  readonly path: string;
  readonly recursive: boolean;
  readonly #events: EventStream<WatchEvent>;
  readonly #callback: Watcher | undefined;
  readonly #remove: (watch: PersistentWatch) => Promise<void>;
  /**
   * The loop that has kept the events since the watch was set. The first caller that asks for a
   * loop gets it.
   */
  #first: AsyncIterableIterator<WatchEvent> | undefined;
  #removed: Promise<void> | undefined;

  /** @internal */
  constructor(options: {
    readonly path: string;
    readonly recursive: boolean;
    readonly callback: Watcher | undefined;
    readonly remove: (watch: PersistentWatch) => Promise<void>;
  }) {
    const { path, recursive, callback, remove } = options;
    this.path = path;
    this.recursive = recursive;
    this.#callback = callback && bindContext(callback);
    this.#remove = remove;
    this.#events = new EventStream(EVENTS_KEPT_MAX, ({ zxid }) => ({ type: 'EVENTS_MISSED', path, zxid }));
    if (callback === undefined) this.#first = this.#events[Symbol.asyncIterator]();
  }

  /**
   * Returns a loop over the events, until the watch or the session ends.
   *
   * The first loop gets all events since the watch was set, unless a callback gets them. Every
   * other loop gets the events since its own beginning. A loop that is more than 1,024 events
   * behind loses the oldest, and gets `EVENTS_MISSED` in their place. The watch stays if a loop is
   * left.
   */
  [Symbol.asyncIterator](): AsyncIterableIterator<WatchEvent> {
    const first = this.#first;
    this.#first = undefined;
    return first ?? this.#events[Symbol.asyncIterator]();
  }

  /**
   * Removes the watch. It gets no events from now on, and its loops end. If a server is connected,
   * and no other watch needs the same watch on the server, resolves when the server has removed it.
   *
   * @throws the reason of the signal.
   */
  async remove(options?: CallOptions): Promise<void> {
    const signal = signalOf(options, takes('remove'));
    this.#removed ??= this.#remove(this);
    await unlessAborted(this.#removed, { signal });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.remove();
  }

  /** @internal */
  tell(event: WatchEvent): void {
    this.#events.push(event);
    if (event.type === 'PERSISTENT_WATCH_REMOVED') this.#events.end();
    this.#callback?.(event);
  }

  /** @internal */
  end(): void {
    this.#events.end();
  }
}
