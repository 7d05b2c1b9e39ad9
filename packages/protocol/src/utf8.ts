/**
 * UTF-8 as ZooKeeper's protocol needs it.
 *
 * Decoding is strict, and keeps a byte-order mark, because every server must encode a string back
 * to the same bytes. Encoding never fails: a lone surrogate becomes `?`, as in Java's
 * `String.getBytes`. Stored checksums depend on that.
 *
 * ZooKeeper's writer (`BinaryOutputArchive.stringToByteBuffer`) encodes each surrogate in three
 * bytes, which its own reader cannot decode. Such characters can occur in ACL ids but not in paths.
 * Quorate sends standard four-byte UTF-8, like non-Java clients. It accepts the three-byte form
 * only from Apache servers.
 */
import { TextDecoder, TextEncoder } from './platform/text-coders.js';
import { ProtocolError } from './protocol-error.js';

/** The most bytes that one UTF-16 code unit takes. */
export const UTF8_BYTES_PER_UNIT_MAX = 3;

/**
 * The longest ASCII text that a loop copies. Most paths and names are that short, and a call of the
 * platform takes two or three times as long for them.
 */
const SHORT_MAX = 24;

/** A pair of surrogates, or a lone one. */
const SURROGATES = /[\ud800-\udbff][\udc00-\udfff]|[\ud800-\udfff]/g;

const encoder = new TextEncoder();
const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const lenientDecoder = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Decodes `bytes` from `start` up to `end`.
 *
 * @throws ProtocolError BAD_UTF8
 */
export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  try {
    return shortAscii(bytes, start, end) ?? strictDecoder.decode(end - start === bytes.length ? bytes : bytes.subarray(start, end));
  } catch {
    throw new ProtocolError('BAD_UTF8', 'a string is not valid UTF-8');
  }
}

/** Does what `decodeUtf8` does, but also accepts surrogates in three bytes each. */
export function decodeApacheUtf8(bytes: Uint8Array, start: number, end: number): string {
  let text = '';
  let from = start;
  for (let at = start; at + 3 <= end; at++) {
    if (bytes[at] !== 0xed) continue;
    const second = bytes[at + 1] as number;
    const third = bytes[at + 2] as number;
    if ((second & 0xe0) !== 0xa0 || (third & 0xc0) !== 0x80) continue;
    text += decodeUtf8(bytes, from, at) + String.fromCharCode(0xd000 | ((second & 0x3f) << 6) | (third & 0x3f));
    from = at + 3;
  }
  return text + decodeUtf8(bytes, from, end);
}

/** Decodes any bytes. Those that are not valid UTF-8 become U+FFFD. */
export function decodeUtf8Leniently(bytes: Uint8Array): string {
  return shortAscii(bytes, 0, bytes.length) ?? lenientDecoder.decode(bytes);
}

/** Encodes a string. Under Jest, the encoder's own array would be no `instanceof Uint8Array`. */
export function encodeUtf8(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length * UTF8_BYTES_PER_UNIT_MAX);
  return bytes.slice(0, encodeUtf8Into(text, bytes, 0));
}

/**
 * Encodes a string at `position` and returns the end position. `bytes` must have room for
 * `UTF8_BYTES_PER_UNIT_MAX` bytes per code unit.
 */
export function encodeUtf8Into(text: string, bytes: Uint8Array, position: number): number {
  if (text.length <= SHORT_MAX) {
    let index = 0;
    for (; index < text.length && text.charCodeAt(index) < 0x80; index++) bytes[position + index] = text.charCodeAt(index);
    if (index === text.length) return position + index;
  }
  const wellFormed = isWellFormed(text) ? text : text.replace(SURROGATES, (found) => (found.length === 2 ? found : '?'));
  return position + encoder.encodeInto(wellFormed, bytes.subarray(position)).written;
}

/** Returns false if a text has a lone surrogate. On Bun 1.3, `\p{Surrogate}` misses some. */
export function isWellFormed(text: string): boolean {
  return (text as string & { isWellFormed(): boolean }).isWellFormed();
}

/** Returns undefined unless the bytes are few, and all are ASCII. */
function shortAscii(bytes: Uint8Array, start: number, end: number): string | undefined {
  if (end - start > SHORT_MAX) return undefined;
  const units = new Array<number>(end - start);
  for (let at = start; at < end; at++) {
    const byte = bytes[at] as number;
    if (byte >= 0x80) return undefined;
    units[at - start] = byte;
  }
  return String.fromCharCode.apply(null, units);
}
