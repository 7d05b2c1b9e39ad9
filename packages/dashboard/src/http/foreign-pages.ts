/**
 * Recognises requests that a foreign web page makes through an operator's browser, which reaches
 * ports that the page's author cannot.
 *
 * The browser names the page in `Origin` or `Sec-Fetch-Site`. If the author points a name of their
 * own at this server (DNS rebinding), the page seems to be ours, but `Host` still has that name.
 */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/** Returns true if a browser says that another site has caused the request. */
export function isCrossSite({ origin, host, 'sec-fetch-site': site }: IncomingHttpHeaders): boolean {
  // A proxy may have rewritten `Host`, so the browser's own verdict comes first.
  if (site === 'same-origin') return false;
  if (site !== undefined && site !== 'none') return true;
  return origin !== undefined && origin !== `http://${host}` && origin !== `https://${host}`;
}

/** Returns true if the request names this server by an address, `localhost` or one of `names`. */
export function namesKnownHost({ host }: IncomingHttpHeaders, names: readonly (string | undefined)[]): boolean {
  // Only HTTP/1.0 may omit the header, and browsers never do.
  if (host === undefined) return true;
  const name = host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');
  return isIP(name) !== 0 || ['localhost', ...names].some((known) => known?.toLowerCase() === name.toLowerCase());
}

export function isLoopback({ socket }: Pick<IncomingMessage, 'socket'>): boolean {
  return /^(?:(?:::ffff:)?127\.|::1$)/.test(socket.localAddress ?? '');
}
