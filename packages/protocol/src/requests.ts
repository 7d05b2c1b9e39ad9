/** Client requests, discriminated by `type`. Their codecs are in `request-codec.ts`. */
import type { Acl } from './acl.js';
import type { OpCode } from './opcode.js';
import type { Zxid } from './zxid.js';

/** Creates a znode; `create2` and `createContainer` are answered with its Stat as well. */
export interface CreateRequest {
  readonly type: typeof OpCode.create | typeof OpCode.create2 | typeof OpCode.createContainer;
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** A `CreateMode`, but any int32 can come over the wire. */
  readonly flags: number;
}

/** Creates a znode that is deleted once it is childless and unchanged for its TTL. */
export interface CreateTtlRequest {
  readonly type: typeof OpCode.createTTL;
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** A `CreateMode` with a TTL, but any int32 can come over the wire. */
  readonly flags: number;
  /** In milliseconds, 1 to `TTL_MS_MAX`, but any whole number can come over the wire. */
  readonly ttl: number;
}

/** Deletes a znode without children. */
export interface DeleteRequest {
  readonly type: typeof OpCode.delete;
  readonly path: string;
  /** The version that the znode must have; −1 for any. */
  readonly version: number;
}

/** Reads a znode, and sets a watch if `watch` is true. */
export interface ReadRequest {
  readonly type: typeof OpCode.exists | typeof OpCode.getData | typeof OpCode.getChildren | typeof OpCode.getChildren2;
  readonly path: string;
  readonly watch: boolean;
}

/** Replaces the data of a znode. */
export interface SetDataRequest {
  readonly type: typeof OpCode.setData;
  readonly path: string;
  readonly data: Uint8Array | null;
  /** The version that the znode must have; −1 for any. */
  readonly version: number;
}

/** Reads the ACL of a znode. */
export interface GetAclRequest {
  readonly type: typeof OpCode.getACL;
  readonly path: string;
}

/** Replaces the ACL of a znode. */
export interface SetAclRequest {
  readonly type: typeof OpCode.setACL;
  readonly path: string;
  readonly acl: readonly Acl[];
  /** The aversion that the znode must have; −1 for any. */
  readonly version: number;
}

/** Brings the server up to what the leader has committed. The path is only echoed. */
export interface SyncRequest {
  readonly type: typeof OpCode.sync;
  readonly path: string;
}

/** Checks the version of a znode. Legal within a multi only. */
export interface CheckRequest {
  readonly type: typeof OpCode.check;
  readonly path: string;
  /** The version that the znode must have; −1 asks only that it exist. */
  readonly version: number;
}

/** An operation in a multi. */
export type MultiOp = CreateRequest | CreateTtlRequest | DeleteRequest | SetDataRequest | CheckRequest;

/** Several writes as one txn: all of them, or none. */
export interface MultiRequest {
  readonly type: typeof OpCode.multi;
  readonly ops: readonly MultiOp[];
}

/** An operation in a multiRead. Its `watch` flag is ignored. */
export interface MultiReadOp {
  readonly type: typeof OpCode.getData | typeof OpCode.getChildren;
  readonly path: string;
  readonly watch: boolean;
}

/** Several reads of one state, each with a result of its own. */
export interface MultiReadRequest {
  readonly type: typeof OpCode.multiRead;
  readonly ops: readonly MultiReadOp[];
}

/** Asks for the session's own ephemerals. */
export interface GetEphemeralsRequest {
  readonly type: typeof OpCode.getEphemerals;
  /** A string prefix of the paths, which may end inside a name. `/` and '' match all. */
  readonly prefixPath: string;
}

/** Asks how many znodes there are below a path, at any depth. */
export interface GetAllChildrenNumberRequest {
  readonly type: typeof OpCode.getAllChildrenNumber;
  readonly path: string;
}

/**
 * Reads one page of a znode's children in order of creation, for lists too long for one reply. This
 * is a Quorate extension. Other servers answer UNIMPLEMENTED and close the connection.
 */
export interface GetChildrenPageRequest {
  readonly type: typeof OpCode.getChildrenPage;
  readonly path: string;
  /** The last child of the page before, and its czxid; '' and 0 for the first page. */
  readonly after: string;
  readonly czxid: Zxid;
  /** How many children the page has at most, 1 or more. */
  readonly childrenMax: number;
}

