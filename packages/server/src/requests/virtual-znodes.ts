/**
 * The virtual znodes below `/zookeeper/quorate` (docs/decisions/virtual-znodes.md). They are in no
 * tree and no list of children, and a real znode at the same path hides them.
 */
import { ErrorCode, encodeUtf8, type Id, NO_ZXID, OpCode, Permission, type Request } from '@quorate/protocol/internal';
import type { DataTree, NodeHandle } from '@quorate/tree';
import { permits } from '../access/acl.js';
import { adminRank } from '../access/admin-rank.js';
import type { AuthIds } from '../access/auth-ids.js';
import type { PendingRequest } from './pending-request.js';
import type { LocalAnswer } from './reads.js';

export const STATUS_PATH = '/zookeeper/quorate/status';
export const HISTORY_PATH = '/zookeeper/quorate/history';
export const SESSIONS_PATH = '/zookeeper/quorate/sessions';
/** The znode whose deletion makes the leader hand over. */
export const LEADER_PATH = '/zookeeper/quorate/leader';

/** Tells the leader that a hand-over comes from a local link. It matches no ACL. */
const LOCAL_ID: Id = { scheme: 'local', id: '' };

/** The sources of the data, which become JSON. */
export interface Reports {
  status(): object;
  history(): object;
  sessions(reader: AuthIds): object;
}

/** Returns the answer to a getData of a virtual znode; undefined for any other request. */
export function readVirtual(tree: DataTree, reports: Reports, pending: PendingRequest, request: Request): LocalAnswer | undefined {
  if (request.type !== OpCode.getData) return undefined;
  const { type, path } = request;
  if (path !== STATUS_PATH && path !== HISTORY_PATH && path !== SESSIONS_PATH) return undefined;
  const parent = tree.find('/zookeeper');
  if (parent === undefined) return undefined;
  const { authIds, port } = pending;
  const mayRead = permits(tree.acl(parent), Permission.READ, authIds) && (path !== SESSIONS_PATH || port.isLocal || isAdmin(tree, authIds));
  if (!mayRead) return { err: ErrorCode.NO_AUTH, response: undefined };
  const report = path === STATUS_PATH ? reports.status() : path === HISTORY_PATH ? reports.history() : reports.sessions(authIds);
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
export function forwardedIds({ authIds, port }: PendingRequest, request: Request): AuthIds {
  return isHandOver(request) && port.isLocal ? [...authIds, LOCAL_ID] : authIds;
}

export function mayHandOver(tree: DataTree, ids: AuthIds): boolean {
  return ids.some(({ scheme }) => scheme === LOCAL_ID.scheme) || isAdmin(tree, ids);
}

function isAdmin(tree: DataTree, ids: AuthIds): boolean {
  return adminRank(tree.acl(tree.find('/') as NodeHandle), ids, undefined) !== 'NONE';
}
