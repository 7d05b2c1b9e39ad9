/** Estimates the heap that V8 needs for a value on a 64-bit system, from the value's tokens. */
import { isMarker, Kind, type Token } from './tokens.js';

/** A character for which V8 stores a whole string with two bytes for each. */
const WIDE = /[\u0100-\uffff]/;

/** The estimate for the usual name of a property. Objects of one shape share their names. */
const NAME_BYTES = 27;
/** The number of properties above which an object is taken for a table. */
const FIELDS_MAX = 32;
const ENTRY_BYTES = 40;
/** The size of an empty `Map`, or of a typed array, whose bytes are not on the heap. */
const COLLECTION_BYTES = 184;

export function heapBytesOf(tokens: readonly Token[]): number {
  let bytes = 0;
  for (let at = 0; at < tokens.length; at++) bytes += bytesOfToken(tokens[at] as Token);
  return bytes;
}

function bytesOfToken(token: Token): number {
  if (typeof token === 'string') return 20 + token.length * (WIDE.test(token) ? 2 : 1);
  if (typeof token === 'number') return (token | 0) === token ? 0 : 16;
  if (typeof token !== 'object' || token === null) return 0;
  if (!isMarker(token)) return COLLECTION_BYTES;
  const size = token[1] as number;
  switch (token[0]) {
    case Kind.OBJECT:
    case Kind.DICTIONARY:
      return size > FIELDS_MAX ? size * ENTRY_BYTES : Math.max(56, 40 + 8 * size) - size * NAME_BYTES;
    case Kind.ARRAY:
      // An array gets room for 17 items with its first one.
      return size === 0 ? 32 : 48 + 8 * Math.max(17, size);
    case Kind.MAP:
    case Kind.SET:
      return Math.max(COLLECTION_BYTES, size * ENTRY_BYTES);
    default:
      return bytesOfToken(token[1] ?? null);
  }
}
