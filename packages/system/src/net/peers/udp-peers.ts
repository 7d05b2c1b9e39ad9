/**
 * A `ByteTransport` over UDP; `framed` turns it into a `Transport`. A datagram holds a stream id,
 * the sender's side, a segment type, a sequence number and a payload.
 */

import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { isIPv6 } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { HostResolver } from '@quorate/connect';
import type { Clock, Random } from '@quorate/ports/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import type { ByteChannel, ByteChannelHandler, ByteTransport, Sid } from '@quorate/zab';
import { CONNECTIONS_PER_PEER_MAX } from '../limits.js';
import { listenError } from '../listen-error.js';
import { addressesOf } from '../listen-port.js';
import { isLoopback } from '../plain-address.js';
import { PeerSocket } from './peer-socket.js';
import { reusedTransportError } from './reused-transport.js';
import { PAYLOAD_BYTES_MAX, type Segment, UdpStream } from './udp-stream.js';

export interface UdpPeersOptions {
  readonly sid: Sid;
  /** The address of every server: this one, and also those that may join later. */
  readonly servers: ReadonlyMap<Sid, { readonly host: string; readonly port: number }>;
  /**
   * True to allow a non-loopback port; false by default. There is no TLS over UDP, so anyone who
   * can reach the port can impersonate a server.
   */
  readonly insecurePeers?: boolean | undefined;
  readonly clock: Clock;
  readonly random: Random;
}

const TYPES: readonly Segment['type'][] = ['DATA', 'FIN', 'ACK', 'RESET'];
const HEADER_BYTES = 14;
const FROM_OPENER = 0x80;

/**
 * Creates a byte transport over UDP. The port is bound when this resolves, and `stop` releases it.
 * Unlike TCP and TLS, it logs no failed attempts to connect, and neither does `websocketPeers`.
 *
 * @throws ListenError if the port cannot be bound, TypeError if an option is invalid.
 */
export async function udpPeers(options: UdpPeersOptions): Promise<ByteTransport> {
  refuseUnknown('udpPeers', options, { sid: true, servers: true, insecurePeers: true, clock: true, random: true });
  const { sid, servers, insecurePeers = false } = options;
  const own = servers.get(sid);
  if (own === undefined) throw new TypeError(`server ${sid} has no address: name it in servers`);
  if (!insecurePeers && !isLoopback(own.host))
    throw new TypeError(
      `other computers reach ${own.host}, and any of them could impersonate a server: give { insecurePeers: true } if the network is trusted`,
    );
  // A socket has one version of IP, and all peers must choose the same. `bind` reports a bad name.
  const addresses = await addressesOf(own.host).catch(() => [own.host]);
  // A transport that was stopped in this turn releases its port in the next.
  await nextTurn();
  const socket = createSocket(addresses.every(isIPv6) ? 'udp6' : 'udp4');
  await new Promise<void>((resolve, reject) => {
    socket.once('error', (error) => reject(listenError(error, own.host, own.port)));
    socket.bind({ port: own.port, address: own.host, exclusive: true }, () => resolve());
  });
  return new UdpPeers(socket, options);
}

class UdpPeers implements ByteTransport {
  readonly #socket: Socket;
  readonly #options: UdpPeersOptions;
  /** The streams, keyed by the remote side and the stream id. */
  readonly #streams = new Map<string, UdpStream>();
  readonly #resolver = new HostResolver();
  readonly #peers = new Set<PeerSocket>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;
  #stopped = false;
  #closed = false;

