import { JuteReader, type Request, readRequest } from '@quorate/protocol/internal';

/**
 * Decodes a request body. Its buffers are views of `bytes`.
 *
 * @throws ProtocolError if the body is malformed or the type is unknown (UNKNOWN_OPCODE).
 */
export function decodeRequestBody(type: number, bytes: Uint8Array): Request {
  return readRequest(JuteReader.sharing(bytes), type);
}
