/** The streams between a server and its peers, over TCP or TLS. */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { HostResolver } from '@quorate/connect';
import { type Clock, nextTick, type Random } from '@quorate/ports/internal';
import { hostPort } from '@quorate/protocol/internal';
import type { AcceptedStream, ByteChannel, ByteChannelHandler, ChannelPurpose, Config, PeerStreams, Sid } from '@quorate/zab';
import { checkSid } from '@quorate/zab/internal';
import { loggerOf } from '../../logging/logger.js';
import { CONNECTIONS_PER_PEER_MAX, EARLY_PEER_MS_MAX, LEARNER_TRIES, NON_MEMBERS_MAX } from '../limits.js';
import { plainAddress } from '../plain-address.js';
import { ownNameKnown } from './own-name.js';
import { type Endpoint, type PeerAddress, parseEndpoint } from './peer-address.js';
import { type DialOptions, dial } from './peer-dial.js';
import { checkExposure, PeerPorts, type PeerPortsOptions } from './peer-ports.js';
import { PeerSocket, tuned } from './peer-socket.js';
import { checkQuorumTls, PeerContext } from './peer-tls.js';
import { reusedTransportError } from './reused-transport.js';

export interface PeerStreamsOptions extends PeerPortsOptions {
  readonly sid: Sid;
  /** Every server of the ensemble, this one included. */
  readonly servers: ReadonlyMap<Sid, PeerAddress>;
  readonly clock: Clock;
  readonly random: Random;
  /** Called with the reason each time a peer cannot be reached. */
  readonly onDialFailure?: ((peer: Sid, address: string, error: Error) => void) | undefined;
  /** Called each time the lookup of a peer's name fails, and its last known address is used. */
  readonly onStaleName?: ((name: string, error: Error) => void) | undefined;
}

/**
 * Binds the two ports.
 *
 * @throws ListenError if a port cannot be bound.
 * @throws TypeError if this server has no address, or the ports would be exposed without TLS.
 */
export async function bindPeerStreams(options: PeerStreamsOptions): Promise<TcpPeerStreams> {
  const { sid, servers } = options;
  checkSid(sid);
  const own = servers.get(sid);
  if (own === undefined) throw new TypeError(`server ${sid} has no address: name it in servers`);
  const host = options.bindHost ?? own.host;
  if (own.quorumPort === own.electionPort) throw new TypeError(`server ${sid} needs two ports, but both are ${own.quorumPort}`);
  if (options.tls !== undefined) checkQuorumTls(options.tls);
  checkExposure(host, options);
  await ownNameKnown(host, options.clock);
  const streams = new TcpPeerStreams(options);
  try {
    await streams.bind(own);
  } catch (error) {
    streams.stop();
    throw error;
  }
  return streams;
}

/** The server at the other end of a stream. */
interface Identity {
  readonly sid: Sid;
  /** Returns true if the other end may be the server at this address. */
  matches(address: Pick<PeerAddress, 'host'>): boolean;
}

export class TcpPeerStreams implements PeerStreams {
  readonly #options: PeerStreamsOptions;
  readonly #ports: PeerPorts;
  /** Undefined without TLS. */
  readonly #context: PeerContext | undefined;
  readonly #resolver: HostResolver;
  readonly #sockets = new Set<PeerSocket>();
  /** The identity of a stream that a new configuration must confirm. */
  readonly #identities = new WeakMap<PeerSocket, Identity>();
  /** The addresses in each current configuration, the committed one first. */
  #configs: readonly ReadonlyMap<Sid, PeerAddress>[];
  /** The last known address of every server. A removed leader leads until it has handed over. */
  readonly #addresses: Map<Sid, PeerAddress>;
  /** The connections that arrived before `start`. */
  readonly #early = new Map<Socket, ChannelPurpose>();
  #accept: ((stream: AcceptedStream) => ByteChannelHandler) | undefined;
  #stopped = false;

