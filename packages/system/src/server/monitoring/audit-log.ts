/**
 * The audit log (`ZKAuditProvider`). The client's server logs every create, delete, setData, setAcl
 * and reconfig, including those in a multi. The leader logs every ephemeral deleted with its
 * session.
 *
 * Entries name the user of a digest id, but never its hash (CVE-2019-0201).
 */

import {
  type Acl,
  CONFIG_PATH,
  CreateMode,
  createModeFromFlag,
  formatSessionId,
  type MultiOp,
  OpCode,
  permissionLetters,
  unreachable,
} from '@quorate/protocol/internal';
import { type ClientWrite, isWrite, maskDigests, type SessionEnd, type WriteOutcome, withoutAliases } from '@quorate/server/internal';
import type { Logger } from '../../logging/logger.js';
import type { ServerConfig } from '../config/server-config.js';
import { channels } from './channels.js';

export interface AuditEntry {
  readonly operation: string;
  /** The outcome. `invoked` means that the client disconnected before it was known. */
  readonly result: 'success' | 'failure' | 'invoked';
  readonly session?: string;
  /** The authenticated users of the connection, without its address; absent if there are none. */
  readonly user?: string;
  readonly ip?: string;
  readonly znode?: string;
  readonly znodeType?: string;
  readonly acl?: string;
}

/** Gives the entries to the logger if `audit` is set, and to the subscribers of the channel. */
export function recordAudit({ sid = 1, audit }: ServerConfig, log: Logger, entries: readonly AuditEntry[]): void {
  for (const entry of entries) {
    if (audit === true) log.info({ sid, audit: entry }, 'audit');
    if (channels.audit.hasSubscribers) channels.audit.publish({ sid, entry });
  }
}

/** Returns the entries for a write, or none if its type is not audited. */
export function auditWrite({ session, authIds, request, answer }: WriteOutcome): readonly AuditEntry[] {
  if (!isWrite(request)) return [];
  const result = answer === undefined ? 'invoked' : answer.err === 0 ? 'success' : 'failure';
  const users = withoutAliases(authIds)
    .filter(({ scheme }) => scheme !== 'ip')
    .map(({ scheme, id }) => (scheme === 'digest' ? (id.split(':')[0] ?? '') : id || scheme));
  const ip = authIds.find(({ scheme }) => scheme === 'ip')?.id;
  const who = { session: formatSessionId(session), ...(users.length > 0 && { user: users.join() }), ...(ip !== undefined && { ip }) };
  if (request.type !== OpCode.multi) return entryOf(request).map((what) => ({ ...what, result, ...who }));
  if (result !== 'success') return [{ operation: 'multiOperation', result, ...who }];
  return request.ops.flatMap((op) => entryOf(op)).map((what) => ({ ...what, result, ...who }));
}

/** Returns one entry for each ephemeral of a closed session. */
export function auditSessionEnd({ session, ephemerals }: SessionEnd): readonly AuditEntry[] {
  const operation = 'ephemeralZNodeDeletionOnSessionCloseOrExpire';
  return ephemerals.map((znode) => ({ operation, result: 'success', session: formatSessionId(session), znode }));
}

type What = Pick<AuditEntry, 'operation' | 'znode' | 'znodeType' | 'acl'>;

function entryOf(request: ClientWrite | MultiOp): readonly What[] {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      return [{ operation: 'create', znode: request.path, znodeType: typeName(request.flags), acl: aclText(request.acl) }];
    case OpCode.delete:
      return [{ operation: 'delete', znode: request.path }];
    case OpCode.setData:
      return [{ operation: 'setData', znode: request.path }];
    case OpCode.setACL:
      return [{ operation: 'setAcl', znode: request.path, acl: aclText(request.acl) }];
    case OpCode.reconfig:
      return [{ operation: 'reconfig', znode: CONFIG_PATH }];
    case OpCode.multi:
    case OpCode.check:
    case OpCode.closeSession:
      return [];
    default:
      return unreachable(request);
  }
}

const typeNames: ReadonlyMap<CreateMode, string> = new Map(
  Object.entries(CreateMode).map(([name, mode]) => [mode, name.toLowerCase()] as const),
);

function typeName(flags: number): string {
  const mode = createModeFromFlag(flags);
  return (mode === undefined ? undefined : typeNames.get(mode)) ?? 'unknown';
}

function aclText(acl: readonly Acl[]): string {
  return maskDigests(acl)
    .map(({ perms, id }) => `${id.scheme}:${id.id}:${permissionLetters(perms)}`)
    .join();
}
