import { borrows, copyOfBytes } from '@quorate/protocol/internal';
import type { ReplicaOptions } from './replica-options.js';

/** The copies that the option `copyBytes` asks for. Without it, all return their argument. */
export interface ApplicationBytes {
  /** Returns bytes that later changes of the original do not reach. */
  readonly copy: (bytes: Uint8Array) => Uint8Array;
  /** Returns a payload that fills its `ArrayBuffer`. The log may hold the same array. */
  readonly exact: (payload: Uint8Array) => Uint8Array;
  /** Does the same for a piece of a snapshot. */
  readonly exactPiece: (piece: Uint8Array) => Uint8Array;
}

export function applicationBytes({ copyBytes = true, transport, storage }: ReplicaOptions): ApplicationBytes {
  if (!copyBytes) return { copy: unchanged, exact: unchanged, exactPiece: unchanged };
  return { copy: copyOfBytes, exact: borrows(transport) && borrows(storage) ? trimmedByOffset : trimmed, exactPiece: trimmed };
}

function trimmed(bytes: Uint8Array): Uint8Array {
  return bytes.length === bytes.buffer.byteLength ? bytes : copyOfBytes(bytes);
}

/**
 * Trims a payload of Quorate's own adapters, whose views all follow the header of a message or a
 * record. Reading `buffer` of a small array would take longer than a commit in memory.
 */
function trimmedByOffset(payload: Uint8Array): Uint8Array {
  return payload.byteOffset === 0 ? payload : copyOfBytes(payload);
}

function unchanged(bytes: Uint8Array): Uint8Array {
  return bytes;
}
