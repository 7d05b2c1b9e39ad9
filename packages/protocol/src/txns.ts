/**
 * Transactions: the fully determined changes that the leader makes from requests, so that every
 * server applies them identically. Their codecs are in `txn-codec.ts`.
 */
import type { Acl } from './acl.js';
import type { OpCode } from './opcode.js';
import type { Zxid } from './zxid.js';

/** The header of every txn (record `TxnHeader`). */
export interface TxnHeader {
  /** The session of the request. */
  readonly clientId: bigint;
  /** The xid of the request. */
  readonly cxid: number;
  readonly zxid: Zxid;
  /** The leader's wall clock, in milliseconds since the Unix epoch. */
  readonly time: number;
  /** The type of the txn, `OpCode.error` for a request that failed. Equal to the body's. */
  readonly type: number;
}

/** The expected digest of the tree after a txn (record `TxnDigest`). A txn need not have one. */
export interface TxnDigest {
  /** The algorithm, 2 since ZooKeeper 3.6. Digests of different versions are not comparable. */
  readonly version: number;
  /** The upper half of its 64 bits, a uint32. */
  readonly high: number;
  /** The lower half, a uint32. */
  readonly low: number;
}

/** Creates a znode (record `CreateTxn`). It has the same type as its request. */
export interface CreateTxn {
  readonly type: typeof OpCode.create | typeof OpCode.create2;
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** True if the znode belongs to the session `clientId`. */
  readonly ephemeral: boolean;
  /** The parent's new internal cversion. */
  readonly parentCVersion: number;
}

/** Creates a container (record `CreateContainerTxn`). */
export interface CreateContainerTxn {
  readonly type: typeof OpCode.createContainer;
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** The parent's new internal cversion. */
  readonly parentCVersion: number;
}

/** Creates a znode with a TTL (record `CreateTTLTxn`). */
export interface CreateTtlTxn {
  readonly type: typeof OpCode.createTTL;
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** The parent's new internal cversion. */
  readonly parentCVersion: number;
  /** In milliseconds, 1 to `TTL_MS_MAX`. */
  readonly ttl: number;
}

/**
 * Deletes a znode (record `DeleteTxn`). Expired containers and TTL znodes use `deleteContainer`.
 */
export interface DeleteTxn {
  readonly type: typeof OpCode.delete | typeof OpCode.deleteContainer;
  readonly path: string;
}

/** Replaces a znode's data (record `SetDataTxn`). */
export interface SetDataTxn {
  readonly type: typeof OpCode.setData;
  readonly path: string;
  readonly data: Uint8Array | null;
  /** The new version. */
  readonly version: number;
  /** True if the data is the ensemble's next configuration. The encoded type is then reconfig. */
  readonly isReconfig?: true;
}

/** Replaces a znode's ACL (record `SetACLTxn`). */
export interface SetAclTxn {
  readonly type: typeof OpCode.setACL;
  readonly path: string;
  readonly acl: readonly Acl[];
  /** The new aversion. */
  readonly version: number;
}

/** The session `clientId` begins (record `CreateSessionTxn`). */
export interface CreateSessionTxn {
  readonly type: typeof OpCode.createSession;
  /** The negotiated timeout in milliseconds. */
  readonly timeOut: number;
}

/** The session `clientId` ends, and its ephemerals with it (record `CloseSessionTxn`). */
export interface CloseSessionTxn {
  readonly type: typeof OpCode.closeSession;
  /**
   * The ephemerals to delete; null for all that the session has when the txn is applied. ZooKeeper
   * writes no list before 3.6 and with `closeSessionTxn.enabled=false`.
   */
  readonly paths: readonly string[] | null;
}

/** A version check passed; nothing changes (record `CheckVersionTxn`). */
export interface CheckTxn {
  readonly type: typeof OpCode.check;
  readonly path: string;
  readonly version: number;
}

/** The request failed; the tree does not change (record `ErrorTxn`). */
export interface ErrorTxn {
  readonly type: typeof OpCode.error;
  readonly err: number;
}

/**
 * Several changes under one zxid (record `MultiTxn`): creates, delete, setData and check. If the
 * multi failed, every part is an error.
 */
export interface MultiTxn {
  readonly type: typeof OpCode.multi;
  readonly txns: readonly Txn[];
}

/** Every kind of change. */
export type Txn =
  | CreateTxn
  | CreateContainerTxn
  | CreateTtlTxn
  | DeleteTxn
  | SetDataTxn
  | SetAclTxn
  | CreateSessionTxn
  | CloseSessionTxn
  | CheckTxn
  | ErrorTxn
  | MultiTxn;
