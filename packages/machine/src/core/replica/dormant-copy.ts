/**
 * The trailing copy while it is dormant: a small snapshot, and the entries since. A small state
 * that no query has seen needs no second copy. This is enough to build one later without a pause.
 */
import type { Steps } from '@quorate/protocol/internal';

/** The size of the largest state that may stand still in the live copy. */
export const SMALL_BYTES_MAX = 256 * 1024;
/** The weight of the entries at which the snapshot is renewed. */
const WEIGHT_MAX = 4 * 1024 * 1024;
/** The memory that an entry takes besides its bytes. */
export const ENTRY_OVERHEAD_BYTES = 256;

/** An entry that the live copy has applied, and the digests that it has taken meanwhile. */
export interface Applied {
  readonly entry: Uint8Array;
  readonly timeMs: number;
  /** The digest of the results after each command. */
  readonly results: number[];
  /** The digest of the state, if it was taken. */
  state: number | undefined;
}

export class DormantCopy {
  /** Undefined if the entries are the first of the log. */
  readonly snapshot: readonly Uint8Array[] | undefined;
  readonly entries: Applied[] = [];
  #weight = 0;

  constructor(snapshot?: readonly Uint8Array[]) {
    this.snapshot = snapshot;
  }

  /** Keeps an entry. Returns true if the snapshot is to be renewed, so that few are kept. */
  add(applied: Applied): boolean {
    this.entries.push(applied);
    this.#weight += applied.entry.length + ENTRY_OVERHEAD_BYTES;
    return applied.state !== undefined || this.#weight > WEIGHT_MAX;
  }
}

/** Collects pieces, one in a step. Returns undefined if they are too large, or cannot be made. */
export function* collect(source: Iterable<Uint8Array>, bytesMax: number): Steps<Uint8Array[] | undefined> {
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  try {
    for (const piece of source) {
      bytes += piece.length;
      if (bytes > bytesMax) return undefined;
      pieces.push(piece);
      yield;
    }
  } catch {
    return undefined;
  }
  return pieces;
}

export function sizeOfPieces(pieces: readonly Uint8Array[]): number {
  return pieces.reduce((sum, piece) => sum + piece.length, 0);
}
