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
export function isCrossSite(headers: IncomingHttpHeaders): boolean {
  const { origin, 'sec-fetch-site': site } = headers;
  // A proxy may have rewritten `Host`, so the browser's own verdict comes first.
  if (site === 'same-origin') return false;
  if (site !== undefined && site !== 'none') return true;
  const host = hostOf(headers);
  return origin !== undefined && origin !== `http://${host}` && origin !== `https://${host}`;
}

/**
 * Returns true if a request comes from a page under one of `names`, as far as a proxy lets that be
 * known. Over plain HTTP a browser sends no `Sec-Fetch-Site`, and by default nginx replaces `Host`.
 *
 * A page on another port of such a name may look the same, unless `Host` or `X-Forwarded-Host` has
 * the port. So this suffices only for a request that a browser does not send to another origin
 * without asking, such as a POST of JSON.
 */
export function isProxiedPage(headers: IncomingHttpHeaders, names: readonly string[]): boolean {
  const { origin = '', 'sec-fetch-site': site, 'x-forwarded-host': forwarded } = headers;
  const [, scheme, address = ''] = /^(https?):\/\/(.*)$/.exec(origin) ?? [];
  const { name, port = scheme === 'https' ? '443' : '80' } = partsOf(address);
  if (site !== undefined || !isAmong(name, names)) return false;
  // Each further proxy appends to the list.
  const asked = partsOf(String(forwarded ?? hostOf(headers) ?? '').replace(/\s*,.*/, ''));
  return asked.name === name ? (asked.port ?? port) === port : forwarded === undefined;
}

/** Returns true if the request names this server by an address, `localhost` or one of `names`. */
export function namesKnownHost(headers: IncomingHttpHeaders, names: readonly (string | undefined)[]): boolean {
  const host = hostOf(headers);
  // Only HTTP/1.0 may omit the header, and browsers never do.
  if (host === undefined) return true;
  const { name } = partsOf(host);
  return isIP(name) !== 0 || isAmong(name, ['localhost', ...names]);
}

export function isLoopback({ socket }: Pick<IncomingMessage, 'socket'>): boolean {
  return /^(?:(?:::ffff:)?127\.|::1$)/.test(socket.localAddress ?? '');
}

/** Returns the address that the caller has asked for. HTTP/2 has it in `:authority` (RFC 9113). */
function hostOf({ host, ':authority': authority }: IncomingHttpHeaders): string | undefined {
  return typeof authority === 'string' ? authority : host;
}

function partsOf(address: string): { readonly name: string; readonly port: string | undefined } {
  const name = address.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');
  return { name: name.toLowerCase(), port: /:(\d+)$/.exec(address)?.[1] };
}

function isAmong(name: string, names: readonly (string | undefined)[]): boolean {
  return name !== '' && names.some((known) => known?.toLowerCase() === name);
}
