import type { Clock, Random } from '@quorate/ports';
import {
  checkFunction,
  checkRequiredOptions,
  checkText,
  checkWhole,
  isProtocolError,
  JuteWriter,
  SID_MAX,
} from '@quorate/protocol/internal';
import { checkMethods, isBytes, isPromise, typeName } from '../../driver/arguments.js';
import { checkSid, type Sid } from '../../membership/config.js';
import type { ByteChannel, ByteChannelHandler, ByteTransport } from '../byte-transport.js';
import { decodePacket, encodePacket, type Packet } from './packet.js';
import { type ChannelHost, PacketChannel } from './packet-channel.js';

/**
 * A network that carries packets to addresses, such as message ports or the subjects of a broker.
 * It may lose or repeat packets, but should keep the order of those from one sender to one address.
 */
export interface Medium {
  /**
   * Sends a packet, which the medium may keep or transfer. If it throws or rejects, the packet's
   * channel closes at once. So do that if you know that nobody listens.
   */
  send(address: string, packet: Uint8Array): unknown;
  /**
   * Passes the packets for an address to `onPacket`, and returns the function that ends this. The
   * medium may reuse a packet's array after the call.
   */
  listen(address: string, onPacket: (packet: Uint8Array) => void): (() => unknown) | PromiseLike<() => unknown>;
}

export interface MultiplexedOptions {
  /** The name that all ends share. Each listens at this name, a dot, and its sid. */
  readonly name: string;
  /** This server's sid. A client has none, and gets a random number instead. */
  readonly sid?: Sid | undefined;
  readonly clock: Clock;
  /** The source of ids. It must differ between processes, and after a restart. */
  readonly random: Random;
  /** The silence after which a channel closes, up to a quarter later. Default: 4,000. */
  readonly timeoutMs?: number | undefined;
  /** The size of the largest packet, at least 256. Default: 16,384. */
  readonly packetBytesMax?: number | undefined;
  /** Called if a channel breaks, or the medium fails. For logs; it must not throw. */
  readonly onError?: ((error: Error) => void) | undefined;
}

const TIMEOUT_MS_DEFAULT = 4_000;

/** The size that every data channel of WebRTC should keep to (RFC 8831, section 6.6). */
const PACKET_BYTES_DEFAULT = 16 * 1024;
const PACKET_BYTES_MIN = 256;

/**
 * Builds byte channels from a medium that only carries packets. They have flow control, and close
 * if a packet is lost or the other end falls silent.
 *
 * @throws TypeError if an option is invalid.
 *
 * @example
 * const listeners = new Map<string, (packet: Uint8Array) => void>();
 * const medium: Medium = {
 *   send: (address, packet) => listeners.get(address)?.(packet),
 *   listen(address, onPacket) {
 *     listeners.set(address, onPacket);
 *     return () => listeners.delete(address);
 *   },
 * };
 * const ports = { sid: 1, clock: realClock, random: realRandom };
 * const transport = framed(multiplexed(medium, { name: 'peers', ...ports }), ports);
 */
export function multiplexed(medium: Medium, options: MultiplexedOptions): ByteTransport {
  checkMethods('the medium', medium, ['send', 'listen']);
  checkRequiredOptions('multiplexed', options, ['name', 'sid', 'clock', 'random', 'timeoutMs', 'packetBytesMax', 'onError']);
  const { name, sid, clock, random, timeoutMs, packetBytesMax, onError } = options;
  checkText('name', name);
  checkMethods('the option clock', clock, ['setTimer', 'defer']);
  checkMethods('the option random', random, ['uint32']);
  if (sid !== undefined) checkSid(sid);
  if (timeoutMs !== undefined) checkWhole('timeoutMs', timeoutMs, 1);
  if (packetBytesMax !== undefined) checkWhole('packetBytesMax', packetBytesMax, PACKET_BYTES_MIN);
  if (onError !== undefined) checkFunction('onError', onError);
  return new Multiplexer(medium, options);
}

class Multiplexer implements ByteTransport {
  readonly #medium: Medium;
  readonly #options: MultiplexedOptions;
  /** The number in this end's address. */
  readonly #own: number;
  readonly #host: ChannelHost;
  readonly #writer = new JuteWriter();
  readonly #channels = new Map<string, PacketChannel>();
  /** The channels that wait for their flush. */
  readonly #scheduled = new Set<PacketChannel>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;
  /** Defined while the medium listens. Nothing is sent before, because its answer would be lost. */
  #unlisten: (() => unknown) | undefined;
  /** The reason why the medium will never listen. */
  #failure: string | undefined;
  #isStopped = false;

