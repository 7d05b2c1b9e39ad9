import type { IncomingMessage } from 'node:http';
import { types } from 'node:util';
import { ApiError, badRequest } from '../api-error.js';
import { BODY_BYTES_MAX, BODY_TOO_LARGE, LARGE_IMPORT_STEP } from '../body-limit.js';

/**
 * The most opening brackets and braces in a body, those in strings included. `JSON.parse` needs
 * thirty times the size of a body that has nothing else, which would fill a small heap. A body is
 * parsed in one step. With hundreds of thousands of different keys, that takes up to 50 MiB of
 * heap, and a second or two.
 */
export const BRACKETS_MAX = 250_000;

/** The time for which the rest of a refused body may arrive. */
const DISCARD_MS = 5_000;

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
  takeTurn?: () => Promise<void>,
): Promise<Readonly<Record<string, unknown>>> {
  // A foreign page cannot send this type without asking first, and it is never given leave.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    throw badRequest('a change needs the header "Content-Type: application/json"');
  let body = request.readableEnded ? parsed : await bytesOf(request, takeTurn).finally(() => discardRest(request));
  if (typeof body === 'string') body = Buffer.from(body);
  if (types.isUint8Array(body)) body = parseBody(body);
  if (typeof body !== 'object' || body === null || Array.isArray(body)) throw badRequest('the body must be a JSON object');
  return body as Record<string, unknown>;
}

async function bytesOf(request: IncomingMessage, takeTurn?: () => Promise<void>): Promise<Uint8Array> {
  if (Number(request.headers['content-length']) > BODY_BYTES_MAX) throw tooLarge();
  // One buffer, because a chunk may be a single byte. Its pages take memory once they are written.
  let body = Buffer.allocUnsafe(SMALL_BODY_BYTES_MAX);
  let bytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    if (bytes + chunk.length > BODY_BYTES_MAX) throw tooLarge();
    if (bytes + chunk.length > body.length) {
      await takeTurn?.();
      const head = body;
      body = Buffer.allocUnsafe(BODY_BYTES_MAX);
      body.set(head);
    }
    body.set(chunk, bytes);
    bytes += chunk.length;
  }
  return body.subarray(0, bytes);
}

/** Lets the sender of a refused body read its answer, which an early close would destroy. */
function discardRest(request: IncomingMessage): void {
  if (request.readableEnded || request.destroyed) return;
  request.resume();
  // Only a further chunk shows that the body goes on: Bun 1.3 does not report its end.
  setTimeout(() => request.once('data', () => request.socket.destroy()), DISCARD_MS).unref();
}

function parseBody(bytes: Uint8Array): unknown {
  // A framework may have read the body, under a limit of its own.
  if (bytes.length > BODY_BYTES_MAX) throw tooLarge();
  let brackets = 0;
  for (let at = 0; at < bytes.length; at++) if (bytes[at] === 0x5b || bytes[at] === 0x7b) brackets++;
  if (brackets > BRACKETS_MAX)
    throw new ApiError(
      'TOO_LARGE',
      `the body must have at most ${BRACKETS_MAX} of "[" and "{": send such data as base64. ${LARGE_IMPORT_STEP}`,
    );
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch (error) {
    throw badRequest(`the body must be JSON in UTF-8: ${(error as Error).message}`);
  }
}

function tooLarge(): ApiError {
  return new ApiError('TOO_LARGE', BODY_TOO_LARGE);
}
