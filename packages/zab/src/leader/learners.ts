/** The leader's records of its learners (the fields of class `LearnerHandler`). */
import type { Zxid } from '@quorate/protocol';
import type { DiskWatch } from '../disk/disk-watch.js';
import type { ChannelId } from '../io.js';
import type { Run } from '../log.js';
import { type Config, hasQuorum, quorumValue, type Sid } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import type { RoleHost } from '../role.js';

/**
 * A learner's progress in the current epoch, as the leader sees it.
 *
 * - OPENED: no message has arrived yet.
 * - INFORMED: FOLLOWERINFO has arrived. An epoch change resets a learner to this stage.
 * - INVITED: the leader has sent LEADERINFO.
 * - PROMISED: ACKEPOCH has arrived.
 * - SNAPSHOT: the leader is sending a snapshot.
 * - LOG: the leader is sending txns from its log.
 * - SYNCHRONIZING: the leader has sent the whole history and forwards new txns.
 * - SYNCHRONIZED: ACK(NEWLEADER) has arrived.
 */
export type LearnerStage = 'OPENED' | 'INFORMED' | 'INVITED' | 'PROMISED' | 'SNAPSHOT' | 'LOG' | 'SYNCHRONIZING' | 'SYNCHRONIZED';

export interface Learner {
  readonly sid: Sid;
  readonly channel: ChannelId;
  stage: LearnerStage;
  acceptedEpoch: number;
  /** True if its hello was Apache's. */
  isApache: boolean;
  /** True if its ACKEPOCH counts toward the quorum. */
  promised: boolean;
  /** True if its history is newer than the leader's. It waits until the leader is established. */
  isAhead: boolean;
  /** The end of its history, from ACKEPOCH. */
  lastZxid: Zxid;
  /** The last zxid that it has acknowledged in this epoch; counter 0 is NEWLEADER. */
  acked: Zxid;
  /** The last round of heartbeats that it has answered. */
  round: number;
  /** The member list last sent to it. Empty if none was sent. */
  told: readonly Sid[];
  /** True once this leader has sent it UPTODATE, in any epoch. Its requests are then accepted. */
  serves: boolean;
  /** True while it receives only committed txns, because it joined with OBSERVERINFO. */
  observes: boolean;
  /**
   * True if quorums count it whenever it is a voter. After OBSERVERINFO, this stays false until the
   * learner has joined the leader's next epoch.
   */
  counts: boolean;
  /** True once its mark is known to be durable: it sent FOLLOWERINFO or acknowledged a txn. */
  marked: boolean;
  /** True once it has been sent DIFF, TRUNC or SNAP in this epoch. */
  hasSyncPlan: boolean;
  /** True if it is sent a snapshot in this epoch. It may stall while it restores the snapshot. */
  restores: boolean;
  /** The last txn that it has or was sent. Maintained during LOG, and always for an observer. */
  sent: Zxid;
  /** The txns above `sent` that were read from the storage for it, in pieces. */
  readAhead: Run[];
  /** Half ticks since its last message. */
  silentHalfTicks: number;
  /** The checks for which it has been late without any ACK; 0 unless it lags by the stall limit. */
  lateChecks: number;
  /** The checks since a read of the stored log for it began; undefined if none is under way. */
  readAge: number | undefined;
  /** The checks that it has waited for such reads. Each quick read takes one off. */
  readWaitChecks: number;
}

export interface LearnerProgress {
  readonly sid: Sid;
  readonly isSynchronized: boolean;
  /** The last txn that it has acknowledged. For one that acknowledges none, the last one sent. */
  readonly lastZxid: Zxid;
}

/** Returns true if the learner has been sent the whole history and now receives new txns. */
export function isForwarded({ stage }: Learner): boolean {
  return stage === 'SYNCHRONIZING' || stage === 'SYNCHRONIZED';
}

export function isSynchronized({ stage }: Learner): boolean {
  return stage === 'SYNCHRONIZED';
}

/** Returns true if the learner is invited to this epoch but has not acknowledged NEWLEADER. */
export function isJoining({ stage }: Learner): boolean {
  return stage === 'INVITED' || stage === 'PROMISED' || stage === 'SNAPSHOT' || stage === 'LOG' || stage === 'SYNCHRONIZING';
}

/** Returns true if the learner's ACKEPOCH counts, or has yet to arrive. */
export function mayPromise({ stage, promised }: Learner): boolean {
  return promised || stage === 'INFORMED' || stage === 'INVITED';
}

/** All open learner channels. Quorums also count the leader, if it is a voter. */
export class Learners {
  readonly #self: Sid;
  readonly #membership: Membership;
  readonly #disk: DiskWatch;
  readonly #byChannel: Map<ChannelId, Learner>;
  /** The values of `#byChannel`, cached because every broadcast iterates over them. */
  #all: readonly Learner[];
  /** Scratch space for `reachedByQuorum`: one value per voter. */
  #values = new Float64Array(0);

