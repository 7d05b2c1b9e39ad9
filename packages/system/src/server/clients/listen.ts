/** ZooKeeper's client port over TCP, for an ensemble or a server in this process. */

import { createServer, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { checkWhole, hostPort, type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import type { ClientLink, Server as QuorateServer, Sid } from '@quorate/server';
import { checkLoggerOption, type Logger, loggerOf } from '../../logging/logger.js';
import { withoutRepeats } from '../../logging/without-repeats.js';
import { closeServer, listenAt, track } from '../../net/listen-port.js';
import { type ListenerCounts, noCounts } from '../../net/listener-counts.js';
import { plainAddress } from '../../net/plain-address.js';
import { CLIENT_TLS_NAMES, type ClientTls, checkClientTls } from '../../net/tls/client-tls.js';
import { TlsFailures } from '../../net/tls/tls-failures.js';
import { tlsFront } from '../../net/tls/tls-front.js';
import { answerHarmlessWord } from '../reports/harmless-words.js';
import { ConnectionsByAddress } from './connections-by-address.js';
import { EventFrames } from './event-frames.js';
import { FlushScheduler } from './flush-scheduler.js';
import { CONNECTIONS_MAX, HANDSHAKE_TIMEOUT_MS, LINKS_BYTES_MAX, OUTBOX_BYTES_MAX } from './limits.js';
import { LinkMemory } from './link-memory.js';
import { isBeyond, openFilesMax, openForClients } from './open-files.js';
import { ReadTurns } from './read-turns.js';
import { refusals } from './refusals.js';
import { type LinkOrigin, type LinkPort, originOf, StreamLink } from './stream-link.js';

/** ZooKeeper's client port. */
export const CLIENT_PORT = 2181;

export interface ListenOptions {
  /** The one server of an `Ensemble` to which the port leads. By default it leads to all. */
  readonly server?: Sid | undefined;
  /**
   * The address to bind. The default, `127.0.0.1`, is reachable only from this computer. `*` binds
   * all IPv4 and IPv6 addresses.
   *
   * A name binds each of its addresses that this computer has, and the limit of connections holds
   * for each. If its first address is one of loopback, it binds only those.
   */
  readonly host?: string | undefined;
  /** The port, 0 to 65,535; 2181 by default. 0 picks a free port, which `Listener.port` reports. */
  readonly port?: number | undefined;
  /** The time a client has for its handshake, in milliseconds; 10,000 by default. */
  readonly handshakeTimeoutMs?: number | undefined;
  /**
   * The limit on buffered replies and events per client, in bytes; 64 MiB by default. A slower
   * client is disconnected. Within a process, the limit is fixed.
   */
  readonly outboxBytesMax?: number | undefined;
  /**
   * The limit on unread replies, unread events and partial requests across all clients, in bytes;
   * 256 MiB by default. Above a quarter of it, the listener buffers less per client. At the limit
   * it disconnects the clients that have held memory longest.
   */
  readonly linksBytesMax?: number | undefined;
  /**
   * The limit on open connections; 10,000 by default, or fewer if the process runs short of file
   * descriptors. Further connections are closed immediately.
   */
  readonly connectionsMax?: number | undefined;
  /**
   * The limit on open connections per address (ZooKeeper: `maxClientCnxns`). The default is 60, and
   * unlimited for loopback addresses. Further connections are closed immediately.
   */
  readonly connectionsPerAddressMax?: number | undefined;
  /** The TLS settings; no TLS by default. */
  readonly tls?: ClientTls | undefined;
  /** The logger for refusals, failed TLS handshakes and cut replies: a line a minute per cause. */
  readonly logger?: Logger | undefined;
  /**
   * Returns the reply to a four-letter word sent instead of a handshake, or undefined for an
   * unknown word. By default `ruok`, `envi`, `isro`, `srvr` and `mntr` are answered. That `mntr` is
   * short, and `envi` has only the versions. The figures are those of the leader, or of the server
   * that `server` names.
   */
  readonly words?: ((word: string) => string | undefined) | undefined;
}

export const PORT_NAMES: OptionNames<Omit<ListenOptions, 'server' | 'words'>> = {
  host: true,
  port: true,
  handshakeTimeoutMs: true,
  outboxBytesMax: true,
  linksBytesMax: true,
  connectionsMax: true,
  connectionsPerAddressMax: true,
  tls: CLIENT_TLS_NAMES,
  logger: true,
};

/** Anything that accepts clients, such as an `Ensemble` or a `Server`. */
export interface Acceptor {
  accept(link: ClientLink): LinkPort;
  /** @internal The server that the four-letter words describe. */
  readonly reportingServer?: QuorateServer | undefined;
  /** @internal Returns the acceptor for one of several servers. */
  acceptorOf?(sid: Sid): Acceptor;
  /** @internal Adds a task for the end of the server. Throws if the server has ended. */
  afterStop?(task: () => Promise<unknown>): void;
}

/**
 * Opens a port on which ZooKeeper clients in any language can reach an ensemble or a server.
 *
 * One port serves a whole ensemble. Each connection belongs to one server and closes if that server
 * crashes; the client then reconnects and gets another. With `server`, the port leads only to that
 * server, and the four-letter words describe it.
 *
 * @throws ListenError PORT_IN_USE, PORT_FORBIDDEN, ADDRESS_NOT_HERE or LISTEN_FAILED.
 * @throws TypeError if an option is invalid; EnsembleError UNKNOWN_SERVER.
 *
 * @example
 * const listener = await listen(ensemble, { port: 0 });
 * console.log(`zkCli.sh -server ${listener.address}`);
 */
export async function listen(acceptor: Acceptor, options: ListenOptions = {}): Promise<Listener> {
  return await openClientPort(chosenAcceptor('listen', acceptor, options, { ...PORT_NAMES, words: true }), options);
}

/** Applies the option `server`, which only an ensemble takes, and refuses unknown options. */
export function chosenAcceptor<Options extends ListenOptions>(
  what: string,
  acceptor: Acceptor,
  options: Options,
  names: NoInfer<OptionNames<Omit<Options, 'server'>>>,
): Acceptor {
  checkLoggerOption(options);
  refuseUnknown<object>(what, options, { ...names, ...(acceptor.acceptorOf && { server: true }) });
  return options.server === undefined ? acceptor : (acceptor.acceptorOf?.(options.server) ?? acceptor);
}

export async function openClientPort(acceptor: Acceptor, options: ListenOptions): Promise<Listener> {
  checkListenOptions(options);
  const share = newListenerShare(options);
  const { words = (word) => answerHarmlessWord(word, 'reporter' in acceptor ? (acceptor as QuorateServer) : acceptor.reportingServer) } =
    options;
  return await bind(createServer(newSockets(acceptor, { ...options, words }, share)), options, share);
}

/** The state shared by all connections of a listener. */
export interface ListenerShare {
  readonly turns: ReadTurns;
  readonly counts: ListenerCounts;
  readonly memory: LinkMemory;
  readonly log: Logger;
}

export function newListenerShare(options: ListenOptions): ListenerShare {
  const log = withoutRepeats(loggerOf(options), { keyOf: (_, message) => message });
  return { turns: new ReadTurns(), counts: noCounts(), memory: new LinkMemory(options.linksBytesMax ?? LINKS_BYTES_MAX), log };
}

/** Binds a socket server to its port and enforces the connection limits. */
export async function bind(server: Server, options: ListenOptions, { turns, counts }: ListenerShare): Promise<Listener> {
  const { host = '127.0.0.1', port = CLIENT_PORT, connectionsMax = CONNECTIONS_MAX, connectionsPerAddressMax } = options;
  const sockets = new Set<Socket>();
  const addresses = new ConnectionsByAddress(connectionsPerAddressMax);
  const numbers = openForClients(openFilesMax());
  const refuse = refusals(options, counts);
  // This runs first, so the other listeners find an excess socket already destroyed.
  server.prependListener('connection', (socket: Socket) => {
    turns.onNewcomer();
    const address = plainAddress(socket.remoteAddress);
    track(sockets, socket);
    const isOutOfFiles = isBeyond(socket, numbers);
    if (isOutOfFiles || !addresses.enter(address)) {
      refuse(address, isOutOfFiles ? 'files' : 'address');
      socket.destroy();
    } else socket.once('close', () => addresses.leave(address));
  });
  server.on('drop', (dropped) => {
    refuse(plainAddress(dropped?.remoteAddress), 'total');
    turns.onNewcomer();
  });
  server.maxConnections = connectionsMax;
  await listenAt(server, host, port);
  return new Listener(server, sockets, counts);
}

const wholeNumbers = {
  port: [0, 65_535],
  handshakeTimeoutMs: [1, 0x7fff_ffff],
  outboxBytesMax: [1, Number.MAX_SAFE_INTEGER],
  linksBytesMax: [1, Number.MAX_SAFE_INTEGER],
  connectionsMax: [1, 0x7fff_ffff],
  connectionsPerAddressMax: [1, 0x7fff_ffff],
} as const;

/** @throws TypeError that names the option and its rule. */
export function checkListenOptions(options: ListenOptions): void {
  const { host, tls } = options;
  if (host !== undefined && (typeof host !== 'string' || host === '')) throw new TypeError('host must be an address or a name');
  for (const [name, [min, max]] of Object.entries(wholeNumbers)) {
    const value = options[name as keyof typeof wholeNumbers];
    if (value !== undefined) checkWhole(name, value, min, max);
  }
  if (tls !== undefined) checkClientTls(tls);
  checkLoggerOption(options);
}

/** Returns the handler that turns a client's byte stream into a link. */
export function newLinks(
  acceptor: Acceptor,
  options: ListenOptions,
  listener: ListenerShare,
): (stream: Duplex, origin: LinkOrigin) => void {
  const { handshakeTimeoutMs = HANDSHAKE_TIMEOUT_MS, outboxBytesMax = OUTBOX_BYTES_MAX, words = () => undefined } = options;
  const share = {
    flushes: new FlushScheduler(),
    largeFlushes: new FlushScheduler(),
    events: new EventFrames(),
    wordTurns: new ReadTurns(),
    answerWord: words,
    ...listener,
  };
  const accept = (link: ClientLink): LinkPort => acceptor.accept(link);
  return (stream, origin) => void new StreamLink(stream, accept, { handshakeTimeoutMs, outboxBytesMax }, share, origin);
}

/** Returns the handler for new sockets. */
function newSockets(acceptor: Acceptor, options: ListenOptions, share: ListenerShare): (socket: Socket) => void {
  const { handshakeTimeoutMs = HANDSHAKE_TIMEOUT_MS, tls } = options;
  const begin = newLinks(acceptor, options, share);
  const link = (socket: Socket): void => {
    socket.setNoDelay(true);
    begin(socket, originOf(socket));
  };
  const wait = { timeoutMs: handshakeTimeoutMs, onTimeout: () => void share.counts.handshakesExpired++ };
  const take = tls === undefined ? link : tlsFront(tls, new TlsFailures(share.counts, loggerOf(options)), wait, link);
  return (socket) => socket.destroyed || take(socket);
}

/** A bound port. */
export class Listener {
  /** The address that was bound. */
  readonly host: string;
  /** The port that was bound. It is the actual port even if the option was 0. */
  readonly port: number;
  readonly #server: Server;
  readonly #sockets: Set<Socket>;
  /** The counters since the port was bound. */
  readonly counts: Readonly<ListenerCounts>;
  #closed: Promise<void> | undefined;

  /** Made by `listen`. */
  constructor(server: Server, sockets: Set<Socket>, counts: Readonly<ListenerCounts>) {
    const bound = server.address();
    if (bound === null || typeof bound === 'string') throw new TypeError('a listener is bound to a port');
    this.host = bound.address;
    this.port = bound.port;
    this.#server = server;
    this.#sockets = sockets;
    this.counts = counts;
  }

  /** The address for a connect string: `127.0.0.1:2181`, `[::1]:2181`. */
  get address(): string {
    return hostPort(this.host, this.port);
  }

  /** The number of open connections. */
  get connectionCount(): number {
    return this.#sockets.size;
  }

  /** Releases the port and closes every connection. The ensemble keeps running. */
  close(): Promise<void> {
    void this.stopListening();
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
    return this.#closed as Promise<void>;
  }

  /** Releases the port but leaves the connections open. Resolves when the last one has closed. */
  stopListening(): Promise<void> {
    this.#closed ??= closeServer(this.#server);
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
