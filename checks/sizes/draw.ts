/** Names and data of every magnitude. */
import type { Random } from '@quorate/ports';
import { magnitude, pick } from '@quorate/testkit';

/** What names are filled with: letters of one, two and three bytes in UTF-8. No path may have one of four. */
const LETTERS = ['x', 'é', '漢'];

/** Returns a name of some `bytesMax` bytes at most, unlike all others by its number. */
export function drawName(random: Random, number: number, bytesMax: number): string {
  const letter = pick(random, LETTERS);
  return `${number}-${letter.repeat(magnitude(random, bytesMax) / Buffer.byteLength(letter))}`;
}

/** Returns data of any length, which begin with a number, or null. */
export function drawData(random: Random, number: number, bytesMax: number): Uint8Array | null {
  const length = magnitude(random, bytesMax);
  if (length === 0) return pick(random, [null, new Uint8Array(0)]);
  const data = new Uint8Array(length).fill(number & 0xff);
  data[0] = number >> 8;
  return data;
}