  constructor(socket: Socket, options: UdpPeersOptions) {
    this.#socket = socket;
    this.#options = options;
    // A failed send is treated as a lost datagram.
    socket.on('error', () => {});
    socket.on('message', (bytes, from) => this.#onDatagram(bytes, from));
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#accept = accept;
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    if (this.#stopped && this.#accept !== undefined) throw reusedTransportError('udpPeers');
    const address = this.#options.servers.get(to);
    const peer = new PeerSocket(this.#peers);
    peer.handle(handler);
    if (address === undefined || this.#stopped) peer.destroy();
    else this.#dial(peer, address.host, address.port);
    return peer;
  }

  /**
   * Resolves the name once per stream. The socket would otherwise resolve it for every datagram.
   */
  #dial(peer: PeerSocket, host: string, port: number): void {
    const { family } = this.#socket.address();
    this.#resolver.lookup(host, { family: family === 'IPv6' ? 6 : 4 }, (error, address) => {
      if (error !== null || this.#stopped) return peer.giveUp();
      const id = Uint8Array.from({ length: 8 }, () => this.#options.random.uint32() >>> 24);
      peer.carry(this.#newStream(id, FROM_OPENER, address as string, port));
    });
  }

  stop(): void {
    this.#accept = undefined;
    if (this.#stopped) return;
    this.#stopped = true;
    for (const peer of [...this.#peers]) peer.abandon();
    // Let the last datagrams go out first.
    setImmediate(() => {
      this.#closed = true;
      this.#socket.close();
    });
  }

  /**
   * @param side the side flag of this end's datagrams.
   * @param address the peer's IP address, not its name.
   */
  #newStream(id: Uint8Array, side: number, address: string, port: number): UdpStream {
    const key = keyOf(id, side ^ FROM_OPENER);
    const stream = new UdpStream(
      this.#options.clock,
      (segment) => this.#send(datagram(id, side, segment), address, port),
      () => this.#streams.delete(key),
    );
    this.#streams.set(key, stream);
    return stream;
  }

  #onDatagram(bytes: Uint8Array, { address, port }: RemoteInfo): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    if (bytes.length < HEADER_BYTES || bytes.length > HEADER_BYTES + PAYLOAD_BYTES_MAX) return;
    const id = bytes.slice(0, 8);
    const side = view.getUint8(8) & FROM_OPENER;
    const type = TYPES[view.getUint8(9)];
    if (type === undefined) return;
    const segment: Segment = { type, number: view.getUint32(10), payload: bytes.slice(HEADER_BYTES) };
    const known = this.#streams.get(keyOf(id, side));
    if (known !== undefined) known.receive(segment);
    else if (side === FROM_OPENER && type === 'DATA' && segment.number === 0) this.#acceptStream(id, segment, address, port);
    // Never reset an unknown stream from an opener: this segment may have overtaken the first.
    else if (type !== 'RESET' && side !== FROM_OPENER)
      this.#send(datagram(id, FROM_OPENER, { type: 'RESET', number: 0, payload: new Uint8Array(0) }), address, port);
  }

  /** Sends a datagram. A failure is treated as loss. */
  #send(bytes: Uint8Array, address: string, port: number): void {
    if (!this.#closed) this.#socket.send(bytes, port, address, () => {});
  }

  /** Accepts a stream that a peer has opened. A replayed stream fails the handshake of `framed`. */
  #acceptStream(id: Uint8Array, first: Segment, address: string, port: number): void {
    if (this.#accept === undefined || this.#streams.size >= 2 * CONNECTIONS_PER_PEER_MAX * this.#options.servers.size) return;
    const peer = new PeerSocket(this.#peers);
    const stream = this.#newStream(id, 0, address, port);
    peer.handle(this.#accept(peer));
    peer.carry(stream);
    stream.receive(first);
  }
}

/** @param side the side flag of the other end's datagrams. */
function keyOf(id: Uint8Array, side: number): string {
  return `${side} ${id.join()}`;
}

function datagram(id: Uint8Array, side: number, { type, number, payload }: Segment): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + payload.length);
  const view = new DataView(bytes.buffer);
  bytes.set(id);
  view.setUint8(8, side);
  view.setUint8(9, TYPES.indexOf(type));
  view.setUint32(10, number);
  bytes.set(payload, HEADER_BYTES);
  return bytes;
}
