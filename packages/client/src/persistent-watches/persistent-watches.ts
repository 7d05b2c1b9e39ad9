/**
 * The persistent watches of a client, and the calls that set and remove them.
 *
 * The server has one watch for each path and mode, however many watches this client has there. When
 * the last of these is removed, the client removes the one on the server too. Invariant: a watch on
 * the server that no watch of the client needs is being removed, or its connection is gone.
 */
import {
  AddWatchMode,
  type AddWatchRequest,
  checkBoolean,
  ErrorCode,
  type ErrorName,
  OpCode,
  type ReplyMessage,
  TextMap,
  type WatcherRequest,
  WatcherType,
  ZooKeeperError,
} from '@quorate/protocol/internal';
import { type AddWatchOptions, checkWatch, type RemoveWatchesOptions, type WatcherTypeOptions } from '../calls/arguments.js';
import { LenientCall, PromiseCall } from '../calls/promise-call.js';
import { addWatchRequest, checkWatchesRequest, removeWatchesRequest } from '../calls/requests.js';
import { nothing } from '../calls/results.js';
import type { WatchEvent, Watcher } from '../calls/watcher.js';
import { isConnected } from '../connection/client-state.js';
import { callListener } from '../listeners.js';
import type { ClientMachine } from '../machine/client-machine.js';
import type { Dispatch } from '../machine/dispatch.js';
import type { CatchUp } from './catch-up.js';
import { PersistentWatch } from './persistent-watch.js';

/** The watch that the server has, or is asked to set, for all watches of one path and mode. */
interface ServerWatch {
  /** The number of watches of this client that are set or being set. */
  count: number;
  /** True once a server has answered that it has set the watch. */
  set: boolean;
}

/** The persistent watches of one client. */
export class PersistentWatches {
  readonly #dispatch: Dispatch;
  readonly #machine: ClientMachine;
  readonly #serverWatches: Record<AddWatchMode, TextMap<ServerWatch>> = { 0: new TextMap(), 1: new TextMap() };
  /** The watches that are set, with the watcher that each has registered. */
  readonly #live = new Map<PersistentWatch, Watcher>();

  constructor(dispatch: Dispatch) {
    this.#dispatch = dispatch;
    this.#machine = dispatch.machine;
  }

  /**
   * Sets a persistent watch.
   *
   * @param catchUp finds the changes that the watch misses between two connections. If absent, the
   * watch gets EVENTS_MISSED.
   */
  add(path: string, options: AddWatchOptions | undefined, catchUp?: CatchUp): Promise<PersistentWatch> {
    const request = addWatchRequest(path, checkBoolean('recursive', options?.recursive ?? false));
    checkWatch(options?.watch);
    // An error here must come before the watch is counted.
    this.#dispatch.check(request, options);
    return this.#dispatch.submit(this.#addWatchCall(request, options?.watch, catchUp), options);
  }

  /**
   * Removes watches of all kinds, also one-shot ones.
   *
   * @throws ZooKeeperError NO_WATCHER if there is none.
   */
  removeAll(path: string, options: RemoveWatchesOptions | undefined): Promise<void> {
    const request = removeWatchesRequest(path, options?.type);
    this.#dispatch.check(request, options);
    const drop = checkBoolean('local', options?.local ?? false) ? () => this.#machine.drop(request) : undefined;
    if (drop !== undefined && this.#machine.state === 'CONNECTING') {
      if (drop()) return Promise.resolve();
      throw new ZooKeeperError('NO_WATCHER', `removeWatches ${path}: NO_WATCHER`, { path, operation: 'removeWatches' });
    }
    return this.#dispatch.submit(new RemoveWatchesCall(request, drop), options);
  }

  /** Returns true if the server has watches of a path and type. */
  check(path: string, options: WatcherTypeOptions | undefined): Promise<boolean> {
    const request = checkWatchesRequest(path, options?.type);
    const [found, missing] = [() => true, () => false];
    return this.#dispatch.submit(new LenientCall(request, undefined, found, ErrorCode.NO_WATCHER, missing), options);
  }

