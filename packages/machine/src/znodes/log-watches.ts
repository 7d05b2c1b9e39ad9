/**
 * The watches of a replica during one session. They leave out the answers to callers, and the
 * reports of other replicas, which would wake every replica.
 *
 * `head` and `replicas` get one-shot watches, as a caller on the same client sets them. Apache
 * ZooKeeper before 3.9 keeps only one kind of watch at a path (ZOOKEEPER-4466).
 */
import type { PersistentWatch, WatchEvent } from '@quorate/client';
import { throwWatchError } from './refused-watch.js';
import { type Access, childrenOf } from './requests.js';

export class LogWatches {
  readonly #listener: (event: WatchEvent) => void;
  readonly #trees = new Map<string, PersistentWatch>();
  /** True if `set` has nothing to do. */
  areSet = false;

  constructor(listener: (event: WatchEvent) => void) {
    this.#listener = listener;
  }

  /** Watches the head, the entries and the snapshots. Read them afterwards. */
  async set({ client, layout, once }: Access): Promise<void> {
    const watching = { ...once, watch: this.#onEvent };
    const add = async (path: string) =>
      this.#trees.has(path) || this.#trees.set(path, await client.addWatch(path, { ...watching, recursive: true }));
    this.areSet = true;
    for (const result of await Promise.allSettled([client.exists(layout.head, watching), add(layout.log), add(layout.snapshots)])) {
      if (result.status === 'fulfilled') continue;
      this.areSet = false;
      throwWatchError(result.reason);
    }
  }

  /** Returns the names of the replicas, and watches for their next change. */
  listReplicas(access: Access): Promise<string[]> {
    const once = { ...access.once, watch: this.#onEvent };
    return childrenOf({ ...access, once }, access.layout.replicas).catch(throwWatchError);
  }

  async remove({ client, layout }: Access): Promise<void> {
    for (const path of [layout.head, layout.replicas]) client.unwatch(path, this.#onEvent);
    await Promise.allSettled([...this.#trees.values()].map((watch) => watch.remove()));
  }

  readonly #onEvent = (event: WatchEvent): void => {
    if (event.type === 'PERSISTENT_WATCH_REMOVED') this.#trees.delete(event.path);
    if (event.type === 'PERSISTENT_WATCH_REMOVED' || event.path.endsWith('/head')) this.areSet = false;
    this.#listener(event);
  };
}
