/**
 * One end of a learner channel in ZooKeeper's wire format. It delivers packets in order. The first
 * fault closes the channel and is reported once.
 */
import { type HandOut, isProtocolError, type JuteWriter, ProtocolError } from '@quorate/protocol/internal';
import type { Sid } from '../../membership/config.js';
import type { Message } from '../../messages.js';
import { ByteQueue } from '../byte-queue.js';
import type { ByteChannel, ByteChannelHandler } from '../byte-transport.js';
import { decodeMessage } from '../message-codec.js';
import type { WireFault, WireViolation } from '../violation.js';
import type { PacketEncoder } from './packet-encoder.js';
import { PacketType, type QuorumPacket, takePacket, writePacket } from './zookeeper-packet.js';

/** The owner of a link. It gets no calls after `onClose`, or after it has closed the link. */
export interface PacketHandler {
  onPacket(packet: QuorumPacket): void;
  /** Consumes raw bytes between packets. Returns false if a packet comes next. */
  takeOther?(queue: ByteQueue): boolean;
  /** Reports that every complete packet received so far has been handled. */
  onTaken?(): void;
  /** Reports bytes that complete no packet. */
  onProgress?(): void;
  onClose(): void;
}

/** The state that all links of a server share. */
export interface PacketContext {
  readonly writer: JuteWriter;
  readonly encoder: PacketEncoder;
  readonly handOut: HandOut;
  /** Links that are not closed. */
  readonly links: Set<PacketLink>;
  onViolation(violation: WireViolation): void;
}

export class PacketLink implements ByteChannelHandler {
  readonly #context: PacketContext;
  readonly #queue = new ByteQueue();
  readonly #handler: PacketHandler;
  #stream: ByteChannel | undefined;
  #closed = false;
  /** The server at the other end; undefined until an incoming peer has identified itself. */
  peer: Sid | undefined;

  constructor(context: PacketContext, handler: PacketHandler, peer: Sid | undefined) {
    this.#context = context;
    this.#handler = handler;
    this.peer = peer;
    context.links.add(this);
  }

  /** Attaches the open stream that carries this link. */
  carry(stream: ByteChannel): void {
    this.#stream = stream;
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** @throws RangeError if the data are larger than `PACKET_DATA_BYTES_MAX`. */
  send(packet: QuorumPacket): void {
    if (this.#closed) return;
    const { writer } = this.#context;
    writer.clear();
    writePacket(writer, packet);
    this.sendRaw(writer.cut());
  }

  /** Sends bytes as they are, such as those of a snapshot between two packets. */
  sendRaw(bytes: Uint8Array): void {
    if (!this.#closed) this.#stream?.send(this.#context.handOut(bytes));
  }

  /**
   * Sends a message to a Quorate server, splitting a large run.
   *
   * @throws RangeError if a single payload is too large.
   */
  sendMessage(message: Message): void {
    if (this.#closed) return;
    for (const packet of this.#context.encoder.encode(message)) for (const piece of packet) this.sendRaw(piece);
  }

  awaitRoom(ready: () => void): void {
    if (this.#closed) return;
    this.#stream?.awaitRoom(() => {
      if (!this.#closed) ready();
    });
  }

  close(): void {
    if (this.#closed) return;
    this.#markClosed();
    this.#stream?.close();
  }

  /** Closes the link and notifies its owner. */
  giveUp(): void {
    if (this.#closed) return;
    this.close();
    this.#handler.onClose();
  }

  /** Drops the link silently. Used when all streams are about to be closed. */
  abandon(): void {
    if (!this.#closed) this.#markClosed();
  }

  /** Reports a violation, closes the link and notifies its owner. */
  fail(fault: WireFault): void {
    if (this.#closed) return;
    this.#context.onViolation({ ...fault, peer: this.peer, purpose: 'LEARNER' });
    this.giveUp();
  }

  onBytes(bytes: Uint8Array): void {
    if (this.#closed) return;
    this.#queue.push(bytes);
    const { length } = this.#queue;
    try {
      while (!this.#closed && this.#takeNext());
      if (!this.#closed) this.#handler.onTaken?.();
      if (!this.#closed && this.#queue.length === length) this.#handler.onProgress?.();
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      const rule = error.code === 'FRAME_TOO_LONG' ? 'FRAME_TOO_LARGE' : 'BAD_MESSAGE';
      this.fail({ rule, message: error.message });
    }
  }

  onClose(): void {
    if (this.#closed) return;
    this.#markClosed();
    this.#handler.onClose();
  }

  /** Handles the next packet or raw bytes. Returns false if it needs more input. */
  #takeNext(): boolean {
    if (this.#handler.takeOther?.(this.#queue) === true) return this.#queue.length > 0;
    const packet = takePacket(this.#queue);
    if (packet !== undefined) this.#handler.onPacket(packet);
    return packet !== undefined;
  }

  #markClosed(): void {
    this.#closed = true;
    this.#queue.clear();
    this.#context.links.delete(this);
  }
}

/**
 * Decodes the message in a packet from a Quorate server.
 *
 * @throws ProtocolError if the packet holds no such message.
 */
export function messageOf({ type, data }: QuorumPacket): Message {
  if (type !== PacketType.QUORATE || data === null)
    throw new ProtocolError('BAD_VALUE', `expected a Quorate message, but got a packet of type ${type}`);
  return decodeMessage(data);
}
