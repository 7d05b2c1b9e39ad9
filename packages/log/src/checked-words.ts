/** The form of headers and notes: unsigned 32-bit words, and then their checksum. */
import { crc32 } from '@quorate/protocol/internal';

export function encodeWords(words: readonly number[]): Uint8Array {
  const end = 4 * words.length;
  const bytes = new Uint8Array(end + 4);
  for (let i = 0; i < words.length; i++) setWord(bytes, 4 * i, words[i] as number);
  setWord(bytes, end, crc32(bytes, 0, end));
  return bytes;
}

/** Writes a big-endian word. For a few words, making a `DataView` would cost far more. */
export function setWord(bytes: Uint8Array, at: number, word: number): void {
  bytes[at] = word >>> 24;
  bytes[at + 1] = word >>> 16;
  bytes[at + 2] = word >>> 8;
  bytes[at + 3] = word;
}

/** Returns the words in `length` bytes. Returns none if they are cut short or corrupt. */
export function decodeWords(bytes: Uint8Array, length: number): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const end = length - 4;
  if (bytes.length < length || view.getUint32(end) !== crc32(bytes, 0, end)) return [];
  return Array.from({ length: end / 4 }, (_, i) => view.getUint32(4 * i));
}
