/**
 * Waiting for changes of znodes. Each wait has a watcher of its own, and removes it at its end. So
 * a caller that stops waiting leaves nothing behind, in the client or on the server.
 *
 * A new connection counts as a change. The servers may have gone back to an earlier state before
 * it, and no watch fires for what that has undone.
 */
import { type CallOptions, type Client, firstOf, isFinal, pause, type WatchEvent, type Watcher } from '@quorate/client/internal';
import { isZooKeeperError, ZooKeeperError } from '@quorate/protocol';
import { persevere } from './persevere.js';

/** The outcome of a read that sets a watch: stop, wait for the watch, or wait with a timeout. */
export type ReadOutcome = 'found' | 'wait' | { readonly waitMsMax: number };

export class Watchpost {
  readonly #client: Client;

  constructor(client: Client) {
    this.#client = client;
  }

  /**
   * Resolves once there is no znode at a path.
   *
   * @throws as `until`.
   */
  async untilGone(path: string, options?: CallOptions): Promise<void> {
    // `exists` would set a watch that has to be removed again if there is no znode.
    const read = (watch: Watcher): Promise<ReadOutcome> => this.#client.getData(path, { ...options, watch }).then(() => 'wait');
    try {
      for (;;) if ((await this.#readAndWait(path, read, options))?.type === 'NODE_DELETED') return;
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
    await this.#readAndWait(path, read, options);
  }

  /** Does the work of `untilChanged`. Returns the event, if that has ended the wait. */
  async #readAndWait(
    path: string,
    read: (watch: Watcher) => Promise<ReadOutcome>,
    options: CallOptions | undefined,
  ): Promise<WatchEvent | undefined> {
    const waiter = new Waiter(this.#client, path, options?.signal);
    try {
      const outcome = await persevere(this.#client, () => read(waiter.watcher), options);
      if (outcome === 'found') return undefined;
      if (outcome === 'wait') return await waiter.changed;
      await firstOf<unknown>(options, [() => waiter.changed, (bounds) => pause(this.#client.clock, outcome.waitMsMax, bounds)]);
      return undefined;
    } finally {
      waiter.leave();
    }
  }
}

/** A caller that waits for a change. */
class Waiter {
  /** Resolves to the event, or to undefined at a new connection. */
  readonly changed: Promise<WatchEvent | undefined>;
  readonly watcher: Watcher;
  /** Removes the watcher and the listeners. */
  readonly leave: () => void;

  constructor(client: Client, path: string, signal: AbortSignal | undefined) {
    let wake!: (event?: WatchEvent) => void;
    let fail!: (reason: unknown) => void;
    this.changed = new Promise((resolve, reject) => {
      wake = resolve;
      fail = reject;
    });
    // It may reject while the read is under way. Then the read rejects too, and nobody waits for
    // this promise.
    this.changed.catch(() => {});
    this.watcher = wake;
    const abort = (): void => fail(signal?.reason);
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort, { once: true });
    const unsubscribe = client.onState((state) => {
      if (isFinal(state)) fail(endedError(client, path));
      else if (state !== 'CONNECTING') wake();
    });
    this.leave = () => {
      signal?.removeEventListener('abort', abort);
      unsubscribe();
      client.unwatch(path, wake);
    };
  }
}

/** Returns the error of a wait for a path whose client has ended. */
export function endedError({ state }: Client, path: string): ZooKeeperError {
  const code = state === 'AUTH_FAILED' ? 'AUTH_FAILED' : 'SESSION_EXPIRED';
  return new ZooKeeperError(code, `the client has ended: nothing more is heard of ${path}`, { path });
}
