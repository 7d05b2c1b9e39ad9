/** Tells those who run a replica when a change of the voters or of the leader is over. */
import { counterOf, epochOf, type Zxid } from '@quorate/protocol/internal';
import type { Status } from './application.js';

/**
 * Returns true if the old voters of a change may be stopped. A change of voters ends its epoch, and
 * only a txn of a later epoch proves to a restarted server that they are not needed
 * (docs/decisions/elections.md#reconfiguration). A zxid with the counter 0 is that of no txn.
 */
export function isChangeComplete(epochOfChange: number, lastCommitted: Zxid): boolean {
  return epochOf(lastCommitted) > epochOfChange && counterOf(lastCommitted) > 0;
}

/** Returns true if the successor of the leader of `epoch` serves, or an election has begun. */
export function hasHandOverEnded(epoch: number, status: Status): boolean {
  return status.state === 'LOOKING' || (status.serving && status.epoch > epoch);
}
