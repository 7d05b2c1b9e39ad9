/**
 * Loops that follow a znode (`Client.watchData` and its siblings), built on one-shot watches.
 *
 * The znode is read when the loop asks for the next value and something has changed since the last
 * read. So a slow loop gets the newest state and nothing in between, and no buffer can overflow. A
 * state that equals the last one is left out.
 *
 * The znode is also read on each new connection, because no watch fires for a change that the
 * servers have lost by going back to an earlier state.
 */
import { isZooKeeperError, type Stat } from '@quorate/protocol';
import { type CallOptions, checkPath, signalOf, takes } from '../calls/arguments.js';
import type { ZnodeData } from '../calls/readable.js';
import { WHILE_IT_LIVES } from '../calls/retries.js';
import { type Watcher } from '../calls/watcher.js';
import type { Client } from '../client.js';
import { isConnected, isFinal } from '../connection/client-state.js';

/**
 * What a loop follows: how it reads a value, and when two values are the same. The value is
 * undefined if there is no znode.
 */
export interface Followed<T> {
  read(watch: Watcher, options: CallOptions): Promise<T>;
  same(a: T, b: T): boolean;
}

export function followedData(client: Client, path: string): Followed<{ data: ZnodeData; stat: Stat } | undefined> {
  return {
    read: (watch, options) => readIfExists(client, path, watch, options, () => client.getData(path, { ...options, watch })),
    same: sameData,
  };
}

export function sameData(a: { readonly stat: Stat } | undefined, b: { readonly stat: Stat } | undefined): boolean {
  return sameWrite(a?.stat, b?.stat);
}

/** Returns true if one txn wrote both. Servers that have gone back may use its zxid again. */
export function sameWrite(a: Stat | undefined, b: Stat | undefined): boolean {
  return a?.czxid === b?.czxid && a?.mzxid === b?.mzxid && a?.mtime === b?.mtime;
}

export function followedChildren(client: Client, path: string): Followed<{ children: string[]; stat: Stat } | undefined> {
  return {
    read: (watch, options) => readIfExists(client, path, watch, options, () => client.getChildren(path, { ...options, watch })),
    same: (a, b) => a?.stat.czxid === b?.stat.czxid && a?.stat.pzxid === b?.stat.pzxid && sameNames(a?.children, b?.children),
  };
}

function sameNames(a: readonly string[] = [], b: readonly string[] = []): boolean {
  const names = new Set(a);
  return a.length === b.length && b.every((name) => names.has(name));
}

export function followedStat(client: Client, path: string): Followed<Stat | undefined> {
  return {
    read: (watch, options) => client.exists(path, { ...options, watch }),
    same: sameWrite,
  };
}

/**
 * Returns a loop over the values that `followed` reads. The loop ends when the session ends.
 * Calling its `return` ends it at once.
 *
 * @throws ZooKeeperError BAD_ARGUMENTS or TypeError at the call, if the arguments are wrong.
 * @throws the reason of the signal, in the loop.
 */
export function follow<T>(client: Client, path: string, followed: Followed<T>, options: CallOptions | undefined): AsyncGenerator<T> {
  checkPath(path);
  const signal = signalOf(options, takes('a loop over a znode'));
  const left = new AbortController();
  const loop = following(client, path, followed, signal, left);
  // `return` of a generator takes effect only when the generator goes on, so the abort below ends
  // its wait.
  const leave = loop.return.bind(loop);
  loop.return = (value) => {
    left.abort(LEFT);
    return leave(value);
  };
  return loop;
}

/** The reason by which a loop is aborted when its caller has left it. */
const LEFT = Symbol('left');

async function* following<T>(
  client: Client,
  path: string,
  { read, same }: Followed<T>,
  signal: AbortSignal | undefined,
  left: AbortController,
): AsyncGenerator<T> {
  const change = new Change(left.signal, (watch) => client.unwatch(path, watch));
  const stop = client.onState((state) => {
    if (isFinal(state)) change.end();
    else if (isConnected(state)) change.note();
  });
  // After an abort the caller may never ask for another value, so `finally` may never run.
  left.signal.addEventListener('abort', stop);
  const abort = (): void => left.abort(signal?.reason);
  signal?.addEventListener('abort', abort);
  if (signal?.aborted === true) abort();
  try {
    let last: { readonly value: T } | undefined;
    while (!isFinal(client.state)) {
      const value = await read(change.watch(), { signal: left.signal, retry: WHILE_IT_LIVES });
      if (last === undefined || !same(last.value, value)) {
        yield value;
        last = { value };
      }
      await change.happened();
    }
  } catch (error) {
    if (error !== LEFT && !isZooKeeperError(error, 'SESSION_EXPIRED')) throw error;
  } finally {
    change.end();
    stop();
    signal?.removeEventListener('abort', abort);
  }
}

/** Reads a znode. If there is none, returns undefined and leaves a watch for its creation. */
async function readIfExists<T>(
  client: Client,
  path: string,
  watch: Watcher,
  options: CallOptions,
  read: () => Promise<T>,
): Promise<T | undefined> {
  for (;;) {
    try {
      return await read();
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
      if ((await client.exists(path, { ...options, watch })) === undefined) return undefined;
    }
  }
}

/** Notes whether the znode has changed since the last read. */
class Change {
  #wake: (() => void) | undefined;
  #watch: Watcher | undefined;
  #ended = false;
  #changed = false;
  readonly #left: AbortSignal;
  readonly #unwatch: (watch: Watcher) => void;

  constructor(left: AbortSignal, unwatch: (watch: Watcher) => void) {
    this.#left = left;
    this.#unwatch = unwatch;
    left.addEventListener('abort', () => this.end());
  }

  /** Returns the watcher for the next read. The previous watcher is removed. */
  watch(): Watcher {
    if (this.#watch !== undefined) this.#unwatch(this.#watch);
    this.#changed = false;
    this.#watch = () => this.note();
    return this.#watch;
  }

  /** Notes that the znode may have changed. */
  note(): void {
    this.#changed = true;
    this.#wake?.();
  }

  /** Ends the wait, and removes the watcher. */
  end(): void {
    if (this.#watch !== undefined) this.#unwatch(this.#watch);
    this.#ended = true;
    this.#wake?.();
  }

  /**
   * Waits until the znode has changed or the session has ended.
   *
   * @throws the reason for which the loop was aborted.
   */
  async happened(): Promise<void> {
    while (!this.#changed && !this.#ended) await new Promise<void>((resolve) => (this.#wake = resolve));
    this.#left.throwIfAborted();
  }
}
