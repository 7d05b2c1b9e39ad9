/**
 * Answers the requests for the page, its files and its API. It goes by the end of a path, and the
 * page uses only relative addresses, so the handler need not know where it is mounted.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { pieceStream } from '@quorate/connect/internal';
import { realClock } from '@quorate/ports';
import type { Access, Subtree } from '../answers/tree.js';
import { ApiError } from '../api-error.js';
import type { HealthMonitor } from '../health/health-monitor.js';
import type { Inspector } from '../inspector.js';
import { exportText } from '../tree/export-subtree.js';
import type { ApiCall } from './api-call.js';
import { isCrossSite, isProxiedPage } from './foreign-pages.js';
import { FILES } from './page-files.js';
import { readBody } from './request-body.js';
import { changes, reads } from './routes.js';
import { Transfers, transferOf } from './transfers.js';

/** A request of `node:http` or Express, or one of Fastify. */
export type AnyRequest = IncomingMessage | { readonly raw: IncomingMessage };

/** A request handler for `node:http`, Express and Fastify. It answers every request itself. */
export interface DashboardHandler<Request extends AnyRequest = AnyRequest> extends AsyncDisposable {
  (request: Request, response: ServerResponse | { readonly raw: ServerResponse; hijack(): unknown }): void;
  /** Ends the dashboard's sessions. It also ends with its coordinator or its client. */
  close(): Promise<void>;
}

/** The program that serves the dashboard. A check refuses by throwing an `ApiError`. */
export interface Host {
  /** The names under which the operator serves the page, and the setting that lists them. */
  readonly hosts: { readonly names: readonly string[]; readonly setting: string };
  /** Checks every request. It is the framework's. */
  checkRequest(request: AnyRequest): void | Promise<void>;
  /** Checks a change, or any if no route is named. The request is the framework's. */
  checkChange(request: AnyRequest, route?: string): void | Promise<void>;
  /** Returns the monitor that says what the caller may know. */
  monitorFor(request: IncomingMessage): HealthMonitor;
  /** Returns true if `inspectorFor` would not refuse the caller. */
  mayInspect(request: IncomingMessage): boolean;
  /** Returns the inspector with the caller's rights. */
  inspectorFor(request: IncomingMessage): Inspector;
  onError(error: unknown): void;
  close(): Promise<void>;
}

interface Answer {
  readonly status: number;
  readonly type: string;
  /** The whole body, or pieces that are pulled as fast as the caller reads. */
  readonly body: string | Iterable<string>;
  readonly headers?: Readonly<Record<string, string>>;
}

const SOURCES = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'";

const HEADERS = {
  'content-security-policy': `${SOURCES}; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'`,
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-store',
};

export function handlerOf(host: Host): DashboardHandler {
  const transfers = new Transfers(realClock);
  const handle = (...[given, reply]: Parameters<DashboardHandler>): void => {
    if ('hijack' in reply) reply.hijack();
    const response = 'hijack' in reply ? reply.raw : reply;
    respond(host, transfers, given, response).catch(() => response.destroy());
  };
  return Object.assign(handle, { close: () => host.close(), [Symbol.asyncDispose]: () => host.close() });
}

async function respond(host: Host, transfers: Transfers, given: AnyRequest, response: ServerResponse): Promise<void> {
  const gone = new AbortController();
  response.once('close', () => response.writableEnded || gone.abort(new ApiError('UNAVAILABLE', 'the caller has gone')));
  const takeTurn = (): Promise<void> => transfers.turn({ ...transferOf(rawOf(given), response), work: () => work });
  const work: Promise<Answer> = answer(host, given, gone.signal, takeTurn).catch((error) => failure(host, error, gone.signal));
  const { status, type, body, headers } = await work;
  if (response.headersSent) return;
  const described = { ...HEADERS, 'content-type': `${type}; charset=utf-8`, ...headers };
  if (typeof body === 'string')
    response.writeHead(status, { ...described, 'content-length': Buffer.byteLength(body) }).end(Buffer.from(body));
  else await pipeline(pieceStream(body), response.writeHead(status, described));
}

