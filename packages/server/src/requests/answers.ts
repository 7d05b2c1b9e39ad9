/**
 * Matches an applied txn to its request (`CommitProcessor`, `FinalRequestProcessor`).
 *
 * A txn names its session and the xid of the request, but that is not enough. Some clients (kazoo)
 * restart xids at 1 on every connection. A txn that came through another server may then have the
 * xid of a request that was lost here, so the type and path must match too.
 */
import {
  assert,
  CreateMode,
  ErrorCode,
  OpCode,
  type Request,
  type Response,
  type Txn,
  type TxnHeader,
  unreachable,
} from '@quorate/protocol/internal';
import type { TxnResult } from '@quorate/tree';
import { isWrite } from '../messages/forwarded-request.js';
import type { PendingRequest } from '../messages/pending-request.js';

/** Returns true if the leader could have made this txn from this request. */
export function isAnswerTo({ xid, request }: PendingRequest, { cxid }: TxnHeader, txn: Txn): boolean {
  if (xid !== cxid || request === undefined) return false;
  switch (txn.type) {
    case OpCode.error:
      return true;
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createTTL:
      // A sequential znode has its number appended to the requested path.
      return request.type === txn.type && txn.path.startsWith(request.path);
    case OpCode.createContainer:
      return makesContainer(request) && txn.path.startsWith(request.path);
    case OpCode.setData:
      return txn.isReconfig === true ? request.type === OpCode.reconfig : request.type === OpCode.setData && txn.path === request.path;
    case OpCode.delete:
    case OpCode.setACL:
      return request.type === txn.type && request.path === txn.path;
    case OpCode.multi:
      return request.type === OpCode.multi && request.ops.length === txn.txns.length;
    default:
      return request.type === txn.type;
  }
}

function makesContainer(request: Request): request is Request & { readonly path: string } {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return request.flags === CreateMode.CONTAINER;
    default:
      return false;
  }
}

/** Returns the body of the reply to a write. */
export function responseTo(request: Request | undefined, txn: Txn, { err, path, stat, results }: TxnResult): Response | undefined {
  if (err !== ErrorCode.OK || request === undefined || !isWrite(request)) return undefined;
  switch (request.type) {
    case OpCode.create:
      assert(path !== undefined, 'a created znode has a path');
      return { type: OpCode.create, path };
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      assert(path !== undefined && stat !== undefined, 'a created znode has a path and a Stat');
      return { type: request.type, path, stat };
    case OpCode.setData:
    case OpCode.setACL:
      assert(stat !== undefined, 'a changed znode has a Stat');
      return { type: request.type, stat };
    case OpCode.multi:
      assert(results !== undefined, 'a multi has results');
      return { type: OpCode.multi, results };
    case OpCode.reconfig:
      assert(txn.type === OpCode.setData && stat !== undefined, 'a reconfig txn writes /zookeeper/config');
      return { type: OpCode.reconfig, data: txn.data, stat };
    case OpCode.delete:
    case OpCode.closeSession:
      return undefined;
    default:
      return unreachable(request);
  }
}
