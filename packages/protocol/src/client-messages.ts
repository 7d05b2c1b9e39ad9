/** Client frames: the handshake, then requests that each begin with a `RequestHeader`. */
import { assert } from './assert.js';
import { encodeConnectRequest } from './connect.js';
import { JuteReader } from './jute-reader.js';
import { JuteWriter } from './jute-writer.js';
import type { ClientMessage, MalformedMessage, RequestMessage } from './messages.js';
import { isProtocolError } from './protocol-error.js';
import { readRequest, writeRequest } from './request-codec.js';

/**
 * Encodes a message as a length-prefixed frame. A `MalformedMessage` cannot be encoded.
 *
 * @param writer a scratch buffer, left empty. Reuse one to save allocations.
 */
export function encodeClientMessage(message: ClientMessage, writer = new JuteWriter()): Uint8Array {
  assert(message.kind !== 'malformed', 'a malformed message is never sent');
  if (message.kind === 'connect') return encodeConnectRequest(message, {}, writer);
  writer.clear();
  writeClientMessage(writer, message);
  return writer.finish();
}

/** Appends the frame of a request, so that several can be sent at once. */
export function writeClientMessage(writer: JuteWriter, { xid, request }: RequestMessage): void {
  const length = writer.beginLength();
  writer.int(xid);
  writer.int(request.type);
  writeRequest(writer, request);
  writer.endLength(length);
}

/**
 * Decodes the body of a client's frame after the handshake. To serve clients over your own bytes,
 * use `listenFramed` of `quorate/node`.
 *
 * Buffers in the message are views of `body`, so the caller must not reuse it. An error after the
 * header yields a `MalformedMessage`, which can be answered under its xid.
 *
 * @throws ProtocolError TRUNCATED if the header is incomplete.
 */
export function decodeClientMessage(body: Uint8Array): RequestMessage | MalformedMessage {
  return readClientMessage(JuteReader.sharing(body));
}

/** Decodes like `decodeClientMessage`, from a reader that `FrameSplitter` returned. */
export function readClientMessage(reader: JuteReader): RequestMessage | MalformedMessage {
  const xid = reader.int();
  const type = reader.int();
  try {
    return { kind: 'request', xid, request: readRequest(reader, type) };
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return { kind: 'malformed', xid, type, error };
  }
}
