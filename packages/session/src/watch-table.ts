/**
 * The watches of a server, and the events that each change fires (ZooKeeper: `DataTree` with its
 * two `WatchManager`s).
 *
 *     change       data table       child table
 *     created      NodeCreated      NodeChildrenChanged of the parent
 *     deleted      NodeDeleted      NodeDeleted, unless the data table has just told the watcher;
 *                                   NodeChildrenChanged of the parent
 *     dataChanged  NodeDataChanged  –
 *
 *     watch of         mode                  is in        goes when it fires
 *     exists, getData  standard              data         yes
 *     getChildren      standard              child        yes
 *     addWatch         persistent            data, child  no
 *     addWatch         persistent recursive  data         no
 *
 * A recursive watch covers its path and everything below it, so it never gets NodeChildrenChanged
 * (ZOOKEEPER-4475).
 *
 * Watches of all kinds can be set at the same path (ZOOKEEPER-4466). Each table tells a watcher of
 * a change once, however many of its watches match. A standard watch goes when it fires, also if
 * the event is not sent because the watcher has just had it. The caller decides whether a watch may
 * be set at a path without a znode: exists and addWatch may do that.
 */
import { checkString, EventType, parentOf, refuse } from '@quorate/protocol/internal';
import { PathWatchers } from './path-watchers.js';

/**
 * The kind of a watch. The first three are set by getData, exists and getChildren, the others by
 * addWatch with that mode.
 */
export type WatchKind = 'data' | 'exist' | 'child' | 'persistent' | 'recursive';

/** A `Map` of V8 has 2^24 slots at most, and may need half of them for deleted keys. */
const PATHS_MAX = 8_000_000;

/** A change to a znode. */
export type WatchChange = 'created' | 'deleted' | 'dataChanged';

/** An event, and the watchers that get it. */
export interface WatchFiring<W> {
  readonly type: EventType;
  readonly path: string;
  /** The watchers, at least one, each of them once. They must be told in this order. */
  readonly watchers: readonly W[];
}

/**
 * The watches of one server. `W` is the type that names a connection. Watchers are compared like
 * the keys of a `Map`.
 *
 * An unknown kind of watch or of change throws a `TypeError`.
 *
 * @example
 * const watches = new WatchTable<string>();
 * watches.add('child', '/workers', 'ann');
 * for (const { path, watchers } of watches.trigger('created', '/workers/7')) {
 *   console.log(path, watchers.join()); // → /workers ann
 * }
 */
export class WatchTable<W> {
  private readonly data = new PathWatchers<W>();
  private readonly child = new PathWatchers<W>();
  private readonly persistent = new PathWatchers<W>();
  private readonly recursive = new PathWatchers<W>();
  private readonly tables = [this.data, this.child, this.persistent, this.recursive];

  /** Sets a watch. Setting the same watch again changes nothing. */
  add(kind: WatchKind, path: string, watcher: W): void {
    checkString('path', path);
    if (watcher === undefined) refuse('watcher', 'a value that names a connection', watcher);
    this.tableOf(kind).add(path, watcher);
  }

  /** Returns true while a watch is set. `data` and `exist` are the same here. */
  has(kind: WatchKind, path: string, watcher: W): boolean {
    return this.tableOf(kind).has(path, watcher);
  }

  /** Removes one watch. Returns false if it is not set. */
  remove(kind: WatchKind, path: string, watcher: W): boolean {
    return this.tableOf(kind).remove(path, watcher);
  }

