/**
 * Decodes text files. A file is UTF-8, unless its byte-order mark says UTF-16, as that of
 * PowerShell's `>` does. Nothing is guessed.
 */
import { TextDecoder } from './platform/text-coders.js';

/** The cause and the cure of a line that cannot be decoded. It quotes nothing of a secret. */
export const UNDECODED_LINE = 'this line is not UTF-8: save the file as UTF-8';

/** U+FFFD stands for invalid bytes. Zeros are what UTF-16 without a mark decodes to. */
const UNDECODED = /[\0\ufffd]/;

/**
 * Decodes a file that may have comments in any encoding. Invalid bytes become U+FFFD, so check each
 * value by `isUndecoded`.
 */
export function lenientFileText(bytes: Uint8Array): string {
  return decode(bytes, false);
}

/** Returns true if a part of what `lenientFileText` has returned is not what its author wrote. */
export function isUndecoded(part: string): boolean {
  return UNDECODED.test(part);
}

/**
 * Decodes a file in which every character counts.
 *
 * @throws Error that names the file and the line.
 */
export function fileText(bytes: Uint8Array, name: string): string {
  try {
    return withoutZeros(decode(bytes, true), name);
  } catch {
    throw refusal(decode(bytes, false), name);
  }
}

/**
 * Decodes a file of PEM. Only its blocks count, and OpenSSL checks them.
 *
 * @throws Error if the file has zeros, because OpenSSL would find no authority in it, in silence.
 */
export function pemText(bytes: Uint8Array, name: string): string {
  return withoutZeros(decode(bytes, false), name);
}

function decode(bytes: Uint8Array, fatal: boolean): string {
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal }).decode(bytes);
}

function withoutZeros(text: string, name: string): string {
  if (text.includes('\0')) throw refusal(text, name);
  return text;
}

function refusal(text: string, name: string): Error {
  const line = text.slice(0, text.search(UNDECODED)).split(/\r\n?|\n/).length;
  return new Error(`${name}, line ${line}: ${UNDECODED_LINE}`);
}
