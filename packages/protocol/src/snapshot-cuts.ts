/** How a leader and a store cut the large pieces of a snapshot, and how the cuts are joined. */

/** The size of the largest cut, in bytes. */
export const CUT_BYTES_MAX = 64 * 1024;

/** The most cuts that are joined into one piece. The largest usual znode takes 17. */
const JOINED_CUTS_MAX = 32;
export const JOINED_BYTES_MAX = JOINED_CUTS_MAX * CUT_BYTES_MAX;

/** Returns true if these cuts make a piece. One of the full size continues in the next. */
export function isWholePiece(cuts: readonly Uint8Array[]): boolean {
  return cuts.at(-1)?.length !== CUT_BYTES_MAX || cuts.length === JOINED_CUTS_MAX;
}
