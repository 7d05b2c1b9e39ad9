/**
 * Codecs for the handshake (`ConnectRequest`, `ConnectResponse`), which has no header.
 *
 * Versions before ZooKeeper 3.4 omit the last byte, readOnly. A server must not send that byte to a
 * client that omitted it. Trailing bytes are ignored.
 */
import { JuteReader } from './jute-reader.js';
import { JuteWriter } from './jute-writer.js';
import type { ConnectRequest, ConnectResponse } from './messages.js';

/** The form of the handshake. */
export interface ConnectOptions {
  /** True if the byte readOnly is sent; true when absent. */
  readonly withReadOnly?: boolean | undefined;
}

/** A decoded `ConnectRequest`, which also says if the client sent the byte readOnly. */
export interface DecodedConnectRequest extends ConnectRequest {
  readonly hasReadOnly: boolean;
}

/** Returns the first frame of a client, with its length. */
export function encodeConnectRequest(request: ConnectRequest, options: ConnectOptions = {}, writer = new JuteWriter()): Uint8Array {
  writer.clear();
  const length = writer.beginLength();
  writer.int(request.protocolVersion);
  writer.zxid(request.lastZxidSeen);
  writer.int(request.timeOut);
  writer.long(request.sessionId);
  writer.buffer(request.passwd);
  if (options.withReadOnly !== false) writer.bool(request.readOnly);
  writer.endLength(length);
  return writer.finish();
}

/** Decodes the body of a client's first frame. @throws ProtocolError */
export function decodeConnectRequest(body: Uint8Array): DecodedConnectRequest {
  const reader = new JuteReader(body);
  const protocolVersion = reader.int();
  const lastZxidSeen = reader.zxid();
  const timeOut = reader.int();
  const sessionId = reader.long();
  const passwd = readPassword(reader);
  const hasReadOnly = reader.remaining > 0;
  const readOnly = hasReadOnly && reader.bool();
  return { kind: 'connect', protocolVersion, lastZxidSeen, timeOut, sessionId, passwd, readOnly, hasReadOnly };
}

/** Returns the first frame of a server, with its length. */
export function encodeConnectResponse(response: ConnectResponse, options: ConnectOptions = {}, writer = new JuteWriter()): Uint8Array {
  writer.clear();
  const length = writer.beginLength();
  writer.int(response.protocolVersion);
  writer.int(response.timeOut);
  writer.long(response.sessionId);
  writer.buffer(response.passwd);
  if (options.withReadOnly !== false) writer.bool(response.readOnly);
  writer.endLength(length);
  return writer.finish();
}

/** Decodes the body of a server's first frame. @throws ProtocolError */
export function decodeConnectResponse(body: Uint8Array): ConnectResponse {
  const reader = new JuteReader(body);
  const protocolVersion = reader.int();
  const timeOut = reader.int();
  const sessionId = reader.long();
  const passwd = readPassword(reader);
  const readOnly = reader.remaining > 0 && reader.bool();
  return { kind: 'connected', protocolVersion, timeOut, sessionId, passwd, readOnly };
}

/** Reads a password, treating null as empty. */
function readPassword(reader: JuteReader): Uint8Array {
  return reader.buffer() ?? new Uint8Array(0);
}
