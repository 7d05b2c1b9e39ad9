/**
 * The inputs and effects of the state machine. Inputs are facts, and effects are orders. The driver
 * performs the effects in sequence and reports their results as inputs. Nothing else connects the
 * core to the world.
 *
 * Each comment below begins with the source of the input or the target of the effect.
 */
import type { Zxid } from '@quorate/protocol';
import type { Status } from './application.js';
import type { Run } from './log.js';
import type { Config, Sid } from './membership/config.js';
import type { Message, Notification } from './messages.js';
import type { Mark, Snapshot } from './storage.js';

/** The timers of the core. At most one timer of each name is pending. */
export type TimerName = 'acks' | 'disk' | 'election' | 'finalize' | 'init' | 'mend' | 'quota' | 'tick';

/** The id of a learner channel. The driver numbers incoming channels, the core outgoing ones. */
export type ChannelId = number;

/** @internal The history of a server whose leader has lost a committed txn of it. */
export interface LostTxns {
  readonly lastZxid: Zxid;
}

export type Input =
  /** Driver, once: the storage has been read; begin. */
  | { readonly type: 'start' }
  /** Transport: an election message. */
  | { readonly type: 'notification'; readonly from: Sid; readonly notification: Notification }
  /** Transport: a learner has opened a channel to this server. */
  | { readonly type: 'learnerOpened'; readonly from: Sid; readonly channel: ChannelId }
  /** Transport: a learner's message, in order, after its `learnerOpened`. */
  | { readonly type: 'learnerMessage'; readonly channel: ChannelId; readonly message: Message }
  /** Transport: the channel has closed. No more messages arrive on it. */
  | { readonly type: 'learnerClosed'; readonly channel: ChannelId }
  /** Transport: the leader's message, in order, on the channel that `openToLeader` named. */
  | { readonly type: 'leaderMessage'; readonly channel: ChannelId; readonly message: Message }
  /** Transport: a part of the next message on that channel has arrived. */
  | { readonly type: 'leaderProgress'; readonly channel: ChannelId }
  /** Transport: the channel to the leader has closed, or could not be opened. */
  | { readonly type: 'leaderClosed'; readonly channel: ChannelId }
  /** Storage: the oldest `count` writes on the log lane are now durable. */
  | { readonly type: 'completed'; readonly count: number }
  /** Clock: a timer set by `setTimer` has fired. */
  | { readonly type: 'timer'; readonly name: TimerName }
  /** Application of the serving leader: payloads for the next zxids. */
  | { readonly type: 'propose'; readonly payloads: readonly Uint8Array[] }
  /** Application of a serving server: a request for the leader. */
  | { readonly type: 'request'; readonly payload: Uint8Array }
  /** Application of a serving learner: a question to the leader. */
  | { readonly type: 'revalidate'; readonly payload: Uint8Array }
  /** Application of the leader: the answer to a learner's question. */
  | { readonly type: 'answerRevalidate'; readonly to: Sid; readonly payload: Uint8Array }
  /** Application, after the effect `heartbeat`: the payload of the reply to the leader's PING. */
  | { readonly type: 'heartbeat'; readonly round: number; readonly payload: Uint8Array }
  /** Application of a serving server: report when all txns committed so far are delivered here. */
  | { readonly type: 'sync'; readonly tag: number }
  /** Application of a serving learner: it could not apply a txn and needs a full snapshot. */
  | { readonly type: 'renew' }
  /** Transport, after the effect `awaitRoom`: the channel has room for bulk data. */
  | { readonly type: 'room'; readonly channel: ChannelId }
  /** Application, after the effect `readSnapshot`: the next piece of its state as of `zxid`. */
  | { readonly type: 'snapshotRead'; readonly channel: ChannelId; readonly zxid: Zxid; readonly bytes: Uint8Array; readonly last: boolean }
  /** Storage, after the effect `readLog`: the result. */
  | {
      readonly type: 'logRead';
      readonly channel: ChannelId;
      readonly runs: readonly Run[] | undefined;
      /** True if there are no runs because the log is damaged at that place. */
      readonly isUnreadable?: boolean;
    }
  /** Storage: a local snapshot is durable. A restart no longer needs the log below it. */
  | { readonly type: 'snapshotSaved'; readonly zxid: Zxid }
  /** Driver: a local snapshot makes no progress, so `snapshotSaved` may never come. */
  | { readonly type: 'snapshotStalled' }
  /** Driver: many txns have been delivered. The storage has them, so they may leave the memory. */
  | { readonly type: 'logGrown' }
  /** Application: the txns up to `zxid` are of no use to a learner, which needs a snapshot. */
  | { readonly type: 'logOutdated'; readonly zxid: Zxid }
  /** Driver of a pausing leader: the core has received the application's last proposal. */
  | { readonly type: 'paused' }
  /** Application of the serving leader: hand over to `to`, or to any synchronized voter. */
  | { readonly type: 'handOver'; readonly to: Sid | undefined };

