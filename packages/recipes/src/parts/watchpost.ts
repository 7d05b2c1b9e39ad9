/**
 * Waiting for changes of znodes, for one recipe on one client.
 *
 * A client cannot remove a single one-shot watch. So a caller that stops waiting leaves its watch
 * behind, on the server and in the client. Therefore all callers that wait for the same path share
 * one watcher. The client knows that it is the same one, and keeps it once.
 */
import { type CallOptions, type Client, isFinal, type Watcher } from '@quorate/client';
import { isZooKeeperError, ZooKeeperError } from '@quorate/protocol';
import { firstOf } from './first-of.js';
import { pause, persevere } from './persevere.js';

/** The outcome of a read that sets a watch: stop, wait for the watch, or wait with a timeout. */
export type ReadOutcome = 'found' | 'wait' | { readonly waitMsMax: number };

export class Watchpost {
  readonly #client: Client;
  /** Invariant: for each path, a caller waits, or a watch has not fired yet. */
  readonly #paths = new Map<string, WatchedPath>();
  #unsubscribe: (() => void) | undefined;

  constructor(client: Client) {
    this.#client = client;
  }

  /**
   * Resolves once there is no znode at a path.
   *
   * @throws as `until`.
   */
  async untilGone(path: string, options?: CallOptions): Promise<void> {
    try {
      // `exists` would leave a watch for a znode that may never come.
      await this.until(
        path,
        (watch) => this.#client.getData(path, { ...options, watch }),
        () => false,
        options,
      );
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
    }
  }

  /**
   * Repeats a read after every change of a path, until its result is the wanted one.
   *
   * @param read reads the path with the watcher that it is given.
   * @returns the wanted result.
   * @throws as `untilChanged`.
   */
  async until<T>(path: string, read: (watch: Watcher) => Promise<T>, isWanted: (result: T) => boolean, options?: CallOptions): Promise<T> {
    for (;;) {
      let found: { readonly result: T } | undefined;
      const look = async (watch: Watcher): Promise<ReadOutcome> => {
        const result = await read(watch);
        if (isWanted(result)) found = { result };
        return found === undefined ? 'wait' : 'found';
      };
      await this.untilChanged(path, look, options);
      if (found !== undefined) return found.result;
    }
  }

  /**
   * Reads a path once, and then waits as the outcome of the read says. After the watch has fired,
   * the next read shows what has changed.
   *
   * @param read reads the path with the watcher that it is given. It is retried if the connection
   * is lost.
   * @throws the error of the read.
   * @throws the signal's reason.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED if the client ends.
   */
  async untilChanged(path: string, read: (watch: Watcher) => Promise<ReadOutcome>, options?: CallOptions): Promise<void> {
    const watched = this.#watchedPath(path);
    // The caller is added before the read, because the watch may fire in the turn in which the
    // answer comes.
    const waiter = new Waiter(options?.signal);
    watched.waiters.add(waiter);
    try {
      const outcome = await persevere(this.#client, () => read(watched.watcher), options);
      watched.isArmed = true;
      if (outcome === 'wait') {
        await waiter.changed;
      } else if (outcome !== 'found') {
        await firstOf(options, [() => waiter.changed, (bounds) => pause(this.#client.clock, outcome.waitMsMax, bounds)]);
      }
    } finally {
      waiter.ignoreSignal();
      watched.waiters.delete(waiter);
      if (watched.waiters.size === 0 && !watched.isArmed) this.#forget(path, watched);
    }
  }

  #watchedPath(path: string): WatchedPath {
    this.#unsubscribe ??= this.#client.onState((state) => {
      if (isFinal(state)) this.#failAll(state === 'AUTH_FAILED' ? 'AUTH_FAILED' : 'SESSION_EXPIRED');
    });
    const known = this.#paths.get(path);
    if (known !== undefined) return known;
    const watched: WatchedPath = { waiters: new Set(), isArmed: false, watcher: () => this.#wakeWaiters(path, watched) };
    this.#paths.set(path, watched);
    return watched;
  }

  #wakeWaiters(path: string, watched: WatchedPath): void {
    this.#forget(path, watched);
    for (const waiter of watched.waiters) waiter.wake();
  }

  #forget(path: string, watched: WatchedPath): void {
    if (this.#paths.get(path) === watched) this.#paths.delete(path);
    if (this.#paths.size > 0) return;
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
  }

  /** Fails every caller that waits: the session has ended, and its watches with it. */
  #failAll(code: 'SESSION_EXPIRED' | 'AUTH_FAILED'): void {
    for (const [path, watched] of [...this.#paths]) {
      this.#forget(path, watched);
      for (const waiter of watched.waiters)
        waiter.fail(new ZooKeeperError(code, `the client has ended: nothing more is heard of ${path}`, { path }));
    }
  }
}

interface WatchedPath {
  readonly watcher: Watcher;
  readonly waiters: Set<Waiter>;
  /** True once a read has left the watch on the server. */
  isArmed: boolean;
}

/** A caller that waits for a change. */
class Waiter {
  readonly changed: Promise<void>;
  wake!: () => void;
  fail!: (reason: unknown) => void;
  /** Stops listening to the caller's signal. */
  readonly ignoreSignal: () => void;

  constructor(signal: AbortSignal | undefined) {
    this.changed = new Promise((resolve, reject) => {
      this.wake = resolve;
      this.fail = reject;
    });
    // It may reject while the read is under way. Then the read rejects too, and nobody waits for
    // this promise.
    this.changed.catch(() => {});
    const abort = (): void => this.fail(signal?.reason);
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort, { once: true });
    this.ignoreSignal = () => signal?.removeEventListener('abort', abort);
  }
}
