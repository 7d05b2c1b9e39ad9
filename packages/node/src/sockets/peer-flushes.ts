/**
 * The writes to peers that wait for the end of the event loop's turn. They are shared by the whole
 * process, because a call that blocks holds up all of them.
 */
const waiting: (() => void)[] = [];

/** Runs a flush after all ready sockets are read, so that all that they cause shares a write. */
export function schedulePeerFlush(flush: () => void): void {
  waiting.push(flush);
  setImmediate(runPeerFlushes);
}

/** Runs the waiting flushes now. */
export function runPeerFlushes(): void {
  for (const flush of waiting.splice(0)) flush();
}
