/** The children of a directory that may be missing, because containers come and go. */
import type { Client, WatchOptions } from '@quorate/client';
import { isZooKeeperError, NO_ZXID, type Zxid } from '@quorate/protocol';

/** The children of a directory at some moment. */
export interface Children {
  /** The names of the children, in no particular order. */
  readonly names: readonly string[];
  /** The last txn that created or deleted a child; 0 if the directory does not exist. */
  readonly pzxid: Zxid;
}

const NONE: Children = { names: [], pzxid: NO_ZXID };

/**
 * Returns the children of a directory; none if it does not exist. In both cases the watch is set.
 * It fires when a child is created or deleted, or when the directory is.
 */
export async function childrenOf(client: Client, directory: string, options?: WatchOptions): Promise<Children> {
  for (;;) {
    try {
      const { children, stat } = await client.getChildren(directory, options);
      return { names: children, pzxid: stat.pzxid };
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
    }
    if ((await client.exists(directory, options)) === undefined) return NONE;
  }
}
