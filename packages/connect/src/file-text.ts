/**
 * Decodes text files as people save them. Windows editors add a byte-order mark, and PowerShell's
 * `>` writes UTF-16.
 */
import { isUtf8 } from 'node:buffer';

/** Decodes UTF-8 or UTF-16. Falls back to Latin-1, the encoding of Java properties. */
export function fileText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

function encodingOf(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  // Text never contains NUL, so a zero byte is half of a UTF-16 code unit.
  const zero = bytes.indexOf(0);
  if (zero !== -1) return zero % 2 === 0 ? 'utf-16be' : 'utf-16le';
  return isUtf8(bytes) ? 'utf-8' : 'latin1';
}
