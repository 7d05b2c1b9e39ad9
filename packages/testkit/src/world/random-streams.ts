import { type Random, randomBelow, SeededRandom } from '@quorate/ports';

export { pick, shuffled } from '@quorate/ports/internal';

/** The names of the streams for faults. Another name would give every seed other faults. */
export const STREAMS = {
  serverFaults: 'weather',
  serverFaultKinds: 'weather: kinds',
  serverFaultRate: 'knobs: weather',
  clientFaults: 'client weather',
  programFaults: 'misfortune',
} as const;

/**
 * Derives independent random streams from one seed. An extra draw in the network does not change
 * the faults or the clients, so a seed keeps most of its meaning as the simulator evolves.
 */
export class RandomStreams {
  readonly #seed: number;

  constructor(seed: number) {
    this.#seed = seed >>> 0;
  }

  /** Returns a new stream for `concern`. The same name always gives the same numbers. */
  stream(concern: string): Random {
    let hash = this.#seed ^ 0x811c9dc5;
    for (let i = 0; i < concern.length; i++) hash = Math.imul(hash ^ concern.charCodeAt(i), 0x01000193);
    return new SeededRandom(hash);
  }
}

/** Returns an integer from `low` to `high`, inclusive. */
export function between(random: Random, low: number, high: number): number {
  return low + randomBelow(random, high - low + 1);
}

/**
 * Returns an integer from 0 to `max`. Its bit width is drawn first, so small and large magnitudes
 * are both common.
 */
export function magnitude(random: Random, max: number): number {
  const bits = randomBelow(random, Math.ceil(Math.log2(max + 1)) + 1);
  return Math.min(max, randomBelow(random, 2 ** bits));
}

/** Returns true with a probability of `permille` / 1000. */
export function chance(random: Random, permille: number): boolean {
  return permille > 0 && randomBelow(random, 1000) < permille;
}

/**
 * Returns a duration from `low` to `high` ms. It is a multiple of 1/64 ms, so sums are exact and
 * the same on every machine.
 */
export function millis(random: Random, low: number, high: number): number {
  return between(random, Math.round(low * 64), Math.round(high * 64)) / 64;
}
