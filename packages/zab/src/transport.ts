import type { Config, Sid } from './membership/config.js';
import type { Message, Notification } from './messages.js';

/**
 * A server's connection to its peers. Implement this interface to run an ensemble over your own
 * network, and test it with `transportSuite` from `quorate/testkit`.
 *
 * Peers exchange two kinds of traffic:
 *
 * - *Election notifications*. Only the latest matters. Any may be lost, and no error is reported.
 * - *Learner channels*, which a learner opens to the leader. Each direction delivers a prefix of
 *   the messages sent, in order, and nothing after a close.
 *
 * A transport may rely on how a channel begins. Either the learner sends FOLLOWERINFO or
 * OBSERVERINFO and the leader answers with LEADERINFO, or MEND and FOUND alternate.
 *
 * Messages are immutable plain data: numbers, strings, booleans, arrays and `Uint8Array`. Pass them
 * by reference, through `structuredClone`, or through any codec that preserves these types. Each
 * array that `send` gets is a copy with an `ArrayBuffer` of its own, so you may transfer it.
 *
 * A method must return before the transport calls a handler.
 */
export interface Transport {
  /**
   * The size of the largest payload that a channel can carry; no limit if absent. `Replica` refuses
   * larger ones. A transport that wraps another must pass this on.
   */
  readonly payloadBytesMax?: number | undefined;
  /** Starts reporting to `handler`. Called once, before any other method. */
  start(handler: TransportHandler): void;
  /**
   * Sends an election notification. It may be dropped; only the newest to each peer matters. Send
   * it even if it equals the last one: the peer may have restarted, or begun another election.
   */
  notify(to: Sid, notification: Notification): void;
  /**
   * Opens a learner channel to `to`, which can be used at once. If the peer is unreachable, the
   * handler receives only `onClose`. Never call the handler before this method has returned.
   */
  open(to: Sid, handler: ChannelHandler): Channel;
  /**
   * Receives the members and their addresses whenever they change. The first configuration is the
   * newest committed one, and any others are proposed. Keep open channels, and keep accepting and
   * answering other servers: they may be joining or leaving. Only needed for reconfiguration, and
   * only if the transport cannot reach every sid by itself.
   */
  setConfigs?(configs: readonly Config[]): void;
  /** Closes every channel and reports nothing more. */
  stop(): void;
}

/** The callbacks through which a transport reports incoming traffic. */
export interface TransportHandler {
  onNotification(from: Sid, notification: Notification): void;
  /** Accepts a channel that a learner has opened. Returns the handler for its messages. */
  onChannel(from: Sid, channel: Channel): ChannelHandler;
}

/** One end of a learner channel. */
export interface Channel {
  /** Queues a message. Messages arrive in order. Sending on a closed channel does nothing. */
  send(message: Message): void;
  /**
   * Calls `ready` once when less than 192 KiB is in flight on this channel. With one more piece of
   * bulk data, at most 256 KiB is then queued ahead of a PING. Never call `ready` before this
   * method has returned, or after the channel has closed.
   */
  awaitRoom(ready: () => void): void;
  /** Closes both ends. Only the other end receives `onClose`. */
  close(): void;
}

/** The callbacks of a channel. None runs after `onClose`, or after this end has called `close`. */
export interface ChannelHandler {
  onMessage(message: Message): void;
  /** @internal Reports a part of a message, so that a long message does not cause a timeout. */
  onProgress?(): void;
  onClose(): void;
}
