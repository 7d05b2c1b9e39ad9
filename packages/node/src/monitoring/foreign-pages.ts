/**
 * Recognises requests that a foreign web page makes through an operator's browser, which reaches
 * ports that the page's author cannot.
 *
 * The browser names the page in `Origin` or `Sec-Fetch-Site`. If the author points a name of their
 * own at this server (DNS rebinding), the page seems to be ours, but `Host` still has that name.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { ServerConfig } from '../config/server-config.js';

/** Returns true if a browser says that another site has caused the request. */
export function isCrossSite({ origin, host, 'sec-fetch-site': site }: IncomingHttpHeaders): boolean {
  if (site !== undefined && site !== 'same-origin' && site !== 'none') return true;
  return origin !== undefined && origin !== `http://${host}` && origin !== `https://${host}`;
}

/** Returns true if the request names this server by an address, or by a name that is known here. */
export function namesThisServer({ host }: IncomingHttpHeaders, { admin, servers, sid = 1 }: ServerConfig): boolean {
  // Only HTTP/1.0 may omit the header, and browsers never do.
  if (host === undefined) return true;
  const name = host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');
  const own = ['localhost', hostname(), admin?.host, servers?.find((server) => server.sid === sid)?.host, ...(admin?.hosts ?? [])];
  return isIP(name) !== 0 || own.some((known) => known?.toLowerCase() === name.toLowerCase());
}
