/**
 * The number of bytes that may be on their way over one connection. A server answers in order, so
 * the request that renews a session waits behind all of them.
 */

/** The size of a new window, and of that of a slow link. A piece of a snapshot fits. */
export const WINDOW_BYTES_MIN = 512 * 1024;
const WINDOW_BYTES_MAX = 4 * 1024 * 1024;

/** The share of the session's timeout that a full window may take. A lease allows a third. */
const TIMEOUT_SHARE = 1 / 10;

/** The least number of reads in one turn of the event loop, and their assumed duration. */
export const TURN_READS = 64;
const TURN_MS = 4;
const TURN_READS_MAX = 4_096;

/** The time from a request to its reply, and all that the connection has carried in it. */
export interface RoundTrip {
  readonly ms: number;
  readonly bytes: number;
}

/** Returns the next size of a window. It grows only to twice what a round trip has carried. */
export function resizedWindow(windowBytes: number, { ms, bytes }: RoundTrip, sessionTimeoutMs: number): number {
  const factor = Math.min(2, (TIMEOUT_SHARE * sessionTimeoutMs) / Math.max(1, ms));
  const next = factor < 1 ? Math.min(windowBytes, factor * bytes) : Math.max(windowBytes, factor * bytes);
  return Math.max(WINDOW_BYTES_MIN, Math.min(WINDOW_BYTES_MAX, next));
}

/**
 * Returns the number of reads for a turn of the event loop. They get as much time as the rest of
 * the process has just had, because a log grows with the time and not with the number of turns.
 */
export function readsInTurn(waitedMs: number): number {
  return Math.min(TURN_READS_MAX, TURN_READS * Math.max(1, Math.floor(waitedMs / TURN_MS)));
}
