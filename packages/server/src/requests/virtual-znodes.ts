/**
 * The virtual znodes below `/zookeeper/quorate` (docs/decisions/virtual-znodes.md). They are in no
 * tree and no list of children, and a real znode at the same path hides them.
 */
import { ErrorCode, encodeUtf8, type Id, NO_ZXID, OpCode, Permission, type Request } from '@quorate/protocol/internal';
import type { DataTree } from '@quorate/tree';
import { permits } from '../access/acl.js';
import { type AdminPolicy, adminRank } from '../access/admin-rank.js';
import type { AuthIds } from '../messages/auth-ids.js';
import type { PendingRequest } from '../messages/pending-request.js';
import type { LocalAnswer } from './reads.js';

export const STATUS_PATH = '/zookeeper/quorate/status';
export const HISTORY_PATH = '/zookeeper/quorate/history';
export const SESSIONS_PATH = '/zookeeper/quorate/sessions';
/** The znode whose deletion makes the leader hand over. */
export const LEADER_PATH = '/zookeeper/quorate/leader';

/** Tells the leader that the client's server allows it a hand-over. It matches no ACL. */
const ALLOWED_ID: Id = { scheme: 'local', id: '' };

/** The sources of the data, which become JSON. */
export interface Reports {
  /** @param namesSessions false to hide the ids of sessions. */
  status(namesSessions: boolean): object;
  history(): object;
  sessions(reader: AuthIds): object;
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
  const { type, path } = request;
  if (path !== STATUS_PATH && path !== HISTORY_PATH && path !== SESSIONS_PATH) return undefined;
  const parent = tree.find('/zookeeper');
  if (parent === undefined) return undefined;
  const { authIds } = pending;
  const isAdmin = isAdministrator(tree, policy, pending);
  const mayRead = permits(tree.acl(parent), Permission.READ, authIds) && (path !== SESSIONS_PATH || isAdmin);
  if (!mayRead) return { err: ErrorCode.NO_AUTH, response: undefined };
  const report = path === STATUS_PATH ? reports.status(isAdmin) : path === HISTORY_PATH ? reports.history() : reports.sessions(authIds);
  const data = encodeUtf8(JSON.stringify(report));
  return {
    err: ErrorCode.OK,
    response: { type, data, stat: { ...tree.stat(parent), czxid: NO_ZXID, numChildren: 0, dataLength: data.length } },
  };
}

export function isHandOver(request: Request): boolean {
  return request.type === OpCode.delete && request.path === LEADER_PATH;
}

/** Returns the ids with which a write goes to the leader. */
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
