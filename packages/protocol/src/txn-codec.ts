/**
 * Codecs for txns: a header, a record and an optional digest (`SerializeUtils`, records of
 * `org.apache.zookeeper.txn`).
 */
import { readAclList, writeAclList } from './acl.js';
import { isMarkedType, withoutMark } from './apache-txn.js';
import { unreachable } from './assert.js';
import type { Codec } from './codec.js';
import { ErrorCode } from './errors.js';
import { JuteReader } from './jute-reader.js';
import { JuteWriter } from './jute-writer.js';
import { formatOpCode, OpCode } from './opcode.js';
import { ProtocolError } from './protocol-error.js';
import { setAclCodec, setDataCodec } from './shared-codecs.js';
import { checkTxn } from './txn-shape.js';
import type { CloseSessionTxn, CreateContainerTxn, CreateTtlTxn, CreateTxn, SetDataTxn, Txn, TxnDigest, TxnHeader } from './txns.js';

/**
 * Encodes a txn for proposals and the log. The header and body must have the same type. Txns from
 * one writer share arrays (see `JuteWriter.cut`).
 *
 * @throws TypeError if a field has the wrong type.
 */
export function encodeTxn(header: TxnHeader, txn: Txn, digest?: TxnDigest, writer = new JuteWriter()): Uint8Array {
  checkTxn(header, txn);
  writer.clear();
  headerCodec.write(writer, txn.type === OpCode.setData && txn.isReconfig === true ? { ...header, type: OpCode.reconfig } : header);
  writeTxn(writer, txn);
  if (digest !== undefined) digestCodec.write(writer, digest);
  return writer.cut();
}

/** A txn with its header and digest. */
export interface DecodedTxn {
  readonly header: TxnHeader;
  readonly txn: Txn;
  readonly digest: TxnDigest | undefined;
  /** True if an Apache leader made the txn (`apache-txn.ts`); absent otherwise. */
  readonly fromApache?: true;
}

/**
 * Decodes a txn. Its buffers are views of `bytes`.
 *
 * @throws ProtocolError if the txn is malformed or its type is unknown (UNKNOWN_OPCODE).
 */
export function decodeTxn(bytes: Uint8Array): DecodedTxn {
  const reader = JuteReader.sharing(bytes);
  const header = headerCodec.read(reader);
  return isMarkedType(header.type) ? readApacheTxn(reader, header) : readBody(reader, header);
}

/** Decodes a txn from an Apache log, in which txns are not marked. */
export function decodeApacheTxn(bytes: Uint8Array): DecodedTxn {
  const reader = JuteReader.sharing(bytes);
  return readApacheTxn(reader, headerCodec.read(reader));
}

function readApacheTxn(reader: JuteReader, header: TxnHeader): DecodedTxn {
  const type = withoutMark(header.type);
  reader.acceptSurrogates();
  return { ...readBody(reader, { ...header, type }), fromApache: true };
}

function readBody(reader: JuteReader, header: TxnHeader): DecodedTxn {
  if (header.type === OpCode.reconfig) {
    // A reconfig txn has a setData record, and the tree treats it as a write to /zookeeper/config.
    const decoded = readBody(reader, { ...header, type: OpCode.setData });
    return { ...decoded, txn: { ...(decoded.txn as SetDataTxn), isReconfig: true } };
  }
  const txn = readTxn(reader, header.type);
  const digest = reader.remaining === DIGEST_BYTES ? digestCodec.read(reader) : undefined;
  reader.finish();
  return { header, txn, digest };
}

function readTxn(reader: JuteReader, type: number): Txn {
  switch (type) {
    case OpCode.setACL:
      return setAclCodec.read(reader);
    case OpCode.createSession:
      return { type, timeOut: reader.int() };
    case OpCode.closeSession:
      return closeSessionCodec.read(reader);
    case OpCode.multi:
      return { type, txns: reader.vector(readPart, PART_BYTES_MIN) };
    default: {
      const txn = readMultiPart(reader, type);
      if (txn === undefined) throw new ProtocolError('UNKNOWN_OPCODE', `a txn has the type ${formatOpCode(type)}`);
      return txn;
    }
  }
}

/** Reads a txn of a type that a multi may contain. Returns undefined for other types. */
function readMultiPart(reader: JuteReader, type: number): Txn | undefined {
  switch (type) {
    case OpCode.create:
      return createCodec.read(reader);
    case OpCode.create2:
      return create2Codec.read(reader);
    case OpCode.createContainer:
      return createContainerCodec.read(reader);
    case OpCode.createTTL:
      return createTtlCodec.read(reader);
    case OpCode.delete:
    case OpCode.deleteContainer:
      return { type, path: reader.string() };
    case OpCode.setData:
      return setDataCodec.read(reader);
    case OpCode.check:
      return { type, path: reader.string(), version: reader.int() };
    case OpCode.error:
      return { type, err: reader.int() };
    default:
      return undefined;
  }
}