  /** Made by `bindPeerStreams`. */
  constructor(options: PeerStreamsOptions) {
    this.#options = options;
    this.#resolver = new HostResolver({
      clock: options.clock,
      onStale: (name, error) => this.#stopped || options.onStaleName?.(name, error),
    });
    this.#configs = [options.servers];
    this.#addresses = new Map(options.servers);
    this.#context = options.tls && new PeerContext(options.tls);
    this.#ports = new PeerPorts(options, this.#context, (socket, purpose) => this.#acceptSocket(socket, purpose));
    this.#ports.limit(CONNECTIONS_PER_PEER_MAX * options.servers.size);
  }

  async bind(own: PeerAddress): Promise<void> {
    await this.#ports.bind(own);
  }

  start(accept: (stream: AcceptedStream) => ByteChannelHandler): void {
    this.#accept = accept;
    nextTick(() => {
      for (const [socket, purpose] of this.#early) if (!this.#stopped && !socket.destroyed) this.#acceptSocket(socket, purpose);
      this.#early.clear();
    });
  }

  open(to: Sid, purpose: ChannelPurpose, handler: ByteChannelHandler, announced?: string): ByteChannel {
    if (this.#stopped && this.#accept !== undefined) throw reusedTransportError('peerTransport');
    const { clock, random, onDialFailure } = this.#options;
    const address = this.#announcedEndpoint(to, announced) ?? this.#endpointOf(to, purpose);
    const stream = new PeerSocket(this.#sockets);
    stream.handle(handler);
    if (address === undefined || this.#stopped) {
      stream.destroy();
    } else {
      if (purpose === 'ELECTION') this.#identities.set(stream, { sid: to, matches: ({ host }) => host === address.host });
      const onFailure = (error: Error): void => {
        if (!this.#stopped) onDialFailure?.(to, hostPort(address.host, address.port), error);
      };
      const tries = purpose === 'LEARNER' ? LEARNER_TRIES : 1;
      dial(stream, {
        address,
        tls: this.#dialTls,
        clock,
        random,
        tries,
        isBusy: purpose === 'LEARNER',
        lookup: this.#resolver.lookup,
        onFailure,
      });
    }
    return stream;
  }

  get #dialTls(): DialOptions['tls'] {
    const context = this.#context;
    const { dialPlain = false, verifyHosts } = this.#options.tls ?? {};
    return context === undefined || dialPlain ? undefined : () => context.dialOptions({ verifiesHost: verifyHosts !== 'NONE' });
  }

  /** Parses an announced address. A member may announce another port, but not another host. */
  #announcedEndpoint(sid: Sid, announced = ''): Endpoint | undefined {
    const endpoint = parseEndpoint(announced);
    return this.#allows({ sid, matches: ({ host }) => host === endpoint?.host }) ? endpoint : undefined;
  }

  setConfigs(configs: readonly Config[]): void {
    this.#configs = configs.map(({ addresses }) => addresses ?? this.#options.servers);
    const members = new Map(this.#configs.toReversed().flatMap((addresses) => [...addresses]));
    for (const [sid, address] of members) {
      const isNew = this.#addresses.get(sid)?.host !== address.host;
      this.#addresses.set(sid, address);
      if (isNew) this.#lookUp(sid);
    }
    // A server that connected under a free sid must not get the vote of the member that takes it.
    for (const stream of this.#sockets) {
      const identity = this.#identities.get(stream);
      if (identity !== undefined && !this.#allows(identity)) stream.destroy();
    }
    this.#ports.limit(CONNECTIONS_PER_PEER_MAX * (members.size + NON_MEMBERS_MAX));
    const own = this.#addressesOf(this.#options.sid);
    if (own.length > 0) this.#ports.move(own);
  }

  stop(): void {
    this.#stopped = true;
    this.#accept = undefined;
    for (const stream of [...this.#sockets]) stream.abandon();
    this.#ports.stop();
  }

  /**
   * Learns the address of a peer that is new or has just called. Otherwise the first lookup might
   * be for an election, while DNS is down.
   */
  #lookUp(sid: Sid): void {
    const host = this.#addresses.get(sid)?.host;
    // A failure matters only once the peer is dialled, and is reported then.
    if (host !== undefined && sid !== this.#options.sid) this.#resolver.addresses(host).catch(() => {});
  }

  #endpointOf(sid: Sid, purpose: ChannelPurpose): Endpoint | undefined {
    const address = this.#addresses.get(sid);
    return address && { host: address.host, port: purpose === 'ELECTION' ? address.electionPort : address.quorumPort };
  }

  /** Returns a server's addresses in the current configurations; none if it is not a member. */
  #addressesOf(sid: Sid): readonly PeerAddress[] {
    return this.#configs.flatMap((addresses) => addresses.get(sid) ?? []);
  }

  /**
   * Returns true if a peer may use its sid. A member must match one of its configured addresses. A
   * non-member must match the address that it announces, if it announces one.
   */
  #allows(identity: Identity, announced?: string): boolean {
    const addresses = this.#addressesOf(identity.sid);
    if (addresses.length > 0) return addresses.some((address) => identity.matches(address));
    const endpoint = parseEndpoint(announced ?? '');
    return endpoint === undefined || identity.matches(endpoint);
  }

  /** Accepts a connection. With TLS, its certificate has already been verified. */
  #acceptSocket(socket: Socket, purpose: ChannelPurpose): void {
    if (this.#accept === undefined) return this.#holdUntilStart(socket, purpose);
    const stream = new PeerSocket(this.#sockets, loggerOf(this.#options));
    const mayBe = (sid: Sid, announced?: string): boolean => {
      this.#lookUp(sid);
      const context = this.#context;
      const { verifyHosts = 'ALL' } = this.#options.tls ?? {};
      // The ports pass on a plain socket only if the settings allow it.
      if (context === undefined || !(socket instanceof TLSSocket)) return true;
      if (verifyHosts !== 'ALL') return socket.authorized;
      if (!socket.authorized) return false;
      const identity: Identity = { sid, matches: (address) => !socket.destroyed && context.isFrom(socket, address) };
      this.#identities.set(stream, identity);
      return this.#allows(identity, announced);
    };
    const accepted: AcceptedStream = {
      purpose,
      address: plainAddress(socket.remoteAddress) || undefined,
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
}
