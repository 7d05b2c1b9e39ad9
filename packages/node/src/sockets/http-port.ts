/** A small HTTP server that routes by method and path, with short timeouts. */

import type { IncomingHttpHeaders, IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { hostPort } from '@quorate/protocol/internal';
import type { HttpPort } from '../config/server-config.js';
import { listenAt } from './listen-port.js';

export interface HttpAnswer {
  readonly status: number;
  readonly type: string;
  /** The whole body, or pieces that are pulled as fast as the client reads. */
  readonly body: string | Iterable<Uint8Array>;
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * Answers a request. A client can forge the headers, so they may be a reason to refuse it but never
 * to trust it (CVE-2024-51504).
 */
export type Answerer = (method: string, path: string, headers: IncomingHttpHeaders) => HttpAnswer | Promise<HttpAnswer>;

const CONNECTIONS_MAX = 64;
const REQUEST_MS_MAX = 5_000;

/** The interval between checks for timed-out requests, in milliseconds. */
const CHECK_MS = 1_000;

/** The time a client may stall while reading a response, in milliseconds. */
const STALL_MS_MAX = 30_000;

export interface OpenHttpPort {
  /** The bound address, such as `127.0.0.1:8080`. */
  readonly address: string;
  close(): Promise<void>;
}

/** @throws ListenError if the port cannot be bound. */
export async function openHttpPort({ host = '127.0.0.1', port }: HttpPort, answer: Answerer): Promise<OpenHttpPort> {
  const { createServer } = await import('node:http');
  const times = { requestTimeout: REQUEST_MS_MAX, headersTimeout: REQUEST_MS_MAX, connectionsCheckingInterval: CHECK_MS };
  const server = createServer(times, (request, response) => {
    // Nothing awaits this promise, so a failure must not become an unhandled rejection.
    respond(request, response, answer).catch(() => response.destroy());
  });
  server.maxConnections = CONNECTIONS_MAX;
  await listenAt(server, host, port);
  return { address: addressOf(server), close: () => closed(server) };
}

async function respond(request: IncomingMessage, response: ServerResponse, answer: Answerer): Promise<void> {
  // No route reads the request body.
  request.resume();
  const { status, type, body, headers } = await answerTo(request, answer);
  const described = { 'content-type': type, 'cache-control': 'no-store', ...headers };
  response.setTimeout(STALL_MS_MAX, () => response.destroy());
  if (typeof body !== 'string') {
    response.writeHead(status, described);
    // An aborted response lacks its final chunk, so the client can tell that it is incomplete.
    await pipeline(Readable.from(body, { highWaterMark: 1 }), response).catch(() => response.destroy());
    return;
  }
  response.writeHead(status, { ...described, 'content-length': Buffer.byteLength(body) });
  response.end(request.method === 'HEAD' ? undefined : body);
}

async function answerTo({ method = '', url = '', headers }: IncomingMessage, answer: Answerer): Promise<HttpAnswer> {
  const path = pathOf(url);
  if (path === undefined) return { status: 400, type: 'text/plain', body: 'invalid path\n' };
  try {
    return await answer(method, path, headers);
  } catch {
    return { status: 500, type: 'text/plain', body: 'internal error\n' };
  }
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

function closed(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}
