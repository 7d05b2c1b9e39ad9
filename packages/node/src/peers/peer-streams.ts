/** A server's election and quorum ports, and the streams over them. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, TLSSocket } from 'node:tls';
import { withCurrentTls } from '@quorate/connect';
import type { Clock, Random } from '@quorate/ports';
import type { AcceptedStream, ByteChannel, ByteChannelHandler, ChannelPurpose, PeerStreams, Sid } from '@quorate/zab';
import { CONNECTIONS_PER_PEER_MAX, EARLY_PEER_MS_MAX, LEARNER_TRIES, PEER_CONNECT_TIMEOUT_MS } from '../clients/limits.js';
import { listenAt } from '../sockets/listen-port.js';
import { ownNameKnown } from './own-name.js';
import type { PeerAddress } from './peer-address.js';
import { isLoopback } from './peer-address.js';
import { dial } from './peer-dial.js';
import { PeerSocket, tuned } from './peer-socket.js';
import { isFrom, type PeerTls, secureContext } from './peer-tls.js';

export interface PeerStreamsOptions {
  readonly sid: Sid;
  /** Every server of the ensemble, this one included. */
  readonly servers: ReadonlyMap<Sid, PeerAddress>;
  /** The address to bind. Defaults to this server's host in `servers`. */
  readonly bindHost?: string | undefined;
  readonly tls?: PeerTls | undefined;
  /**
   * True to allow a non-loopback port without TLS; false by default. Anyone who can reach the port
   * can then impersonate a server.
   */
  readonly insecurePeers?: boolean | undefined;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Binds the two ports.
 *
 * @throws ListenError if a port cannot be bound.
 * @throws TypeError if this server has no address, or the ports would be exposed without TLS.
 */
export async function bindPeerStreams(options: PeerStreamsOptions): Promise<TcpPeerStreams> {
  const { sid, servers, tls, insecurePeers = false } = options;
  const own = servers.get(sid);
  if (own === undefined) throw new TypeError(`server ${sid} has no address: name it in servers`);
  const host = options.bindHost ?? own.host;
  if (tls === undefined && !insecurePeers && !isLoopback(host))
    throw new TypeError(
      `other machines reach ${host}, and without TLS any of them could impersonate a server: give { tls }, or { insecurePeers: true } if the network is trusted`,
    );
  await ownNameKnown(host, options.clock);
  const streams = new TcpPeerStreams(options);
  try {
    await streams.bind(host, own);
  } catch (error) {
    streams.stop();
    throw error;
  }
  return streams;
}

export class TcpPeerStreams implements PeerStreams {
  readonly #options: PeerStreamsOptions;
  readonly #ports: Server[] = [];
  readonly #sockets = new Set<PeerSocket>();
  /** All accepted sockets, including those still in the TLS handshake. */
  readonly #raw = new Set<Socket>();
  /** The connections that arrived before `start`. */
  readonly #early = new Map<Socket, ChannelPurpose>();
  #accept: ((stream: AcceptedStream) => ByteChannelHandler) | undefined;
  #stopped = false;

  /** Made by `bindPeerStreams`. */
  constructor(options: PeerStreamsOptions) {
    this.#options = options;
  }

  async bind(host: string, { electionPort, quorumPort }: PeerAddress): Promise<void> {
    await this.#listen(host, electionPort, 'ELECTION');
    await this.#listen(host, quorumPort, 'LEARNER');
  }

  start(accept: (stream: AcceptedStream) => ByteChannelHandler): void {
    this.#accept = accept;
    process.nextTick(() => {
      for (const [socket, purpose] of this.#early) if (!this.#stopped && !socket.destroyed) this.#acceptSocket(socket, purpose);
      this.#early.clear();
    });
  }

  open(to: Sid, purpose: ChannelPurpose, handler: ByteChannelHandler): ByteChannel {
    const { servers, tls, clock, random } = this.#options;
    const address = servers.get(to);
    const stream = this.#newSocket();
    stream.handle(handler);
    if (address === undefined || this.#stopped) {
      stream.destroy();
    } else {
      const port = purpose === 'ELECTION' ? address.electionPort : address.quorumPort;
      dial(stream, { address, port, tls, clock, random, tries: purpose === 'LEARNER' ? LEARNER_TRIES : 1 });
    }
    return stream;
  }

  stop(): void {
    this.#stopped = true;
    this.#accept = undefined;
    for (const port of this.#ports) port.close();
    for (const stream of [...this.#sockets]) {
      stream.close();
      stream.destroy();
    }
    for (const socket of this.#raw) socket.destroy();
  }

  #listen(host: string, port: number, purpose: ChannelPurpose): Promise<void> {
    const { tls, servers } = this.#options;
    const take = (socket: Socket): void => this.#acceptSocket(socket, purpose);
    const server =
      tls === undefined
        ? createServer(take)
        : withCurrentTls(
            createTlsServer({ ...secureContext(tls), requestCert: true, handshakeTimeout: PEER_CONNECT_TIMEOUT_MS }, take),
            tls,
            () => secureContext(tls),
          );
    server.maxConnections = CONNECTIONS_PER_PEER_MAX * servers.size;
    server.on('connection', (socket: Socket) => {
      this.#raw.add(socket);
      socket.once('close', () => this.#raw.delete(socket));
    });
    this.#ports.push(server);
    return listenAt(server, host, port);
  }

  /** Accepts a connection. With TLS, its certificate has already been verified. */
  #acceptSocket(socket: Socket, purpose: ChannelPurpose): void {
    if (this.#accept === undefined) return this.#holdUntilStart(socket, purpose);
    const stream = this.#newSocket();
    const mayBe = (sid: Sid): boolean => {
      const address = this.#options.servers.get(sid);
      return address !== undefined && (this.#options.tls === undefined || (socket instanceof TLSSocket && isFrom(socket, address)));
    };
    const accepted: AcceptedStream = {
      purpose,
      mayBe,
      send: (bytes) => stream.send(bytes),
      awaitRoom: (ready) => stream.awaitRoom(ready),
      close: () => stream.close(),
    };
    stream.handle(this.#accept(accepted));
    stream.carry(tuned(socket));
  }

  /**
   * Keeps a connection open while this server reads its store. Servers often start together, and a
   * rejected peer would back off for longer than a small store takes to read.
   */
  #holdUntilStart(socket: Socket, purpose: ChannelPurpose): void {
    this.#early.set(socket, purpose);
    const timer = this.#options.clock.setTimer(EARLY_PEER_MS_MAX, () => {
      if (this.#early.has(socket)) socket.destroy();
    });
    socket.on('error', () => {});
    socket.once('close', () => {
      timer.cancel();
      this.#early.delete(socket);
    });
  }

  #newSocket(): PeerSocket {
    const stream = new PeerSocket((ended) => this.#sockets.delete(ended));
    this.#sockets.add(stream);
    return stream;
  }
}
