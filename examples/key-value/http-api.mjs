// The store over HTTP. It has no authentication, so keep it on loopback.
/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Store } from './store.mjs' */
import { text } from 'node:stream/consumers';
import { Unavailable } from './store.mjs';

/** @typedef {{ status: number, body?: string, location?: string }} Reply */

const BODY_BYTES_MAX = 1024 * 1024;

/** @param {string} address */
export function parseAddress(address) {
  const [, host, port] = /^([\w.-]+):([1-9]\d*)$/.exec(address.trim()) ?? [];
  if (host === undefined || Number(port) > 65_533) throw new RangeError(`an address is HOST:PORT, not "${address}"`);
  return { host, port: Number(port) };
}

/**
 * @param {Store} store
 * @param {IncomingMessage} request
 * @param {ServerResponse} response
 */
export async function handle(store, request, response) {
  const { status, body, location } = await route(store, request).catch(replyToError);
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', ...(location && { location }) }).end(body);
}

/**
 * @param {Store} store
 * @param {IncomingMessage} request
 * @returns {Promise<Reply>}
 */
async function route(store, request) {
  const { method, url = '', headers } = request;
  const [, kind, name = ''] = /^\/(\w+)\/?(.*)$/.exec(url) ?? [];
  if (method === 'PUT' && !(Number(headers['content-length']) <= BODY_BYTES_MAX))
    return { status: 413, body: `send a Content-Length of at most ${BODY_BYTES_MAX}\n` };
  switch (`${method} ${kind}`) {
    case 'GET status':
      return { status: 200, body: `${JSON.stringify(store.status)}\n` };
    case 'GET keys': {
      const value = await store.get(name);
      return value === undefined ? { status: 404 } : { status: 200, body: value };
    }
    case 'PUT keys':
      await store.put(name, await text(request));
      return { status: 204 };
    case 'PUT members':
    case 'DELETE members': {
      if (!/^\d+$/.test(name)) throw new RangeError(`a sid is a number, not "${name}"`);
      const { state, leader = 0, members } = store.status;
      const to = members[leader];
      if (state !== 'LEADING' && to !== undefined) return { status: 307, location: `http://${to.host}:${to.port}${url}` };
      await store.setMember(Number(name), method === 'PUT' ? parseAddress(await text(request)) : undefined);
      return { status: 204 };
    }
    default:
      return { status: 404, body: 'the paths are /keys/KEY, /members/SID and /status\n' };
  }
}

/**
 * @param {Error} error
 * @returns {Reply}
 */
function replyToError(error) {
  const body = `${error.message}\n`;
  if (error instanceof Unavailable) return { status: 503, body };
  return { status: error instanceof RangeError ? 400 : 500, body };
}
