/** The data of a znode as text and as hex. */
import { asJson, compact } from './json-text.js';

export function fromBase64(base64: string): Uint8Array {
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** Returns undefined unless the bytes are UTF-8 without control characters. */
export function asText(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return /[^\P{Cc}\t\n\r]/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

const ROW_BYTES = 16;

/** Returns rows of hexadecimal bytes. With `isAnnotated`, each has its offset and its ASCII. */
export function asHex(bytes: Uint8Array, isAnnotated: boolean): string {
  const rows: string[] = [];
  for (let at = 0; at < bytes.length; at += ROW_BYTES) {
    const row = [...bytes.subarray(at, at + ROW_BYTES)];
    const hex = row.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const ascii = row.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
    rows.push(isAnnotated ? `${at.toString(16).padStart(5, '0')}  ${hex.padEnd(3 * ROW_BYTES)} ${ascii}` : hex);
  }
  return rows.join('\n');
}

/**
 * The length of the longest JSON that is indented for an edit. A field of many lines is slow. JSON
 * of one line is saved as one line again, without blanks.
 */
export const INDENTED_LENGTH_MAX = 200_000;

/** The data of a znode in a text field. */
export interface Editable {
  readonly text: string;
  readonly isHex: boolean;
  /** @throws Error if the text is no valid hex. */
  toBytes(text: string): Uint8Array;
}

/**
 * A text field turns every line end into LF. So CRLF is put back, and mixed ends need hex. JSON of
 * one line is indented for the edit, and becomes one line again.
 */
export function editable(bytes: Uint8Array): Editable {
  const text = asText(bytes);
  const end = text?.includes('\r\n') ? '\r\n' : '\n';
  const shown = text?.replace(/\r\n?/g, '\n');
  if (shown === undefined || shown.replaceAll('\n', end) !== text) return { text: asHex(bytes, false), isHex: true, toBytes: fromHex };
  const encode = (edited: string): Uint8Array => new TextEncoder().encode(edited.replaceAll('\n', end));
  const line = shown.trim();
  const indented = line.includes('\n') || line.length > INDENTED_LENGTH_MAX ? undefined : asJson(line);
  if (indented === undefined) return { text: shown, isHex: false, toBytes: encode };
  const inOneLine = (edited: string): string => shown.replace(line, () => (edited === indented ? line : compact(edited)));
  return { text: indented, isHex: false, toBytes: (edited) => encode(asJson(edited) === undefined ? edited : inOneLine(edited)) };
}

function fromHex(text: string): Uint8Array {
  const digits = text.replace(/\s/g, '');
  if (/[^\da-f]/i.test(digits) || digits.length % 2 === 1) throw new Error('each byte must be two hexadecimal digits, like 0a');
  return Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
}
