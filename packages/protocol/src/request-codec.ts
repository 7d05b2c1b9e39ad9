/**
 * Codecs for request bodies (records of `org.apache.zookeeper.proto`).
 *
 * Trailing bytes are ignored, as in ZooKeeper, because newer clients may add fields.
 */
import { readAclList, writeAclList } from './acl.js';
import { unreachable } from './assert.js';
import type { Codec } from './codec.js';
import type { JuteReader } from './jute-reader.js';
import type { JuteWriter } from './jute-writer.js';
import { readMulti, writeMultiEnd, writeMultiHeader } from './multi-header.js';
import { formatOpCode, OpCode } from './opcode.js';
import { ProtocolError } from './protocol-error.js';
import type {
  CloseSessionRequest,
  CreateRequest,
  CreateTtlRequest,
  MultiOp,
  MultiReadOp,
  PingRequest,
  ReconfigRequest,
  Request,
  SetWatches2Request,
  SetWatchesRequest,
  WhoAmIRequest,
} from './requests.js';
import { setAclCodec, setDataCodec } from './shared-codecs.js';

/** Reads the body of a request. This is the only place that rejects unknown operations. */
export function readRequest(reader: JuteReader, opcode: number): Request {
  // The cast makes the compiler demand a case for every request. Other numbers reach the default.
  const type = opcode as Request['type'];
  switch (type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return readCreate(reader, type);
    case OpCode.createTTL:
      return { ...readCreate(reader, OpCode.create), type, ttl: readTtl(reader) };
    case OpCode.delete:
    case OpCode.check:
      return { type, path: reader.string(), version: reader.int() };
    case OpCode.exists:
    case OpCode.getData:
    case OpCode.getChildren:
    case OpCode.getChildren2:
      return { type, path: reader.string(), watch: reader.bool() };
    case OpCode.setData:
      return setDataCodec.read(reader);
    case OpCode.setACL:
      return setAclCodec.read(reader);
    case OpCode.getACL:
    case OpCode.sync:
    case OpCode.getAllChildrenNumber:
      return { type, path: reader.string() };
    case OpCode.multi:
      return { type, ops: readMulti(reader, readMultiOp) };
    case OpCode.multiRead:
      return { type, ops: readMulti(reader, readMultiReadOp) };
    case OpCode.getEphemerals:
      return { type, prefixPath: reader.string() };
    case OpCode.getChildrenPage:
      return { type, path: reader.string(), after: reader.string(), czxid: reader.zxid(), childrenMax: reader.int() };
    case OpCode.whoAmI:
      return WHO_AM_I;
    case OpCode.auth:
      return { type, authType: reader.int(), scheme: reader.string(), auth: readCredentials(reader) };
    case OpCode.sasl:
      return { type, token: reader.buffer() ?? new Uint8Array(0) };
    case OpCode.setWatches:
      return setWatchesCodec.read(reader);
    case OpCode.setWatches2:
      return setWatches2Codec.read(reader);
    case OpCode.addWatch:
      return { type, path: reader.string(), mode: reader.int() };
    case OpCode.checkWatches:
    case OpCode.removeWatches:
      return { type, path: reader.string(), watcherType: reader.int() };
    case OpCode.reconfig:
      return reconfigCodec.read(reader);
    case OpCode.ping:
      return PING;
    case OpCode.closeSession:
      return CLOSE_SESSION;
    default:
      throw new ProtocolError('UNKNOWN_OPCODE', `a request has the type ${formatOpCode(type satisfies never)}`);
  }
}

/** Writes the body of a request. */
export function writeRequest(writer: JuteWriter, request: Request): void {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return writeCreate(writer, request);
    case OpCode.createTTL:
      writeCreate(writer, request);
      return writer.longNumber(request.ttl);
    case OpCode.delete:
    case OpCode.check:
      writer.string(request.path);
      return writer.int(request.version);
    case OpCode.exists:
    case OpCode.getData:
    case OpCode.getChildren:
    case OpCode.getChildren2:
      writer.string(request.path);
      return writer.bool(request.watch);
    case OpCode.setData:
      return setDataCodec.write(writer, request);
    case OpCode.setACL:
      return setAclCodec.write(writer, request);
    case OpCode.getACL:
    case OpCode.sync:
    case OpCode.getAllChildrenNumber:
      return writer.string(request.path);
    case OpCode.multi:
    case OpCode.multiRead:
      return writeMulti(writer, request.ops);
    case OpCode.getEphemerals:
      return writer.string(request.prefixPath);
    case OpCode.getChildrenPage:
      writer.string(request.path);
      writer.string(request.after);
      writer.zxid(request.czxid);
      return writer.int(request.childrenMax);
    case OpCode.auth:
      writer.int(request.authType);
      writer.string(request.scheme);
      return writer.buffer(request.auth);
    case OpCode.sasl:
      return writer.buffer(request.token);
    case OpCode.setWatches:
      return setWatchesCodec.write(writer, request);
    case OpCode.setWatches2:
      return setWatches2Codec.write(writer, request);
    case OpCode.addWatch:
      writer.string(request.path);
      return writer.int(request.mode);
    case OpCode.checkWatches:
    case OpCode.removeWatches:
      writer.string(request.path);
      return writer.int(request.watcherType);
    case OpCode.reconfig:
      return reconfigCodec.write(writer, request);
    case OpCode.whoAmI:
    case OpCode.ping:
    case OpCode.closeSession:
      return;
    default:
      return unreachable(request);
  }
}