export type Effect =
  /** Transport: the configurations whose members this server must reach from now on. */
  | { readonly type: 'setConfigs'; readonly configs: readonly Config[] }
  /** Transport: send an election message. It may be lost. */
  | { readonly type: 'notify'; readonly to: Sid; readonly notification: Notification }
  /**
   * Transport: open a learner channel, replacing any open one. It leads to the leader, or to a
   * server that is about to be sent MEND.
   */
  | { readonly type: 'openToLeader'; readonly to: Sid; readonly channel: ChannelId }
  | { readonly type: 'sendToLeader'; readonly channel: ChannelId; readonly message: Message }
  /** Transport: close the channel. `reason` is set if this server rejected a message on it. */
  | {
      readonly type: 'closeToLeader';
      readonly channel: ChannelId;
      readonly reason?: string | undefined;
      /** @internal The history to save. A driver that saves it calls `Peer.onLostTxnsSaved`. */
      readonly lostTxns?: LostTxns;
    }
  | { readonly type: 'sendToLearner'; readonly channel: ChannelId; readonly message: Message }
  /** Transport: close the channel. `reason` is set if this server rejected a message on it. */
  | { readonly type: 'closeToLearner'; readonly channel: ChannelId; readonly reason?: string | undefined }
  /** Storage: this effect and the next six are the log lane. `completed` answers each. */
  | { readonly type: 'append'; readonly run: Run }
  | { readonly type: 'truncate'; readonly zxid: Zxid }
  | { readonly type: 'saveAcceptedEpoch'; readonly epoch: number }
  | { readonly type: 'saveCurrentEpoch'; readonly epoch: number }
  | { readonly type: 'installSnapshot'; readonly snapshot: Snapshot; readonly runs: readonly Run[] }
  | { readonly type: 'mend'; readonly runs: readonly Run[] }
  | { readonly type: 'saveMark'; readonly mark: Mark | undefined }
  /** Clock: set a timer, replacing a pending timer of the same name. */
  | { readonly type: 'setTimer'; readonly name: TimerName; readonly ms: number }
  | { readonly type: 'cancelTimer'; readonly name: TimerName }
  /** Application: apply this run, which is committed and durable on this server. */
  | { readonly type: 'deliver'; readonly run: Run }
  /** Application: replace the state; the snapshot is durable here. */
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  /**
   * Application: this server's new status. If a LEADING server stops serving, the driver passes on
   * the application's remaining proposals and then answers with `paused`.
   */
  | { readonly type: 'status'; readonly status: Status }
  /** Application of the leader: a request of a learner, or its own. */
  | { readonly type: 'request'; readonly from: Sid; readonly payload: Uint8Array }
  /** Application: a learner's question, or the leader's answer. */
  | { readonly type: 'revalidate'; readonly from: Sid; readonly payload: Uint8Array }
  /** Application of a learner: supply the reply's payload in a `heartbeat` input for this round. */
  | { readonly type: 'heartbeat'; readonly round: number }
  /** Application of the leader: the payload of a learner's heartbeat reply. */
  | { readonly type: 'heartbeatReceived'; readonly from: Sid; readonly payload: Uint8Array }
  /** Application: this `sync` is done. */
  | { readonly type: 'synced'; readonly tag: number }
  /** Transport: answer with `room` when the channel has room for bulk data. */
  | { readonly type: 'awaitRoom'; readonly channel: ChannelId }
  /**
   * Application: answer with the next piece of a snapshot in `snapshotRead`. The first such effect
   * for a channel starts a snapshot as of the last delivered txn. Closing the channel ends it.
   */
  | { readonly type: 'readSnapshot'; readonly channel: ChannelId }
  /** Storage: answer with the txns above `after` in `logRead`, for a learner or for a MEND. */
  | { readonly type: 'readLog'; readonly channel: ChannelId; readonly after: Zxid };