/** Asks for the authenticated ids of this connection. */
export interface WhoAmIRequest {
  readonly type: typeof OpCode.whoAmI;
}

/** Keeps the session alive. */
export interface PingRequest {
  readonly type: typeof OpCode.ping;
}

/** Authenticates the client for the rest of the connection (record `AuthPacket`). */
export interface AuthRequest {
  readonly type: typeof OpCode.auth;
  /** The record's own field `type`, which ZooKeeper ignores; clients send 0. */
  readonly authType: number;
  readonly scheme: string;
  readonly auth: Uint8Array;
}

/** One token of a login by SASL (`GetSASLRequest`). */
export interface SaslRequest {
  readonly type: typeof OpCode.sasl;
  /** The token. A null token is read as an empty one. */
  readonly token: Uint8Array;
}

/** Restores the watches of a previous connection. A watch that missed a change fires at once. */
export interface SetWatchesRequest {
  readonly type: typeof OpCode.setWatches;
  /** The last zxid that the client has seen. */
  readonly relativeZxid: Zxid;
  readonly dataWatches: readonly string[];
  readonly existWatches: readonly string[];
  readonly childWatches: readonly string[];
}

/** Like `SetWatchesRequest`, plus persistent watches. Those do not report missed changes. */
export interface SetWatches2Request {
  readonly type: typeof OpCode.setWatches2;
  /** The last zxid that the client has seen. */
  readonly relativeZxid: Zxid;
  readonly dataWatches: readonly string[];
  readonly existWatches: readonly string[];
  readonly childWatches: readonly string[];
  readonly persistentWatches: readonly string[];
  readonly persistentRecursiveWatches: readonly string[];
}

/** The scope of a persistent watch: one path or its whole subtree (`ZooDefs.AddWatchModes`). */
export const AddWatchMode = { persistent: 0, persistentRecursive: 1 } as const;

/** One of the modes. */
export type AddWatchMode = (typeof AddWatchMode)[keyof typeof AddWatchMode];

/** Sets a persistent watch, whether or not the znode exists. */
export interface AddWatchRequest {
  readonly type: typeof OpCode.addWatch;
  readonly path: string;
  /** An `AddWatchMode`, but any int32 can come over the wire. */
  readonly mode: number;
}

/** The kinds of watches to check or remove (`Watcher.WatcherType`). `data` includes `exists`. */
export const WatcherType = { children: 1, data: 2, any: 3, persistent: 4, persistentRecursive: 5 } as const;

/** One of the types. */
export type WatcherType = (typeof WatcherType)[keyof typeof WatcherType];

/** Checks for a watch on a path, or removes it. Fails with NO_WATCHER if there is none. */
export interface WatcherRequest {
  readonly type: typeof OpCode.checkWatches | typeof OpCode.removeWatches;
  readonly path: string;
  /** The record's own field `type`: a `WatcherType`, but any int32 can come over the wire. */
  readonly watcherType: number;
}

/** Adds and removes members, or replaces the whole list. Unused fields are null or empty. */
export interface ReconfigRequest {
  readonly type: typeof OpCode.reconfig;
  readonly joiningServers: string | null;
  readonly leavingServers: string | null;
  readonly newMembers: string | null;
  /** The version that the config must have; −1 for any. */
  readonly curConfigId: bigint;
}

/** Ends the session. */
export interface CloseSessionRequest {
  readonly type: typeof OpCode.closeSession;
}

/** Everything that a client can ask for, once it is connected. */
export type Request =
  | CreateRequest
  | CreateTtlRequest
  | DeleteRequest
  | ReadRequest
  | SetDataRequest
  | GetAclRequest
  | SetAclRequest
  | SyncRequest
  | CheckRequest
  | MultiRequest
  | MultiReadRequest
  | GetEphemeralsRequest
  | GetAllChildrenNumberRequest
  | GetChildrenPageRequest
  | WhoAmIRequest
  | PingRequest
  | AuthRequest
  | SaslRequest
  | SetWatchesRequest
  | SetWatches2Request
  | AddWatchRequest
  | WatcherRequest
  | ReconfigRequest
  | CloseSessionRequest;
