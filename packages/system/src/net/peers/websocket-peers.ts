/**
 * A `ByteTransport` over WebSocket, for networks that allow only HTTP. `framed` turns it into a
 * `Transport`.
 */

import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { HostResolver, TLS_NAMES } from '@quorate/connect/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { type ByteChannel, type ByteChannelHandler, type ByteTransport, FRAME_BODY_BYTES_MAX, type Sid } from '@quorate/zab/internal';
import { ADDRESS_ATTEMPT_SHARE, CONNECTIONS_PER_PEER_MAX, PEER_CONNECT_TIMEOUT_MS } from '../limits.js';
import { closeServer, listenAt, track } from '../listen-port.js';
import type * as WebSockets from '../websocket-stream.js';
import { checkExposure } from './peer-ports.js';
import { PeerSocket, tuned } from './peer-socket.js';
import { PeerContext, type PeerTls } from './peer-tls.js';
import { reusedTransportError } from './reused-transport.js';

/** The largest frame body, plus room for its header. */
const MESSAGE_BYTES_MAX = FRAME_BODY_BYTES_MAX + 1024;

export interface WebsocketPeersOptions {
  readonly sid: Sid;
  /** The URL of every server, including this one: `ws://10.0.0.1:4888/`, or `wss:` with `tls`. */
  readonly servers: ReadonlyMap<Sid, string>;
  /** The address and port to bind. Defaults to those in this server's URL. */
  readonly bind?: { readonly host: string; readonly port: number } | undefined;
  /** The settings for mutual TLS. By default servers do not authenticate. */
  readonly tls?: PeerTls | undefined;
  /**
   * True to allow a non-loopback port without TLS; false by default. Anyone who can reach the port
   * can then impersonate a server.
   */
  readonly insecurePeers?: boolean | undefined;
}

/**
 * Creates a byte transport over WebSocket. The port is bound when this resolves, and `stop`
 * releases it.
 *
 * With TLS, the accepting server proves that it is the host of its URL. The connecting server
 * proves only that it belongs to the ensemble; its sid is not verified.
 *
 * @throws ListenError if the port cannot be bound, TypeError if an option is invalid.
 *
 * @example
 * const servers = new Map([1, 2, 3].map((sid) => [sid, `ws://127.0.0.1:${4887 + sid}/`]));
 * const options = { sid: 1, ensembleId: 'shop', clock: realClock, random: realRandom };
 * const transport = framed(await websocketPeers({ sid: 1, servers }), options);
 */
export async function websocketPeers(options: WebsocketPeersOptions): Promise<ByteTransport> {
  refuseUnknown('websocketPeers', options, {
    sid: true,
    servers: true,
    bind: { host: true, port: true },
    tls: TLS_NAMES,
    insecurePeers: true,
  });
  const { sid, servers, tls, insecurePeers } = options;
  const urls = new Map([...servers].map(([peer, text]) => [peer, checkedUrl(text, tls !== undefined)]));
  const own = urls.get(sid);
  if (own === undefined) throw new TypeError(`server ${sid} has no URL: name it in servers`);
  const { host, port } = options.bind ?? {
    host: own.hostname.replace(/^\[|\]$/g, ''),
    port: Number(own.port || (tls === undefined ? 80 : 443)),
  };
  checkExposure(host, { tls, insecurePeers });
  const peers = new WebsocketPeers(await import('../websocket-stream.js'), urls, tls);
  await peers.bind(host, port);
  return peers;
}

function checkedUrl(text: string, isSecure: boolean): URL {
  const scheme = isSecure ? 'wss:' : 'ws:';
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== scheme) throw new TypeError(`${JSON.stringify(text)} must be a URL that begins with ${scheme}// here`);
  return url;
}

class WebsocketPeers implements ByteTransport {
  readonly #urls: ReadonlyMap<Sid, URL>;
  readonly #context: PeerContext | undefined;
  readonly #server: Server;
  readonly #ws: typeof WebSockets;
  readonly #upgrades: WebSockets.WebSocketServer;
  readonly #resolver = new HostResolver();
  readonly #streams = new Set<PeerSocket>();
  /** All accepted sockets, including those not upgraded to WebSocket. */
  readonly #raw = new Set<Socket>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;
  #stopped = false;

  constructor(ws: typeof WebSockets, urls: ReadonlyMap<Sid, URL>, tls: PeerTls | undefined) {
    this.#ws = ws;
    this.#upgrades = new ws.WebSocketServer({
      noServer: true,
      clientTracking: false,
      maxPayload: MESSAGE_BYTES_MAX,
      perMessageDeflate: false,
    });
    this.#urls = urls;
    this.#context = tls && new PeerContext(tls);
    const times = { headersTimeout: PEER_CONNECT_TIMEOUT_MS, requestTimeout: PEER_CONNECT_TIMEOUT_MS };
    this.#server = this.#context?.server((options) => ws.createSecureServer({ ...options, ...times })) ?? ws.createServer(times);
    this.#server.maxConnections = CONNECTIONS_PER_PEER_MAX * urls.size;
    this.#server.on('connection', (socket: Socket) => track(this.#raw, socket));
    this.#server.on('request', (_, response) => response.writeHead(426, { connection: 'close' }).end());
    this.#server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => this.#acceptUpgrade(request, socket, head));
  }

  async bind(host: string, port: number): Promise<void> {
    await listenAt(this.#server, host, port);
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#accept = accept;
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    if (this.#stopped && this.#accept !== undefined) throw reusedTransportError('websocketPeers');
    const url = this.#urls.get(to);
    const stream = new PeerSocket(this.#streams);
    stream.handle(handler);
    if (url === undefined || this.#stopped) stream.destroy();
    else this.#dial(stream, url);
    return stream;
  }

  stop(): void {
    this.#stopped = true;
    this.#accept = undefined;
    for (const stream of [...this.#streams]) stream.abandon();
    void closeServer(this.#server, this.#raw);
  }

  #dial(stream: PeerSocket, url: URL): void {
    const options = {
      // The types of `ws` have a wrong signature for `checkServerIdentity`.
      ...(this.#context?.dialOptions() as object | undefined),
      lookup: this.#resolver.lookup,
      handshakeTimeout: PEER_CONNECT_TIMEOUT_MS,
      autoSelectFamily: true,
      autoSelectFamilyAttemptTimeout: PEER_CONNECT_TIMEOUT_MS * ADDRESS_ATTEMPT_SHARE,
      maxPayload: MESSAGE_BYTES_MAX,
      perMessageDeflate: false,
    };
    const webSocket = new this.#ws.WebSocket(url, options);
    const onFailure = (): void => stream.giveUp();
    webSocket.on('error', onFailure);
    webSocket.once('upgrade', ({ socket }) => tuned(socket));
    webSocket.once('open', () => {
      webSocket.off('error', onFailure);
      stream.carry(this.#ws.streamOf(webSocket));
    });
  }

  #acceptUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => {});
    const accept = this.#accept;
    // Reject connections before this server has started, and browsers, which send an origin.
    if (accept === undefined || request.headers.origin !== undefined) {
      socket.destroy();
      return;
    }
    tuned(request.socket);
    this.#upgrades.handleUpgrade(request, socket, head, (webSocket) => {
      const stream = new PeerSocket(this.#streams);
      stream.handle(accept(stream));
      stream.carry(this.#ws.streamOf(webSocket));
    });
  }
}