  /** Ends all watches, because the session has ended. */
  end(): void {
    for (const watch of this.#live.keys()) watch.end();
    this.#live.clear();
  }

  /** Returns the call that sets a watch. The watch is counted from now on. */
  #addWatchCall(request: AddWatchRequest, callback: Watcher | undefined, catchUp: CatchUp | undefined): AddWatchCall {
    const { path, mode } = request as AddWatchRequest & { readonly mode: AddWatchMode };
    const recursive = mode === AddWatchMode.persistentRecursive;
    const watch = new PersistentWatch({ path, recursive, callback, remove: (one) => this.#remove(one) });
    const watcher: Watcher = (event) => {
      // Another watcher of the same event may have removed this watch just now.
      if (event.type === 'PERSISTENT_WATCH_REMOVED' ? !this.#onRemoved(watch) : !this.#live.has(watch)) return;
      if (catchUp === undefined) watch.tell(event);
      else catchUp.on(event, tell);
    };
    // The results of a comparison come later. The watch may have been removed by then.
    const tell: Watcher = (event) => {
      if (event.type === 'PERSISTENT_WATCH_REMOVED' || this.#live.has(watch))
        callListener(this.#dispatch.clock, (one: WatchEvent) => watch.tell(one), event);
    };
    const serverWatches = this.#serverWatches[mode];
    const serverWatch = serverWatches.get(path) ?? { count: 0, set: false };
    serverWatch.count++;
    serverWatches.set(path, serverWatch);
    return new AddWatchCall(request, watch, watcher, {
      onSet: (wanted) => {
        serverWatch.set = true;
        if (wanted) this.#live.set(watch, watcher);
        else void this.#release(path, mode);
      },
      onNotSet: () => void this.#release(path, mode),
    });
  }

  async #remove(watch: PersistentWatch): Promise<void> {
    const watcher = this.#live.get(watch);
    if (watcher === undefined) return;
    this.#live.delete(watch);
    watch.end();
    const mode = modeOf(watch);
    this.#machine.forget(watch.path, mode, watcher);
    await this.#release(watch.path, mode);
  }

  /**
   * Notes that all watches of this path and mode were removed. Returns false if the owner of this
   * watch had already removed it.
   */
  #onRemoved(watch: PersistentWatch): boolean {
    if (!this.#live.delete(watch)) return false;
    const serverWatches = this.#serverWatches[modeOf(watch)];
    const serverWatch = serverWatches.get(watch.path);
    if (serverWatch !== undefined && --serverWatch.count === 0) serverWatches.delete(watch.path);
    return true;
  }

  /**
   * Notes that one watch of the client is gone. If it was the last of its path and mode, removes
   * the watch on the server.
   */
  async #release(path: string, mode: AddWatchMode): Promise<void> {
    const serverWatches = this.#serverWatches[mode];
    const serverWatch = serverWatches.get(path);
    if (serverWatch === undefined || --serverWatch.count > 0) return;
    serverWatches.delete(path);
    // If no server is connected, the watch is gone with its connection. The client does not set it
    // again.
    if (!serverWatch.set || !isConnected(this.#machine.state)) return;
    const watcherType = mode === AddWatchMode.persistent ? WatcherType.persistent : WatcherType.persistentRecursive;
    const call = new PromiseCall({ type: OpCode.removeWatches, path, watcherType }, undefined, nothing);
    this.#machine.submit(call);
    try {
      await call.promise;
    } catch {
      // An error counts as done. Apache ZooKeeper before 3.9 does not know the types of persistent
      // watches, and refuses. The machine then removes all watches of the path, once the client has
      // no other one there.
    }
  }
}

function modeOf({ recursive }: PersistentWatch): AddWatchMode {
  return recursive ? AddWatchMode.persistentRecursive : AddWatchMode.persistent;
}

/** The outcome of a call that sets a watch. One of the two methods is called, once. */
interface AddWatchOutcome {
  /**
   * Called if the server has set the watch.
   *
   * @param wanted false if the caller has given up the call meanwhile.
   */
  onSet(wanted: boolean): void;
  onNotSet(): void;
}

class AddWatchCall extends PromiseCall<PersistentWatch> {
  readonly #outcome: AddWatchOutcome;

  constructor(request: AddWatchRequest, watch: PersistentWatch, watcher: Watcher, outcome: AddWatchOutcome) {
    super(request, watcher, () => watch);
    this.#outcome = outcome;
  }

  override onGivenUp(): void {
    this.#outcome.onNotSet();
  }

  override onReply(reply: ReplyMessage): void {
    if (reply.err === ErrorCode.OK) this.#outcome.onSet(this.watcher !== undefined);
    super.onReply(reply);
    if (reply.err !== ErrorCode.OK && this.settled) this.#outcome.onNotSet();
  }

  override onFailure(code: ErrorName, reason?: Error): void {
    super.onFailure(code, reason);
    // An unsettled call is retried.
    if (this.settled) this.#outcome.onNotSet();
  }
}

/**
 * Removes watches. If the connection ends first, `drop` removes them in the client, so that no
 * later connection has them. Without `drop` the call fails.
 */
class RemoveWatchesCall extends PromiseCall<void> {
  readonly #drop: (() => void) | undefined;

  constructor(request: WatcherRequest, drop: (() => void) | undefined) {
    super(request, undefined, nothing);
    this.#drop = drop;
  }

  override onFailure(code: ErrorName, reason?: Error): void {
    if (code !== 'CONNECTION_LOSS' || this.#drop === undefined) return super.onFailure(code, reason);
    this.#drop();
    this.resolve();
  }
}
