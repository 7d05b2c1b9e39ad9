/** A small HTTP or HTTPS server that routes by method and path, with short timeouts. */

import type { Server as HttpServer, IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { type AddressInfo, createServer as createTcpServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { pieceStream } from '@quorate/connect/internal';
import { hostPort } from '@quorate/protocol/internal';
import type { Logger } from '../../logging/logger.js';
import { closeServer, listenAt, track } from '../listen-port.js';
import { noCounts } from '../listener-counts.js';
import { type ClientTls, checkClientTls } from '../tls/client-tls.js';
import { TlsFailures } from '../tls/tls-failures.js';
import { tlsFront } from '../tls/tls-front.js';
import { unsentBytes } from '../unsent-bytes.js';
import { allowHalfOpen, limitHalfOpen } from './half-open.js';
import { RequestTurns } from './request-turns.js';

/** A port for HTTP or HTTPS. */
export interface HttpPort {
  /** The address to bind; `127.0.0.1` by default. */
  readonly host?: string | undefined;
  /** The port, 0 to 65,535; 0 picks a free one. */
  readonly port: number;
  /** The settings for HTTPS, which are those of a client port; plain HTTP by default. */
  readonly tls?: ClientTls | undefined;
}

export interface HttpAnswer {
  readonly status: number;
  readonly type: string;
  /** The whole body, or pieces that are pulled as fast as the client reads. */
  readonly body: string | Iterable<Uint8Array>;
  readonly headers?: Readonly<Record<string, string>>;
}

export function textAnswer(status: number, line: string): HttpAnswer {
  return { status, type: 'text/plain', body: `${line}\n` };
}

export interface HttpRequest {
  readonly method: string;
  readonly path: string;
  /** A client can forge these, so they prove nothing but a secret in them (CVE-2024-51504). */
  readonly headers: IncomingHttpHeaders;
  /** The body as text; undefined if it is too long. */
  readonly body: string | undefined;
  /** The connection, which knows the address and the certificate of the client. */
  readonly socket: Socket;
}

export type Answerer = (request: HttpRequest) => HttpAnswer | Promise<HttpAnswer>;

/** A handler that reads and answers the requests at and below a path itself. */
export interface Mount {
  readonly path: string;
  handler(request: IncomingMessage, response: ServerResponse): void;
}

const CONNECTIONS_MAX = 64;
const REQUEST_MS_MAX = 5_000;
/** The time for a request whose body a mount reads. The dashboard takes bodies of 4 MiB. */
const MOUNTED_REQUEST_MS_MAX = 600_000;
const BODY_BYTES_MAX = 4_096;

/** The interval between checks for timed-out requests, in milliseconds. */
const CHECK_MS = 1_000;

/** The time a client may stall while it sends or reads a body, in milliseconds. */
const STALL_MS_MAX = 30_000;

export interface OpenHttpPort {
  /** The bound address, such as `127.0.0.1:8080`. */
  readonly address: string;
  close(): Promise<void>;
}

/** @throws ListenError if the port cannot be bound, TypeError if `tls` cannot be used. */
export async function openHttpPort(
  { host = '127.0.0.1', port, tls }: HttpPort,
  answer: Answerer,
  log?: Logger,
  mount?: Mount,
): Promise<OpenHttpPort> {
  const { createServer } = await import('node:http');
  const times = { requestTimeout: MOUNTED_REQUEST_MS_MAX, headersTimeout: REQUEST_MS_MAX, connectionsCheckingInterval: CHECK_MS };
  const turns = new RequestTurns();
  const handle = (request: IncomingMessage, response: ServerResponse): void => {
    const isMounted = mount !== undefined && `${pathOf(request.url ?? '')}/`.startsWith(`${mount.path}/`);
    limitStall(request, response);
    // A mount cancels the work of a caller that has gone, so it must learn of that at once.
    limitHalfOpen(request.socket, response, isMounted ? 0 : REQUEST_MS_MAX);
    if (isMounted) {
      // A caller that the mount has refused gets no more time for its body than any other.
      response.once('finish', () => limitBody(request, response));
      return mount.handler(request, response);
    }
    limitBody(request, response);
    // Nothing awaits this promise, so a failure must not become an unhandled rejection.
    respond(request, response, answer).catch(() => response.destroy());
  };
  const http = createServer(times, (request, response) => turns.add(request.socket, response, () => handle(request, response)));
  allowHalfOpen(http);
  const server: Server = tls === undefined ? http : httpsFront(http, tls, log);
  const sockets = new Set<Socket>();
  server.maxConnections = CONNECTIONS_MAX;
  server.on('connection', (socket) => track(sockets, socket));
  await listenAt(server, host, port);
  return { address: addressOf(server), close: () => closeServer(server, sockets) };
}

/** Returns the server that is to listen in place of `http`, to which it passes its connections. */
function httpsFront(http: HttpServer, tls: ClientTls, log: Logger | undefined): Server {
  checkClientTls(tls);
  const take = tlsFront(tls, new TlsFailures(noCounts(), log), { timeoutMs: REQUEST_MS_MAX }, (socket) => http.emit('connection', socket));
  // An HTTP server enforces its timeouts only between this event and `close`.
  return createTcpServer(take)
    .once('listening', () => http.emit('listening'))
    .once('close', () => http.close());
}

/** Ends the connection if its client neither sends nor reads for `STALL_MS_MAX`. */
function limitStall(request: IncomingMessage, response: ServerResponse): void {
  let unsent = 0;
  response.setTimeout(STALL_MS_MAX, () => {
    const before = unsent;
    // Node notices progress within a long write by itself, but not through TLS.
    if ('encrypted' in request.socket) unsent = unsentBytes(request.socket);
    if (unsent !== before) response.setTimeout(STALL_MS_MAX);
    // Between the request and the answer, the silence is this server's own.
    else if (!request.complete || response.headersSent) response.destroy();
  });
}

/** Ends the connection unless the rest of the request arrives soon. */
function limitBody(request: IncomingMessage, response: ServerResponse): void {
  if (request.complete) return;
  const { socket } = request;
  const timer = setTimeout(() => {
    if (request.complete) return;
    if (!response.headersSent) response.writeHead(408, { connection: 'close' }).end();
    socket.destroySoon();
  }, REQUEST_MS_MAX).unref();
  request.once('close', () => request.complete && clearTimeout(timer));
}

async function respond(request: IncomingMessage, response: ServerResponse, answer: Answerer): Promise<void> {
  const { status, type, body, headers } = await answerTo(request, answer);
  const described = { 'content-type': type, 'cache-control': 'no-store', ...headers };
  if (typeof body !== 'string') {
    response.writeHead(status, described);
    // An aborted response lacks its final chunk, so the client can tell that it is incomplete.
    await pipeline(pieceStream(body), response).catch(() => response.destroy());
    return;
  }
  // A string would stay on the heap until the client has read it.
  const bytes = Buffer.from(body);
  response.writeHead(status, { ...described, 'content-length': bytes.length });
  response.end(request.method === 'HEAD' ? undefined : bytes);
}

async function answerTo(request: IncomingMessage, answer: Answerer): Promise<HttpAnswer> {
  const { method = '', url = '', headers, socket } = request;
  const body = await bodyOf(request);
  const path = pathOf(url);
  if (path === undefined) return textAnswer(400, 'invalid path');
  try {
    return await answer({ method, path, headers, body, socket });
  } catch {
    return textAnswer(500, 'internal error');
  }
}

/** Reads the body. Resolves to undefined as soon as it is too long, and discards the rest. */
function bodyOf(request: IncomingMessage): Promise<string | undefined> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > BODY_BYTES_MAX) resolve(undefined);
      else chunks.push(chunk);
    });
    request.once('end', () => resolve(Buffer.concat(chunks).toString()));
    request.once('error', reject);
  });
}

/**
 * Returns the path of a request target, or undefined if it is invalid. The target is a path or,
 * from a proxy, an absolute URL (RFC 9112, 3.2).
 */
function pathOf(target: string): string | undefined {
  const url = target.startsWith('/') ? `http://localhost${target}` : target;
  return URL.canParse(url) ? new URL(url).pathname : undefined;
}

function addressOf(server: Server): string {
  const { address, port } = server.address() as AddressInfo;
  return hostPort(address, port);
}
