import type { Config, Sid } from '../../membership/config.js';
import type { ByteChannel, ByteChannelHandler } from '../byte-transport.js';
import type { ChannelPurpose } from '../violation.js';

/**
 * The byte streams between servers that speak ZooKeeper's peer protocol. There are two kinds, for
 * the election port and the quorum port. Each stream obeys the contract of `ByteTransport`. In
 * addition, `close` first flushes the bytes already sent.
 *
 * No method may call a callback before it has returned.
 */
export interface PeerStreams {
  /**
   * Starts listening. Called once, before any other method. Call `accept` with each incoming
   * stream; it returns the stream's handler.
   */
  start(accept: (stream: AcceptedStream) => ByteChannelHandler): void;
  /**
   * Opens a stream that can be used at once. If `to` is unreachable, only `onClose` is called.
   *
   * @param announced the `host:port` from the last election hello of `to`. For a member, it
   * counts only if the host is the configured one.
   */
  open(to: Sid, purpose: ChannelPurpose, handler: ByteChannelHandler, announced?: string): ByteChannel;
  /** Receives the members and their addresses, like `Transport.setConfigs`. */
  setConfigs?(configs: readonly Config[]): void;
  /** Closes every stream and reports nothing more. */
  stop(): void;
}

/** An incoming stream. */
export interface AcceptedStream extends ByteChannel {
  readonly purpose: ChannelPurpose;
  /** The address of the other end, for logs. */
  readonly address?: string | undefined;
  /**
   * Returns true if the peer's certificate matches server `sid`, or if peers are not verified.
   *
   * @param announced the `host:port` in an election hello. It counts only for a non-member.
   */
  mayBe(sid: Sid, announced?: string): boolean;
}
