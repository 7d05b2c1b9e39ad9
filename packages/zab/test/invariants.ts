/**
 * Checks the invariants that the headers of the peer, its roles and the penalties state. The test
 * ensemble calls this after every step. `Peer.invariants` has only a part of them: it knows no
 * timers, and it is public, so a user's driver may call it in a running server.
 */
import { assert, counterOf } from '@quorate/protocol';
import type { Peer, TimerName } from '@quorate/zab';
import { hasElectionQuorum } from '../src/election/candidates.js';
import type { LookingRole } from '../src/election/looking-role.js';
import { sameVote } from '../src/election/vote.js';
import type { Following } from '../src/learner/following.js';

export function assertState(peer: Peer): void {
  peer.invariants();
  assertLane(peer);
  assertSetbacks(peer);
  if (peer.role.name === 'LOOKING') assertLooking(peer, peer.role as LookingRole);
  else if (peer.role.name !== 'LEADING') assertFollowing(peer, peer.role as Following);
}

/** Checks the timers that are pending once the effects of a step have been performed. */
export function assertTimers({ role }: Peer, timers: Pick<ReadonlySet<TimerName>, 'has'>): void {
  const isLooking = role.name === 'LOOKING';
  const isFinalizing = isLooking && (role as LookingRole).state.finalizing;
  assert(timers.has('election') === isLooking, 'the timer election runs exactly during an election');
  assert(timers.has('finalize') === isFinalizing, 'the timer finalize runs exactly while a server is finalizing');
}

function assertLane({ state }: Peer): void {
  if (state.lane.length > 0) return;
  assert(state.durable.acceptedEpoch === state.acceptedEpoch, 'without pending writes, acceptedEpoch is durable');
  assert(state.durable.currentEpoch === state.currentEpoch, 'without pending writes, currentEpoch is durable');
  assert(state.durable.lastZxid === state.log.lastZxid, 'without pending writes, the log is durable');
}

function assertSetbacks({ state: { suspects, setbacks }, status, timing }: Peer): void {
  const timeoutsMax = 4 + timing.syncLimit;
  for (const left of suspects.values()) assert(left >= 1 && left <= timeoutsMax, 'a suspicion is bounded');
  assert(setbacks.standsBackFor >= 0 && setbacks.standsBackFor <= timeoutsMax, 'standing back is bounded');
  if (!status.serving) return;
  assert(suspects.size === 0, 'a server that serves has no suspects');
  assert(setbacks.failures.size === 0 && setbacks.standsBackFor === 0, 'a server that serves has no setbacks');
}

function assertLooking(peer: Peer, looking: LookingRole): void {
  const { vote, received, decided, early, finalizing, penalties } = looking.state;
  const supporters = new Set([...received].filter(([, theirs]) => sameVote(theirs.vote, vote)).map(([sid]) => sid));
  if (finalizing && peer.state.apaches.size === 0)
    assert(hasElectionQuorum(peer, vote.leader, supporters), 'a server is finalizing only while a quorum agrees');
  for (const { state } of decided.values()) assert(state === 'FOLLOWING' || state === 'LEADING', 'a decided server follows or leads');
  const introduced = [...early.values()].filter(({ info }) => info !== undefined).map(({ from }) => from);
  assert(new Set(introduced).size === introduced.length, 'an early learner has one channel');
  if (!peer.votes) return;
  for (const { electionEpoch } of received.values()) assert(electionEpoch === peer.state.electionEpoch, 'only votes of this round count');
  assert(penalties.abstains || supporters.has(peer.sid), 'a voter counts its own current vote');
}

function assertFollowing({ state: { durable }, status }: Peer, following: Following): void {
  const { stage, epoch, serving, replacement, pendingHistoryWrites, lastAcked } = following.state;
  assert(serving || !status.serving, 'a learner serves only after UPTODATE');
  assert(replacement === undefined || stage === 'SYNCHRONIZATION', 'a snapshot is held only during synchronization');
  if (stage === 'DISCOVERY' || stage === 'PROMISING') return;
  assert(durable.acceptedEpoch >= epoch, 'ACKEPOCH follows a durable promise');
  assert(stage !== 'EPOCH' || pendingHistoryWrites === 0, 'currentEpoch is saved after the history');
  if (stage !== 'ACKED' && stage !== 'BROADCAST') return;
  assert(durable.currentEpoch === epoch, 'the ACK of NEWLEADER follows a durable currentEpoch');
  // The counter 0 stands for NEWLEADER, and not for a txn.
  assert(counterOf(lastAcked) === 0 || lastAcked <= durable.lastZxid, 'an acknowledged txn is durable');
}
