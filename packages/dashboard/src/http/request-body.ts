import type { IncomingMessage } from 'node:http';
import { types } from 'node:util';
import { ApiError, badRequest } from '../api-error.js';
import { PIECE_BYTES_MAX, parseBody } from './parse-body.js';

/** The largest body of an import. It has room for the largest export. */
export const IMPORT_BYTES_MAX = 48 * 2 ** 20;

/** The largest body of any change but an import. */
export const BODY_BYTES_MAX = PIECE_BYTES_MAX;

/** The largest body that is read without waiting in the queue of transfers. */
const SMALL_BODY_BYTES_MAX = 32 * 2 ** 10;

/**
 * Returns the JSON object in the body of a request.
 *
 * @param parsed the body as a framework has read it, if one has.
 * @param takeTurn is awaited once the body proves to be large.
 */
export async function readBody(
  request: IncomingMessage,
  parsed: unknown,
  bytesMax: number,
  takeTurn?: () => Promise<void>,
): Promise<Readonly<Record<string, unknown>>> {
  // A foreign page cannot send this type without asking first, and it is never given leave.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    throw badRequest('a change needs the header "Content-Type: application/json"');
  let body = request.readableEnded ? parsed : await bytesOf(request, bytesMax, takeTurn);
  if (typeof body === 'string') body = Buffer.from(body);
  if (types.isUint8Array(body)) body = await parseBody(body);
  if (typeof body !== 'object' || body === null || Array.isArray(body)) throw badRequest('the body must be a JSON object');
  return body as Record<string, unknown>;
}

async function bytesOf(request: IncomingMessage, bytesMax: number, takeTurn?: () => Promise<void>): Promise<Uint8Array> {
  // HTTP/2 forbids the header, and ends the stream by itself.
  const headers: Record<string, string> = request.httpVersionMajor === 1 ? { connection: 'close' } : {};
  const tooLarge = (): ApiError => new ApiError('TOO_LARGE', `the body must have at most ${bytesMax} bytes`, headers);
  if (Number(request.headers['content-length']) > bytesMax) throw tooLarge();
  // One buffer, because a chunk may be a single byte. Its pages take memory once they are written.
  let body = Buffer.allocUnsafe(SMALL_BODY_BYTES_MAX);
  let bytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    if (bytes + chunk.length > bytesMax) throw tooLarge();
    if (bytes + chunk.length > body.length) {
      await takeTurn?.();
      const head = body;
      body = Buffer.allocUnsafe(bytesMax);
      body.set(head);
    }
    body.set(chunk, bytes);
    bytes += chunk.length;
  }
  return body.subarray(0, bytes);
}
