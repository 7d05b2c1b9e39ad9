import { isProtocolError } from '@quorate/protocol';

/** Decodes untrusted bytes from a peer or a client. Returns undefined if they are malformed. */
export function readPayload<T>(payload: Uint8Array, read: (payload: Uint8Array) => T): T | undefined {
  try {
    return read(payload);
  } catch (error) {
    if (isProtocolError(error)) return undefined;
    throw error;
  }
}
