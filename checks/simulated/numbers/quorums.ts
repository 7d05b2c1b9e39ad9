/** Computes quorum sizes by formula, and by calling the shipped `hasQuorum` on every subset. */
import { type Config, hasQuorum } from '@quorate/zab';
import { majority } from './availability.ts';

export interface QuorumSizes {
  /** The size of the smallest quorum. */
  readonly smallest: number;
  /** The number of failures tolerated in the worst case. */
  readonly anyFailures: number;
  /** The number of failures tolerated in the best case. */
  readonly luckyFailures: number;
}

/** Computes the sizes for equal groups with equal weights. One group is a plain majority. */
export function sizesByFormula(groups: number, perGroup: number): QuorumSizes {
  const smallest = majority(groups) * majority(perGroup);
  // The fewest failures that leave no majority of groups with a majority of their servers.
  const blocking = (groups - majority(groups) + 1) * (perGroup - majority(perGroup) + 1);
  return { smallest, anyFailures: blocking - 1, luckyFailures: groups * perGroup - smallest };
}

/** Finds the sizes by trying every subset. */
export function sizesByCounting(config: Config): QuorumSizes {
  const { length } = config.voters;
  let smallest = length;
  let anyFailures = length;
  for (const set of everySet(length)) {
    const up = sizeOf(set);
    if (isQuorum(config, set)) smallest = Math.min(smallest, up);
    else anyFailures = Math.min(anyFailures, length - up - 1);
  }
  return { smallest, anyFailures, luckyFailures: length - smallest };
}

/** Returns true if any two quorums overlap, as Zab requires: no quorum's complement is a quorum. */
export function quorumsIntersect(config: Config): boolean {
  const all = 2 ** config.voters.length - 1;
  return everySet(config.voters.length).every((set) => !(isQuorum(config, set) && isQuorum(config, all ^ set)));
}

/** Returns the probability of a quorum if each server is up with the probability `up`. */
export function quorumLikelihood(config: Config, up: number): number {
  const { length } = config.voters;
  return everySet(length).reduce((sum, set) => {
    const size = sizeOf(set);
    return isQuorum(config, set) ? sum + up ** size * (1 - up) ** (length - size) : sum;
  }, 0);
}

/** Returns a configuration with equal groups. The sids count from 1 across all groups. */
export function equalGroups(groups: number, perGroup: number): Config {
  const voters = Array.from({ length: groups * perGroup }, (_, index) => index + 1);
  if (groups === 1) return { version: 0, voters };
  const group = (index: number) => ({ weights: new Map(voters.slice(index * perGroup, (index + 1) * perGroup).map((sid) => [sid, 1])) });
  return { version: 0, voters, groups: Array.from({ length: groups }, (_, index) => group(index)) };
}

/** Returns a configuration with one group and the given weights. */
export function weighted(...weights: readonly number[]): Config {
  const voters = weights.map((_, index) => index + 1);
  return { version: 0, voters, groups: [{ weights: new Map(weights.map((weight, index) => [index + 1, weight])) }] };
}

/** Returns all subsets as bit masks. The first server is the lowest bit. */
function everySet(length: number): readonly number[] {
  return Array.from({ length: 2 ** length }, (_, set) => set);
}

function isQuorum(config: Config, set: number): boolean {
  return hasQuorum(config, (sid) => ((set >> config.voters.indexOf(sid)) & 1) === 1);
}

function sizeOf(set: number): number {
  let size = 0;
  for (let rest = set; rest > 0; rest >>= 1) size += rest & 1;
  return size;
}
