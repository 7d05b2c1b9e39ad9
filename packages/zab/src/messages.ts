/**
 * The messages between peers, with ZooKeeper's names (classes `Leader` and
 * `FastLeaderElection.Notification`). Messages are immutable, so receivers may share them.
 */
import type { Zxid } from '@quorate/protocol';
import type { ServerState } from './application.js';
import type { Run } from './log.js';
import type { Sid } from './membership/config.js';

/** A proposed leader and the end of its history. Votes are ordered by peerEpoch, zxid, leader. */
export interface Vote {
  readonly leader: Sid;
  readonly zxid: Zxid;
  readonly peerEpoch: number;
}

/** Returns the vote of a server that does not stand for election. It loses to every other vote. */
export function emptyVote(sid: Sid): Vote {
  return { leader: sid, zxid: -1 as Zxid, peerEpoch: -1 };
}

/** An election message: the sender's state, its round, and its vote. */
export interface Notification {
  readonly state: ServerState;
  readonly electionEpoch: number;
  readonly vote: Vote;
  /** True if the sender is an Apache server, which cannot serve under a Quorate leader. */
  readonly isApache?: true;
  /** The sender's configurations. Absent if it knows only its initial one. */
  readonly configs?: ConfigNews;
}

/** A server's configurations, in the text of `/zookeeper/config`. An empty text means none. */
export interface ConfigNews {
  readonly ensembleId: string;
  /** The newest configuration that the sender knows to be committed. */
  readonly committed: string;
  /** A later configuration: the one that the candidate needs, or that in the sender's log. */
  readonly pending: string;
}

/** A server's description of its store, sent to a server that wants to found an ensemble. */
export interface FounderStanding {
  /** True if the server can be a founder: its store is new, and it has no leader. */
  readonly isNew: boolean;
  readonly ensembleId: string;
  /** With `lastZxid`, the end of the history that the server contributes. */
  readonly currentEpoch: number;
  readonly lastZxid: Zxid;
}

export type Message =
  /**
   * damaged server → any server: requests the txns above `after` and below `before`. It is the
   * first message on its channel. With `standing`, it comes from a founder and requests the
   * receiver's standing instead of txns. A learner also sends it to its leader (rule 61), and the
   * leader of a static ensemble to a voter that it misses.
   */
  | { readonly type: 'MEND'; readonly ensembleId: string; readonly after: Zxid; readonly before: Zxid; readonly standing?: FounderStanding }
  /**
   * The reply to MEND.
   *
   * - `runs`: the first of the requested txns that the sender can read; possibly none.
   * - `more`: true if the sender may have more of them.
   * - `end`: an upper bound on the zxids that the sender has stored; −1 if unknown.
   * - `standing`: the sender's standing, if a founder asked.
   */
  | {
      readonly type: 'FOUND';
      readonly runs: readonly Run[];
      readonly more: boolean;
      readonly end: Zxid;
      readonly standing?: FounderStanding;
    }
  /**
   * learner → leader, DISCOVERY: the highest epoch that the learner has promised. `ensembleId` is
   * empty if the learner knows none. The leader's end of the channel adds `isApache`.
   */
  | { readonly type: 'FOLLOWERINFO'; readonly acceptedEpoch: number; readonly ensembleId: string; readonly isApache?: true }
  /** learner → leader, DISCOVERY: like FOLLOWERINFO, from an observer or an unmarked voter. */
  | { readonly type: 'OBSERVERINFO'; readonly acceptedEpoch: number; readonly ensembleId: string }
  /** leader → learner, DISCOVERY: the new epoch. In BROADCAST: the same leader's next epoch. */
  | { readonly type: 'LEADERINFO'; readonly epoch: number; readonly ensembleId: string; readonly isApache?: true }
  /**
   * learner → leader, DISCOVERY: the promise is durable. `currentEpoch` is −1 if the learner had
   * already promised this epoch, so that the leader does not count it twice.
   */
  | { readonly type: 'ACKEPOCH'; readonly currentEpoch: number; readonly lastZxid: Zxid }
  /** leader → learner, SYNCHRONIZATION: keep the whole history. The missing txns follow. */
  | { readonly type: 'DIFF' }
  /** leader → learner, SYNCHRONIZATION: drop all txns above `zxid`. The missing txns follow. */
  | { readonly type: 'TRUNC'; readonly zxid: Zxid }
  /** leader → learner, SYNCHRONIZATION: replace the history. A snapshot and later txns follow. */
  | { readonly type: 'SNAP'; readonly zxid: Zxid }
  /** leader → learner, SYNCHRONIZATION: the next piece of the snapshot. */
  | { readonly type: 'PIECE'; readonly bytes: Uint8Array; readonly last: boolean }
  /** leader → learner, SYNCHRONIZATION and BROADCAST: a run of consecutive txns to append. */
  | { readonly type: 'PROPOSAL'; readonly run: Run }
  /** learner → leader: all txns up to `zxid` are durable. Counter 0 acknowledges NEWLEADER. */
  | { readonly type: 'ACK'; readonly zxid: Zxid }
  /** leader → learner: every txn up to `zxid` is committed. Cumulative. */
  | { readonly type: 'COMMIT'; readonly zxid: Zxid }
  /** leader → observer, BROADCAST: a run of txns that are committed. */
  | { readonly type: 'INFORM'; readonly run: Run }
  /** leader → learner, end of SYNCHRONIZATION: the history is complete. */
  | { readonly type: 'NEWLEADER'; readonly epoch: number }
  /** leader → learner, start of BROADCAST: a quorum has the leader's history; serve. */
  | { readonly type: 'UPTODATE' }
  /**
   * leader → learner and back: a heartbeat. The leader's payload lists the synchronized voters, one
   * byte each. It is empty if the list has not changed on this channel. The reply echoes `round`,
   * and carries data from the learner's application to the leader's. An unasked reply has round 0.
   */
  | { readonly type: 'PING'; readonly round: number; readonly payload: Uint8Array }
  /** learner → leader: a request of the application. */
  | { readonly type: 'REQUEST'; readonly payload: Uint8Array }
  /** learner → leader and back: a question of the application. */
  | { readonly type: 'REVALIDATE'; readonly payload: Uint8Array }
  /** learner → leader and back: the reply follows the COMMIT of every txn before the request. */
  | { readonly type: 'SYNC'; readonly tag: number }
  /** leader → learner, end of BROADCAST: `leader` takes over, and the other learners follow it. */
  | { readonly type: 'HANDOVER'; readonly leader: Sid };
