/** The limit on what a sick learner holds in memory for its disk. */
import type { PeerState } from '../peer-state.js';

export const BACKLOG_BYTES_MAX = 16 * 1024 * 1024;

/** Small txns cost more memory than their payloads show. */
export const BACKLOG_TXNS_MAX = 50_000;

/** Returns true if the txns that are not durable yet exceed a limit. */
export function isBacklogFull({ log, durable }: PeerState): boolean {
  // If the history is being replaced, none of it is durable.
  const stored = log.contains(durable.lastZxid) ? durable.lastZxid : log.base;
  const txns = log.countAbove(stored);
  return txns > BACKLOG_TXNS_MAX || log.countNewest(txns, BACKLOG_BYTES_MAX) < txns;
}
