/**
 * Waiting for changes of znodes. Each wait has a watcher of its own, and removes it at its end. So
 * a caller that stops waiting leaves nothing behind, in the client or on the server.
 *
 * A new connection counts as a change. The servers may have gone back to an earlier state before
 * it, and no watch fires for what that has undone.
 */
import {
  type CallOptions,
  type Client,
  endsWithin,
  isFinal,
  nextChange,
  type WatchEvent,
  type Watcher,
  type WatchOptions,
} from '@quorate/client/internal';
import { isZooKeeperError, ZooKeeperError, type Zxid } from '@quorate/protocol';
import { persevere } from './persevere.js';
import { childrenOf } from './znodes.js';

/** The outcome of a read that sets a watch: stop, wait for the watch, or wait with a timeout. */
export type ReadOutcome = 'found' | 'wait' | { readonly waitMsMax: number };

/**
 * Resolves once there is no znode at a path.
 *
 * @throws as `untilChanged`.
 */
export async function untilGone(client: Client, path: string, options?: CallOptions): Promise<void> {
  // `exists` would set a watch that has to be removed again if there is no znode.
  const read = (watch: Watcher): Promise<ReadOutcome> => client.getData(path, { ...options, watch }).then(() => 'wait');
  try {
    for (;;) if ((await untilChanged(client, path, read, options))?.type === 'NODE_DELETED') return;
  } catch (error) {
    if (!isZooKeeperError(error, 'NO_NODE')) throw error;
  }
}

/** Resolves when the children of a directory may differ from those that were read before. */
export async function untilChildrenChange(client: Client, directory: string, pzxid: Zxid, options: CallOptions): Promise<void> {
  const read = async (watch: Watcher): Promise<ReadOutcome> =>
    (await childrenOf(client, directory, { ...options, watch })).pzxid === pzxid ? 'wait' : 'found';
  await untilChanged(client, directory, read, options);
}

/**
 * Repeats a read after every change of a path, until it finds what the caller waits for.
 *
 * @param find reads the path with the options that it is given, and returns false to wait.
 * @returns what was found.
 * @throws as `untilChanged`.
 */
export async function untilFound<T>(
  client: Client,
  path: string,
  find: (watching: WatchOptions) => Promise<T | false>,
  options?: CallOptions,
): Promise<T> {
  let found = false as T | false;
  const read = async (watch: Watcher): Promise<ReadOutcome> => {
    found = await find({ ...options, watch });
    return found === false ? 'wait' : 'found';
  };
  while (found === false) await untilChanged(client, path, read, options);
  return found;
}

/**
 * Reads a path once, and then waits as the outcome of the read says. After the watch has fired, the
 * next read shows what has changed.
 *
 * @param read reads the path with the watcher that it is given. It is retried if the connection is
 * lost.
 * @returns the event, if that has ended the wait.
 * @throws the error of the read.
 * @throws the signal's reason.
 * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED if the client ends.
 */
export async function untilChanged(
  client: Client,
  path: string,
  read: (watch: Watcher) => Promise<ReadOutcome>,
  options?: CallOptions,
): Promise<WatchEvent | undefined> {
  const change = nextChange(client, path, options?.signal);
  try {
    const outcome = await persevere(client, () => read(change.watcher), options);
    if (outcome === 'found') return undefined;
    if (outcome !== 'wait' && !(await endsWithin(client.clock, outcome.waitMsMax, change.happened()))) return undefined;
    const event = await change.happened();
    if (event === undefined && isFinal(client.state)) throw endedError(client, path);
    return event;
  } finally {
    change.stop();
  }
}

/** Returns the error of a wait for a path whose client has ended. */
export function endedError({ state }: Client, path: string): ZooKeeperError {
  const code = state === 'AUTH_FAILED' ? 'AUTH_FAILED' : 'SESSION_EXPIRED';
  return new ZooKeeperError(code, `the client has ended: nothing more is heard of ${path}`, { path });
}
