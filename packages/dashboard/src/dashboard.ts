/** The dashboard of a coordinator or a client (docs/operating/dashboard.md). */
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { type Blueprint, type Client, type ClientLogger, onAbort, onEnd } from '@quorate/client/internal';
import { isError, logTo } from '@quorate/ports/internal';
import { checkFunction, checkOption, checkOptions } from '@quorate/protocol/internal';
import { ApiError } from './api-error.js';
import { HealthMonitor } from './health/health-monitor.js';
import { SessionProbes } from './health/session-probes.js';
import { isLoopback, namesKnownHost } from './http/foreign-pages.js';
import { type AnyRequest, type DashboardHandler, type Host, handlerOf, rawOf } from './http/handler.js';
import { Inspector } from './inspector.js';

/** A `Coordinator` of `quorate/service`, or a `Client`. */
export type DashboardSource = Client | { readonly inspection: Inspection };

/** The things that the dashboard needs of what it shows. */
export interface Inspection {
  /** Returns the servers and the rights that its sessions get. */
  blueprint(): Blueprint;
  /** The root of a coordinator. */
  readonly root?: string | undefined;
  readonly logger?: ClientLogger | undefined;
  /** A signal that closes the dashboard. */
  readonly ended?: AbortSignal | undefined;
}

export interface DashboardOptions<Request extends AnyRequest = AnyRequest> {
  /**
   * Returns true if the caller of a request may see the dashboard. Any other caller gets the status
   * 403.
   */
  readonly allow: (request: Request) => boolean | Promise<boolean>;
  /** Returns true if such a caller may make changes too. Without it, nobody may. */
  readonly allowChanges?: ((request: Request) => boolean | Promise<boolean>) | undefined;
  /**
   * The host names under which the dashboard is served, beside IP addresses, `localhost` and the
   * computer's name. Without this option, only requests over loopback must use one of those.
   * Behind a proxy without TLS, list the name or the IP address that the browser uses.
   */
  readonly hosts?: readonly string[] | undefined;
}

const NO_ALLOW =
  'dashboard needs the option allow, because it shows all that its client may read: give { allow: (request) => isStaff(request) }, ' +
  'or { allow: () => true } if a login in front of it keeps everybody else out';

/** The names by which an operator knows the options. */
interface Settings {
  readonly hosts: string;
  readonly allowChanges: string;
}

const OPTIONS: Settings = { hosts: 'the option hosts', allowChanges: 'the option allowChanges' };

/**
 * Returns a request handler that serves the dashboard below any path. It shows what the ACLs allow
 * the coordinator or the client to see, to every caller whom `allow` admits.
 *
 * @throws TypeError if an argument is wrong.
 *
 * @example
 * app.use('/quorate', dashboard(coordinator, { allow: (request) => isStaff(request) }));
 */
export function dashboard<Request extends AnyRequest = AnyRequest>(
  source: DashboardSource,
  options: DashboardOptions<Request>,
): DashboardHandler<Request> {
  const inspection = inspectionOf(source);
  if (Object(options).allow === undefined) throw new TypeError(NO_ALLOW);
  checkOptions('dashboard', options, ['allow', 'allowChanges', 'hosts']);
  const { allow, allowChanges, hosts = [] } = options;
  checkFunction('allow', allow, 'a function that decides for each request, like (request) => isStaff(request)');
  if (allowChanges !== undefined)
    checkFunction('allowChanges', allowChanges, 'a function that decides for each request, like (request) => request.user.isAdmin');
  checkOption(Array.isArray(hosts) && hosts.every(isHostName), 'hosts', 'host names without ports', hosts);
  return handlerOf(openDashboard(inspection, options as DashboardOptions));
}

export function isHostName(host: string): boolean {
  return /^[\w.-]+$/.test(host) || isIP(host) !== 0;
}

/** Returns the host behind the handler. It opens no session before the first request. */
export function openDashboard(
  inspection: Inspection,
  { allow, allowChanges, hosts }: Partial<DashboardOptions>,
  settings = OPTIONS,
): Host & { readonly monitor: HealthMonitor } {
  const { blueprint } = inspection;
  const monitor = new HealthMonitor(new SessionProbes(blueprint), blueprint().clock);
  const names = [hostname(), ...(hosts ?? [])];
  let closed: Promise<unknown> | undefined;
  const checkOpen = (): void => {
    if (closed !== undefined) throw new ApiError('UNAVAILABLE', 'the dashboard was closed, or its coordinator or client was');
  };
  // A request that began before the close must open no session after it.
  const blueprintUnlessClosed = (): Blueprint => {
    checkOpen();
    return blueprint();
  };
  const inspector = new Inspector(blueprintUnlessClosed, inspection.root);
  const close = async (): Promise<void> => {
    closed ??= Promise.all([monitor.close(), inspector.close()]);
    await closed;
  };
  onAbort(inspection.ended, () => void close());
  return {
    monitor,
    hosts: { names: hosts ?? [], setting: settings.hosts },
    async checkRequest(given) {
      const request = rawOf(given);
      if ((hosts !== undefined || isLoopback(request)) && !namesKnownHost(request.headers, names))
        throw new ApiError(
          'FORBIDDEN',
          `the Host header does not name this server: use its IP address, or add the name to ${settings.hosts}`,
        );
      if ((await allow?.(given)) !== true) throw new ApiError('FORBIDDEN', 'the host does not allow this caller to see the dashboard');
      checkOpen();
    },
    async checkChange(request) {
      if (allowChanges === undefined)
        throw new ApiError('FORBIDDEN', `this dashboard is read-only: to allow changes, start it with ${settings.allowChanges}`);
      if ((await allowChanges(request)) !== true)
        throw new ApiError('FORBIDDEN', `the host does not allow this caller to make changes: ${settings.allowChanges} decides who may`);
    },
    monitorFor: () => monitor,
    mayInspect: () => closed === undefined,
    inspectorFor: () => inspector,
    onError(err) {
      if (inspection.logger === undefined) process.emitWarning(isError(err) ? err : String(err));
      else logTo(inspection.logger, 'error', { err }, 'a request to the dashboard has failed');
    },
    close,
  };
}

function inspectionOf(source: DashboardSource): Inspection {
  const { inspection, blueprint } = Object(source) as { inspection?: Inspection; blueprint?: unknown };
  if (inspection !== undefined) return inspection;
  checkOption(blueprint !== undefined, 'the argument of dashboard', 'the result of await openCoordinator(…), or a Client', source);
  const client = source as Client;
  const ending = new AbortController();
  // The dashboard has its own sessions, so it outlives the expiry of the client's.
  onEnd(client, () => client.state !== 'EXPIRED' && ending.abort());
  return { blueprint: () => client.blueprint, logger: client.logger, ended: ending.signal };
}
