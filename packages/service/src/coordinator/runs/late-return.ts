/**
 * A task that returns after a stall has aborted its signal. It may have stopped early, so it runs
 * again. If the abort has reached only listeners, it does so once: a call such as `fetch` leaves
 * its listener behind, and a task that computes meets the same stall in every run.
 */

const STALL = 'this process was blocked or frozen';
const CURE = 'Raise sessionTimeoutMs to three times the longest block, or compute in a worker thread';

/** The stored prefix by which the next run recognises a late return. It must not change. */
const MARK = `it has returned after its signal aborted, because ${STALL}`;

/** The text that is stored with such a run. */
export const LATE_RETURN = `${MARK}. ${CURE}`;

/** The warning about a repeat that has met a stall too, and has succeeded. */
export const LATE_SUCCESS = `has returned without reading its aborted signal, and is not repeated again, although ${STALL}. ${CURE}`;

/** Recognises the stored text, of which a full queue keeps only the beginning. */
export function isLateReturn(stored: unknown): boolean {
  return typeof stored === 'string' && stored.startsWith(MARK);
}
