/**
 * Decides which txns the server of `file:` answers without a flush
 * (docs/decisions/storage.md#volatile-locks).
 *
 * A power loss ends all clients of that server. A txn is *volatile* if it changes only what the end
 * of their sessions removes anyway, and hands out no number but its zxid.
 *
 * Everything else is flushed, with all txns before it. That includes sequential znodes and the txns
 * of sessions, whose numbers must never be used again, and every 256th txn. The log is flushed
 * before a snapshot or a manifest becomes valid. If only the process dies, the next host finds a
 * volatile txn in the system's cache. A backup may have locks that the store has lost. A store
 * records only flushed data as durable, so a start takes missing volatile txns for an unfinished
 * write, and not for damage.
 */

import { CONTAINER_OWNER, CreateMode, counterOf, type MultiOp, OpCode, type Zxid } from '@quorate/protocol/internal';
import { VOLATILE_TXNS_MAX } from '../fencing/token-spans.js';
import type { TreeWrite } from '../messages/forwarded-request.js';
import type { ChangeRecord, PendingChanges } from './pending-changes.js';

/**
 * Returns true if a request makes a volatile txn. Call it before the request is prepared.
 *
 * The first txn of an epoch is never volatile. So the next epoch knows every epoch that has given
 * out fencing tokens.
 */
export function isVolatile(changes: PendingChanges, request: TreeWrite, zxid: Zxid): boolean {
  if (counterOf(zxid) % VOLATILE_TXNS_MAX === 1 || request.type === OpCode.setACL || request.type === OpCode.reconfig) return false;
  return request.type === OpCode.multi ? request.ops.every((op) => isVolatileOp(changes, op)) : isVolatileOp(changes, request);
}

/** A znode that is missing makes the operation fail, unless a volatile one before it creates it. */
function isVolatileOp(changes: PendingChanges, op: MultiOp): boolean {
  if (op.type === OpCode.check) return true;
  if (op.type !== OpCode.delete && (op.data?.length ?? 0) > 0) return false;
  if (op.type !== OpCode.delete && op.type !== OpCode.setData)
    return op.flags === CreateMode.CONTAINER || (op.flags === CreateMode.EPHEMERAL && isInContainer(changes, op.path));
  const node = changes.find(op.path);
  if (node === undefined) return true;
  if (isBareContainer(node)) return op.type === OpCode.delete;
  return node.dataLength === 0 && changes.sessionOf(node.ephemeralOwner) !== 0n && isInContainer(changes, op.path);
}

/** A persistent parent counts its children for ever, and a recipe may rely on that count. */
function isInContainer(changes: PendingChanges, path: string): boolean {
  const parent = changes.find(path.slice(0, Math.max(1, path.lastIndexOf('/'))));
  return parent === undefined || isBareContainer(parent);
}

/** Returns true for a container without data. */
function isBareContainer({ ephemeralOwner, dataLength }: ChangeRecord): boolean {
  return ephemeralOwner === CONTAINER_OWNER && dataLength === 0;
}
