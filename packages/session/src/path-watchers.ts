/**
 * A table of watches with an index by path and an index by watcher. The watches of one path, or of
 * one watcher, are found without looking at any others (ZooKeeper: `WatchManager`).
 *
 * All watches of a table have one mode, whereas ZooKeeper stores a set of modes for each pair of
 * path and watcher. So a change can ask the ancestors of its path for recursive watches without a
 * walk over the watches of other modes.
 */
import { type TextKey, TextKeys, textOfKey } from '@quorate/protocol/internal';
import { MultiMap } from './multi-map.js';

/** Paths and their watchers. */
export class PathWatchers<W> {
  /**
   * The watchers of each path, in the order in which the watches were set. Invariant: each pair of
   * path and watcher is in both maps.
   */
  private readonly watchers = new MultiMap<TextKey, W>();
  private readonly paths = new MultiMap<W, TextKey>();
  private readonly keys = new TextKeys();
  /** The sum of the lengths of each watcher's paths. */
  private readonly lengths = new Map<W, number>();
  /** The number of pairs of path and watcher. */
  watchCount = 0;
  /** The sum of the lengths of their paths. */
  pathLength = 0;

  get pathCount(): number {
    return this.watchers.size;
  }

  get watcherCount(): number {
    return this.paths.size;
  }

  add(path: string, watcher: W): void {
    const key = this.keys.add(path);
    if (!this.watchers.add(key, watcher)) return;
    this.paths.add(watcher, key);
    this.lengths.set(watcher, this.lengthOf(watcher) + path.length);
    this.watchCount++;
    this.pathLength += path.length;
  }

  has(path: string, watcher: W): boolean {
    return this.watchers.has(this.keys.find(path), watcher);
  }

  remove(path: string, watcher: W): boolean {
    if (!this.has(path, watcher)) return false;
    const key = this.keys.find(path);
    this.unwatch(key, watcher);
    this.forget(key, watcher);
    return true;
  }

  /** Returns the sum of the lengths of a watcher's paths. */
  lengthOf(watcher: W): number {
    return this.lengths.get(watcher) ?? 0;
  }

  countOf(watcher: W): number {
    return this.paths.countAt(watcher);
  }

  /** Returns the watchers of a path. Their watches stay. */
  at(path: string): Iterable<W> {
    return this.watchers.at(this.keys.find(path));
  }

  /** Returns the watchers of a path and then those of its ancestors, each once. */
  upFrom(path: string): Iterable<W> {
    const groups = this.keys
      .upFrom(path)
      .filter((key) => this.watchers.hasKey(key))
      .map((key) => this.watchers.at(key));
    return groups.length > 1 ? new Set(groups.flatMap((group) => [...group])) : (groups[0] ?? []);
  }

  /** Removes the watches of a path, and returns their watchers. */
  take(path: string): Iterable<W> {
    const key = this.keys.find(path);
    const watchers = this.watchers.take(key);
    this.keys.delete(key);
    for (const watcher of watchers) this.forget(key, watcher);
    return watchers;
  }

  *entries(): Iterable<readonly [path: string, watcher: W]> {
    for (const [key, watcher] of this.watchers.pairs()) yield [textOfKey(key), watcher];
  }

  removeWatcher(watcher: W): void {
    for (const path of this.paths.take(watcher)) {
      this.unwatch(path, watcher);
      this.watchCount--;
    }
    this.pathLength -= this.lengthOf(watcher);
    this.lengths.delete(watcher);
  }

  private unwatch(path: TextKey, watcher: W): void {
    this.watchers.remove(path, watcher);
    if (!this.watchers.hasKey(path)) this.keys.delete(path);
  }

  private forget(path: TextKey, watcher: W): void {
    this.paths.remove(watcher, path);
    this.watchCount--;
    this.pathLength -= path.length;
    const length = this.lengthOf(watcher) - path.length;
    if (length === 0) this.lengths.delete(watcher);
    else this.lengths.set(watcher, length);
  }
}
