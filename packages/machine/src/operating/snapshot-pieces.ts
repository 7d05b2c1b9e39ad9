/** Reads snapshots for those who store them. */

import { throwIfAborted } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { concatBytes } from '@quorate/protocol/internal';
import { decodeFormatted } from '../core/state/records.js';
import { SectionReader } from '../core/state/snapshot-format.js';

/** The size at which a block takes no further piece. A block fits into a znode. */
export const BLOCK_BYTES = 448 * 1024;

/**
 * Returns the next block of a snapshot; an empty one at the end. Each piece may cost a few
 * milliseconds, so other tasks get a turn after it.
 *
 * @throws the signal's reason, or the error that has stopped the replica.
 */
export async function nextBlock(pieces: Iterator<Uint8Array>, clock: Clock, signal: AbortSignal | undefined): Promise<Uint8Array> {
  const taken: Uint8Array[] = [];
  for (let bytes = 0; bytes < BLOCK_BYTES;) {
    throwIfAborted(signal);
    const next = pieces.next();
    if (next.done === true) break;
    if (next.value.length > 0) taken.push(next.value);
    bytes += next.value.length;
    await new Promise<void>((resolve) => clock.defer(resolve));
  }
  return concatBytes(taken);
}

/** Returns true if a snapshot has at most `bytesMax`. Keeps none of it, and reads no further. */
export async function fitsInto(bytesMax: number, pieces: Iterator<Uint8Array>, clock: Clock, signal: AbortSignal): Promise<boolean> {
  try {
    for (let bytes = 0; bytes <= bytesMax;) {
      const { length } = await nextBlock(pieces, clock, signal);
      if (length === 0) return true;
      bytes += length;
    }
    return false;
  } finally {
    pieces.return?.();
  }
}

/** @throws MachineError if no machine has written the snapshot, or a newer release has. */
export function headerOfSnapshot(pieces: readonly Uint8Array[]): { readonly name: string; readonly version: number } {
  const [, name, version] = decodeFormatted(concatBytes([...new SectionReader(pieces).section()]), 'the snapshot')[0] ?? [];
  return { name: String(name), version: Number(version) };
}
