/**
 * The watches that a client has set on servers (ZooKeeper: class `ZKWatchManager`).
 *
 * Three tables have the watchers of one-shot watches by their path: *data* for znodes that exist,
 * *exist* for znodes that do not, and *child*. An event that fires such a watch removes it from its
 * table, as it does on the server. Two tables have the watchers of persistent watches: *persistent*
 * for one path, and *recursive* for a path and everything below it. If a function is registered
 * several times for one path, an event calls it once, even if several of its watches match.
 *
 * A persistent watch is *armed* while the connected server has it. An event that comes before that
 * on a new connection belongs to one-shot watches, and does not come in the order of the changes.
 */

import {
  AddWatchMode,
  ErrorCode,
  type EventMessage,
  EventType,
  OpCode,
  type Request,
  type SetWatches2Request,
  TextMap,
  WatcherType,
  type Zxid,
} from '@quorate/protocol/internal';
import type { NodeEventType, WatchEvent, WatchEventType, Watcher } from '../calls/watcher.js';
import { OUTER_CONFIG_PATH, shownPath } from '../connection/chroot.js';

/** Watchers, each with the function that calls it. */
type Watchers = Map<Watcher, Watcher>;

type Table = TextMap<Watchers>;

/** The watchers of a persistent watch. */
interface PersistentEntry {
  readonly watchers: Set<Watcher>;
  /** True while the connected server has the watch. */
  armed: boolean;
}

type PersistentTable = TextMap<PersistentEntry>;

/** A kind of watch, by its field in the request setWatches2. */
export type WatchKind = Exclude<keyof SetWatches2Request, 'type' | 'relativeZxid'>;

/** An event, and the watchers that must get it. */
export interface Notification {
  readonly watchers: Iterable<Watcher>;
  readonly event: WatchEvent;
}

export class WatchRegistry {
  readonly #data: Table = new TextMap();
  readonly #exist: Table = new TextMap();
  readonly #child: Table = new TextMap();
  readonly #persistent: PersistentTable = new TextMap();
  readonly #recursive: PersistentTable = new TextMap();