const PING: PingRequest = Object.freeze({ type: OpCode.ping });
const CLOSE_SESSION: CloseSessionRequest = Object.freeze({ type: OpCode.closeSession });
const WHO_AM_I: WhoAmIRequest = Object.freeze({ type: OpCode.whoAmI });

/** Reads the record `CreateRequest`, with which `CreateTTLRequest` begins too. */
function readCreate(reader: JuteReader, type: CreateRequest['type']): CreateRequest {
  return { type, path: reader.string(), data: reader.buffer(), acl: readAclList(reader), flags: reader.int() };
}

function writeCreate(writer: JuteWriter, request: CreateRequest | CreateTtlRequest): void {
  writer.string(request.path);
  writer.buffer(request.data);
  writeAclList(writer, request.acl);
  writer.int(request.flags);
}

/** Reads a TTL and clamps it to a safe integer. A clamped value is still far out of range. */
function readTtl(reader: JuteReader): number {
  const ttl = Number(reader.long());
  return Math.min(Math.max(ttl, Number.MIN_SAFE_INTEGER), Number.MAX_SAFE_INTEGER);
}

/** Writes a `MultiOperationRecord`. It has either writes or reads. */
function writeMulti(writer: JuteWriter, ops: readonly (MultiOp | MultiReadOp)[]): void {
  for (const op of ops) {
    writeMultiHeader(writer, op.type);
    writeRequest(writer, op);
  }
  writeMultiEnd(writer);
}

/** Reads a write of a multi. As in ZooKeeper 3.8.0, the leader checks create flags later. */
function readMultiOp(reader: JuteReader, type: number): MultiOp {
  switch (type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.delete:
    case OpCode.setData:
    case OpCode.check:
      return readRequest(reader, type) as MultiOp;
    default:
      throw new ProtocolError('BAD_VALUE', `a multi holds an operation of the type ${formatOpCode(type)}`);
  }
}

function readMultiReadOp(reader: JuteReader, type: number): MultiReadOp {
  if (type === OpCode.getData || type === OpCode.getChildren) return { type, path: reader.string(), watch: reader.bool() };
  throw new ProtocolError('BAD_VALUE', `a multiRead holds an operation of the type ${formatOpCode(type)}`);
}

const setWatchesCodec: Codec<SetWatchesRequest> = {
  read(reader) {
    return {
      type: OpCode.setWatches,
      relativeZxid: reader.zxid(),
      dataWatches: reader.strings(),
      existWatches: reader.strings(),
      childWatches: reader.strings(),
    };
  },
  write(writer, request) {
    writer.zxid(request.relativeZxid);
    writer.strings(request.dataWatches);
    writer.strings(request.existWatches);
    writer.strings(request.childWatches);
  },
};

const setWatches2Codec: Codec<SetWatches2Request> = {
  read(reader) {
    return {
      ...setWatchesCodec.read(reader),
      type: OpCode.setWatches2,
      persistentWatches: reader.strings(),
      persistentRecursiveWatches: reader.strings(),
    };
  },
  write(writer, request) {
    setWatchesCodec.write(writer, { ...request, type: OpCode.setWatches });
    writer.strings(request.persistentWatches);
    writer.strings(request.persistentRecursiveWatches);
  },
};

const reconfigCodec: Codec<ReconfigRequest> = {
  read(reader) {
    return {
      type: OpCode.reconfig,
      joiningServers: reader.nullableString(),
      leavingServers: reader.nullableString(),
      newMembers: reader.nullableString(),
      curConfigId: reader.long(),
    };
  },
  write(writer, request) {
    writer.nullableString(request.joiningServers);
    writer.nullableString(request.leavingServers);
    writer.nullableString(request.newMembers);
    writer.long(request.curConfigId);
  },
};

/** Reads the end of an `AuthPacket`. Null is malformed. Empty bytes are left to the scheme. */
function readCredentials(reader: JuteReader): Uint8Array {
  const credentials = reader.buffer();
  if (credentials === null) throw new ProtocolError('BAD_VALUE', 'the credentials of an auth request are null');
  return credentials;
}
