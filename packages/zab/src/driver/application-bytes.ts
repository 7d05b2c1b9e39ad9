/**
 * The bytes that pass between an application and its driver. What the application gets must not
 * depend on the transport, the store or a restart, or else its replicas could diverge. A transport
 * and a store may depend on the class of bytes, so what came as a Buffer is passed on as one.
 */
import { CUT_BYTES_MAX, copyOfBytes, isWholePiece, JOINED_BYTES_MAX, NodeBuffer, ReadableArray } from '@quorate/protocol/internal';
import type { ReplicaOptions } from './replica-options.js';

/** The most bytes that V8 keeps within an array. To copy them is quicker than to read `buffer`. */
const INLINE_BYTES_MAX = 64;

type Convert = (bytes: Uint8Array) => Uint8Array;

/** The copies that the option `copyBytes` asks for. Without it, all return their argument. */
export interface ApplicationBytes {
  /** Returns bytes for the transport and the store. Later changes of the original miss them. */
  readonly copy: Convert;
  /** Does the same without a copy. */
  readonly passOn: Convert;
  /** Returns readable bytes that fill their `ArrayBuffer`. The log may hold the same memory. */
  readonly exact: Convert;
  /** Returns a readable copy. */
  readonly own: Convert;
  /** Does as `exact` for a snapshot's pieces, and splits them in the same way on every server. */
  readonly exactPieces: (pieces: readonly Uint8Array[]) => Uint8Array[];
  /** Does the same with copies. */
  readonly ownPieces: (pieces: readonly Uint8Array[]) => Uint8Array[];
}

export function applicationBytes({ copyBytes = true }: ReplicaOptions): ApplicationBytes {
  if (!copyBytes) return { copy: unchanged, passOn: unchanged, exact: unchanged, own: unchanged, exactPieces: listed, ownPieces: listed };
  return { copy, passOn, exact, own, exactPieces: (pieces) => rejoined(pieces, exact), ownPieces: (pieces) => rejoined(pieces, own) };
}

/**
 * Gives each payload an `ArrayBuffer` of its own, which is most of its cost. If a batch shared one,
 * `exact` would have to copy each payload again, and the application could not share the log's.
 */
function copy(bytes: Uint8Array): Uint8Array {
  return copyOfBytes(passOn(bytes));
}

function passOn(bytes: Uint8Array): Uint8Array {
  if (NodeBuffer === undefined || !ReadableArray.wasBuffer(bytes)) return bytes;
  return NodeBuffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

function exact(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= INLINE_BYTES_MAX || bytes.length !== bytes.buffer.byteLength) return own(bytes);
  return ReadableArray.madeFrom(bytes, new ReadableArray(bytes.buffer as ArrayBuffer));
}

function own(bytes: Uint8Array): Uint8Array {
  return ReadableArray.madeFrom(bytes, new ReadableArray(bytes));
}

/**
 * Undoes the cuts that a leader or a store has made in large pieces, perhaps within a character.
 * Empty pieces are left out. A whole piece is cut only if it is joined to the one before.
 *
 * @param convert gets each piece that stays as it is.
 */
function rejoined(pieces: readonly Uint8Array[], convert: Convert): Uint8Array[] {
  const whole: Uint8Array[] = [];
  const cuts: Uint8Array[] = [];
  for (const piece of pieces) {
    if (cuts.length === 0 && (piece.length % CUT_BYTES_MAX > 0 || piece.length >= JOINED_BYTES_MAX)) whole.push(convert(piece));
    else
      for (let at = 0; at < piece.length; at += CUT_BYTES_MAX) {
        cuts.push(piece.subarray(at, at + CUT_BYTES_MAX));
        if (isWholePiece(cuts)) whole.push(joined(cuts.splice(0)));
      }
  }
  if (cuts.length > 0) whole.push(joined(cuts));
  return whole;
}

function joined(cuts: readonly Uint8Array[]): Uint8Array {
  const piece = new ReadableArray(cuts.reduce((length, cut) => length + cut.length, 0));
  for (const [index, cut] of cuts.entries()) piece.set(cut, index * CUT_BYTES_MAX);
  return ReadableArray.madeFrom(cuts[0] as Uint8Array, piece);
}

function unchanged(bytes: Uint8Array): Uint8Array {
  return bytes;
}

function listed(pieces: readonly Uint8Array[]): Uint8Array[] {
  return [...pieces];
}
