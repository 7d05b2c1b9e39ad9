/**
 * Ends an epoch without an election. The leader either begins its next epoch or hands over to a
 * voter that has the whole history. In both cases it first pauses the application and commits all
 * pending proposals.
 *
 * The leader begins a new epoch in four cases:
 *
 * - The quorums have changed. A txn of the next epoch proves in each log that the change is
 *   complete. If the leader may no longer lead, it hands over instead.
 * - The txn counter is about to run out.
 * - A voter has promised a later epoch and cannot follow this one.
 * - A voter has returned without its store. It has forgotten its promises, so it counts again only
 *   in an epoch that a quorum of other servers promised after its return. In a dynamic ensemble,
 *   this applies to every server that joins without a mark.
 *
 * The learners keep their clients, whose requests wait. A server that connects meanwhile has to
 * wait too, so that its history cannot make the leader step down.
 */
import { assert, type Zxid } from '@quorate/protocol';
import { standBackBriefly } from '../election/penalties.js';
import type { Sid } from '../membership/config.js';
import type { Establishment } from './establishment.js';
import { isJoining, type Learner } from './learners.js';
import type { Term } from './term.js';

export class Succession {
  readonly #term: Term;
  readonly #establishment: Establishment;

  constructor(term: Term, establishment: Establishment) {
    this.#term = term;
    this.#establishment = establishment;
  }

  /** Tells the application to stop proposing (rule 24). */
  pause(): void {
    const { state, peer } = this.#term;
    if (state.pausing) return;
    state.pausing = true;
    peer.setStatus({ state: 'LEADING', leader: peer.sid, epoch: state.epoch, serving: false });
  }

  /** Pauses if a new configuration demands another epoch or another leader (rules 37 and 38). */
  pauseIfReconfigured(): void {
    const { state, peer } = this.#term;
    if (state.stage === 'BROADCAST' && (state.reconfigured || !peer.membership.mayLead(peer.sid))) this.pause();
  }

  /** Starts to drain the pending proposals, now that the application has paused. */
  onPaused(): void {
    const { state } = this.#term;
    if (!state.pausing || state.stage !== 'BROADCAST') return;
    state.stage = 'DRAINING';
    this.awaitStage();
    this.drain();
  }

  /** Gives the present stage syncLimit. An election is faster than waiting longer. */
  awaitStage(): void {
    const { peer } = this.#term;
    peer.setTimer('init', peer.timing.syncLimit * peer.timing.tickTimeMs);
  }

  /**
   * Hands over once every proposal is committed, which does not need this leader's disk
   * (rules 27 and 48). Or begins the next epoch, once every proposal is delivered too (rule 24).
   */
  drain(): void {
    const { state, learners, peer } = this.#term;
    if (state.stage !== 'DRAINING' || peer.state.lastCommitted !== peer.state.log.lastZxid) return;
    assert(state.pausing, 'a leader that drains proposes nothing');
    // A change may have removed the requested successor, or this leader.
    if (state.reconfigured && !learners.all.some((learner) => this.#maySucceed(learner, state.handOver?.to))) state.handOver = undefined;
    // If the requested successor has fallen sick, any other will do.
    if (learners.all.some((learner) => learner.sid === state.handOver?.to && !learners.keepsUp(learner)))
      state.handOver = { to: undefined };
    if (!peer.membership.mayLead(peer.sid)) state.handOver ??= { to: undefined };
    if (state.handOver !== undefined) return this.#chooseSuccessor(state.handOver.to);
    if (peer.state.lastDelivered !== peer.state.log.lastZxid) return;
    for (const learner of learners.all) {
      if (isJoining(learner)) this.#term.dismiss(learner);
      else if (learner.serves) this.#resetForNextEpoch(learner);
    }
    this.#establishment.beginEpoch();
  }

  /** Resets a learner for the next epoch. If it is to earn a mark, it now receives proposals. */
  #resetForNextEpoch(learner: Learner): void {
    learner.stage = 'INFORMED';
    learner.promised = false;
    learner.acked = -1 as Zxid;
    if (this.#term.peer.shouldParticipate(learner.sid)) learner.observes = false;
  }

  /**
   * Returns true if a learner needs a new epoch in order to follow or to earn its mark
   * (rules 23 and 25).
   */
  isDue(): boolean {
    return this.#term.learners.all.some(
      (learner) =>
        this.#establishment.mustWait(learner) || (learner.serves && learner.observes && this.#term.peer.shouldParticipate(learner.sid)),
    );
  }

  /** Starts a hand-over if a server can take over. */
  handOver(to: Sid | undefined): void {
    if (!this.canHandOver(to)) return;
    this.#term.state.handOver = { to };
    this.pause();
  }

  /** Hands over to a sound voter if there is one, even if this leader has already paused. */
  handOverToSound(): void {
    const { state, learners } = this.#term;
    if (state.stage !== 'BROADCAST' && state.stage !== 'DRAINING') return;
    if (!learners.all.some((learner) => this.#maySucceed(learner, undefined) && learners.isSound(learner))) return;
    state.handOver ??= { to: undefined };
    this.pause();
  }

  /** Returns true if server `to` can take over, or any server if `to` is undefined. */
  canHandOver(to: Sid | undefined): boolean {
    const { state, learners } = this.#term;
    return state.stage === 'BROADCAST' && learners.all.some((learner) => this.#maySucceed(learner, to) && learners.keepsUp(learner));
  }

  #maySucceed({ sid, serves, counts }: Learner, to: Sid | undefined): boolean {
    return serves && counts && this.#term.peer.membership.mayLead(sid) && (to === undefined || to === sid);
  }

  /**
   * Hands over to a server that has acknowledged everything (rule 27). If none has, the next ACK
   * retries. A slow server is the last resort (rules 48 and 51).
   */
  #chooseSuccessor(to: Sid | undefined): void {
    const { state, learners, peer } = this.#term;
    const eligible = learners.all.filter((learner) => this.#maySucceed(learner, to));
    const sound = eligible.filter((learner) => learners.isSound(learner));
    for (const learner of sound.length > 0 ? sound : eligible) {
      if (learner.acked < peer.state.log.lastZxid) continue;
      state.stage = 'HANDOVER';
      state.successor = learner.sid;
      this.#term.send(learner, { type: 'HANDOVER', leader: learner.sid });
      return;
    }
  }

  /**
   * Follows the successor and redirects the other learners to it. The successor has closed its
   * channel, so it either leads or has failed. Returns false if the closed channel was not the
   * successor's.
   */
  follow({ sid }: Learner): boolean {
    const { state, learners, peer } = this.#term;
    const leader = state.successor;
    if (state.stage !== 'HANDOVER' || sid !== leader) return false;
    for (const learner of learners.all) if (learner.serves) this.#term.send(learner, { type: 'HANDOVER', leader });
    // If the successor fails, this server must not be elected: it may be about to stop (rule 56).
    standBackBriefly(peer);
    peer.acceptSuccessor(leader);
    return true;
  }
}