  /** The watched paths of each kind, in the order of registration. Persistent kinds come last. */
  get paths(): ReadonlyMap<WatchKind, Iterable<string>> {
    return new Map<WatchKind, Iterable<string>>([
      ['dataWatches', this.#data.keys()],
      ['existWatches', this.#exist.keys()],
      ['childWatches', this.#child.keys()],
      ['persistentWatches', this.#persistent.keys()],
      ['persistentRecursiveWatches', this.#recursive.keys()],
    ]);
  }

  /**
   * Registers the watcher of a request, if the server has set the watch according to its answer
   * `err`.
   *
   * @param bound the function that calls a one-shot watcher.
   */
  answered(request: Request, err: number, watcher: Watcher, bound: Watcher = watcher): void {
    switch (request.type) {
      case OpCode.exists:
        if (err === ErrorCode.OK) add(this.#data, request.path, watcher, bound);
        if (err === ErrorCode.NO_NODE) add(this.#exist, request.path, watcher, bound);
        return;
      case OpCode.getData:
        if (err === ErrorCode.OK) add(this.#data, request.path, watcher, bound);
        return;
      case OpCode.getChildren:
      case OpCode.getChildren2:
        if (err === ErrorCode.OK) add(this.#child, request.path, watcher, bound);
        return;
      case OpCode.addWatch:
        if (err === ErrorCode.OK) addPersistent(this.#tableOf(request.mode), request.path, watcher);
        return;
      default:
        return;
    }
  }

  /**
   * Removes every one-shot watch that an event from a server fires. Returns all watchers that must
   * get the event.
   */
  fire(type: NodeEventType, path: string): Iterable<Watcher> {
    const fired: Watchers = new Map();
    if (type !== 'NODE_CHILDREN_CHANGED') {
      move(this.#data, path, fired);
      move(this.#exist, path, fired);
    }
    // A deleted znode fires its child watches too. The server sends one event for both tables.
    if (type === 'NODE_CHILDREN_CHANGED' || type === 'NODE_DELETED') move(this.#child, path, fired);
    collect(this.#persistent.get(path), fired);
    // A recursive watch gets no events about children: such an event belongs to a watch of another
    // kind (ZOOKEEPER-4475).
    if (type === 'NODE_CHILDREN_CHANGED' || this.#recursive.size === 0) return fired.values();
    if (path === OUTER_CONFIG_PATH) return fired.values();
    for (const entry of this.#recursive.upFrom(path)) collect(entry, fired);
    return fired.values();
  }

  /** Notes that no persistent watch is armed, because a new connection has begun. */
  disarm(): void {
    for (const table of [this.#persistent, this.#recursive]) for (const entry of table.values()) entry.armed = false;
  }

  /**
   * Notes that the server has armed these watches again. Returns the events which tell their
   * watchers that they may have missed something.
   */
  rearmed(persistent: readonly string[], recursive: readonly string[], zxid: Zxid): Notification[] {
    return [...arm(this.#persistent, persistent, zxid), ...arm(this.#recursive, recursive, zxid)];
  }

  /** Removes one watcher of a persistent watch. */
  forget(path: string, mode: AddWatchMode, watcher: Watcher): void {
    const table = this.#tableOf(mode);
    const entry = table.get(path);
    entry?.watchers.delete(watcher);
    if (entry?.watchers.size === 0) table.delete(path);
  }

  /**
   * Removes the one-shot watches of one watcher at a path. Returns true if a watch of the server
   * has no watcher any more.
   */
  unwatch(path: string, watcher: Watcher): boolean {
    let wasLast = false;
    for (const table of [this.#data, this.#exist, this.#child]) {
      const watchers = table.get(path);
      if (watchers?.delete(watcher) === true && watchers.size === 0) wasLast = table.delete(path);
    }
    return wasLast;
  }

  /** Returns true if a watch of any kind is set at exactly this path. */
  has(path: string): boolean {
    return [this.#data, this.#exist, this.#child, this.#persistent, this.#recursive].some((table) => table.has(path));
  }

  /**
   * Removes the watches of a path and a `WatcherType`. Returns the events which tell their
   * watchers.
   */
  remove(path: string, type: number, zxid: Zxid): Notification[] {
    const any = type === WatcherType.any;
    const notifications: Notification[] = [];
    const tell = (removed: WatchEventType, take: (to: Watchers) => void): void => {
      const watchers: Watchers = new Map();
      take(watchers);
      if (watchers.size > 0) notifications.push({ watchers: watchers.values(), event: { type: removed, path, zxid } });
    };
    if (any || type === WatcherType.data)
      tell('DATA_WATCH_REMOVED', (to) => {
        move(this.#data, path, to);
        move(this.#exist, path, to);
      });
    if (any || type === WatcherType.children) tell('CHILD_WATCH_REMOVED', (to) => move(this.#child, path, to));
    tell('PERSISTENT_WATCH_REMOVED', (to) => {
      if (any || type === WatcherType.persistent) movePersistent(this.#persistent, path, to);
      if (any || type === WatcherType.persistentRecursive) movePersistent(this.#recursive, path, to);
    });
    return notifications;
  }

  clear(): void {
    for (const table of [this.#data, this.#exist, this.#child, this.#persistent, this.#recursive]) table.clear();
  }

  #tableOf(mode: number): PersistentTable {
    return mode === AddWatchMode.persistent ? this.#persistent : this.#recursive;
  }
}

/**
 * Returns the watch event in a message, or undefined for an event about the session or of an
 * unknown type.
 */
export function watchEventOf(message: EventMessage): (WatchEvent & { readonly type: NodeEventType }) | undefined {
  const type = eventTypes.get(message.type);
  return type === undefined ? undefined : { type, path: shownPath(message.path), zxid: message.zxid };
}

const eventTypes: ReadonlyMap<number, NodeEventType> = new Map([
  [EventType.nodeCreated, 'NODE_CREATED'],
  [EventType.nodeDeleted, 'NODE_DELETED'],
  [EventType.nodeDataChanged, 'NODE_DATA_CHANGED'],
  [EventType.nodeChildrenChanged, 'NODE_CHILDREN_CHANGED'],
]);

function add(table: Table, path: string, watcher: Watcher, bound: Watcher): void {
  const watchers = table.get(path);
  if (watchers === undefined) table.set(path, new Map([[watcher, bound]]));
  else watchers.set(watcher, bound);
}

function addPersistent(table: PersistentTable, path: string, watcher: Watcher): void {
  const watchers = table.get(path)?.watchers ?? new Set<Watcher>();
  table.set(path, { watchers: watchers.add(watcher), armed: true });
}

function move(table: Table, path: string, to: Watchers): void {
  const watchers = table.get(path);
  if (watchers === undefined) return;
  table.delete(path);
  for (const [watcher, bound] of watchers) to.set(watcher, bound);
}

function movePersistent(table: PersistentTable, path: string, to: Watchers): void {
  for (const watcher of table.get(path)?.watchers ?? []) to.set(watcher, watcher);
  table.delete(path);
}

function collect(entry: PersistentEntry | undefined, to: Watchers): void {
  if (entry?.armed === true) for (const watcher of entry.watchers) to.set(watcher, watcher);
}

function arm(table: PersistentTable, paths: readonly string[], zxid: Zxid): Notification[] {
  return paths.flatMap((path) => {
    const entry = table.get(path);
    if (entry === undefined) return [];
    entry.armed = true;
    return [{ watchers: [...entry.watchers], event: { type: 'EVENTS_MISSED', path, zxid } as const }];
  });
}
