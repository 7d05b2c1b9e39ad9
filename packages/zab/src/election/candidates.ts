/**
 * Decides which servers can be elected, and whose votes count for them.
 *
 * Some voters may be Apache servers. They follow a Quorate leader only until they have its history.
 * In such an ensemble, a Quorate server is a candidate in two cases:
 *
 * - The Quorate servers form a quorum by themselves. Only their votes count, and it leads them.
 * - It offers its history (`PeerState.offersHistory`), because the others lack some of its txns and
 *   no better candidate has appeared. All votes count. It steps down once a quorum has the history.
 *
 * Apache servers are recognized by their notifications.
 */
import type { Zxid } from '@quorate/protocol';
import { isBelowFounders } from '../founding/founding.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import type { Notification, Vote } from '../messages.js';
import type { Peer } from '../peer.js';

/** Returns true if server `sid` can be elected, to lead or to offer its history. */
export function isCandidate(peer: Peer, sid: Sid): boolean {
  const { membership, state } = peer;
  const { apaches } = state;
  if (!membership.mayLead(sid, sid === peer.sid ? membership.own : membership.all)) return false;
  // Trust other Quorate servers: each votes for itself only if it is a candidate.
  return apaches.size === 0 || apaches.has(sid) || sid !== peer.sid || state.offersHistory || isQuorumWithoutApaches(peer);
}

/**
 * Returns true if the votes of `supporters` are enough to elect `leader`. If the leader's log has a
 * pending change, only the leader itself waits for a quorum of the new voters too.
 */
export function elect({ config, membership, sid, state }: Peer, leader: Sid, supporters: ReadonlySet<Sid>): boolean {
  const { apaches, offersHistory } = state;
  const allCount = apaches.has(leader) || leader !== sid || offersHistory;
  const supports = (voter: Sid): boolean => supporters.has(voter) && (allCount || !apaches.has(voter));
  return (leader === sid ? membership.own : [config]).every((each) => hasQuorum(each, supports));
}

/** Returns true if the vote is for an Apache server whose history is behind this server's. */
export function isAheadOf({ membership, sid, state, votes }: Peer, vote: Vote): boolean {
  if (!votes || !membership.mayLead(sid) || !state.apaches.has(vote.leader)) return false;
  const { currentEpoch, log } = state;
  return currentEpoch > vote.peerEpoch || (currentEpoch === vote.peerEpoch && log.lastZxid > vote.zxid);
}

/**
 * Returns true if this server should follow the sender: an Apache server that a removed leader has
 * named as its successor. The successor's vote is empty until a quorum follows it, and the
 * successor ignores elections for initLimit (`QuorumPeer.updateVote`).
 */
export function isApacheSuccessor(peer: Peer, from: Sid, { isApache, state, vote }: Notification): boolean {
  const isNamed = isApache === true && state === 'LEADING' && vote.leader === from && vote.peerEpoch < 0;
  return isNamed && peer.votes && isCandidate(peer, from);
}

function isQuorumWithoutApaches({ config, state }: Peer): boolean {
  return hasQuorum(config, (voter) => !state.apaches.has(voter));
}

/** Returns true if the vote names a server that can be elected. An empty vote does not. */
export function canElect(peer: Peer, { leader, zxid, peerEpoch }: Vote): boolean {
  const history = { currentEpoch: peerEpoch, lastZxid: zxid };
  return peerEpoch >= 0 && isCandidate(peer, leader) && !isBelowFounders(peer.state.founding, history);
}

/**
 * Returns a server's initial vote, which is for itself. If the server may not lead, it returns the
 * empty vote, which loses to every other vote.
 */
export function ownVote(peer: Peer): Vote {
  const { sid, state, votes } = peer;
  const vote = { leader: sid, zxid: state.log.lastZxid, peerEpoch: state.currentEpoch };
  return votes && canElect(peer, vote) ? vote : { leader: sid, zxid: -1 as Zxid, peerEpoch: -1 };
}

/** Returns true for a voter that cannot be elected: it has no weight, or too few can follow it. */
export function isPowerless(peer: Peer, sid: Sid): boolean {
  const { config } = peer;
  // A pending change may give the voter weight, but the voter may not have that change yet.
  if (config.voters.includes(sid) && !peer.membership.mayLead(sid, [config])) return true;
  return peer.membership.isVoter(sid) && !isCandidate(peer, sid);
}
