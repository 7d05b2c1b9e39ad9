/** Swarm testing: each seed enables its own subset of the kinds of faults. */
import type { Random } from '@quorate/ports';
import { chance } from '../../world/random-streams.js';

/** A kind of fault, with its relative frequency. */
export interface Weighted<Draw> {
  readonly draw: Draw;
  readonly weight: number;
}

/** Returns each kind with a probability of `permille` / 1000, or all if that leaves none. */
export function enableSome<Kind>(random: Random, kinds: readonly Kind[], permille: number): readonly Kind[] {
  const some = kinds.filter(() => chance(random, permille));
  return some.length > 0 ? some : kinds;
}

/** Returns a list from which `pick` draws each kind with its frequency. */
export function repeatedByWeight<Draw>(kinds: readonly Weighted<Draw>[]): readonly Draw[] {
  return kinds.flatMap(({ draw, weight }) => new Array<Draw>(weight).fill(draw));
}
