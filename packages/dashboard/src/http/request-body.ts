import type { IncomingMessage } from 'node:http';
import { ApiError } from '../api-error.js';

/** The largest body. It has room for the largest export. */
const BODY_BYTES_MAX = 48 * 2 ** 20;

/**
 * Returns the JSON object in the body of a request.
 *
 * @param parsed the body as a framework has read it, if one has.
 */
export async function readBody(request: IncomingMessage, parsed: unknown): Promise<Readonly<Record<string, unknown>>> {
  // A foreign page cannot send this type without asking first, and it is never given leave.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    throw new ApiError('BAD_REQUEST', 'a change needs the header "Content-Type: application/json"');
  let body = request.readableEnded ? parsed : await bytesOf(request);
  try {
    if (body instanceof Uint8Array) body = new TextDecoder('utf-8', { fatal: true }).decode(body);
    if (typeof body === 'string') body = JSON.parse(body);
  } catch (error) {
    throw new ApiError('BAD_REQUEST', `the body must be JSON in UTF-8: ${(error as Error).message}`);
  }
  if (typeof body !== 'object' || body === null || Array.isArray(body)) throw new ApiError('BAD_REQUEST', 'the body must be a JSON object');
  return body as Record<string, unknown>;
}

async function bytesOf(request: IncomingMessage): Promise<Uint8Array> {
  const tooLarge = (): ApiError => new ApiError('TOO_LARGE', `the body must have at most ${BODY_BYTES_MAX} bytes`, { connection: 'close' });
  if (Number(request.headers['content-length']) > BODY_BYTES_MAX) throw tooLarge();
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    bytes += chunk.length;
    if (bytes > BODY_BYTES_MAX) throw tooLarge();
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