  constructor({ sid, membership, disk }: RoleHost, byChannel: Map<ChannelId, Learner>) {
    this.#self = sid;
    this.#disk = disk;
    this.#membership = membership;
    this.#byChannel = byChannel;
    this.#all = [...byChannel.values()];
  }

  /** The current learners. The array is never modified, so a loop over it may remove learners. */
  get all(): readonly Learner[] {
    return this.#all;
  }

  at(channel: ChannelId): Learner | undefined {
    return this.#byChannel.get(channel);
  }

  /** Returns the learner of server `sid`, ignoring channels that have sent nothing yet. */
  of(sid: Sid): Learner | undefined {
    for (const learner of this.#all) if (learner.sid === sid && learner.stage !== 'OPENED') return learner;
    return undefined;
  }

  add(sid: Sid, channel: ChannelId): Learner {
    const learner: Learner = {
      sid,
      channel,
      stage: 'OPENED',
      acceptedEpoch: 0,
      isApache: false,
      promised: false,
      isAhead: false,
      lastZxid: 0 as Zxid,
      acked: -1 as Zxid,
      round: 0,
      told: [],
      serves: false,
      observes: false,
      counts: false,
      marked: false,
      hasSyncPlan: false,
      restores: false,
      sent: 0 as Zxid,
      readAhead: [],
      silentHalfTicks: 0,
      lateChecks: 0,
      readAge: undefined,
      readWaitChecks: 0,
    };
    this.#byChannel.set(channel, learner);
    this.#all = [...this.#byChannel.values()];
    return learner;
  }

  remove(channel: ChannelId): boolean {
    const was = this.#byChannel.delete(channel);
    this.#all = [...this.#byChannel.values()];
    return was;
  }

  /** Returns true if the learner acknowledges in time, and its disk is not known to be slow. */
  isSound({ sid, lateChecks }: Learner): boolean {
    return lateChecks === 0 && !this.#disk.isSlowAt(sid);
  }

  /** Returns true if the learner is sound, or if no quorum of sound servers does any better. */
  keepsUp(learner: Learner): boolean {
    if (this.isSound(learner)) return true;
    return learner.lateChecks === 0 && !this.quorumOf((other) => other.serves && this.isSound(other), !this.#disk.isSlow);
  }

  /** Returns true if the learner has this epoch's history, and keeps up (rule 51). */
  isUpToDate(learner: Learner): boolean {
    return isSynchronized(learner) && this.keepsUp(learner);
  }

  /** The synchronized voters that count in quorums, including the leader. */
  get members(): readonly Sid[] {
    return [
      this.#self,
      ...this.#all.filter((learner) => learner.counts && learner.serves && this.isUpToDate(learner)).map(({ sid }) => sid),
    ].filter((sid) => this.#membership.isVoter(sid));
  }

  /** The servers that could vote in a new configuration, even after a restart (rule 39). */
  get ready(): readonly Sid[] {
    const ready = this.#all.filter((learner) => learner.serves && learner.counts && learner.marked && this.keepsUp(learner));
    return [this.#self, ...ready.map(({ sid }) => sid)];
  }

  get progress(): LearnerProgress[] {
    return this.#all
      .filter(({ stage }) => stage !== 'OPENED')
      .map((learner) => ({
        sid: learner.sid,
        isSynchronized: this.isUpToDate(learner),
        lastZxid: isSynchronized(learner) && !learner.observes ? learner.acked : learner.sent,
      }));
  }

  /**
   * Returns true if the leader and the learners that satisfy `isCounted` form a quorum. Observers
   * do not count (rule 9), and a pending change needs both quorums (rule 36).
   */
  quorumOf(isCounted: (learner: Learner) => boolean, countsLeader = true): boolean {
    const counted = new Set(countsLeader ? [this.#self] : []);
    for (const learner of this.#all) if (learner.counts && isCounted(learner)) counted.add(learner.sid);
    return this.#membership.quorums.every((config) => hasQuorum(config, (sid) => counted.has(sid)));
  }

  /**
   * Returns the highest value that a quorum has reached. The leader's value is `own`, and a
   * learner's is `valueOf(learner)`. A disconnected voter has no value.
   */
  reachedByQuorum(own: number, valueOf: (learner: Learner) => number): number {
    const { committed, history } = this.#membership;
    const reached = this.#reachedIn(committed, own, valueOf);
    // Rule 34: the old voters and the new ones must not commit different txns.
    return history.pending === undefined ? reached : Math.min(reached, this.#reachedIn(history.pending, own, valueOf));
  }

  #reachedIn(config: Config, own: number, valueOf: (learner: Learner) => number): number {
    const { voters } = config;
    if (this.#values.length !== voters.length) this.#values = new Float64Array(voters.length);
    for (let i = 0; i < voters.length; i++) {
      const sid = voters[i] as Sid;
      const learner = this.of(sid);
      if (sid === this.#self) this.#values[i] = own;
      else this.#values[i] = learner?.counts === true ? valueOf(learner) : Number.NEGATIVE_INFINITY;
    }
    return quorumValue(config, this.#values);
  }
}
