/**
 * Turns tree changes into watch events for this server's connections (`DataTree`, `WatchManager`,
 * `ServerCnxn.process`).
 *
 * Events are sent while their txn is applied, so they precede any reply that shows the change. A
 * watcher without READ permission gets no event but still loses its watch (CVE-2024-23944). A child
 * event uses the parent's ACL, and a deletion uses the znode's last ACL.
 */
import {
  type Acl,
  assert,
  type EventMessage,
  EventType,
  KeeperState,
  OpCode,
  Permission,
  type SetWatches2Request,
  type SetWatchesRequest,
  type Txn,
  unreachable,
  type Zxid,
} from '@quorate/protocol/internal';
import { type WatchKind, WatchTable } from '@quorate/session';
import type { ChangeListener, DataTree } from '@quorate/tree';
import { permits } from '../access/acl.js';
import { type HeapLimits, heapLimits, watchesBytes } from '../messages/heap-limits.js';
import type { Connection } from '../messages/pending-request.js';
import type { ServerCounts } from '../monitoring/server-counts.js';

/**
 * The limit on the total length of a connection's watched paths, in UTF-16 units. It allows about a
 * million typical watches.
 */
export const WATCHED_PATHS_LENGTH_MAX = 64 * 1024 * 1024;

const NO_ENTRIES: readonly Acl[] = [];

/**
 * Watch totals. A path or a connection counts once for each kind of watch: data, children,
 * persistent, recursive.
 */
export interface WatchSummary {
  readonly connections: number;
  readonly paths: number;
  readonly watches: number;
}

/** One watch. */
export interface WatchEntry {
  readonly path: string;
  readonly session: bigint;
}

export interface WatchOptions {
  readonly heap?: HeapLimits | undefined;
  /** Called when a watch is refused, or a connection is closed because its watches do not fit. */
  readonly onTooManyWatches?: ((watcher: { session: bigint; address: string | undefined }) => void) | undefined;
}

export class WatchEvents {
  readonly #watches = new WatchTable<Connection>();
  /** The ACLs of the znodes that the current txn deletes, in order of deletion. */
  #deletedAcls: (readonly Acl[])[] = [];
  #nextDeleted = 0;
  readonly #counts: ServerCounts;
  readonly #heap: HeapLimits;
  /** The peak watch count of each connection. Below it, a new watch replaces one that has fired. */
  readonly #countsMax = new WeakMap<Connection, number>();
  readonly #onTooMany: WatchOptions['onTooManyWatches'];
  #tree: DataTree;
  #zxid = 0 as Zxid;

  constructor(tree: DataTree, counts: ServerCounts, { heap = heapLimits(), onTooManyWatches }: WatchOptions) {
    this.#heap = heap;
    this.#onTooMany = onTooManyWatches;
    this.#counts = counts;
    this.#tree = tree;
  }

  get watchCount(): number {
    return this.#watches.watchCount;
  }

  get summary(): WatchSummary {
    const { watcherCount: connections, pathCount: paths, watchCount: watches } = this.#watches;
    return { connections, paths, watches };
  }

