/** The state and the learners that all parts of a leader share. */

import type { Zxid } from '@quorate/protocol';
import type { ChannelId } from '../io.js';
import type { Sid } from '../membership/config.js';
import type { Message, Vote } from '../messages.js';
import type { RoleHost } from '../role.js';
import { type Learner, Learners } from './learners.js';
import type { ReadBarrierState } from './read-barrier.js';

/**
 * A leader's progress in the current epoch.
 *
 * - DISCOVERY: it waits for FOLLOWERINFO from a quorum.
 * - PROMISING: it is saving its own acceptedEpoch.
 * - EPOCH: it waits for ACKEPOCH from a quorum.
 * - SYNCHRONIZATION: it waits for ACK(NEWLEADER) from a quorum.
 * - BROADCAST: it proposes txns.
 * - DRAINING: it commits its last proposals. HANDOVER follows, or PROMISING for the next epoch.
 * - HANDOVER: it has told its successor, and waits for the successor to close its channel.
 */
export type LeaderStage = 'DISCOVERY' | 'PROMISING' | 'EPOCH' | 'SYNCHRONIZATION' | 'BROADCAST' | 'DRAINING' | 'HANDOVER';

export interface TermState extends ReadBarrierState {
  /** The vote with which this server's election ended. */
  readonly elected: Vote;
  stage: LeaderStage;
  /** The new epoch, from PROMISING on. */
  epoch: number;
  /** The leader's currentEpoch when it chose the new epoch. */
  historyEpoch: number;
  /** True once this leader has reached BROADCAST, in any of its epochs. */
  established: boolean;
  /** True if the application has been told to stop proposing. The input `paused` follows. */
  pausing: boolean;
  /** True if a change of the quorums has been committed in this epoch, which must then end. */
  reconfigured: boolean;
  /** True while the heartbeat is off, because this leader has no other member and no learner. */
  rests: boolean;
  /** The requested hand-over, if any. If `to` is undefined, any voter may take over. */
  handOver: { readonly to: Sid | undefined } | undefined;
  /** In HANDOVER: the next leader. */
  successor: Sid;
  /**
   * In SYNCHRONIZATION: the number of writes that must complete before the leader saves
   * currentEpoch. It is −1 once that save has been issued.
   */
  pendingHistoryWrites: number;
  readonly learners: Map<ChannelId, Learner>;
}

export function newTermState(elected: Vote): TermState {
  return {
    elected,
    stage: 'DISCOVERY',
    epoch: 0,
    historyEpoch: 0,
    established: false,
    pausing: false,
    reconfigured: false,
    rests: false,
    handOver: undefined,
    successor: 0,
    pendingHistoryWrites: 0,
    learners: new Map(),
    round: 0,
    syncs: [],
    ownSyncs: [],
    unmarkedBytes: 0,
    marks: [],
    lastTransmitted: 0 as Zxid,
  };
}

export class Term {
  readonly peer: RoleHost;
  readonly state: TermState;
  readonly learners: Learners;

  constructor(peer: RoleHost, state: TermState) {
    this.peer = peer;
    this.state = state;
    this.learners = new Learners(peer, state.learners);
  }

  send({ channel }: Learner, message: Message): void {
    this.peer.effects.push({ type: 'sendToLearner', channel, message });
  }

  /** Closes a learner's channel. Pass a `reason` if one of its messages is rejected. */
  dismiss({ channel }: Learner, reason?: string): void {
    this.learners.remove(channel);
    this.peer.effects.push({ type: 'closeToLearner', channel, reason });
  }

  /** Returns true if this leader's history lists the learner as a voter, marked or not. */
  isVoter({ sid }: Learner): boolean {
    return this.peer.membership.quorums.some(({ voters }) => voters.includes(sid));
  }
}
