/**
 * The bytes that pass between an application and its driver. What the application gets must not
 * depend on the transport, the store or a restart, or else its replicas could diverge.
 */
import { borrows, ReadableArray } from '@quorate/protocol/internal';
import type { ReplicaOptions } from './replica-options.js';
import { PIECE_BYTES_MAX } from './snapshot-reader.js';

/** The most cuts that are joined into one piece: 256 MiB, which fit into a string. */
const JOINED_CUTS_MAX = 4096;

/** The copies that the option `copyBytes` asks for. Without it, all return their argument. */
export interface ApplicationBytes {
  /** Returns readable bytes that later changes of the original do not reach. */
  readonly copy: (bytes: Uint8Array) => Uint8Array;
  /** Returns a readable payload that fills its `ArrayBuffer`. The log may hold the same array. */
  readonly exact: (payload: Uint8Array) => Uint8Array;
  /** Returns readable copies of a snapshot's pieces, split in the same way on every server. */
  readonly pieces: (pieces: readonly Uint8Array[]) => Uint8Array[];
}

export function applicationBytes({ copyBytes = true, transport, storage }: ReplicaOptions): ApplicationBytes {
  if (!copyBytes) return { copy: unchanged, exact: unchanged, pieces: (pieces) => [...pieces] };
  return { copy, exact: borrows(transport) && borrows(storage) ? trimmedByOffset : trimmed, pieces: rejoined };
}

function copy(bytes: Uint8Array): Uint8Array {
  return new ReadableArray(bytes);
}

function trimmed(bytes: Uint8Array): Uint8Array {
  return bytes instanceof ReadableArray && bytes.length === bytes.buffer.byteLength ? bytes : copy(bytes);
}

/**
 * Trims a payload of Quorate's own adapters, whose views all follow the header of a message or a
 * record. Reading `buffer` of a small array would take longer than a commit in memory.
 */
function trimmedByOffset(payload: Uint8Array): Uint8Array {
  return payload instanceof ReadableArray && payload.byteOffset === 0 ? payload : copy(payload);
}

/**
 * Undoes the cuts that a leader or a store has made in large pieces, perhaps within a character. A
 * cut of the full size is taken to continue in the next one. Empty pieces are left out.
 */
function rejoined(pieces: readonly Uint8Array[]): Uint8Array[] {
  const whole: Uint8Array[] = [];
  const cuts: Uint8Array[] = [];
  for (const piece of pieces) {
    for (let at = 0; at < piece.length; at += PIECE_BYTES_MAX) {
      cuts.push(piece.subarray(at, at + PIECE_BYTES_MAX));
      if (piece.length - at < PIECE_BYTES_MAX || cuts.length === JOINED_CUTS_MAX) whole.push(joined(cuts.splice(0)));
    }
  }
  if (cuts.length > 0) whole.push(joined(cuts));
  return whole;
}

function joined(cuts: readonly Uint8Array[]): Uint8Array {
  const piece = new ReadableArray(cuts.reduce((length, cut) => length + cut.length, 0));
  for (const [index, cut] of cuts.entries()) piece.set(cut, index * PIECE_BYTES_MAX);
  return piece;
}

function unchanged(bytes: Uint8Array): Uint8Array {
  return bytes;
}
