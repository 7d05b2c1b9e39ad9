/** Reads and deletions that are retried after a lost connection. A missing znode is no error. */
import { type CallOptions, type Client, isFinal, readIfExists, unless, type WatchOptions, type ZnodeData } from '@quorate/client/internal';
import { isZooKeeperError, NO_ZXID, type Stat, type Zxid } from '@quorate/protocol';
import { persevere } from './persevere.js';

/** The children of a directory at some moment. */
export interface Children {
  /** The names of the children, in no particular order. */
  readonly names: readonly string[];
  /** The last txn that created or deleted a child; 0 if the directory does not exist. */
  readonly pzxid: Zxid;
  /** Absent if the directory does not exist. */
  readonly stat?: Stat | undefined;
}

/** The number of names in a listing that cost about as much as one request for a single znode. */
export const NAMES_PER_REQUEST = 16;

const NONE: Children = { names: [], pzxid: NO_ZXID };

/**
 * Returns the children of a directory; none if it does not exist. In both cases the watch is set.
 * It fires when a child or the directory itself is created or deleted.
 */
export async function childrenOf(client: Client, directory: string, options?: WatchOptions): Promise<Children> {
  const read = (): ReturnType<Client['getChildren']> => client.getChildren(directory, options);
  const found = await persevere(client, () => readIfExists(client, directory, options, read), options);
  return found === undefined ? NONE : { names: found.children, pzxid: found.stat.pzxid, stat: found.stat };
}

/** Returns the Stat of a znode; undefined if there is none. */
export function statOf(client: Client, path: string, options?: CallOptions): Promise<Stat | undefined> {
  return persevere(client, () => client.exists(path, options), options);
}

/** Returns the data and the Stat of a znode; undefined if there is none. */
export function znodeAt(client: Client, path: string, options?: WatchOptions): Promise<{ data: ZnodeData; stat: Stat } | undefined> {
  return persevere(client, () => unless('NO_NODE', client.getData(path, options)), options);
}

/** Deletes a znode, unless it is gone already. */
export function deleteIfExists(client: Client, path: string, options?: CallOptions): Promise<void> {
  return persevere(client, () => unless('NO_NODE', client.delete(path, options)), options);
}

/** Deletes an ephemeral of this session. If the session ends, the znode is gone anyway. */
export function deleteEphemeral(client: Client, path: string): Promise<void> {
  return deleteIfExists(client, path).catch((error) => {
    if (!isZooKeeperError(error, 'SESSION_EXPIRED') && !isFinal(client.state)) throw error;
  });
}