  /**
   * Returns the events that a change fires, in the order in which they must be sent. Removes the
   * standard watches that fire.
   */
  trigger(change: WatchChange, path: string): WatchFiring<W>[] {
    const type = eventTypeOf(change);
    checkString('path', path);
    const firings: WatchFiring<W>[] = [];
    const watchers: W[] = [];
    this.takeData(watchers, path);
    // The watchers that the data table tells of a deletion are in the list already, so the child
    // table does not tell them again.
    if (change === 'deleted') this.takeChild(watchers, path);
    if (watchers.length > 0) firings.push({ type, path, watchers });
    if (change === 'dataChanged') return firings;
    const above: W[] = [];
    const parent = parentOf(path);
    this.takeChild(above, parent);
    if (above.length > 0) firings.push({ type: EventType.nodeChildrenChanged, path: parent, watchers: above });
    return firings;
  }

  /**
   * Removes all watches of a watcher whose connection is gone. The cost depends on the number of
   * its watches.
   */
  removeWatcher(watcher: W): void {
    for (const table of this.tables) table.removeWatcher(watcher);
  }

  /** Returns the sum of the lengths of all paths that a watcher waits for, in UTF-16 units. */
  pathLengthOf(watcher: W): number {
    let length = 0;
    for (const table of this.tables) length += table.lengthOf(watcher);
    return length;
  }

  /**
   * The number of watches: one for each path, watcher and row of the second table above. exists and
   * getData are one row.
   */
  get watchCount(): number {
    return this.data.watchCount + this.child.watchCount + this.persistent.watchCount + this.recursive.watchCount;
  }

  /** @internal */
  watchCountOf(watcher: W): number {
    let count = 0;
    for (const table of this.tables) count += table.countOf(watcher);
    return count;
  }

  /** @internal The sum of `pathLengthOf` over all watchers. */
  get pathLength(): number {
    return this.data.pathLength + this.child.pathLength + this.persistent.pathLength + this.recursive.pathLength;
  }

  /** @internal True if one kind of watch has as many paths as a table is sure to hold. */
  get isFull(): boolean {
    return this.tables.some(({ pathCount }) => pathCount >= PATHS_MAX);
  }

  /** The number of paths with a watch. A path counts once for each row. */
  get pathCount(): number {
    return this.tables.reduce((sum, { pathCount }) => sum + pathCount, 0);
  }

  /** The number of watchers with a watch. A watcher counts once for each row. */
  get watcherCount(): number {
    return this.tables.reduce((sum, { watcherCount }) => sum + watcherCount, 0);
  }

  /**
   * Yields every path with each of its watchers. A pair with watches of several rows is yielded
   * once for each row.
   */
  *entries(): Generator<readonly [path: string, watcher: W]> {
    for (const table of this.tables) yield* table.entries();
  }

  private tableOf(kind: WatchKind): PathWatchers<W> {
    switch (kind) {
      case 'data':
      case 'exist':
        return this.data;
      case 'child':
      case 'persistent':
      case 'recursive':
        return this[kind];
      default:
        return refuse('the kind of a watch', '"data", "exist", "child", "persistent" or "recursive"', kind);
    }
  }

  private takeData(watchers: W[], path: string): void {
    gather(watchers, this.data.take(path));
    if (this.persistent.watchCount > 0) gather(watchers, this.persistent.at(path));
    if (this.recursive.watchCount > 0) gather(watchers, this.recursive.upFrom(path));
  }

  private takeChild(watchers: W[], path: string): void {
    gather(watchers, this.child.take(path));
    if (this.persistent.watchCount > 0) gather(watchers, this.persistent.at(path));
  }
}

function eventTypeOf(change: WatchChange): EventType {
  if (change === 'dataChanged') return EventType.nodeDataChanged;
  if (change === 'created') return EventType.nodeCreated;
  if (change === 'deleted') return EventType.nodeDeleted;
  return refuse('a change', '"created", "deleted" or "dataChanged"', change);
}

/** Adds the watchers that are not in the list yet. */
function gather<W>(watchers: W[], more: Iterable<W>): void {
  const alone = watchers.length === 0;
  let told: Set<W> | undefined;
  for (const watcher of more) {
    if (!alone) told ??= new Set(watchers);
    if (told?.has(watcher) !== true) watchers.push(watcher);
  }
}
