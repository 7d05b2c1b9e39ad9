/**
 * An in-memory `ByteTransport` for tests. Chunks arrive in order, each in its own task. A test can
 * break the contract with `alter` or `inject`. Every chunk is recorded, so a test can replay it.
 */

import type { Clock } from '@quorate/ports/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import type { Sid } from '../membership/config.js';
import type { ByteChannel, ByteChannelHandler, ByteTransport } from './byte-transport.js';

/** The connection, direction and position of a chunk. */
export interface Way {
  /** The index of the connection in this network. */
  readonly connection: number;
  readonly from: Sid;
  readonly to: Sid;
  /** True if the chunk comes from the end that opened the connection. */
  readonly forth: boolean;
  /** The index of the chunk in its direction. */
  readonly index: number;
}

export class MemoryByteNetwork {
  /** Returns the chunks to deliver in place of a sent chunk. */
  alter: (chunk: Uint8Array, way: Way) => readonly Uint8Array[] = (chunk) => [chunk];
  /** True to break the contract by calling `awaitRoom` callbacks after a close. */
  tellsOfRoomAfterClose = false;
  /** Every chunk that was sent, before `alter`. */
  readonly sent: { readonly way: Way; readonly chunk: Uint8Array }[] = [];
  readonly ends: { near: End; far: End | undefined }[] = [];
  readonly clock: Clock;
  readonly #members = new Map<Sid, MemberTransport>();

  constructor(options: { readonly clock: Clock }) {
    refuseUnknown('MemoryByteNetwork', options, { clock: true });
    this.clock = options.clock;
  }

  transport(sid: Sid): ByteTransport {
    return new MemberTransport(sid, this, this.#members);
  }

  /** Breaks the contract by delivering arbitrary bytes to one end, even a closed one. */
  inject(connection: number, end: 'near' | 'far', bytes: Uint8Array): void {
    this.ends[connection]?.[end]?.handler?.onBytes(bytes);
  }

  /** Cuts a connection. Both ends receive `onClose`. */
  sever(connection: number): void {
    this.ends[connection]?.near.closed();
    this.ends[connection]?.far?.closed();
  }

  /** Returns the chunks sent in one direction, unaltered. */
  chunksOf(connection: number, forth: boolean): Uint8Array[] {
    return this.sent.filter(({ way }) => way.connection === connection && way.forth === forth).map(({ chunk }) => chunk);
  }
}

class MemberTransport implements ByteTransport {
  readonly #sid: Sid;
  readonly #network: MemoryByteNetwork;
  readonly #members: Map<Sid, MemberTransport>;
  readonly #ends = new Set<End>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;

  constructor(sid: Sid, network: MemoryByteNetwork, members: Map<Sid, MemberTransport>) {
    this.#sid = sid;
    this.#network = network;
    this.#members = members;
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#accept = accept;
    this.#members.set(this.#sid, this);
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const connection = this.#network.ends.length;
    const near = new End(this.#network, { connection, from: this.#sid, to, forth: true }, this.#ends);
    near.handler = handler;
    this.#network.ends.push({ near, far: undefined });
    this.#network.clock.defer(() => {
      const member = this.#members.get(to);
      if (member?.take(near) !== true) this.#network.clock.defer(() => near.closed());
    });
    return near;
  }

  take(near: End): boolean {
    if (this.#accept === undefined) return false;
    const { connection, from, to } = near.way;
    const far = new End(this.#network, { connection, from: to, to: from, forth: false }, this.#ends);
    near.peer = far;
    far.peer = near;
    (this.#network.ends[connection] as { far: End | undefined }).far = far;
    far.handler = this.#accept(far);
    return true;
  }

  stop(): void {
    this.#accept = undefined;
    if (this.#members.get(this.#sid) === this) this.#members.delete(this.#sid);
    for (const end of [...this.#ends]) end.close();
  }
}

class End implements ByteChannel {
  readonly #network: MemoryByteNetwork;
  readonly way: Omit<Way, 'index'>;
  readonly #siblings: Set<End>;
  handler: ByteChannelHandler | undefined;
  peer: End | undefined;
  isOpen = true;
  #index = 0;

  constructor(network: MemoryByteNetwork, way: Omit<Way, 'index'>, siblings: Set<End>) {
    this.#network = network;
    this.way = way;
    this.#siblings = siblings;
    siblings.add(this);
  }

  send(bytes: Uint8Array): void {
    if (!this.isOpen) return;
    const way = { ...this.way, index: this.#index++ };
    this.#network.sent.push({ way, chunk: bytes });
    for (const chunk of this.#network.alter(bytes, way)) this.#network.clock.defer(() => this.peer?.arrive(chunk));
  }

  awaitRoom(ready: () => void): void {
    this.#network.clock.defer(() => {
      if (this.isOpen || this.#network.tellsOfRoomAfterClose) ready();
    });
  }

  close(): void {
    if (!this.isOpen) return;
    this.#markClosed();
    this.#network.clock.defer(() => this.peer?.closed());
  }

  arrive(chunk: Uint8Array): void {
    if (!this.isOpen) return;
    const bytes = chunk.slice();
    this.handler?.onBytes(bytes);
    // Overwrite the array, because a real socket may reuse its buffer.
    bytes.fill(0xee);
  }

  closed(): void {
    if (!this.isOpen) return;
    this.#markClosed();
    this.handler?.onClose();
  }

  #markClosed(): void {
    this.isOpen = false;
    this.#siblings.delete(this);
  }
}
