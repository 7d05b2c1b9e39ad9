/**
 * Keeps the watches of a client from one connection to the next: registers them, sets them again,
 * and calls their watchers (ZooKeeper: `ZKWatchManager`).
 */
import type { Clock } from '@quorate/ports';
import {
  type AddWatchMode,
  ErrorCode,
  type EventMessage,
  NO_ZXID,
  OpCode,
  type ReplyMessage,
  type Request,
  type SetWatches2Request,
  type SetWatchesRequest,
  type WatcherRequest,
  WatcherType,
  type Zxid,
} from '@quorate/protocol/internal';
import type { Call } from '../calls/call.js';
import type { Watcher } from '../calls/watcher.js';
import { callListener } from '../listeners.js';
import { UnwantedWatches } from './unwanted-watches.js';
import { rearm } from './watch-rearming.js';
import { type Notification, WatchRegistry, watchEventOf } from './watch-registry.js';

export class WatchUpkeep {
  readonly #clock: Clock;
  readonly #pathPrefixBytes: number;
  readonly #registry = new WatchRegistry();
  readonly #unwanted: UnwantedWatches;
  /**
   * The requests that set watches again on this connection and are not answered yet, in the order
   * of sending.
   */
  #rearming: (SetWatchesRequest | SetWatches2Request)[] = [];
  /**
   * The highest zxid of a reply. Every event up to it has arrived. The zxid of an event does not
   * count, because a txn may fire several watches, and the connection may end between their events.
   */
  #lastReplyZxid: Zxid = NO_ZXID;
  /**
   * The value of `#lastReplyZxid` when the current connection began. Newer events may have been
   * missed before that.
   */
  toldUpTo: Zxid = NO_ZXID;

  /**
   * @param send sends a call on the current connection, if there is one.
   * @param pathPrefixBytes the length of the prefix that each path gets on its way to the server,
   * in bytes.
   */
  constructor(clock: Clock, send: (call: Call) => void, pathPrefixBytes = 0) {
    this.#unwanted = new UnwantedWatches(this.#registry, send);
    this.#clock = clock;
    this.#pathPrefixBytes = pathPrefixBytes;
  }

  /**
   * Begins anew for a new connection, on which no watch is set yet. Returns the requests that set
   * all watches.
   */
  rearm(): readonly (SetWatchesRequest | SetWatches2Request)[] {
    this.#registry.disarm();
    this.#unwanted.clear();
    this.toldUpTo = this.#lastReplyZxid;
    this.#rearming = rearm(this.#registry, this.#lastReplyZxid, this.#pathPrefixBytes);
    return [...this.#rearming];
  }

  /**
   * Handles the reply to the oldest of these requests. Returns false if the server has not set the
   * watches. They would then be lost without notice.
   */
  onRearmed({ err, zxid }: ReplyMessage): boolean {
    const request = this.#rearming.shift();
    if (err !== ErrorCode.OK || request === undefined) return false;
    if (request.type === OpCode.setWatches) return true;
    const notifications = this.#registry.rearmed(request.persistentWatches, request.persistentRecursiveWatches, zxid);
    // The client has every event up to `relativeZxid`. So if the server is not ahead of that,
    // nothing was missed.
    if (zxid > request.relativeZxid) this.#notify(notifications);
    return true;
  }

  onSent({ request }: Call): void {
    this.#unwanted.onSent(request);
  }

  /**
   * Handles the reply to a call: registers its watch, or removes the watches that the call has
   * removed.
   */
  onReply({ request, watcher, boundWatcher }: Call, { err, zxid }: ReplyMessage): void {
    if (zxid > this.#lastReplyZxid) this.#lastReplyZxid = zxid;
    if (watcher !== undefined) this.#registry.answered(request, err, watcher, boundWatcher);
    this.#unwanted.onAnswered(request, watcher === undefined && leavesOneShotWatch(request, err));
    if (request.type !== OpCode.removeWatches) return;
    // The server has none of these watches now. After NO_WATCHER it had lost them before, without
    // an event, because the client may not read their znode.
    if (err === ErrorCode.OK || err === ErrorCode.NO_WATCHER) this.#notify(this.#registry.remove(request.path, request.watcherType, zxid));
    // Apache ZooKeeper before 3.9 does not know the types of persistent watches.
    if (err === ErrorCode.MARSHALLING_ERROR && request.watcherType !== WatcherType.any) this.#unwanted.add(request.path);
    else this.#unwanted.look(request.path);
  }

  onEvent(message: EventMessage): void {
    const event = watchEventOf(message);
    if (event === undefined) return;
    for (const watcher of this.#registry.fire(event.type, message.path)) callListener(this.#clock, watcher, event);
    this.#unwanted.look(message.path);
  }

  /** Removes the one-shot watches of a watcher at a path, without an event. */
  unwatch(path: string, watcher: Watcher): void {
    if (this.#registry.unwatch(path, watcher)) this.#unwanted.add(path);
  }

  /** Unsubscribes a watcher from a persistent watch. */
  forget(path: string, mode: AddWatchMode, watcher: Watcher): void {
    this.#registry.forget(path, mode, watcher);
  }

  /**
   * Removes watches in the client only, and tells their watchers later. Returns true if there were
   * any.
   */
  drop({ path, watcherType }: WatcherRequest, zxid: Zxid): boolean {
    const notifications = this.#registry.remove(path, watcherType, zxid);
    this.#clock.defer(() => this.#notify(notifications));
    return notifications.length > 0;
  }

  clear(): void {
    this.#registry.clear();
    this.#unwanted.clear();
  }

  #notify(notifications: readonly Notification[]): void {
    for (const { watchers, event } of notifications) for (const watcher of watchers) callListener(this.#clock, watcher, event);
  }
}

/** Returns true if a read with this answer has set a watch, provided that it asked for one. */
function leavesOneShotWatch({ type }: Request, err: number): boolean {
  return type !== OpCode.addWatch && (err === ErrorCode.OK || (type === OpCode.exists && err === ErrorCode.NO_NODE));
}
