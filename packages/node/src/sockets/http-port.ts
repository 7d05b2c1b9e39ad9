/** A small HTTP port: answers GET and POST by path, and gives no client more than a few seconds. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { HttpPort } from '../config/server-config.js';
import { listenAt } from './listen-port.js';

export interface HttpAnswer {
  readonly status: number;
  readonly type: string;
  /** As a whole, or in pieces that are taken as fast as they can be sent. */
  readonly body: string | Iterable<Uint8Array>;
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * Answers a request by its method and path. Who asks is not looked at: a header says whatever its
 * sender likes (CVE-2024-51504).
 */
export type Answerer = (method: string, path: string) => HttpAnswer | Promise<HttpAnswer>;

const CONNECTIONS_MAX = 64;
const REQUEST_MS_MAX = 5_000;

/** How often requests that take too long are looked for, in milliseconds. */
const CHECK_MS = 1_000;

/** How long a client may take nothing of an answer, in milliseconds. */
const STALL_MS_MAX = 30_000;

export interface OpenHttpPort {
  /** `127.0.0.1:8080`. */
  readonly address: string;
  close(): Promise<void>;
}

/** @throws ListenError if the port cannot be bound. */
export async function openHttpPort({ host = '127.0.0.1', port }: HttpPort, answer: Answerer): Promise<OpenHttpPort> {
  const times = { requestTimeout: REQUEST_MS_MAX, headersTimeout: REQUEST_MS_MAX, connectionsCheckingInterval: CHECK_MS };
  const server = createServer(times, (request, response) => {
    // Nobody waits for a response, so nothing that goes wrong in one may become a rejection.
    respond(request, response, answer).catch(() => response.destroy());
  });
  server.maxConnections = CONNECTIONS_MAX;
  await listenAt(server, host, port);
  return { address: addressOf(server), close: () => closed(server) };
}

async function respond(request: IncomingMessage, response: ServerResponse, answer: Answerer): Promise<void> {
  // No request has a body that anybody reads.
  request.resume();
  const { status, type, body, headers } = await answerTo(request, answer);
  const described = { 'content-type': type, 'cache-control': 'no-store', ...headers };
  response.setTimeout(STALL_MS_MAX, () => response.destroy());
  if (typeof body !== 'string') {
    response.writeHead(status, described);
    // An answer that breaks off lacks the end that HTTP gives it, so whoever reads it knows.
    await pipeline(Readable.from(body, { highWaterMark: 1 }), response).catch(() => response.destroy());
    return;
  }
  response.writeHead(status, { ...described, 'content-length': Buffer.byteLength(body) });
  response.end(request.method === 'HEAD' ? undefined : body);
}

async function answerTo({ method = '', url = '' }: IncomingMessage, answer: Answerer): Promise<HttpAnswer> {
  const path = pathOf(url);
  if (path === undefined) return { status: 400, type: 'text/plain', body: 'this is no path\n' };
  try {
    return await answer(method, path);
  } catch {
    return { status: 500, type: 'text/plain', body: 'this answer could not be made\n' };
  }
}

/** Returns the path of a request target, which is a path or, for a proxy, a whole URL (RFC 9112, 3.2); undefined for anything else. */
function pathOf(target: string): string | undefined {
  const url = target.startsWith('/') ? `http://localhost${target}` : target;
  return URL.canParse(url) ? new URL(url).pathname : undefined;
}

function addressOf(server: Server): string {
  const { address, port } = server.address() as AddressInfo;
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

function closed(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}
