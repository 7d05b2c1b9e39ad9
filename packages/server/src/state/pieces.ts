/** Splits and joins snapshots, which are never sent or written as one block. */
import { concatBytes } from '@quorate/protocol/internal';

const PIECE_BYTES = 64 * 1024;

/** Splits bytes into pieces without copying them. */
export function piecesOf(bytes: Uint8Array): Uint8Array[] {
  const pieces: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) pieces.push(bytes.subarray(at, at + PIECE_BYTES));
  return pieces;
}

/** Concatenates pieces. */
export function joined(pieces: readonly Uint8Array[]): Uint8Array {
  return pieces.length === 1 ? (pieces[0] as Uint8Array) : concatBytes(pieces);
}

/** Concatenates the first pieces, up to the one that reaches `bytes`. */
export function headOf(pieces: readonly Uint8Array[], bytes: number): Uint8Array {
  let count = 0;
  for (let length = 0; count < pieces.length && length < bytes; count++) length += (pieces[count] as Uint8Array).length;
  return joined(pieces.slice(0, count));
}
