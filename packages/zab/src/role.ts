import type { ServerState } from './driver/application.js';
import type { ChannelId, Input, TimerName } from './io.js';
import type { Run } from './log.js';
import type { Sid } from './membership/config.js';
import type { Message, Notification, Vote } from './messages.js';
import type { Peer } from './peer.js';

/**
 * A server's behaviour in one of ZooKeeper's states. Each change of state creates a new role
 * object, so there is nothing to reset. An empty handler means that the protocol ignores that input
 * in that state.
 */
export interface Role {
  readonly name: ServerState;
  /** The vote with which this server answers a LOOKING peer. */
  readonly vote: Vote;
  enter(): void;
  onNotification(from: Sid, notification: Notification): void;
  onLearnerOpened(from: Sid, channel: ChannelId): void;
  onLearnerMessage(channel: ChannelId, message: Message): void;
  onLearnerClosed(channel: ChannelId): void;
  onLeaderMessage(channel: ChannelId, message: Message): void;
  onLeaderClosed(channel: ChannelId): void;
  /** Handles the completion of `count` writes on the log lane. */
  onDurable(count: number): void;
  onTimer(name: TimerName): void;
  propose(payloads: readonly Uint8Array[]): void;
  request(payload: Uint8Array): void;
  revalidate(payload: Uint8Array): void;
  answerRevalidate(to: Sid, payload: Uint8Array): void;
  heartbeat(round: number, payload: Uint8Array): void;
  sync(tag: number): void;
  onRoom(channel: ChannelId): void;
  onSnapshotRead(piece: Input & { readonly type: 'snapshotRead' }): void;
  onLogRead(channel: ChannelId, runs: readonly Run[] | undefined): void;
  onPaused(): void;
  handOver(to: Sid | undefined): void;
  /** Closes the role's channels and cancels its timers. */
  leave(): void;
  /** Everything that the role knows, as one plain record. */
  readonly state: object;
  /** Returns a copy of this role for a cloned peer. */
  clone(peer: Peer): Role;
}
