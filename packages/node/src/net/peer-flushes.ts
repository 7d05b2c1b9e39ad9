/**
 * The writes to peers that wait for the end of the event loop's turn. They are shared by the whole
 * process, because a call that blocks holds up all of them.
 */
import { macrotask } from '@quorate/ports/internal';

const waiting: (() => void)[] = [];

/** Runs a flush after all ready sockets are read, so that all that they cause shares a write. */
export function schedulePeerFlush(flush: () => void): void {
  waiting.push(flush);
  macrotask(runPeerFlushes);
}

/**
 * Runs a call that blocks, after all ready sockets are read. No message to a peer waits for it, and
 * the messages that it causes leave in the same turn.
 */
export function betweenPeerFlushes(call: () => void): void {
  macrotask(() => {
    runPeerFlushes();
    call();
  });
  macrotask(runPeerFlushes);
}

function runPeerFlushes(): void {
  for (const flush of waiting.splice(0)) flush();
}