export function rawOf(request: AnyRequest): IncomingMessage {
  return 'raw' in request ? request.raw : request;
}

async function answer(host: Host, given: AnyRequest, signal: AbortSignal, takeTurn: () => Promise<void>): Promise<Answer> {
  const request = rawOf(given);
  await host.checkRequest(given);
  // Express takes the mount path out of `url`.
  const [, path = '', query = ''] = /^([^?]*)(.*)$/s.exec(Reflect.get(request, 'originalUrl') ?? request.url) ?? [];
  const name = /\/api\/([\w-]+)$/.exec(path)?.[1];
  const change = changes.get(name ?? '');
  const route = change ?? reads.get(name ?? '');
  if (route === undefined && name !== undefined && !request.headers.accept?.includes('text/html'))
    throw new ApiError('NOT_FOUND', `there is no route ${name}: these are ${[...reads.keys(), ...changes.keys()].join(', ')}`);
  const methods = change === undefined ? ['GET', 'HEAD'] : ['POST'];
  if (!methods.includes(request.method ?? '')) throw new ApiError('BAD_METHOD', `this needs ${methods[0]}`, { allow: methods.join(', ') });
  // The files hold no data, so a link on another site may lead to the page.
  if (route === undefined) return file(path, query);
  checkOrigin(host, request);
  if (change !== undefined) await host.checkChange(given, name);
  if (name === 'export' || name === 'import') {
    // This refuses a stranger, who must not take a place in the line.
    host.inspectorFor(request);
    await takeTurn();
  }
  const parsed: unknown = Reflect.get(given, 'body');
  // An import has its turn already.
  const body = () => readBody(request, parsed, name === 'import' ? undefined : takeTurn);
  const call: ApiCall = {
    fields: change === undefined ? Object.fromEntries(new URLSearchParams(query)) : await body(),
    monitor: host.monitorFor(request),
    signal,
    inspector: () => host.inspectorFor(request),
    mayInspect: () => host.mayInspect(request),
    access: () => accessOf(host, given),
  };
  const found = await route(call);
  return name === 'export' ? { status: 200, type: 'application/json', body: exportText(found as Subtree) } : json(200, found);
}

function checkOrigin({ hosts }: Host, { method, headers }: IncomingMessage): void {
  if (!isCrossSite(headers)) return;
  // The page's own reads have no `Origin`, so only its changes can seem foreign behind a proxy.
  const mayBeOwn = method === 'POST' && headers['sec-fetch-site'] === undefined;
  if (mayBeOwn && isProxiedPage(headers, hosts.names)) return;
  const advice = `. If a proxy serves it at ${headers.origin}, add that name to ${hosts.setting}, and let the proxy set X-Forwarded-Host`;
  throw new ApiError('FORBIDDEN', `the dashboard does not answer pages of other sites${mayBeOwn ? advice : ''}`);
}

async function accessOf(host: Host, request: AnyRequest): Promise<Access> {
  try {
    await host.checkChange(request);
    return { mayChange: true };
  } catch (error) {
    if (error instanceof ApiError) return { mayChange: false, refusal: error.message };
    throw error;
  }
}

function file(path: string, query: string): Answer {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const found = FILES.get(name);
  if (found !== undefined) return { status: 200, ...found };
  return { status: 307, type: 'text/plain', body: '', headers: { location: encodeURI(`./${name}/${query}`).replaceAll('%25', '%') } };
}

function failure(host: Host, error: unknown, signal: AbortSignal): Answer {
  const known = ApiError.from(error);
  if (known === undefined && !signal.aborted) host.onError(error);
  const { status, code, message, headers, lastKnown } =
    known ?? new ApiError('INTERNAL', "the dashboard has failed: the host's log has the error");
  return { ...json(status, { error: { code, message }, lastKnown }), headers };
}

function json(status: number, body: object): Answer {
  return { status, type: 'application/json', body: `${JSON.stringify(body)}\n` };
}
