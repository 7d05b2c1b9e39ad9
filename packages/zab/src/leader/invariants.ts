/** The invariants of a leader's whole state. Tests and the model checker assert them each step. */
import { assert, epochOf } from '@quorate/protocol';
import { isSynchronized, type Learner } from './learners.js';
import type { Term } from './term.js';

export function assertInvariants(term: Term): void {
  const { stage, epoch, established, pausing, rests, ownSyncs } = term.state;
  const { acceptedEpoch, durable, log, lastCommitted } = term.peer.state;
  const hasEpoch = stage === 'BROADCAST' || stage === 'DRAINING' || stage === 'HANDOVER';
  assert(epoch === (stage === 'DISCOVERY' ? 0 : acceptedEpoch), 'a leader has promised its own epoch, and no later one');
  assert(!hasEpoch || (established && durable.currentEpoch === epoch), 'a leader broadcasts in an epoch that it has stored');
  assert(hasEpoch || stage === 'DISCOVERY' || epochOf(log.lastZxid) < epoch, 'nothing is proposed before a quorum has the history');
  assert(term.peer.status.serving === (stage === 'BROADCAST' && !pausing), 'a leader serves in BROADCAST, until it pauses');
  assert(stage !== 'HANDOVER' || lastCommitted === log.lastZxid, 'a leader hands over only after everything is committed');
  assert(!rests || term.learners.all.length === 0, 'a leader with learners sends heartbeats');
  assert((ownSyncs.at(-1)?.zxid ?? 0) <= lastCommitted, 'a sync waits for delivery only after the commit');
  for (const learner of term.learners.all) assertLearner(term, learner);
}

function assertLearner({ state, learners }: Term, learner: Learner): void {
  assert(learner.stage === 'OPENED' || learners.of(learner.sid) === learner, 'a server follows on at most one channel');
  assert(!(learner.observes && learner.counts), 'an observer counts in no quorum');
  assert(!learner.serves || state.established, 'a learner serves only under an established leader');
  assert(isSynchronized(learner) ? epochOf(learner.acked) === state.epoch : learner.acked < 0, 'only ACKs of this epoch count');
  assert(learner.round <= state.round, 'a learner answers only rounds that have begun');
}