function writeTxn(writer: JuteWriter, txn: Txn): void {
  switch (txn.type) {
    case OpCode.create:
    case OpCode.create2:
      return createCodec.write(writer, txn);
    case OpCode.createContainer:
      return createContainerCodec.write(writer, txn);
    case OpCode.createTTL:
      return createTtlCodec.write(writer, txn);
    case OpCode.delete:
    case OpCode.deleteContainer:
      return writer.string(txn.path);
    case OpCode.setData:
      return setDataCodec.write(writer, txn);
    case OpCode.setACL:
      return setAclCodec.write(writer, txn);
    case OpCode.createSession:
      return writer.int(txn.timeOut);
    case OpCode.closeSession:
      return closeSessionCodec.write(writer, txn);
    case OpCode.check:
      writer.string(txn.path);
      return writer.int(txn.version);
    case OpCode.error:
      return writer.int(txn.err);
    case OpCode.multi:
      return writer.vector(txn.txns, writePart);
    default:
      return unreachable(txn);
  }
}

const headerCodec: Codec<TxnHeader> = {
  read(reader) {
    return { clientId: reader.long(), cxid: reader.int(), zxid: reader.zxid(), time: reader.longNumber(), type: reader.int() };
  },
  write(writer, header) {
    writer.long(header.clientId);
    writer.int(header.cxid);
    writer.zxid(header.zxid);
    writer.longNumber(header.time);
    writer.int(header.type);
  },
};

const DIGEST_BYTES = 12;
/** The first bytes of a digest: its version, which is 2 since ZooKeeper 3.6. */
const DIGEST_START = Uint8Array.of(0, 0, 0, 2);

const digestCodec: Codec<TxnDigest> = {
  read(reader) {
    return { version: reader.int(), high: reader.int() >>> 0, low: reader.int() >>> 0 };
  },
  write(writer, digest) {
    writer.int(digest.version);
    writer.int(digest.high);
    writer.int(digest.low);
  },
};

const createCodec = createCodecOf(OpCode.create);
const create2Codec = createCodecOf(OpCode.create2);

function createCodecOf(type: CreateTxn['type']): Codec<CreateTxn> {
  return {
    read(reader) {
      return {
        type,
        path: reader.string(),
        data: reader.buffer(),
        acl: readAclList(reader),
        ephemeral: reader.bool(),
        parentCVersion: reader.int(),
      };
    },
    write(writer, txn) {
      writer.string(txn.path);
      writer.buffer(txn.data);
      writeAclList(writer, txn.acl);
      writer.bool(txn.ephemeral);
      writer.int(txn.parentCVersion);
    },
  };
}

const createContainerCodec: Codec<CreateContainerTxn> = {
  read(reader) {
    return {
      type: OpCode.createContainer,
      path: reader.string(),
      data: reader.buffer(),
      acl: readAclList(reader),
      parentCVersion: reader.int(),
    };
  },
  write(writer, txn) {
    writer.string(txn.path);
    writer.buffer(txn.data);
    writeAclList(writer, txn.acl);
    writer.int(txn.parentCVersion);
  },
};

const createTtlCodec: Codec<CreateTtlTxn> = {
  read: (reader) => ({ ...createContainerCodec.read(reader), type: OpCode.createTTL, ttl: reader.longNumber() }),
  write(writer, txn) {
    createContainerCodec.write(writer, { ...txn, type: OpCode.createContainer });
    writer.longNumber(txn.ttl);
  },
};

const closeSessionCodec: Codec<CloseSessionTxn> = {
  read(reader) {
    return { type: OpCode.closeSession, paths: hasRecord(reader) ? reader.strings() : null };
  },
  write(writer, txn) {
    if (Array.isArray(txn.paths)) writer.strings(txn.paths);
  },
};

/**
 * Returns true if a list of paths follows, rather than only a digest or nothing. A list of two
 * paths starts like a digest but is longer, so the two cannot be confused.
 */
function hasRecord(reader: JuteReader): boolean {
  if (reader.remaining === 0) return false;
  return reader.remaining !== DIGEST_BYTES || !reader.startsWith(DIGEST_START);
}

const ERROR_BYTES = 4;

/** A type and the length of the record. */
const PART_BYTES_MIN = 8;

/** Reads one `Txn` of the record `MultiTxn`: a type and a length-prefixed record. */
function readPart(reader: JuteReader): Txn {
  const type = reader.int();
  const record = reader.enclosed();
  // When ZooKeeper applies a failed multi, it changes the type of the parts before the failure to
  // `error` but keeps their records. A leader may log the multi in that form, and later send it to
  // a learner that synchronizes.
  if (type === OpCode.error && record.remaining > ERROR_BYTES) return { type, err: ErrorCode.OK };
  const txn = readMultiPart(record, type);
  // This also rejects a nested multi, which rules out unbounded recursion.
  if (txn === undefined) throw new ProtocolError('BAD_VALUE', `a multi holds a txn of the type ${formatOpCode(type)}`);
  record.finish();
  return txn;
}

function writePart(writer: JuteWriter, txn: Txn): void {
  writer.int(txn.type);
  const length = writer.beginLength();
  writeTxn(writer, txn);
  writer.endLength(length);
}
