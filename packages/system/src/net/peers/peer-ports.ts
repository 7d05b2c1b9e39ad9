/** A server's election and quorum ports. They follow its address in the configuration. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { hostPort } from '@quorate/protocol/internal';
import type { ChannelPurpose } from '@quorate/zab';
import { type Logger, loggerOf } from '../../logging/logger.js';
import { onFirstByte, TLS_HANDSHAKE } from '../first-byte.js';
import { PEER_CONNECT_TIMEOUT_MS } from '../limits.js';
import { listenAt, track } from '../listen-port.js';
import { noCounts } from '../listener-counts.js';
import { isLoopback } from '../plain-address.js';
import { TlsFailures } from '../tls/tls-failures.js';
import { warnIfLoopback } from './own-name.js';
import type { Endpoint, PeerAddress } from './peer-address.js';
import type { PeerSasl } from './peer-sasl.js';
import type { PeerContext, QuorumTls } from './peer-tls.js';

export interface PeerPortsOptions {
  /** The address to bind. Defaults to this server's host in `servers`. */
  readonly bindHost?: string | undefined;
  readonly tls?: QuorumTls | undefined;
  /** Logins between the servers; none by default. */
  readonly sasl?: PeerSasl | undefined;
  /**
   * True to allow a non-loopback port without TLS or a required login; false by default. Anyone who
   * can reach the port can then impersonate a server.
   */
  readonly insecurePeers?: boolean | undefined;
  /** The logger for failed TLS handshakes and logins. It gets each cause at most once a minute. */
  readonly logger?: Logger | undefined;
  /** Called if this server cannot bind the address that a configuration gives it. */
  readonly onListenError?: ((error: Error) => void) | undefined;
}

const BIND_ALL = "quorumListenOnAllIPs=true (peerHost: '*')";

interface Port {
  readonly server: Server;
  purpose: ChannelPurpose;
  /** True once a configuration has named this port. */
  wasConfigured: boolean;
}

/** @throws TypeError if a port on this host would be exposed without TLS or a required login. */
export function checkExposure(host: string, { tls, sasl, insecurePeers = false }: PeerPortsOptions): void {
  if (sasl !== undefined && sasl.required !== false) return;
  if ((tls === undefined || tls.dialPlain === true) && !insecurePeers && !isLoopback(host))
    throw new TypeError(
      `other computers reach ${host}, and without TLS any of them could impersonate a server: give { tls }, or { insecurePeers: true } if the network is trusted`,
    );
}

export class PeerPorts {
  readonly #options: PeerPortsOptions;
  readonly #context: PeerContext | undefined;
  readonly #failures: TlsFailures;
  readonly #accept: (socket: Socket, purpose: ChannelPurpose) => void;
  /** The bound ports, by `host:port`. */
  readonly #ports = new Map<string, Port>();
  /** All accepted sockets, including those still in the TLS handshake. */
  readonly #sockets = new Set<Socket>();
  #connectionsMax = 0;
  /** The last move. Moves run one after another. */
  #moving = Promise.resolve();
  #stopped = false;

  /** @param accept receives each connection. With TLS, its certificate is already verified. */
  constructor(options: PeerPortsOptions, context: PeerContext | undefined, accept: (socket: Socket, purpose: ChannelPurpose) => void) {
    this.#options = options;
    this.#context = context;
    this.#failures = new TlsFailures(noCounts(), loggerOf(options), 'peer');
    this.#accept = accept;
  }

  /** Sets the limit on the open connections of each port. */
  limit(connectionsMax: number): void {
    this.#connectionsMax = connectionsMax;
    for (const { server } of this.#ports.values()) server.maxConnections = connectionsMax;
  }

  /** Binds the two ports of an address, unless they are bound already. */
  async bind(address: PeerAddress): Promise<readonly Port[]> {
    const host = this.#options.bindHost ?? address.host;
    checkExposure(host, this.#options);
    return [
      await this.#listen({ host, port: address.electionPort }, 'ELECTION'),
      await this.#listen({ host, port: address.quorumPort }, 'LEARNER'),
    ];
  }

  /**
   * Binds the addresses, and if that succeeds, releases the ports of earlier configurations. Open
   * connections stay. So does an initial port that no configuration has named: the server may have
   * been moved there while it was down.
   */
  move(addresses: readonly PeerAddress[]): void {
    this.#moving = this.#moving.then(() => this.#move(addresses)).catch((error: Error) => this.#options.onListenError?.(error));
  }

  stop(): void {
    this.#stopped = true;
    for (const { server } of this.#ports.values()) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #move(addresses: readonly PeerAddress[]): Promise<void> {
    const wanted: Port[] = [];
    // The committed address is bound last, so it decides the purpose of a port that both name.
    for (const address of addresses.toReversed()) if (!this.#stopped) wanted.push(...(await this.bind(address)));
    for (const port of wanted) port.wasConfigured = true;
    for (const [key, port] of this.#ports) {
      if (!port.wasConfigured || wanted.includes(port)) continue;
      port.server.close();
      this.#ports.delete(key);
    }
  }

  async #listen(at: Endpoint, purpose: ChannelPurpose): Promise<Port> {
    const key = hostPort(at.host, at.port);
    const bound = this.#ports.get(key);
    if (bound !== undefined) return Object.assign(bound, { purpose });
    const port: Port = { server: this.#createServer(at, (socket) => this.#accept(socket, port.purpose)), purpose, wasConfigured: false };
    const addresses = await listenAt(port.server, at.host, at.port);
    if (purpose === 'ELECTION') warnIfLoopback(addresses, at.host, loggerOf(this.#options), BIND_ALL);
    if (this.#stopped) port.server.close();
    this.#ports.set(key, port);
    return port;
  }

  #createServer(at: Endpoint, take: (socket: Socket) => void): Server {
    const server = this.#context === undefined ? createServer(take) : this.#createSecureServer(this.#context, at, take);
    server.maxConnections = this.#connectionsMax;
    return server.on('connection', (socket: Socket) => track(this.#sockets, socket));
  }

  #createSecureServer(context: PeerContext, { host, port }: Endpoint, take: (socket: Socket) => void): Server {
    const { tls, insecurePeers = false } = this.#options;
    const secure = context.server(
      (options) => createTlsServer(options, take),
      (socket, error) => this.#failures.record(socket, error),
    );
    if (tls?.alsoPlain !== true) return secure;
    if (!insecurePeers && !isLoopback(host)) {
      loggerOf(this.#options).warn(
        { address: hostPort(host, port) },
        'this peer port accepts only TLS: portUnification (alsoPlain) needs insecurePeers here',
      );
      return secure;
    }
    return createServer((socket) =>
      onFirstByte(socket, { timeoutMs: PEER_CONNECT_TIMEOUT_MS }, (byte) =>
        byte === TLS_HANDSHAKE ? secure.emit('connection', socket) : take(socket),
      ),
    );
  }
}
