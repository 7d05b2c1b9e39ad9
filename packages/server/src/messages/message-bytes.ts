/**
 * Estimates the size of a queued message, in bytes. The estimate is close to the wire size. It has
 * a minimum, so that a limit on bytes also limits the number of messages.
 */
import {
  type Acl,
  type ClientMessage,
  EncodedList,
  type Id,
  type MultiOp,
  OpCode,
  type Request,
  type Response,
  type ServerMessage,
  unreachable,
} from '@quorate/protocol/internal';

/** The overhead of every message: the object, its queue slot, a header and a Stat. */
export const MESSAGE_BYTES_MIN = 128;

/** The overhead of each operation in a multi and each entry in a list. */
const PART_BYTES_MIN = 32;

/** Estimates the size of a message from a client. */
export function clientMessageBytes(message: ClientMessage): number {
  return message.kind === 'request' ? requestBytes(message.request) : MESSAGE_BYTES_MIN;
}

/** Estimates the size of a message to a client. */
export function serverMessageBytes(message: ServerMessage): number {
  switch (message.kind) {
    case 'connected':
      return MESSAGE_BYTES_MIN;
    case 'event':
      return MESSAGE_BYTES_MIN + message.path.length;
    case 'reply':
      return MESSAGE_BYTES_MIN + responseBytes(message.response);
    default:
      return unreachable(message);
  }
}

/** Estimates the size of a request. */
export function requestBytes(request: Request): number {
  return MESSAGE_BYTES_MIN + bodyBytes(request);
}

/**
 * Estimates what a connection's ids add to a write. They go to the leader with it, and replace each
 * `auth` in its ACLs. The overhead of a message covers a few short ones.
 */
export function idsBytes(write: Request, ids: readonly Id[]): number {
  let bytes = 0;
  for (const { id } of ids) bytes += PART_BYTES_MIN + id.length;
  if (bytes <= MESSAGE_BYTES_MIN) return 0;
  let copies = 1;
  for (const op of write.type === OpCode.multi ? write.ops : [write])
    if ('acl' in op) for (const { id } of op.acl) if (id.scheme === 'auth') copies++;
  return copies * bytes;
}

function bodyBytes(request: Request): number {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.setData:
      return opBytes(request);
    case OpCode.multi: {
      let bytes = 0;
      for (const op of request.ops) bytes += PART_BYTES_MIN + opBytes(op);
      return bytes;
    }
    case OpCode.multiRead: {
      let bytes = 0;
      for (const { path } of request.ops) bytes += PART_BYTES_MIN + path.length;
      return bytes;
    }
    case OpCode.setACL:
      return request.path.length + aclBytes(request.acl);
    case OpCode.auth:
      return request.auth.length;
    case OpCode.sasl:
      return request.token.length;
    case OpCode.setWatches:
      return listBytes(request.dataWatches) + listBytes(request.existWatches) + listBytes(request.childWatches);
    case OpCode.setWatches2: {
      const { dataWatches, existWatches, childWatches, persistentWatches, persistentRecursiveWatches } = request;
      return [dataWatches, existWatches, childWatches, persistentWatches, persistentRecursiveWatches].reduce(
        (sum, list) => sum + listBytes(list),
        0,
      );
    }
    case OpCode.getEphemerals:
      return request.prefixPath.length;
    case OpCode.reconfig:
      return [request.joiningServers, request.leavingServers, request.newMembers].reduce((sum, servers) => sum + (servers?.length ?? 0), 0);
    case OpCode.whoAmI:
    case OpCode.ping:
    case OpCode.closeSession:
      return 0;
    case OpCode.delete:
    case OpCode.exists:
    case OpCode.getData:
    case OpCode.getChildren:
    case OpCode.getChildren2:
    case OpCode.getACL:
    case OpCode.getAllChildrenNumber:
    case OpCode.getChildrenPage:
    case OpCode.check:
    case OpCode.sync:
    case OpCode.addWatch:
    case OpCode.checkWatches:
    case OpCode.removeWatches:
      return request.path.length;
    default:
      return unreachable(request);
  }
}

function opBytes(op: MultiOp): number {
  let bytes = op.path.length;
  if ('data' in op) bytes += op.data?.length ?? 0;
  if ('acl' in op) bytes += aclBytes(op.acl);
  return bytes;
}

function aclBytes(acl: readonly Acl[]): number {
  let bytes = 0;
  for (const { id } of acl) bytes += PART_BYTES_MIN + id.scheme.length + id.id.length;
  return bytes;
}

function listBytes(paths: readonly string[]): number {
  let bytes = 0;
  for (const path of paths) bytes += PART_BYTES_MIN + path.length;
  return bytes;
}

/** Returns what `listBytes` does for the same names in ASCII. */
function encodedListBytes({ count, bytes }: EncodedList): number {
  return bytes + count * (PART_BYTES_MIN - Int32Array.BYTES_PER_ELEMENT);
}

/** Estimates the size of a reply body. */
export function responseBytes(response: Response | undefined): number {
  switch (response?.type) {
    case OpCode.getData:
    case OpCode.reconfig:
      return response.data?.length ?? 0;
    case OpCode.getChildren:
    case OpCode.getChildren2:
    case OpCode.getChildrenPage:
      return response instanceof EncodedList ? encodedListBytes(response) : listBytes(response.children);
    case OpCode.getEphemerals:
      return listBytes(response.ephemerals);
    case OpCode.getACL:
      return aclBytes(response.acl);
    case OpCode.multi:
      return response.results.length * PART_BYTES_MIN;
    case OpCode.multiRead: {
      let bytes = 0;
      for (const result of response.results) bytes += PART_BYTES_MIN + (result.type === OpCode.error ? 0 : responseBytes(result));
      return bytes;
    }
    case undefined:
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.exists:
    case OpCode.setData:
    case OpCode.setACL:
    case OpCode.sync:
    case OpCode.addWatch:
    case OpCode.getAllChildrenNumber:
    case OpCode.whoAmI:
    case OpCode.sasl:
      return 0;
    default:
      return unreachable(response);
  }
}
