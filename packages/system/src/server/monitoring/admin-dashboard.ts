/**
 * The dashboard on the admin port. Its health is open, but for addresses. The tree needs an owner
 * of `/`, and is read through a session with the caller's ids. Addresses, the list of sessions and
 * hand-overs need an administrator. On an unrestricted port everybody counts as one.
 */
import type { IncomingMessage } from 'node:http';
import {
  ApiError,
  type DashboardHandler,
  HealthMonitor,
  handlerOf,
  Inspector,
  isLoopback,
  localProbes,
  rawOf,
} from '@quorate/dashboard/internal';
import { realClock, realRandom } from '@quorate/ports';
import type { Id } from '@quorate/protocol';
import { inProcessConnector } from 'quorate';
import { loggerOf } from '../../logging/logger.js';
import { withoutRepeats } from '../../logging/without-repeats.js';
import { plainAddress } from '../../net/plain-address.js';
import { adminOf, FOREIGN_HOST, HOSTS_SETTING, namesThisServer } from './admin-access.js';
import type { ServerView } from './server-view.js';

/** The number of identities that have a session at a time. */
const INSPECTORS_MAX = 8;

const CHALLENGE = { 'www-authenticate': 'Basic realm="Quorate", charset="UTF-8"' };
const LOG_IN = 'log in as the superuser or as an owner of /. Or open the admin port to all by admin.unrestricted or --admin-unrestricted';
const READ_ONLY =
  'this dashboard is read-only: set admin.allowChanges, --admin-allow-changes, or quorate.adminAllowChanges=true in zoo.cfg';

const ADMINISTRATORS = 'log in as the superuser, or make the owners of / administrators by admin.snapshot.enabled=true (admin.snapshot)';

/** A caller who may see the tree. */
interface Visitor {
  readonly ids: readonly Id[];
  readonly isAdministrator: boolean;
}

export function adminDashboard(view: ServerView): DashboardHandler {
  const { server, config } = view;
  const log = withoutRepeats(loggerOf(config));
  const publicMonitor = new HealthMonitor(localProbes(server, true), realClock);
  const monitor = new HealthMonitor(localProbes(server, false), realClock);
  /** The inspectors by the rights of their callers, the most recently used last. */
  const inspectors = new Map<string, Inspector>();
  let isClosed = false;

  const checkOpen = (): void => {
    if (isClosed) throw new ApiError('UNAVAILABLE', 'this server is stopping');
  };
  const admitted = (request: IncomingMessage): Visitor => {
    const visitor = visitorOf(view, request);
    if ('ids' in visitor) return visitor;
    if (request.headers.authorization !== undefined)
      log.warn({ address: plainAddress(request.socket.remoteAddress) }, `a login at the dashboard was refused: ${visitor.reason}`);
    throw new ApiError('UNAUTHORIZED', visitor.reason, CHALLENGE);
  };

  return handlerOf({
    hosts: { names: config.admin?.hosts ?? [], setting: HOSTS_SETTING },
    mayInspect: (request) => !isClosed && 'ids' in visitorOf(view, request),
    monitorFor(request) {
      const visitor = visitorOf(view, request);
      return 'ids' in visitor && visitor.isAdministrator ? monitor : publicMonitor;
    },
    checkRequest(given) {
      const request = rawOf(given);
      if ((config.admin?.unrestricted === true || isLoopback(request)) && !namesThisServer(request.headers, config))
        throw new ApiError('FORBIDDEN', FOREIGN_HOST);
      checkOpen();
    },
    checkChange(request, route) {
      if (config.admin?.allowChanges !== true) throw new ApiError('FORBIDDEN', READ_ONLY);
      if (!admitted(rawOf(request)).isAdministrator && (route === 'end-session' || route === 'hand-over'))
        throw new ApiError('FORBIDDEN', `only an administrator may do this: ${ADMINISTRATORS}`);
    },
    inspectorFor(request) {
      const visitor = admitted(request);
      const key = JSON.stringify(visitor);
      const inspector = inspectors.get(key) ?? inspectorWith(view, visitor, checkOpen);
      inspectors.delete(key);
      inspectors.set(key, inspector);
      for (const [oldest, unused] of [...inspectors].slice(0, -INSPECTORS_MAX)) {
        inspectors.delete(oldest);
        void unused.close();
      }
      return inspector;
    },
    onError: (err) => log.error({ err }, 'a request to the dashboard has failed'),
    async close() {
      isClosed = true;
      await Promise.all([publicMonitor, monitor, ...inspectors.values()].map((each) => each.close()));
    },
  });
}

/** Returns the rights of a caller, or the reason why it has none. */
function visitorOf(view: ServerView, request: IncomingMessage): Visitor | { readonly reason: string } {
  const { admin, enforceAuth } = view.config;
  const authorization = authorizationOf(request);
  const caller = authorization === undefined ? undefined : adminOf(view, request, authorization);
  if (admin?.unrestricted === true) return { ids: caller !== undefined && 'ids' in caller ? caller.ids : [], isAdministrator: true };
  if (caller === undefined) return { reason: LOG_IN };
  if ('reason' in caller) return { reason: `${caller.reason}: ${LOG_IN}` };
  const { ids, rank } = caller;
  // An administrator can take a snapshot anyway. An owner gets no more than on the client port.
  if (rank === 'ROOT_OWNER' && enforceAuth?.some((required) => ids.some(({ scheme }) => scheme === required)) === false)
    return { reason: `this server requires a login by ${enforceAuth.join(' or ')}, except of an administrator: ${ADMINISTRATORS}` };
  return { ids, isAdministrator: rank === 'ADMINISTRATOR' };
}

/** Returns the header in the words of the admin commands. A browser can send only `Basic`. */
function authorizationOf({ headers: { authorization }, socket }: IncomingMessage): string | undefined {
  if (authorization === undefined) return Reflect.get(socket, 'authorized') === true ? 'x509' : undefined;
  const basic = /^Basic +(\S+)$/i.exec(authorization)?.[1];
  return basic === undefined ? authorization : `digest ${Buffer.from(basic, 'base64').toString('latin1')}`;
}

/** @param checkOpen is called before each session, because a request may outlast the close. */
function inspectorWith({ server }: ServerView, { ids, isAdministrator }: Visitor, checkOpen: () => void): Inspector {
  const connector = inProcessConnector(() => ({
    accept: (link) => server.accept({ ...link, ids, isLocal: isAdministrator, isAdmitted: true }),
  }));
  return new Inspector(() => {
    checkOpen();
    return { connector, credentials: [], chroot: '/', clock: realClock, random: realRandom };
  });
}
