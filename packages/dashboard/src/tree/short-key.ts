import { createHash } from 'node:crypto';

const DIGEST_LENGTH = 44;

/** Returns a short key that only equal texts share, so that a map need not keep long ones. */
export function shortKey(text: string): string {
  return text.length < DIGEST_LENGTH ? text : createHash('sha256').update(text).digest('base64');
}
