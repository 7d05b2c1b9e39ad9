/**
 * A *late return*: a task returns after a stall of its process has aborted its signal. The task may
 * have stopped early, so its run counts as blocked, like one that has thrown.
 *
 * If the abort has reached only listeners, nothing shows whether the task has stopped. A completed
 * `fetch` leaves its listener behind, and a task that then computes meets the same stall in every
 * run. So that such work can end, some runs ignore listeners, and succeed:
 *
 * - In a queue, an isolated run does. Its worker runs no other task that could have caused the
 *   stall.
 * - Jobs and `onFailed` have no such isolation. There, the repeat of a late return does.
 */

const STALL = 'this process was blocked or frozen';
const CURE = 'Raise sessionTimeoutMs to three times the longest block, or compute in a worker thread';

/** The stored prefix by which a job's next attempt recognises a late return. Do not change it. */
const MARK = `it has returned after its signal aborted, because ${STALL}`;

/** The text that is stored with such a run. */
export const LATE_RETURN = `${MARK}. ${CURE}`;

/** The warning about a run that has succeeded because it ignores listeners. */
export const LATE_SUCCESS = `has returned without reading its aborted signal, and is not repeated again, although ${STALL}. ${CURE}`;

/** Returns true if the stored cause of a job's attempt is a late return. */
export function namesLateReturn(stored: unknown): boolean {
  return typeof stored === 'string' && stored.startsWith(MARK);
}
