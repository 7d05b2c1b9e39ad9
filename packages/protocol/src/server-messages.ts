/** Server frames: the handshake, then replies and events that each begin with a `ReplyHeader`. */
import { encodeConnectResponse } from './connect.js';
import { ErrorCode } from './errors.js';
import { JuteReader } from './jute-reader.js';
import { JuteWriter } from './jute-writer.js';
import { type EventMessage, type ReplyMessage, type ServerMessage, Xid } from './messages.js';
import { OpCode } from './opcode.js';
import { ProtocolError } from './protocol-error.js';
import { readResponse, writeResponse } from './response-codec.js';

/**
 * Encodes a message as a length-prefixed frame. A `ConnectResponse` includes the byte readOnly; use
 * `encodeConnectResponse` to omit it.
 *
 * @param writer a scratch buffer, left empty. Reuse one to save allocations.
 */
export function encodeServerMessage(message: ServerMessage, writer = new JuteWriter()): Uint8Array {
  if (message.kind === 'connected') return encodeConnectResponse(message, {}, writer);
  writer.clear();
  writeServerMessage(writer, message);
  return writer.finish();
}

/** Appends the frame of a message, so that several can be sent at once. */
export function writeServerMessage(writer: JuteWriter, message: ReplyMessage | EventMessage): void {
  const length = writer.beginLength();
  if (message.kind === 'event') {
    writeHeader(writer, Xid.notification, message.zxid, ErrorCode.OK);
    writer.int(message.type);
    writer.int(message.state);
    writer.string(message.path);
  } else {
    writeHeader(writer, message.xid, message.zxid, message.err);
    // An error reply has no body, except that Java's client reads the token of a failed login.
    const { err, response } = message;
    if (response !== undefined && (err === ErrorCode.OK || response.type === OpCode.sasl)) writeResponse(writer, response);
  }
  writer.endLength(length);
}

/**
 * Decodes the body of a server frame. Use `decodeConnectResponse` for the first frame.
 *
 * @param typeOf returns the type of the request with this xid, if any. Not called for `Xid` values.
 * @throws ProtocolError if the frame is malformed or answers no request (BAD_VALUE).
 */
export function decodeServerMessage(body: Uint8Array, typeOf: (xid: number) => number | undefined): ReplyMessage | EventMessage {
  const reader = new JuteReader(body);
  const xid = reader.int();
  const zxid = reader.zxid();
  const err = reader.int();
  if (xid === Xid.notification) {
    return { kind: 'event', type: reader.int(), state: reader.int(), path: reader.string(), zxid };
  }
  const type = specialType(xid) ?? typeOf(xid);
  if (type === undefined) throw new ProtocolError('BAD_VALUE', `a reply has the xid ${xid}, which matches no request`);
  return { kind: 'reply', xid, zxid, err, response: err === ErrorCode.OK ? readResponse(reader, type) : undefined };
}

/** Returns the request type that belongs to a reserved xid. */
function specialType(xid: number): number | undefined {
  if (xid === Xid.ping) return OpCode.ping;
  if (xid === Xid.auth) return OpCode.auth;
  if (xid === Xid.setWatches) return OpCode.setWatches;
  return undefined;
}

function writeHeader(writer: JuteWriter, xid: number, zxid: EventMessage['zxid'], err: number): void {
  writer.int(xid);
  writer.zxid(zxid);
  writer.int(err);
}
