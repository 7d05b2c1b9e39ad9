import type { OpResult, Stat } from '@quorate/protocol';

/** The kind of a change of a znode, for watches. */
export type ChangeType = 'created' | 'deleted' | 'dataChanged';

/**
 * Called right after each change, in the order of the txn. It may read the tree, but neither apply
 * a txn nor begin a snapshot.
 */
export type ChangeListener = (type: ChangeType, path: string) => void;

/** The result of a txn, from which the reply to its request is made. */
export interface TxnResult {
  /**
   * ZooKeeper's error number: 0, or that of an error txn. A multi has 0, and its errors are in
   * `results`.
   */
  readonly err: number;
  /** The path of create, create2, delete, setData, setACL and check. */
  readonly path?: string;
  /** The znode's Stat directly after create2, setData and setACL. */
  readonly stat?: Stat;
  /** The result of each operation of a multi. */
  readonly results?: readonly OpResult[];
}
