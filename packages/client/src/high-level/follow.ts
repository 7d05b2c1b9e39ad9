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
import { isZooKeeperError, type Stat, TextSet } from '@quorate/protocol/internal';
import { type CallOptions, checkPath, signalOf, takes, type WatchOptions } from '../calls/arguments.js';
import { unless } from '../calls/expected-errors.js';
import type { ZnodeData } from '../calls/readable.js';
import { WHILE_IT_LIVES } from '../calls/retries.js';
import type { WatchEvent, Watcher } from '../calls/watcher.js';
import type { Client } from '../client.js';
import { isFinal } from '../connection/client-state.js';
import { onAbort, throwIfAborted } from '../waiting/aborts.js';
import { leavableLoop } from '../waiting/loops.js';

/**
 * What a loop follows: how it reads a value, and when two values are the same. The value is
 * undefined if there is no znode.
 */
export interface Followed<T> {
  read(options: WatchOptions): Promise<T>;
  same(a: T, b: T): boolean;
}

export function followedData(client: Client, path: string): Followed<{ data: ZnodeData; stat: Stat } | undefined> {
  return {
    read: (options) => readIfExists(client, path, options, () => client.getData(path, options)),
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
    read: (options) => readIfExists(client, path, options, () => client.getChildren(path, options)),
    same: (a, b) => a?.stat.czxid === b?.stat.czxid && a?.stat.pzxid === b?.stat.pzxid && sameNames(a?.children, b?.children),
  };
}

function sameNames(a: readonly string[] = [], b: readonly string[] = []): boolean {
  const names = new TextSet(a);
  return a.length === b.length && b.every((name) => names.has(name));
}

export function followedStat(client: Client, path: string): Followed<Stat | undefined> {
  return {
    read: (options) => client.exists(path, options),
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
  return leavableLoop(signal, (ending) => following(client, path, followed, ending));
}

async function* following<T>(client: Client, path: string, { read, same }: Followed<T>, signal: AbortSignal): AsyncGenerator<T, void> {
  for (let last: { readonly value: T } | undefined; !isFinal(client.state);) {
    const change = nextChange(client, path, signal);
    try {
      const value = await read({ watch: change.watcher, signal, retry: WHILE_IT_LIVES });
      if (last === undefined || !same(last.value, value)) {
        yield value;
        last = { value };
      }
      await change.happened();
    } catch (error) {
      if (isZooKeeperError(error, 'SESSION_EXPIRED')) return;
      throw error;
    } finally {
      change.stop();
    }
  }
}

/** Reads a znode. If there is none, returns undefined, and `watch` waits for its creation. */
export async function readIfExists<T>(
  client: Client,
  path: string,
  options: WatchOptions | undefined,
  read: () => Promise<T>,
): Promise<T | undefined> {
  for (;;) {
    const found = await unless('NO_NODE', read());
    if (found !== undefined || (await client.exists(path, options)) === undefined) return found;
  }
}

/** The wait for the first change after a read. */
interface NextChange {
  /** The watcher to pass to the read. */
  readonly watcher: Watcher;
  /**
   * Resolves to the event, or to undefined at a new connection or at the end of the client.
   *
   * @throws the signal's reason.
   */
  happened(): Promise<WatchEvent | undefined>;
  /** Removes the watcher and the listeners. Call it in any case, once the read has ended. */
  stop(): void;
}

/** Begins to wait for a change of a znode. Call it before the read, so that none is missed. */
export function nextChange(client: Client, path: string, signal: AbortSignal | undefined): NextChange {
  let watcher!: (event?: WatchEvent) => void;
  const woken = new Promise<WatchEvent | undefined>((resolve) => (watcher = resolve));
  const ignoreStates = client.onState((state) => state !== 'CONNECTING' && watcher());
  const stopWatching = (): void => {
    ignoreStates();
    client.unwatch(path, watcher);
    watcher();
  };
  // After an abort, the caller of a loop may never ask for another value, so `stop` may never run.
  const ignoreSignal = onAbort(signal, stopWatching);
  return {
    watcher,
    async happened() {
      const event = await woken;
      if (event === undefined) throwIfAborted(signal);
      return event;
    },
    stop() {
      ignoreSignal();
      stopWatching();
    },
  };
}