  constructor(medium: Medium, options: MultiplexedOptions) {
    const { sid, clock, random, timeoutMs = TIMEOUT_MS_DEFAULT, packetBytesMax = PACKET_BYTES_DEFAULT } = options;
    this.#medium = medium;
    this.#options = options;
    this.#own = sid ?? SID_MAX + 1 + drawId(random);
    this.#host = {
      clock,
      timeoutMs,
      packetBytesMax,
      schedule: (channel) => this.#schedule(channel),
      transmit: (channel, packet) =>
        this.#send(channel.peer, { ...packet, from: this.#own, channel: channel.id }, (cause) =>
          this.#fail(channel, `the medium's send failed: ${String(cause)}`, { cause }),
        ),
      fail: (channel, problem) => this.#fail(channel, this.#unlisten === undefined ? "the medium's listen has not finished" : problem),
      onEnded: (channel) => {
        this.#channels.delete(keyOf(channel.peer, channel.id));
        this.#scheduled.delete(channel);
      },
    };
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    if (this.#accept !== undefined) throw new TypeError('a transport starts once: call multiplexed again for each use');
    this.#accept = accept;
    const result = this.#medium.listen(this.#addressOf(this.#own), (bytes) => this.#onBytes(bytes));
    if (!isPromise(result)) return this.#onListening(result);
    result
      .then((unlisten) => this.#onListening(unlisten))
      .then(undefined, (cause) => {
        this.#failure = `the medium's listen failed: ${String(cause)}. Start again with a new transport`;
        this.#report(this.#failure, { cause });
        this.#host.clock.defer(this.#flush);
      });
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const channel = this.#add(to, drawId(this.#options.random));
    if (this.#isStopped) channel.end();
    else channel.open(handler);
    return channel;
  }

  stop(): void {
    this.#isStopped = true;
    for (const channel of this.#channels.values()) {
      channel.close();
      channel.flush();
      channel.end();
    }
    // The user may have closed the medium already.
    if (this.#unlisten !== undefined) this.#attempt(this.#unlisten, () => {});
    this.#unlisten = undefined;
  }

  #onListening(unlisten: () => unknown): void {
    checkFunction("the result of the medium's listen", unlisten, 'a function that ends the listening');
    this.#unlisten = unlisten;
    if (this.#isStopped) this.stop();
    else this.#host.clock.defer(this.#flush);
  }

  #add(peer: number, id: number): PacketChannel {
    const channel = new PacketChannel(this.#host, peer, id);
    this.#channels.set(keyOf(peer, id), channel);
    return channel;
  }

  // Sending

  #schedule(channel: PacketChannel): void {
    if (this.#isStopped) return;
    if (this.#scheduled.size === 0) this.#host.clock.defer(this.#flush);
    this.#scheduled.add(channel);
  }

  readonly #flush = (): void => {
    if (this.#unlisten === undefined && this.#failure === undefined) return;
    const channels = [...this.#scheduled];
    this.#scheduled.clear();
    for (const channel of channels) {
      if (this.#failure === undefined) channel.flush();
      else this.#fail(channel, this.#failure);
    }
  };

  #send(to: number, packet: Packet, onFailure: (cause: unknown) => void): void {
    if (this.#unlisten !== undefined)
      this.#attempt(() => this.#medium.send(this.#addressOf(to), encodePacket(packet, this.#writer)), onFailure);
  }

  /** Calls the medium, and reports an exception or a rejection in a later turn. */
  #attempt(call: () => unknown, onFailure: (cause: unknown) => void): void {
    try {
      const result = call();
      if (isPromise(result)) result.then(undefined, onFailure);
    } catch (cause) {
      this.#host.clock.defer(() => onFailure(cause));
    }
  }

  // Receiving

  /** Handles the packet in a later turn, so a medium may deliver from inside `send`. */
  #onBytes(bytes: Uint8Array): void {
    if (!isBytes(bytes)) return this.#report(`the medium passed a packet as ${typeName(bytes)}: convert it to a Uint8Array`);
    try {
      const packet = decodePacket(bytes);
      this.#host.clock.defer(() => this.#onPacket(packet));
    } catch (cause) {
      if (!isProtocolError(cause)) throw cause;
      this.#report(`a packet to ${this.#addressOf(this.#own)} was dropped: ${cause.message}. Pass each one on whole, as bytes`, { cause });
    }
  }

  #onPacket(packet: Packet): void {
    if (this.#isStopped) return;
    const { type, from, channel: id } = packet;
    const known = this.#channels.get(keyOf(from, id));
    if (known !== undefined) return known.receive(packet);
    if (type === 'CLOSE') return;
    const channel = this.#add(from, id);
    // The sender has missed a close, or this end has restarted.
    if (type !== 'OPEN') return channel.end();
    channel.handler = this.#accept?.(channel);
    channel.receive(packet);
  }

  #fail(channel: PacketChannel, problem: string, options?: ErrorOptions): void {
    if (channel.hasEnded) return;
    const message = `a channel to ${this.#addressOf(channel.peer)} was closed: ${problem}`;
    this.#report(message, options);
    channel.end(message);
  }

  #report(message: string, options?: ErrorOptions): void {
    if (!this.#isStopped) this.#options.onError?.(new Error(message, options));
  }

  #addressOf(number: number): string {
    return `${this.#options.name}.${number}`;
  }
}

/** Returns 52 random bits. */
function drawId(random: Random): number {
  return (random.uint32() >>> 12) * 0x1_0000_0000 + random.uint32();
}

function keyOf(peer: number, id: number): string {
  return `${peer} ${id}`;
}
