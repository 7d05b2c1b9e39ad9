/**
 * The ways in which a byte transport can break its contract. `framed` must detect all of them, and
 * must never deliver a message that they have corrupted. A channel loses, repeats, reorders,
 * corrupts or misdelivers bytes, falls silent, or delivers after a close.
 */
import { type Random, randomBelow } from '@quorate/ports';
import { chance, pick } from './random-streams.js';

/** The current fault rate. All transports share one object, so they can be healed together. */
export interface ByteFaultRate {
  /** The share of chunks that get a fault, per thousand. */
  permille: number;
}

const FAULTS = ['lost', 'doubled', 'swapped', 'flipped', 'cross-wired', 'split wrongly', 'silenced'] as const;

/** A fault of one chunk, or `late`: a channel delivers bytes after it has closed. */
export type ByteFault = (typeof FAULTS)[number] | 'late';

/** Returns the fault for the next chunk, or undefined for none. */
export function drawFault(random: Random, { permille }: ByteFaultRate): (typeof FAULTS)[number] | undefined {
  return chance(random, permille) ? pick(random, FAULTS) : undefined;
}

/** Returns a copy of the bytes with one bit flipped. */
export function flipped(random: Random, bytes: Uint8Array): Uint8Array {
  const copy = bytes.slice();
  const bit = randomBelow(random, bytes.length * 8);
  copy[bit >> 3] = (copy[bit >> 3] as number) ^ (1 << (bit & 7));
  return copy;
}

/** Splits the bytes in two, dropping or duplicating the byte at the split. */
export function splitWrongly(random: Random, bytes: Uint8Array): readonly Uint8Array[] {
  const at = randomBelow(random, bytes.length);
  return chance(random, 500) ? [bytes.subarray(0, at), bytes.subarray(at + 1)] : [bytes.subarray(0, at + 1), bytes.subarray(at)];
}
