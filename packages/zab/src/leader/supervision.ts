/**
 * The leader's decisions about slow disks, its own and its learners'
 * (docs/decisions/elections.md#sick-disks). It gives up on a disk only if a quorum can do without
 * that disk.
 */
import { HANG_CHECKS, STALL_CHECKS } from '../disk/checks.js';
import type { DiskCheckContext } from '../disk/disk-watch.js';
import { isSynchronized, type Learner, mayPromise } from './learners.js';
import type { Term } from './term.js';

/** Every lag of a leader counts, because many clients prefer it, and any voter could lead. */
const LAG_CHECKS_MIN = 1;

export class Supervision {
  readonly #term: Term;

  constructor(term: Term) {
    this.#term = term;
  }

  get diskCheckContext(): DiskCheckContext {
    const { established, stage } = this.#term.state;
    return { seesCommits: established, mayProbe: stage === 'BROADCAST', isLeftOut: false, lagMin: LAG_CHECKS_MIN };
  }

  /** Judges a learner by its ACKs. Returns true if it has sent none for too long (rule 51). */
  isOverdue(learner: Learner): boolean {
    const { disk, timing, state } = this.#term.peer;
    const owesAck = isSynchronized(learner) && learner.marked && !learner.observes && learner.acked < state.lastCommitted;
    if (owesAck) disk.wake();
    learner.lateChecks = owesAck && disk.commits.lagOf(learner.acked) >= STALL_CHECKS ? learner.lateChecks + 1 : 0;
    const checksMax = Math.max(HANG_CHECKS, (timing.syncLimit * timing.tickTimeMs) / disk.checkMs);
    return (
      STALL_CHECKS + learner.lateChecks > checksMax && this.#term.learners.quorumOf(({ serves, lateChecks }) => serves && lateChecks === 0)
    );
  }

  /** True if this leader is sick, and its learners can go on without it (rule 48). */
  get shouldHandOver(): boolean {
    const { peer, learners } = this.#term;
    return peer.disk.isSick && learners.quorumOf(({ serves, lateChecks }) => serves && lateChecks === 0, false);
  }

  /**
   * True if this leader waits for its own disk, cannot hand over, and others could do better
   * (rule 50). Its patience doubles with each resignation, because their disks may turn out to be
   * as slow (rule 52).
   */
  get shouldResign(): boolean {
    const { peer, learners, state } = this.#term;
    const { disk } = peer;
    const age = disk.age / 2 ** peer.state.resignations;
    if (age < STALL_CHECKS || disk.age <= disk.commits.usualWait) return false;
    // Voters that cannot reach this leader may still reach each other.
    if (age >= HANG_CHECKS) return disk.hasSoundQuorum();
    const beginsEpoch = state.stage === 'PROMISING' || state.stage === 'EPOCH' || state.stage === 'SYNCHRONIZATION';
    return beginsEpoch && disk.hasSoundQuorum((sid) => learners.of(sid)?.counts === true);
  }

  /**
   * True if this epoch waits for the promise of a slow voter, although a sound quorum is connected.
   * One of the sound voters has promised this epoch before, so only a later epoch counts it
   * (rule 50).
   */
  get isEpochSpoiled(): boolean {
    const { learners, state } = this.#term;
    return (
      state.stage === 'EPOCH' &&
      !this.#needsSlowLearner &&
      !learners.quorumOf((one) => one.promised || (mayPromise(one) && learners.isSound(one)))
    );
  }

  /** True if the epoch is late because of a disk that no election could do without (rule 52). */
  get waitsForDisk(): boolean {
    const { peer, state } = this.#term;
    return state.stage !== 'DISCOVERY' && state.stage !== 'HANDOVER' && (peer.disk.isBusy || this.#needsSlowLearner);
  }

  get #needsSlowLearner(): boolean {
    const { learners } = this.#term;
    return learners.quorumOf(() => true) && !learners.quorumOf((learner) => learners.isSound(learner));
  }
}