  /** Yields the path and session of each watch. A pair appears once per kind of watch. */
  *entries(): Generator<WatchEntry> {
    for (const [path, { sessionId }] of this.#watches.entries()) yield { path, session: sessionId };
  }

  /** Switches to the tree of a restored snapshot. */
  reset(tree: DataTree): void {
    this.#tree = tree;
  }

  add(kind: WatchKind, path: string, port: Connection): void {
    this.#watches.add(kind, path, port);
  }

  /** Returns true if a connection may set this watch, and otherwise reports the refusal. */
  admits(kind: WatchKind, path: string, port: Connection): boolean {
    const count = this.#watches.watchCountOf(port);
    const isGrowing = count >= (this.#countsMax.get(port) ?? 0);
    const bytes = watchesBytes(count, this.#watches.pathLengthOf(port));
    const { connection, few, growing, restoring, all } = this.#heap.watchBytesMax;
    // A connection may set again as much as it may restore.
    const hasRoom = isGrowing ? bytes < connection && this.#bytes < growing : bytes < growing && this.#bytes < restoring;
    if ((hasRoom || (bytes < few && this.#bytes < all)) && this.#fitsTable(port)) {
      if (isGrowing) this.#countsMax.set(port, count + 1);
      return true;
    }
    if (this.#watches.has(kind, path, port)) return true;
    this.#report(port);
    return false;
  }

  #mayRestore(request: SetWatchesRequest | SetWatches2Request, port: Connection): boolean {
    const persistent = request.type === OpCode.setWatches ? [] : [request.persistentWatches, request.persistentRecursiveWatches];
    const paths = [request.dataWatches, request.existWatches, request.childWatches, ...persistent].flat();
    const bytes = paths.reduce((sum, path) => sum + watchesBytes(1, path.length), 0);
    this.#countsMax.set(port, (this.#countsMax.get(port) ?? 0) + paths.length);
    const { few, growing, restoring, all } = this.#heap.watchBytesMax;
    const ownBytes = this.#bytesOf(port) + bytes;
    return ownBytes <= growing && this.#bytes + bytes <= (ownBytes <= few ? all : restoring) && this.#fitsTable(port);
  }

  #bytesOf(port: Connection): number {
    return watchesBytes(this.#watches.watchCountOf(port), this.#watches.pathLengthOf(port));
  }

  #fitsTable(port: Connection): boolean {
    return !this.#watches.isFull && this.#watches.pathLengthOf(port) < WATCHED_PATHS_LENGTH_MAX;
  }

  get #bytes(): number {
    return watchesBytes(this.#watches.watchCount, this.#watches.pathLength);
  }

  #report(port: Connection): void {
    this.#onTooMany?.({ session: port.sessionId, address: port.address });
  }

  has(kind: WatchKind, path: string, port: Connection): boolean {
    return this.#watches.has(kind, path, port);
  }

  /** Removes a watch. Returns false if it was not set. */
  remove(kind: WatchKind, path: string, port: Connection): boolean {
    return this.#watches.remove(kind, path, port);
  }

  /** Removes all watches of a closed connection. */
  removeAll(port: Connection): void {
    this.#watches.removeWatcher(port);
  }

  /** Prepares for a txn. Must be called before the txn is applied. */
  begin(zxid: Zxid, txn: Txn): void {
    this.#zxid = zxid;
    if (this.#watches.watchCount === 0) return;
    this.#deletedAcls = [];
    this.#nextDeleted = 0;
    this.#saveDeletedAcls(txn, undefined);
  }

  /**
   * Fires the watches for one change in the current txn. No watch is added during a txn, so if any
   * exists now, `begin` has saved the ACLs.
   */
  readonly onChange: ChangeListener = (change, path) => {
    if (this.#watches.watchCount === 0) return;
    const acl = change === 'deleted' ? this.#deletedAcls[this.#nextDeleted++] : this.#aclOf(path);
    for (const { type, path: eventPath, watchers } of this.#watches.trigger(change, path)) {
      const decisive = eventPath === path ? acl : this.#aclOf(eventPath);
      assert(decisive !== undefined, 'an event is about a znode that is, or was until now');
      // All watchers share one message, so network links encode it only once.
      const event = eventOf(type, eventPath, this.#zxid);
      this.#counts.fired(type, watchers.length);
      for (const watcher of watchers) if (permits(decisive, Permission.READ, watcher.authIds)) watcher.sendEvent(event);
    }
  };

  /**
   * Restores the watches of a client's previous connection (`DataTree.setWatches`). A one-shot
   * watch fires at once if its znode changed after `relativeZxid`. Otherwise it is set again,
   * regardless of ACLs. Persistent watches are set again without reporting missed events.
   *
   * Clients ignore the reply, so a connection over its limit is closed rather than losing watches.
   * It may exceed its own share of the heap, so that a client gets back all that it had.
   */
  setAgain(request: SetWatchesRequest | SetWatches2Request, port: Connection): void {
    if (!this.#mayRestore(request, port)) {
      this.#report(port);
      return port.close();
    }
    const tree = this.#tree;
    const { relativeZxid } = request;
    for (const path of request.dataWatches) {
      const node = tree.find(path);
      if (node === undefined) this.#sendDeleted(port, path);
      else this.#fireOrSetWatch(port, 'data', path, EventType.nodeDataChanged, tree.stat(node).mzxid, relativeZxid);
    }
    for (const path of request.existWatches) {
      const node = tree.find(path);
      if (node === undefined) this.#watches.add('exist', path, port);
      else this.#fireOrSetWatch(port, 'exist', path, EventType.nodeCreated, tree.stat(node).czxid, undefined);
    }
    for (const path of request.childWatches) {
      const node = tree.find(path);
      if (node === undefined) this.#sendDeleted(port, path);
      else this.#fireOrSetWatch(port, 'child', path, EventType.nodeChildrenChanged, tree.stat(node).pzxid, relativeZxid);
    }
    if (request.type === OpCode.setWatches) return;
    for (const path of request.persistentWatches) this.#watches.add('persistent', path, port);
    for (const path of request.persistentRecursiveWatches) this.#watches.add('recursive', path, port);
  }

  /** Reports a deletion. Its zxid is unknown, so the event carries the last applied zxid. */
  #sendDeleted(port: Connection, path: string): void {
    port.sendEvent(eventOf(EventType.nodeDeleted, path, this.#tree.lastZxid));
  }

  /**
   * Sends an event if `zxid` is after `since` or `since` is undefined. Otherwise sets the watch.
   */
  #fireOrSetWatch(port: Connection, kind: WatchKind, path: string, type: EventType, zxid: Zxid, since: Zxid | undefined): void {
    if (since !== undefined && zxid <= since) this.#watches.add(kind, path, port);
    else if (permits(this.#aclOf(path) ?? NO_ENTRIES, Permission.READ, port.authIds)) port.sendEvent(eventOf(type, path, zxid));
  }

  #aclOf(path: string): readonly Acl[] | undefined {
    const node = this.#tree.find(path);
    return node === undefined ? undefined : this.#tree.acl(node);
  }

  /** Saves the ACLs of the znodes to be deleted, because the tree reports deletions afterwards. */
  #saveDeletedAcls(txn: Txn, created: Map<string, readonly Acl[]> | undefined): void {
    switch (txn.type) {
      case OpCode.delete:
      case OpCode.deleteContainer:
        this.#saveDeletedAcl(txn.path, created);
        return;
      case OpCode.closeSession:
        for (const path of txn.paths ?? []) this.#saveDeletedAcl(path, created);
        return;
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTTL:
        created?.set(txn.path, txn.acl);
        return;
      case OpCode.multi: {
        // An operation may delete a znode that the same multi created.
        const createdHere = new Map<string, readonly Acl[]>();
        for (const op of txn.txns) this.#saveDeletedAcls(op, createdHere);
        return;
      }
      case OpCode.setData:
      case OpCode.setACL:
      case OpCode.check:
      case OpCode.createSession:
      case OpCode.error:
        return;
      default:
        return unreachable(txn);
    }
  }

  #saveDeletedAcl(path: string, created: Map<string, readonly Acl[]> | undefined): void {
    const acl = created?.get(path) ?? this.#aclOf(path);
    assert(acl !== undefined, 'a znode that is deleted exists');
    this.#deletedAcls.push(acl);
  }
}

function eventOf(type: EventType, path: string, zxid: Zxid): EventMessage {
  return { kind: 'event', type, state: KeeperState.syncConnected, path, zxid };
}
