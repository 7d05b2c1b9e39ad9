/**
 * Decides whether a request may run an admin command. A caller proves an id by the header
 * `Authorization`, as in ZooKeeper 3.9: `digest user:password`, `x509` or `ip`.
 */
import { hostname } from 'node:os';
import { isCrossSite, namesKnownHost } from '@quorate/dashboard/internal';
import type { Id } from '@quorate/protocol';
import { adminRank, authenticate } from '@quorate/server/internal';
import type { HttpRequest } from '../../net/http/http-port.js';
import { plainAddress } from '../../net/plain-address.js';
import { certificateIds } from '../../net/tls/client-tls.js';
import type { ServerConfig } from '../config/server-config.js';
import type { ServerView } from './server-view.js';

/** `OPEN` is always allowed. `READ` reveals data or clients. `CHANGE` changes state. */
export type Access = 'OPEN' | 'READ' | 'CHANGE';

export interface Denial {
  readonly status: 401 | 403;
  /** The reason, which never repeats the header. */
  readonly reason: string;
}

const FOREIGN_PAGE = 'this port does not answer pages of other sites: open its address directly';
export const HOSTS_SETTING = 'admin.hosts (quorate.adminHosts in zoo.cfg)';
export const FOREIGN_HOST = `the Host header does not name this server: use its IP address, or add the name to ${HOSTS_SETTING}`;

/** Returns why the request is refused; undefined if it is allowed. */
export function denialOf(view: ServerView, request: HttpRequest, { name, access }: { name: string; access: Access }): Denial | undefined {
  const { config } = view;
  const { headers } = request;
  if (name === 'snapshot' && config.admin?.snapshot === false) return forbidden('snapshot is switched off by admin.snapshot.enabled=false');
  if (config.admin?.unrestricted === true) {
    if (isCrossSite(headers)) return forbidden(FOREIGN_PAGE);
    // Monitoring may use any name for the commands that are always open.
    return access === 'OPEN' || namesThisServer(headers, config) ? undefined : forbidden(FOREIGN_HOST);
  }
  if (access === 'OPEN') return undefined;
  if (headers.authorization === undefined)
    return forbidden(
      `${name} is closed here: authenticate by the header "Authorization: digest USER:PASSWORD". Or open it to all by admin.unrestricted, --admin-unrestricted, or quorate.adminUnrestricted=true in zoo.cfg`,
    );
  if (isCrossSite(headers)) return forbidden(FOREIGN_PAGE);
  const caller = adminOf(view, request, headers.authorization);
  if ('status' in caller) return caller;
  // Anybody can become the owner of an open root, and would then read past every other ACL.
  if (caller.rank === 'ROOT_OWNER' && access === 'READ')
    return forbidden('only the superuser may read data here: admin.snapshot.enabled=true (admin.snapshot) allows it to the owners of /');
  return undefined;
}

/** Returns the ids that a caller proves, if they are an administrator's or an owner's of `/`. */
export function adminOf(
  { config, server }: ServerView,
  request: Pick<HttpRequest, 'headers' | 'socket'>,
  authorization: string,
): { readonly ids: readonly Id[]; readonly rank: 'ADMINISTRATOR' | 'ROOT_OWNER' } | Denial {
  const [, scheme = '', credentials = ''] = /^(\S*) ?(.*)$/s.exec(authorization) ?? [];
  // Node reads each byte of a header as one character.
  const auth = Buffer.from(credentials, 'latin1');
  const ids = authenticate(connectionIds(request, scheme), { scheme, auth, superDigest: config.superDigest });
  if (ids === undefined) return { status: 401, reason: scheme === 'x509' ? NO_CERTIFICATE : BAD_HEADER };
  // A page in a browser has the address of the browser's computer.
  if (scheme === 'ip' && !namesThisServer(request.headers, config)) return forbidden(FOREIGN_HOST);
  const rank = adminRank(server.tree, ids, { superX509: config.superX509, trustsRootOwners: config.admin?.snapshot });
  if (rank === 'NONE') return forbidden('the caller is not the superuser, and the ACL of / does not name it with all permissions (cdrwa)');
  return { ids, rank };
}

/** Returns true if the request names this server by an address, or by a name that is known here. */
export function namesThisServer(headers: HttpRequest['headers'], { admin, servers, sid = 1 }: ServerConfig): boolean {
  return namesKnownHost(headers, [hostname(), admin?.host, servers?.find((server) => server.sid === sid)?.host, ...(admin?.hosts ?? [])]);
}

const BAD_HEADER = 'Authorization must be "digest USER:PASSWORD", "x509" or "ip"';
const NO_CERTIFICATE = 'x509 needs HTTPS with a client certificate, which the port asks for with admin.needClientAuth=true';

/** Returns the ids in one scheme that the connection itself proves. */
function connectionIds({ socket }: Pick<HttpRequest, 'socket'>, scheme: string): readonly Id[] {
  if (scheme === 'x509') return certificateIds(socket);
  return scheme === 'ip' ? [{ scheme, id: plainAddress(socket.remoteAddress) }] : [];
}

function forbidden(reason: string): Denial {
  return { status: 403, reason };
}
