/**
 * Ends an epoch without an election: the leader begins its next epoch, or hands over to a voter that has
 * the whole history. Both start alike. The application is told to stop, and what it has proposed until
 * then is committed.
 *
 * The leader begins another epoch in three cases:
 *
 * - The counter of txns nears its end.
 * - A voter has promised a later epoch, and cannot follow this one.
 * - A voter has come back without its store. It has forgotten its promises, so it counts again only in an
 *   epoch that a quorum of the others has promised after it came.
 */
import type { Zxid } from '@quorate/protocol';
import { mayLead, type Sid } from './config.js';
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

  /** Tells the application to stop proposing. */
  pause(): void {
    const { state, peer } = this.#term;
    if (state.pausing) return;
    state.pausing = true;
    peer.setStatus({ state: 'LEADING', leader: peer.sid, epoch: state.epoch, serving: false });
  }

  /** Commits what is left, now that the application has stopped. */
  onPaused(): void {
    const { state, peer } = this.#term;
    if (!state.pausing || state.stage !== 'BROADCAST') return;
    state.stage = 'DRAINING';
    // An election would take less time than a longer wait.
    peer.setTimer('init', peer.timing.syncLimit * peer.timing.tickTimeMs);
    this.drain();
  }

  /** Takes the next step once everything that was proposed is committed and applied here. */
  drain(): void {
    const { state, learners, peer } = this.#term;
    if (state.stage !== 'DRAINING' || peer.state.lastDelivered !== peer.state.log.lastZxid) return;
    if (state.handOver !== undefined) return this.#chooseSuccessor(state.handOver.to);
    for (const learner of learners.all) {
      if (isJoining(learner)) this.#term.dismiss(learner);
      else if (learner.serves) this.#goOver(learner);
    }
    this.#establishment.beginEpoch();
  }

  /** Takes a learner along to the next epoch. A voter that came without a vote gets proposals from then on. */
  #goOver(learner: Learner): void {
    learner.stage = 'INFORMED';
    learner.promised = false;
    learner.acked = -1 as Zxid;
    if (this.#term.isVoter(learner)) learner.observes = false;
  }

  /** Whether another epoch would help a voter that cannot follow, or is not counted, in this one. */
  isDue(): boolean {
    return this.#term.learners.some(
      (learner) => this.#establishment.mustWait(learner) || (learner.serves && !learner.counts && this.#term.isVoter(learner)),
    );
  }

  /** Pauses, if a server can take over. */
  handOver(to: Sid | undefined): void {
    if (!this.canHandOver(to)) return;
    this.#term.state.handOver = { to };
    this.pause();
  }

  /** Whether server `to`, or any server if that is undefined, can take over the leadership. */
  canHandOver(to: Sid | undefined): boolean {
    const { state, learners } = this.#term;
    return state.stage === 'BROADCAST' && learners.some((learner) => this.#maySucceed(learner, to));
  }

  #maySucceed({ sid, serves, counts }: Learner, to: Sid | undefined): boolean {
    return serves && counts && mayLead(this.#term.peer.config, sid) && (to === undefined || to === sid);
  }

  /** Hands over to a server that has acknowledged everything. If there is none yet, the next ACK tries again. */
  #chooseSuccessor(to: Sid | undefined): void {
    const { state, learners, peer } = this.#term;
    for (const learner of learners.all) {
      if (!this.#maySucceed(learner, to) || learner.acked < peer.state.log.lastZxid) continue;
      state.stage = 'HANDOVER';
      state.successor = learner.sid;
      this.#term.send(learner, { type: 'HANDOVER', leader: learner.sid });
      return;
    }
  }

  /**
   * Follows the successor once it has closed its channel, and sends all others there. It leads by now, or
   * is gone. Returns false if the channel was another learner's.
   */
  follow({ sid }: Learner): boolean {
    const { state, learners, peer } = this.#term;
    const leader = state.successor;
    if (state.stage !== 'HANDOVER' || sid !== leader) return false;
    for (const learner of learners.all) if (learner.serves) this.#term.send(learner, { type: 'HANDOVER', leader });
    peer.acceptSuccessor(leader);
    return true;
  }
}
