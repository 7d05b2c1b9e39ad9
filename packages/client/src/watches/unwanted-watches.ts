/**
 * Removes watches from the server that no watcher of the client waits for. Otherwise the watch of a
 * znode that never changes would stay for as long as the connection lives.
 *
 * All watches of a path are removed together, once the client has none there. Removing them by
 * type would not be safe: Apache ZooKeeper before 3.9 takes persistent watches for data watches.
 *
 * Invariant: no request that sets a watch at a path is unanswered when the removal is sent. The
 * server would perform the removal after that request, and its watcher would wait in vain.
 */
import { OpCode, type Request, TextMap, TextSet, WatcherType } from '@quorate/protocol/internal';
import { type Call, OwnCall } from '../calls/call.js';
import type { WatchRegistry } from './watch-registry.js';

export class UnwantedWatches {
  readonly #registry: WatchRegistry;
  readonly #send: (call: Call) => void;
  /** The number of unanswered requests that set a watch, by path. */
  readonly #setting = new TextMap<number>();
  /** The paths whose removal waits for such a request, or for the end of another watch. */
  readonly #paths = new TextSet();

  /** @param send sends a call on the current connection, if there is one. */
  constructor(registry: WatchRegistry, send: (call: Call) => void) {
    this.#registry = registry;
    this.#send = send;
  }

  /** Notes that the server has a watch at a path that no watcher waits for. */
  add(path: string): void {
    this.#paths.add(path);
    this.look(path);
  }

  /** Removes the unwanted watches of a path, if it has some and nothing stands in the way. */
  look(path: string): void {
    if (!this.#paths.has(path) || this.#setting.has(path) || this.#registry.has(path)) return;
    this.#paths.delete(path);
    // If this fails, the watches have fired, or have ended with the connection.
    this.#send(new OwnCall({ type: OpCode.removeWatches, path, watcherType: WatcherType.any }));
  }

  onSent(request: Request): void {
    const path = watchedPathOf(request);
    if (path !== undefined) this.#setting.set(path, (this.#setting.get(path) ?? 0) + 1);
  }

  /**
   * Handles the answer to a request. Its watcher must be registered by now.
   *
   * @param isUnwanted true if the server has set a watch that the caller has given up.
   */
  onAnswered(request: Request, isUnwanted: boolean): void {
    const path = watchedPathOf(request);
    if (path === undefined) return;
    const count = (this.#setting.get(path) ?? 1) - 1;
    if (count === 0) this.#setting.delete(path);
    else this.#setting.set(path, count);
    if (isUnwanted) this.#paths.add(path);
    this.look(path);
  }

  /** Forgets everything, because the watches of a connection end with it. */
  clear(): void {
    this.#setting.clear();
    this.#paths.clear();
  }
}

/** Returns the path at which a request sets a watch; undefined if it sets none. */
function watchedPathOf(request: Request): string | undefined {
  return request.type === OpCode.addWatch || ('watch' in request && request.watch) ? request.path : undefined;
}
