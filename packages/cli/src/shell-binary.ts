/** The shell's forms of binary data. They use no `Buffer`, because the playground runs them too. */
import { UsageError } from './io.js';

const ROW_BYTES = 16;
const RULE = '+--------+-------------------------------------------------+----------------+';
const HEAD = [
  '         +-------------------------------------------------+',
  '         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |',
  RULE,
];

export function toBase64(data: Uint8Array): string {
  return btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(''));
}

/** @throws UsageError if the text is not base64. */
export function fromBase64(text: string): Uint8Array {
  try {
    return Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
  } catch {
    throw new UsageError('with -b the data must be base64, such as aGVsbG8= for hello');
  }
}

/** Returns the data as text if it is valid UTF-8, otherwise as base64. */
export function dataJson(data: Uint8Array): { readonly data: string } | { readonly base64: string } {
  try {
    return { data: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(data) };
  } catch {
    return { base64: toBase64(data) };
  }
}

/** Returns a table of offsets, bytes and printable characters, as zkCli.sh shows it. */
export function hexDump(data: Uint8Array): string {
  if (data.length === 0) return '';
  const rows: string[] = [];
  for (let at = 0; at < data.length; at += ROW_BYTES) {
    const bytes = [...data.subarray(at, at + ROW_BYTES)];
    const digits = bytes.map((byte) => hex(byte, 2)).join(' ');
    const chars = bytes.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
    rows.push(`|${hex(at, 8)}| ${digits.padEnd(3 * ROW_BYTES)}|${chars.padEnd(ROW_BYTES)}|`);
  }
  return [...HEAD, ...rows, RULE].join('\n');
}

function hex(number: number, digits: number): string {
  return number.toString(16).padStart(digits, '0');
}
