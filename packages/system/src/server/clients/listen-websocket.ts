/** ZooKeeper's client port over WebSocket, for clients in browsers. */

import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { TLS_NAMES } from '@quorate/connect/internal';
import type { OptionNames } from '@quorate/protocol/internal';
import { loggerOf } from '../../logging/logger.js';
import { type ClientTls, certificateFault, tlsServer } from '../../net/tls/client-tls.js';
import { TlsFailures } from '../../net/tls/tls-failures.js';
import { ownLibraries, type ServerLibraries } from '../server-libraries.js';
import { HANDSHAKE_TIMEOUT_MS } from './limits.js';
import {
  type Acceptor,
  bind,
  checkListenOptions,
  chosenAcceptor,
  type Listener,
  type ListenOptions,
  newLinks,
  newListenerShare,
  PORT_NAMES,
} from './listen.js';
import { originOf } from './stream-link.js';

export interface WebsocketListenOptions extends Omit<ListenOptions, 'tls' | 'words'> {
  /**
   * The port, 0 to 65,535; 0 picks a free one. There is no default, because ZooKeeper has no such
   * port.
   */
  readonly port: number;
  /**
   * The origins of the pages that may connect: `['https://app.example']`, or `['*']` for all. None
   * by default; otherwise any page could reach a private server through its visitor's browser.
   * Programs other than browsers send no origin and are always accepted.
   */
  readonly origins?: readonly string[] | undefined;
  /**
   * The TLS settings for `wss:`; no TLS by default. Browsers without a client certificate need
   * `clientCertificates: 'NONE'`.
   */
  readonly tls?: Omit<ClientTls, 'alsoPlain'> | undefined;
}

export const WEBSOCKET_NAMES: OptionNames<Omit<WebsocketListenOptions, 'server'> & Pick<ListenOptions, 'words'>> = {
  ...PORT_NAMES,
  origins: true,
  words: true,
  tls: { ...TLS_NAMES, clientCertificates: true, verifyClientAddress: true },
};

/**
 * Accepts clients over WebSocket: `websocketConnector` of `quorate/client`, or any ZooKeeper
 * client that sends its bytes in binary messages. The stream may be split anywhere into messages of
 * at most 1 MiB plus 4 bytes. The limits are those of `listen`.
 *
 * Unfinished messages count toward `linksBytesMax`.
 *
 * @throws the same errors as `listen`.
 *
 * @example
 * const origins = ['https://app.example'];
 * const listener = await listenWebSocket(ensemble, { port: 8081, origins });
 */
export async function listenWebSocket(acceptor: Acceptor, options: WebsocketListenOptions): Promise<Listener> {
  const chosen = chosenAcceptor('listenWebSocket', acceptor, options, WEBSOCKET_NAMES);
  return await listenWebSocketWith(ownLibraries, chosen, options);
}

export async function listenWebSocketWith(
  libraries: ServerLibraries,
  acceptor: Acceptor,
  options: WebsocketListenOptions,
): Promise<Listener> {
  checkListenOptions(options);
  checkOrigins(options.origins);
  const [{ createServer }, { createServer: createSecureServer }] = [await import('node:http'), await import('node:https')];
  const { handshakeTimeoutMs = HANDSHAKE_TIMEOUT_MS, origins = [], tls } = options;
  const times = {
    headersTimeout: handshakeTimeoutMs,
    requestTimeout: handshakeTimeoutMs,
    connectionsCheckingInterval: Math.min(1_000, handshakeTimeoutMs),
  };
  const server =
    tls === undefined
      ? createServer(times)
      : tlsServer((tlsOptions) => createSecureServer({ ...tlsOptions, ...times }), tls, handshakeTimeoutMs);
  const share = newListenerShare(options);
  const failures = new TlsFailures(share.counts, loggerOf(options));
  const begin = newLinks(acceptor, options, share);
  const upgrade = await libraries.upgrade(share.memory);
  server.on('request', (_, response) => {
    response.writeHead(426, { 'content-type': 'text/plain', connection: 'close', upgrade: 'websocket' });
    response.end('this port is for WebSocket\n');
  });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => {});
    if (!isAllowed(request.headers.origin, origins)) return refuse(socket, '403 Forbidden');
    const fault = tls && certificateFault(request.socket as TLSSocket, tls);
    if (fault !== undefined) {
      failures.record(request.socket as TLSSocket, fault);
      return refuse(socket, '403 Forbidden');
    }
    upgrade(request, socket, head, (stream) => begin(stream, originOf(request.socket)));
  });
  server.on('tlsClientError', (error: Error, socket: TLSSocket) => failures.record(socket, error));
  return bind(server, options, share);
}

function checkOrigins(origins: readonly string[] | undefined): void {
  const fits = (origin: unknown): boolean =>
    origin === '*' || (typeof origin === 'string' && URL.canParse(origin) && new URL(origin).origin === origin);
  if (origins !== undefined && !(Array.isArray(origins) && origins.every(fits)))
    throw new TypeError("origins must be an array of origins like 'https://app.example', or ['*']");
}

function isAllowed(origin: string | undefined, origins: readonly string[]): boolean {
  return origin === undefined || origins.includes('*') || origins.includes(origin);
}

function refuse(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}
