/**
 * The dashboard on the admin port. Its health is open, but for addresses. The rest needs an
 * administrator or an unrestricted port, and is read through a session with the caller's ids.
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
import { plainAddress } from '../sockets/plain-address.js';
import { adminOf, FOREIGN_HOST, namesThisServer } from './admin-access.js';
import { silent } from './server-log.js';
import type { ServerView } from './server-view.js';
import { withoutRepeats } from './without-repeats.js';

/** The number of identities that have a session at a time. */
const INSPECTORS_MAX = 8;

const CHALLENGE = { 'www-authenticate': 'Basic realm="Quorate", charset="UTF-8"' };
const LOG_IN = 'log in as the superuser or as an owner of /. Or open the admin port to all by admin.unrestricted or --admin-unrestricted';
const READ_ONLY =
  'this dashboard is read-only: set admin.allowChanges, --admin-allow-changes, or quorate.adminAllowChanges=true in zoo.cfg';

export function adminDashboard(view: ServerView): DashboardHandler {
  const { server, config } = view;
  const log = withoutRepeats(config.log ?? silent);
  const publicMonitor = new HealthMonitor(localProbes(server, true), realClock);
  const monitor = new HealthMonitor(localProbes(server, false), realClock);
  /** The inspectors by the ids of their callers, the most recently used last. */
  const inspectors = new Map<string, Inspector>();
  let isClosed = false;

  const idsOf = (request: IncomingMessage): readonly Id[] => {
    const caller = callerOf(view, request);
    if (caller !== undefined && 'ids' in caller) return caller.ids;
    if (config.admin?.unrestricted === true) return [];
    if (request.headers.authorization !== undefined)
      log.warn({ address: plainAddress(request.socket.remoteAddress) }, `a login at the dashboard was refused: ${caller?.reason}`);
    throw new ApiError('UNAUTHORIZED', caller === undefined ? LOG_IN : `${caller.reason}: ${LOG_IN}`, CHALLENGE);
  };

  const mayInspect = (request: IncomingMessage): boolean => config.admin?.unrestricted === true || 'ids' in (callerOf(view, request) ?? {});

  return handlerOf({
    mayInspect: (request) => !isClosed && mayInspect(request),
    monitorFor: (request) => (mayInspect(request) ? monitor : publicMonitor),
    checkRequest(request) {
      if ((config.admin?.unrestricted === true || isLoopback(request)) && !namesThisServer(request.headers, config))
        throw new ApiError('FORBIDDEN', FOREIGN_HOST);
      if (isClosed) throw new ApiError('UNAVAILABLE', 'this server is stopping');
    },
    checkChange(request) {
      if (config.admin?.allowChanges !== true) throw new ApiError('FORBIDDEN', READ_ONLY);
      idsOf(rawOf(request));
    },
    inspectorFor(request) {
      const ids = idsOf(request);
      const key = JSON.stringify(ids);
      const inspector = inspectors.get(key) ?? inspectorWith(view, ids);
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

/** Returns undefined if the request does not try to prove an id. */
function callerOf(view: ServerView, request: IncomingMessage): ReturnType<typeof adminOf> | undefined {
  const authorization = authorizationOf(request);
  return authorization === undefined ? undefined : adminOf(view, request, authorization);
}

/** Returns the header in the words of the admin commands. A browser can send only `Basic`. */
function authorizationOf({ headers: { authorization }, socket }: IncomingMessage): string | undefined {
  if (authorization === undefined) return Reflect.get(socket, 'authorized') === true ? 'x509' : undefined;
  const basic = /^Basic +(\S+)$/i.exec(authorization)?.[1];
  return basic === undefined ? authorization : `digest ${Buffer.from(basic, 'base64').toString('latin1')}`;
}

function inspectorWith({ server }: ServerView, ids: readonly Id[]): Inspector {
  const connector = inProcessConnector(() => ({ accept: (link) => server.accept({ ...link, ids }) }));
  return new Inspector(() => ({ connector, credentials: [], chroot: '/', clock: realClock, random: realRandom }));
}
