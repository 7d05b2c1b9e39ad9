import type { Config, Sid } from '../membership/config.js';

/**
 * A `Uint8Array` that `fetch` and `postMessage` accept, and that any `Uint8Array` can stand for.
 * `Uint8Array<ArrayBuffer>` would do only the first, and compilers before 5.7 cannot read it. So
 * the type of the buffer is left open, like the result of `JSON.parse`.
 *
 * It is not exported, so that a user's compiler writes it out in declarations. That could not name
 * this file.
 *
 * @inline
 */
type NetworkBytes = {
  readonly buffer: ReturnType<JSON['parse']>;
  subarray(begin?: number, end?: number): NetworkBytes;
} & Uint8Array;

/**
 * Byte streams between a server and its peers. Implement this interface to run an ensemble over
 * your own streams, and turn it into a `Transport` with `framed`. For clients, give one to
 * `listenFramed` and one to `framedConnector`. `multiplexed` builds it from packets.
 *
 * A channel behaves like a TCP connection. Each direction delivers a prefix of the bytes sent, in
 * order and in chunks of any size, and nothing after either end has closed. `framed` detects a
 * violation and closes the channel. It detects a silent channel only by a timeout, so report a dead
 * channel as closed if you can.
 *
 * No method may call a callback before it has returned.
 */
export interface ByteTransport {
  /**
   * Starts the transport. Called once, before any other method. Call `accept` with each channel
   * that a peer opens; it returns the channel's handler.
   */
  start(accept: (channel: ByteChannel) => ByteChannelHandler): void;
  /** Opens a channel that can be used at once. If `to` is unreachable, only `onClose` is called. */
  open(to: Sid, handler: ByteChannelHandler): ByteChannel;
  /**
   * Receives the members and their addresses, like `Transport.setConfigs`. `open` must also reach a
   * joining server, which is in no configuration yet.
   */
  setConfigs?(configs: readonly Config[]): void;
  /** Closes every channel and reports nothing more. */
  stop(): void;
  /** @internal Announces, before `start`, that the clients of these servers will use it. */
  useForClient?(servers: readonly Sid[]): void;
  /** @internal */
  readonly mediumState?: MediumState;
}

/** The state of the medium below a transport, for reports and for the test kit. */
export interface MediumState {
  readonly isListening: boolean;
  readonly timeoutMs: number;
  readonly lastError: Error | undefined;
}

/** One end of a byte channel. */
export interface ByteChannel {
  /** Queues bytes, which the caller will not modify. Sending on a closed channel does nothing. */
  send(bytes: NetworkBytes): void;
  /**
   * Calls `ready` once when less than 192 KiB is in flight on this channel, unless the channel
   * closes first. See `Channel.awaitRoom`.
   */
  awaitRoom(ready: () => void): void;
  /** Closes both ends. Only the other end receives `onClose`. */
  close(): void;
}

/** The callbacks of a channel. None runs after `onClose`, or after this end has called `close`. */
export interface ByteChannelHandler {
  /** Receives the next bytes. The transport may reuse the array after this call. */
  onBytes(bytes: NetworkBytes): void;
  /** @param reason a text or an error, if the channel has broken. A client's errors show it. */
  onClose(reason?: unknown): void;
}

/** The callbacks of a channel whose carrier can say why it has closed. */
export interface SocketHandler extends Pick<ByteChannelHandler, 'onBytes'> {
  onClose(reason: string): void;
}
