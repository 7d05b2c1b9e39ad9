/**
 * The virtual znodes below `/zookeeper/quorate` (docs/decisions/servers.md#virtual-znodes). They
 * are in no tree and no list of children, and a real znode at the same path hides them.
 *
 * Only a virtual znode has the czxid 0. Only an administrator gets the ids of expired sessions, and
 * `sessions` has only those ephemerals whose parents the client may list. Each server keeps an hour
 * of figures, so a dashboard that nobody looks at sends no requests.
 */
import {
  CONTAINER_OWNER,
  ErrorCode,
  encodeUtf8,
  type Id,
  NO_ZXID,
  OpCode,
  Permission,
  type Request,
  type Stat,
  ttlOf,
} from '@quorate/protocol/internal';
import type { DataTree, NodeHandle } from '@quorate/tree';
import { permits } from '../access/acl.js';
import { type AdminPolicy, adminRank } from '../access/admin-rank.js';
import type { AuthIds } from '../messages/auth-ids.js';
import type { PendingRequest } from '../messages/pending-request.js';
import type { LocalAnswer } from './reads.js';

export const STATUS_PATH = '/zookeeper/quorate/status';
export const HISTORY_PATH = '/zookeeper/quorate/history';
export const SESSIONS_PATH = '/zookeeper/quorate/sessions';
/** Followed by the path of a znode, it tells how long that lasts. A Stat does not. */
export const LIFETIME_PATH = '/zookeeper/quorate/lifetime';
/** The znode whose deletion makes the leader hand over. */
export const LEADER_PATH = '/zookeeper/quorate/leader';

/** Tells the leader that the client's server allows it a hand-over. It matches no ACL. */
const ALLOWED_ID: Id = { scheme: 'local', id: '' };

const FORBIDDEN: LocalAnswer = { err: ErrorCode.NO_AUTH, response: undefined };

/** The sources of the data, which become JSON. */
export interface Reports {
  /** @param namesSessions false to hide the ids of sessions. */
  status(namesSessions: boolean): object;
  history(): object;
  sessions(reader: AuthIds): object;
}

/** The JSON of `LIFETIME_PATH`. It is empty for any other kind of znode, and for a missing one. */
export interface Lifetime {
  readonly isContainer?: true | undefined;
  readonly ttlMs?: number | undefined;
}

/** Returns the answer to a getData of a virtual znode; undefined for any other request. */
export function readVirtual(
  tree: DataTree,
  reports: Reports,
  policy: AdminPolicy,
  pending: PendingRequest,
  request: Request,
): LocalAnswer | undefined {
  if (request.type !== OpCode.getData) return undefined;
  const { path } = request;
  const parent = tree.find('/zookeeper');
  if (parent === undefined) return undefined;
  const { authIds } = pending;
  if (path === LIFETIME_PATH || path.startsWith(`${LIFETIME_PATH}/`)) {
    const node = tree.find(path.slice(LIFETIME_PATH.length) || '/');
    if (node !== undefined && !permits(tree.acl(node), Permission.READ, authIds)) return FORBIDDEN;
    return answerWith(lifetimeOf(node === undefined ? 0n : tree.persistedOwner(node)), tree.stat(parent));
  }
  if (path !== STATUS_PATH && path !== HISTORY_PATH && path !== SESSIONS_PATH) return undefined;
  const isAdmin = isAdministrator(tree, policy, pending);
  if (!permits(tree.acl(parent), Permission.READ, authIds) || (path === SESSIONS_PATH && !isAdmin)) return FORBIDDEN;
  const report = path === STATUS_PATH ? reports.status(isAdmin) : path === HISTORY_PATH ? reports.history() : reports.sessions(authIds);
  return answerWith(report, tree.stat(parent));
}

function lifetimeOf(owner: bigint): Lifetime {
  return owner === CONTAINER_OWNER ? { isContainer: true } : { ttlMs: ttlOf(owner) };
}

function answerWith(report: object, parent: Stat): LocalAnswer {
  return withData(encodeUtf8(JSON.stringify(report)), parent);
}

/** Returns the answer to the getData of a virtual znode that has these bytes. */
export function virtualData(data: Uint8Array, tree: DataTree): LocalAnswer {
  return withData(data, tree.stat(tree.find('/') as NodeHandle));
}

function withData(data: Uint8Array, parent: Stat): LocalAnswer {
  const stat = { ...parent, czxid: NO_ZXID, numChildren: 0, dataLength: data.length };
  return { err: ErrorCode.OK, response: { type: OpCode.getData, data, stat } };
}

export function isHandOver(request: Request): boolean {
  return request.type === OpCode.delete && request.path === LEADER_PATH;
}

/**
 * Returns the ids with which a write goes to the leader. For a hand-over, this server decides
 * whether its client is an administrator, and tells the leader.
 */
export function forwardedIds(tree: DataTree, policy: AdminPolicy, pending: PendingRequest, request: Request): AuthIds {
  return isHandOver(request) && isAdministrator(tree, policy, pending) ? [...pending.authIds, ALLOWED_ID] : pending.authIds;
}

/** Judges forwarded ids. Apache's servers mark no superuser as allowed. */
export function mayHandOver(tree: DataTree, ids: AuthIds): boolean {
  return ids.some(({ scheme }) => scheme === ALLOWED_ID.scheme) || adminRank(tree, ids, {}) === 'ADMINISTRATOR';
}

function isAdministrator(tree: DataTree, policy: AdminPolicy, { port, authIds }: PendingRequest): boolean {
  return port.isLocal === true || adminRank(tree, authIds, policy) === 'ADMINISTRATOR';
}
