/**
 * A task that returns after a stall has aborted its signal. It may have stopped early, so it runs
 * again. If the abort has reached only listeners, it does so once: a call such as `fetch` leaves its
 * listener behind, and a task that computes meets the same stall in every run.
 */

const STALL = 'this process was blocked or frozen';
const CURE = 'Raise sessionTimeoutMs to three times the longest block, or compute in a worker thread';

/** The text that is stored with such a run. The next run finds it there, so it must not change. */
export const LATE_RETURN = `it has returned after its signal aborted, because ${STALL}. ${CURE}`;

/** The warning about a repeat that has met a stall too, and has succeeded. */
export const LATE_SUCCESS = `has returned without reading its aborted signal, and is not repeated again, although ${STALL}. ${CURE}`;
