/**
 * The bytes that pass between an application and its driver. What the application gets must not
 * depend on the transport, the store or a restart, or else its replicas could diverge. A transport
 * and a store get the class of bytes that was given, because they may use the methods of a Buffer.
 */
import { CUT_BYTES_MAX, copyOfBytes, isWholePiece, NodeBuffer, ReadableArray } from '@quorate/protocol/internal';
import type { ReplicaOptions } from './replica-options.js';

/** The most bytes that V8 keeps within an array. To copy them is quicker than to read `buffer`. */
const INLINE_BYTES_MAX = 64;

type Convert = (bytes: Uint8Array) => Uint8Array;

/** The copies that the option `copyBytes` asks for. Without it, all return their argument. */
export interface ApplicationBytes {
  /** Returns bytes for the transport and the store. Later changes of the original miss them. */
  readonly copy: Convert;
  /** Returns readable bytes that fill their `ArrayBuffer`. The log may hold the same memory. */
  readonly exact: Convert;
  /** Returns a readable copy. */
  readonly own: Convert;
  /** Does as `exact` for a snapshot's pieces, and splits them in the same way on every server. */
  readonly exactPieces: (pieces: readonly Uint8Array[]) => Uint8Array[];
  /** Does the same with copies. */
  readonly ownPieces: (pieces: readonly Uint8Array[]) => Uint8Array[];
}

/** A readable array made from a Buffer. It becomes one again if the application passes it on. */
class ReadableBuffer extends ReadableArray {
  static {
    Reflect.deleteProperty(ReadableBuffer.prototype, 'constructor');
  }
}

export function applicationBytes({ copyBytes = true }: ReplicaOptions): ApplicationBytes {
  if (!copyBytes) return { copy: unchanged, exact: unchanged, own: unchanged, exactPieces: listed, ownPieces: listed };
  return { copy, exact, own, exactPieces: (pieces) => rejoined(pieces, exact), ownPieces: (pieces) => rejoined(pieces, own) };
}

function copy(bytes: Uint8Array): Uint8Array {
  const copied = copyOfBytes(bytes);
  return bytes instanceof ReadableBuffer && NodeBuffer !== undefined ? NodeBuffer.from(copied.buffer) : copied;
}

function exact(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= INLINE_BYTES_MAX || bytes.length !== bytes.buffer.byteLength) return own(bytes);
  return new (readableClassOf(bytes))(bytes.buffer as ArrayBuffer);
}

function own(bytes: Uint8Array): Uint8Array {
  return new (readableClassOf(bytes))(bytes);
}

function readableClassOf(bytes: Uint8Array): typeof ReadableArray {
  return NodeBuffer?.isBuffer(bytes) === true ? ReadableBuffer : ReadableArray;
}

/**
 * Undoes the cuts that a leader or a store has made in large pieces, perhaps within a character.
 * Empty pieces are left out.
 *
 * @param convert gets each piece that stays as it is.
 */
function rejoined(pieces: readonly Uint8Array[], convert: Convert): Uint8Array[] {
  const whole: Uint8Array[] = [];
  const cuts: Uint8Array[] = [];
  for (const piece of pieces) {
    const beginsHere = cuts.length === 0;
    const cutsOfPiece = Math.ceil(piece.length / CUT_BYTES_MAX);
    for (let at = 0; at < piece.length; at += CUT_BYTES_MAX) {
      cuts.push(piece.subarray(at, at + CUT_BYTES_MAX));
      if (!isWholePiece(cuts)) continue;
      whole.push(beginsHere && cuts.length === cutsOfPiece ? convert(piece) : joined(cuts));
      cuts.length = 0;
    }
  }
  if (cuts.length > 0) whole.push(joined(cuts));
  return whole;
}

function joined(cuts: readonly Uint8Array[]): Uint8Array {
  const piece = new (readableClassOf(cuts[0] as Uint8Array))(cuts.reduce((length, cut) => length + cut.length, 0));
  for (const [index, cut] of cuts.entries()) piece.set(cut, index * CUT_BYTES_MAX);
  return piece;
}

function unchanged(bytes: Uint8Array): Uint8Array {
  return bytes;
}

function listed(pieces: readonly Uint8Array[]): Uint8Array[] {
  return [...pieces];
}
