/** A stream of random numbers, as a port. */
export interface Random {
  /** Returns the next 32 random bits, as an unsigned integer. */
  uint32(): number;
}

/**
 * Returns a whole number from 0 to `bound` − 1, all with the same probability. `bound` is from 1 to
 * 2^32.
 */
export function randomBelow(random: Random, bound: number): number {
  // A draw at or above the greatest multiple of `bound` is repeated, because it would favour the
  // small results.
  const limit = 0x1_0000_0000 - (0x1_0000_0000 % bound);
  let draw = random.uint32();
  while (draw >= limit) draw = random.uint32();
  return draw % bound;
}

/** Returns true in one of `times` calls on average. */
export function oneIn(random: Random, times: number): boolean {
  return randomBelow(random, times) === 0;
}

/** Returns one of the items, all with the same probability. */
export function pick<T>(random: Random, items: readonly T[]): T {
  return items[randomBelow(random, items.length)] as T;
}

/** Returns the items in random order. */
export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const result = [...items];
  for (let i = result.length - 1; i > 0; i--) {
    const j = randomBelow(random, i + 1);
    [result[i], result[j]] = [result[j] as T, result[i] as T];
  }
  return result;
}
