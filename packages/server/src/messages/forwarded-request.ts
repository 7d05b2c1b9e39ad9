/**
 * The payload of REQUEST: a write that a server forwards to the leader (`Learner.request`).
 *
 * As in ZooKeeper, it holds the session, the cxid, the type, the request body and the connection's
 * ids. Zab carries it unchanged. There are two differences. The ids are part of the payload, not of
 * the packet. Local sessions are marked, whereas ZooKeeper's leader assumes that every unknown
 * session is local.
 */
import {
  type CloseSessionRequest,
  type CreateRequest,
  type CreateTtlRequest,
  type DeleteRequest,
  idCodec,
  JuteReader,
  JuteWriter,
  type MultiRequest,
  OpCode,
  ProtocolError,
  type ReconfigRequest,
  type Request,
  readRequest,
  type SetAclRequest,
  type SetDataRequest,
  unreachable,
  writeRequest,
} from '@quorate/protocol/internal';
import type { AuthIds } from './auth-ids.js';

/** The requests that become a txn in the tree. */
export type TreeWrite = CreateRequest | CreateTtlRequest | DeleteRequest | SetDataRequest | SetAclRequest | MultiRequest | ReconfigRequest;

/** A request for a new session. Servers create it, never clients. */
export interface CreateSessionRequest {
  readonly type: typeof OpCode.createSession;
  /** The negotiated timeout, in milliseconds. */
  readonly timeOut: number;
}

/** Any request that the leader turns into a txn. */
export type WriteRequest = TreeWrite | CloseSessionRequest | CreateSessionRequest;

/** A local session, which only the client's server knows. */
export interface LocalOrigin {
  /** The negotiated timeout, in milliseconds. */
  readonly timeOut: number;
  /** True if the session must become global first, because the request creates an ephemeral. */
  readonly upgrading: boolean;
}

export interface ForwardedRequest {
  readonly session: bigint;
  readonly cxid: number;
  readonly authIds: AuthIds;
  readonly request: WriteRequest;
  /** The local session; undefined if the session is global. */
  readonly local?: LocalOrigin | undefined;
}

const ID_BYTES_MIN = 8;

/** The client requests that become a txn, possibly an error txn. */
export type ClientWrite = TreeWrite | CloseSessionRequest;

/** Returns true if a request becomes a txn. An operation missing here does not compile. */
export function isWrite(request: Request): request is ClientWrite {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.delete:
    case OpCode.setData:
    case OpCode.setACL:
    case OpCode.multi:
    case OpCode.reconfig:
    case OpCode.closeSession:
      return true;
    case OpCode.exists:
    case OpCode.getData:
    case OpCode.getChildren:
    case OpCode.getChildren2:
    case OpCode.getACL:
    case OpCode.getAllChildrenNumber:
    case OpCode.getChildrenPage:
    case OpCode.getEphemerals:
    case OpCode.multiRead:
    case OpCode.whoAmI:
    case OpCode.check:
    case OpCode.sync:
    case OpCode.ping:
    case OpCode.auth:
    case OpCode.sasl:
    case OpCode.setWatches:
    case OpCode.setWatches2:
    case OpCode.addWatch:
    case OpCode.checkWatches:
    case OpCode.removeWatches:
      return false;
    default:
      return unreachable(request);
  }
}

export function encodeForwardedRequest(
  { session, cxid, authIds, request, local }: ForwardedRequest,
  writer = new JuteWriter(),
): Uint8Array {
  writer.clear();
  writer.long(session);
  writer.int(cxid);
  writer.int(request.type);
  writer.vector(authIds, idCodec.write);
  writeOrigin(writer, local);
  if (request.type === OpCode.createSession) {
    writer.int(request.timeOut);
  } else {
    const at = writer.beginLength();
    writeRequest(writer, request);
    writer.endLength(at);
  }
  return writer.cut();
}

/**
 * Splits a forwarded request into the two fields of ZooKeeper's packet (`Learner.request`).
 *
 * @throws ProtocolError if the payload is malformed.
 */
export function splitForwardedRequest(payload: Uint8Array): { readonly data: Uint8Array; readonly authinfo: Uint8Array } {
  const reader = JuteReader.sharing(payload);
  const writer = new JuteWriter(payload.length);
  writer.long(reader.long());
  writer.int(reader.int());
  const type = reader.int();
  writer.int(type);
  const authIds = reader.vector(idCodec.read, ID_BYTES_MIN);
  readOrigin(reader);
  if (type !== OpCode.createSession) reader.int();
  writer.raw(payload.subarray(payload.length - reader.remaining));
  const data = writer.finish();
  writer.vector(authIds, idCodec.write);
  return { data, authinfo: writer.finish() };
}

/** @throws ProtocolError if the payload is malformed. */
export function decodeForwardedRequest(payload: Uint8Array): ForwardedRequest {
  const reader = JuteReader.sharing(payload);
  const session = reader.long();
  const cxid = reader.int();
  const type = reader.int();
  const authIds = reader.vector(idCodec.read, ID_BYTES_MIN);
  const local = readOrigin(reader);
  if (type === OpCode.createSession) {
    const timeOut = reader.int();
    reader.finish();
    return { session, cxid, authIds, request: { type, timeOut }, local };
  }
  // The body comes last, so it can be decoded in place without a copy.
  const length = reader.int();
  if (length !== reader.remaining)
    throw new ProtocolError('BAD_VALUE', 'the body of a forwarded request does not have its declared length');
  const request = readRequest(reader, type);
  if (!isWrite(request)) throw new ProtocolError('BAD_VALUE', 'a forwarded request must be a write');
  return { session, cxid, authIds, request, local };
}

function writeOrigin(writer: JuteWriter, local: LocalOrigin | undefined): void {
  writer.bool(local !== undefined);
  if (local === undefined) return;
  writer.int(local.timeOut);
  writer.bool(local.upgrading);
}

function readOrigin(reader: JuteReader): LocalOrigin | undefined {
  if (!reader.bool()) return undefined;
  const timeOut = reader.int();
  if (timeOut <= 0) throw new ProtocolError('BAD_VALUE', 'the timeout of a local session must be above 0');
  return { timeOut, upgrading: reader.bool() };
}
