/** The form of headers and notes: unsigned 32-bit words, and then their checksum. */
import { crc32 } from '@quorate/protocol/internal';

export function encodeWords(words: readonly number[]): Uint8Array {
  const end = 4 * words.length;
  const bytes = new Uint8Array(end + 4);
  const view = new DataView(bytes.buffer);
  for (const [i, word] of words.entries()) view.setUint32(4 * i, word);
  view.setUint32(end, crc32(bytes, 0, end));
  return bytes;
}

/** Returns the words in `length` bytes. Returns none if they are cut short or corrupt. */
export function decodeWords(bytes: Uint8Array, length: number): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const end = length - 4;
  if (bytes.length < length || view.getUint32(end) !== crc32(bytes, 0, end)) return [];
  return Array.from({ length: end / 4 }, (_, i) => view.getUint32(4 * i));
}
