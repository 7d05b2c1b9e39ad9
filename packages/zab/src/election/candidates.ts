/** Decides which servers can be elected, and whose votes count for them. */

import * as apache from '../apache-policy.js';
import { isBelowFounders } from '../founding/founding-plan.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import { emptyVote, type Vote } from '../messages.js';
import type { RoleHost } from '../role.js';
import { type AttendanceState, TIMEOUTS_TO_HEAR } from './attendance.js';

/** Returns true if server `sid` can be elected, to lead or to offer its history. */
export function isCandidate(peer: RoleHost, sid: Sid): boolean {
  const { membership } = peer;
  return membership.mayLead(sid, sid === peer.sid ? membership.own : membership.all) && apache.allowsCandidate(peer, sid);
}

/**
 * Returns true if the votes of `supporters` are enough to elect `leader`. If the leader's log has a
 * pending change, only the leader itself waits for a quorum of the new voters too.
 */
export function hasElectionQuorum(peer: RoleHost, leader: Sid, supporters: ReadonlySet<Sid>): boolean {
  const { config, membership, sid } = peer;
  const supports = (voter: Sid): boolean => supporters.has(voter) && apache.countsVote(peer, voter, leader);
  return (leader === sid ? membership.own : [config]).every((each) => hasQuorum(each, supports));
}

/** Returns true if the vote names a server that can be elected. An empty vote does not. */
export function canElect(peer: RoleHost, { leader, zxid, peerEpoch }: Vote): boolean {
  const history = { currentEpoch: peerEpoch, lastZxid: zxid };
  return peerEpoch >= 0 && isCandidate(peer, leader) && !isBelowFounders(peer.state.founding, history);
}

/**
 * Returns a server's initial vote, which is for itself. If the server may not lead, it returns the
 * empty vote, which loses to every other vote.
 */
export function ownVote(peer: RoleHost): Vote {
  const { sid, state, votes } = peer;
  const vote = { leader: sid, zxid: state.log.lastZxid, peerEpoch: state.currentEpoch };
  return votes && canElect(peer, vote) ? vote : emptyVote(sid);
}

/**
 * Returns true for a voter that should leave an election to the others: its disk is slow, and
 * either it is still writing or a quorum of them may be sound.
 */
export function shouldAbstain({ votes, disk, config }: RoleHost): boolean {
  return votes && disk.isSlow && config.voters.length > 1 && (disk.age > 0 || disk.hasSoundQuorum());
}

/**
 * Returns true for a candidate that should let another lead, because it has failed as the leader,
 * or because it hears only a minority. Its vote would tie up the voters that hear it.
 */
export function shouldStandBack(peer: RoleHost, { heard, timeouts }: AttendanceState): boolean {
  const { config, sid, state } = peer;
  const hearsMinority = timeouts >= TIMEOUTS_TO_HEAR && heard.size > 0 && !hasQuorum(config, (voter) => voter === sid || heard.has(voter));
  if (state.setbacks.standsBackFor === 0 && !hearsMinority) return false;
  // Founders accept no leader but the one with the greatest history.
  return state.founding === undefined && apache.mayRefuseBestVote(peer) && ownVote(peer).peerEpoch >= 0;
}

/** Returns true for a voter that cannot be elected: it has no weight, or too few can follow it. */
export function isPowerless(peer: RoleHost, sid: Sid): boolean {
  const { config } = peer;
  // A pending change may give the voter weight, but the voter may not have that change yet.
  if (config.voters.includes(sid) && !peer.membership.mayLead(sid, [config])) return true;
  return peer.membership.isVoter(sid) && !isCandidate(peer, sid);
}

/** Returns true for a suspected leader that this server has tried and failed to follow. */
export function isFailedSuspect(peer: RoleHost, leader: Sid): boolean {
  const { state } = peer;
  return state.suspects.has(leader) && state.setbacks.failures.has(leader) && apache.mayRefuseBestVote(peer);
}
