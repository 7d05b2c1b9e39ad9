import type { IncomingMessage } from 'node:http';
import { types } from 'node:util';
import { ApiError, badRequest } from '../api-error.js';

/** The largest body of an import. It has room for the largest export. */
export const IMPORT_BYTES_MAX = 48 * 2 ** 20;

/** The largest body of another change. JSON may need six bytes for one of a znode's data. */
export const BODY_BYTES_MAX = 8 * 2 ** 20;

/**
 * Returns the JSON object in the body of a request.
 *
 * @param parsed the body as a framework has read it, if one has.
 */
export async function readBody(request: IncomingMessage, parsed: unknown, bytesMax: number): Promise<Readonly<Record<string, unknown>>> {
  // A foreign page cannot send this type without asking first, and it is never given leave.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    throw badRequest('a change needs the header "Content-Type: application/json"');
  let body = request.readableEnded ? parsed : await bytesOf(request, bytesMax);
  try {
    if (types.isUint8Array(body)) body = new TextDecoder('utf-8', { fatal: true }).decode(body);
    if (typeof body === 'string') body = JSON.parse(body);
  } catch (error) {
    throw badRequest(`the body must be JSON in UTF-8: ${(error as Error).message}`);
  }
  if (typeof body !== 'object' || body === null || Array.isArray(body)) throw badRequest('the body must be a JSON object');
  return body as Record<string, unknown>;
}

async function bytesOf(request: IncomingMessage, bytesMax: number): Promise<Uint8Array> {
  // HTTP/2 forbids the header, and ends the stream by itself.
  const headers: Record<string, string> = request.httpVersionMajor === 1 ? { connection: 'close' } : {};
  const tooLarge = (): ApiError => new ApiError('TOO_LARGE', `the body must have at most ${bytesMax} bytes`, headers);
  if (Number(request.headers['content-length']) > bytesMax) throw tooLarge();
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw tooLarge();
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
