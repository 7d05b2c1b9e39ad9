/**
 * Save, then follow: what a learner does if its leader has lost a committed txn
 * (rule 61, docs/decisions/histories.md#lost-writes).
 *
 * The learner acts only when the leader's history arrives, because a leader may still step down for
 * its ACKEPOCH. It then leaves, and has its own history saved. From then on it asks for a snapshot.
 * It keeps no record across a crash: its history is still unchanged, so it finds the loss again.
 *
 * It stays out only while saving fails. Its whole log is saved, because the txns after its last
 * known commit may have been acknowledged too.
 */
import { formatZxid, makeZxid, type Zxid } from '@quorate/protocol/internal';
import { hasApacheVoter } from '../apache-policy.js';
import type { LostTxns } from '../io.js';
import { lastKnownZxid } from '../known-commit.js';
import type { Vote } from '../messages.js';
import type { PeerState } from '../peer-state.js';
import type { RoleHost } from '../role.js';
import type { FollowingState } from './following-state.js';

/** A zxid below every txn that a leader proposes. */
const BEFORE_ALL = 1 as Zxid;

/** Returns the txn that this server must not give up in silence; 0 if there is none. */
export function guardedZxid(peer: RoleHost): Zxid {
  const { state, isNew } = peer;
  // A founder's initial history may be abandoned. ../apache-policy.ts has the rule for Apache.
  return isNew || state.founding !== undefined || hasApacheVoter(peer) ? (0 as Zxid) : lastKnownZxid(state);
}

/** Returns true if this server's history is saved, so that a snapshot may replace it. */
export function isSaved({ loss, log }: PeerState): boolean {
  return loss?.stage === 'SAVED' && loss.lastZxid === log.lastZxid;
}

/**
 * Returns true if an election looks like an ordinary failover, which must not wait for an inquiry
 * (rule 61). This server has just served, and the winner comes from the same epoch with all of its
 * commits.
 */
export function isFailover({ state, timing }: RoleHost, { peerEpoch, zxid }: Vote, resends: number): boolean {
  const hasJustServed = state.hasServed && state.failedTries <= 1 && resends <= timing.syncLimit;
  return hasJustServed && peerEpoch === state.currentEpoch && zxid >= lastKnownZxid(state);
}

/**
 * Returns true if a plan would drop a committed txn, or continue the history with another one.
 *
 * @param kept the last txn that DIFF or TRUNC keeps; undefined for SNAP.
 */
export function losesCommit(peer: RoleHost, { finding }: FollowingState, kept: Zxid | undefined): boolean {
  const zxid = guardedZxid(peer);
  if (zxid === 0) return false;
  if (finding === 'FORKED' || (kept !== undefined && kept < zxid)) return true;
  if (finding === 'BEHIND') return kept === undefined;
  // A loss stays proven, also if the leader has since trimmed the evidence from its log.
  return finding === 'UNKNOWN' && peer.state.loss !== undefined;
}

/** Records a loss. Returns what the driver must save or report, unless it is busy with that. */
export function noteLoss(peer: RoleHost): LostTxns | undefined {
  const { state, savesLostTxns } = peer;
  const { log, loss } = state;
  if (loss?.stage === 'SAVING' || isSaved(state)) return undefined;
  const { lastZxid } = log;
  state.loss = { lastZxid, stage: savesLostTxns ? 'SAVING' : 'SAVED' };
  return { lastZxid };
}

export function lossReason({ state, savesLostTxns }: RoleHost): string {
  const fact = `the leader has lost acknowledged writes: its history does not continue the committed txn ${formatZxid(lastKnownZxid(state))}`;
  const step = savesLostTxns ? 'saves its own history before it follows' : 'gives up its own history without a backup, and follows';
  return `${fact}. This server ${step}: see "If a leader has lost writes" in docs/operating/recovery.md`;
}

/**
 * Returns a last zxid for ACKEPOCH that no history contains, so that the leader sends a snapshot.
 * A leader that compares histories comes to the same result as with the true one.
 */
export function zxidForSnapshot({ log }: PeerState, { elected, epoch, isFirstPromise }: FollowingState): Zxid {
  return isFirstPromise && log.lastZxid <= elected.zxid ? BEFORE_ALL : makeZxid(epoch + 1, 0);
}
