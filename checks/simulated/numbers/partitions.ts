/**
 * Computes and counts how evenly the hashing of `@quorate/recipes` divides keys among members, and
 * how many keys move when a member joins.
 */
import { divide, hashText, memberFor } from '@quorate/recipes';
import { type Estimate, estimate } from './estimate.ts';

export interface Division {
  readonly members: number;
  /** Keys, or partitions. */
  readonly keys: number;
}

/** The standard deviation of a member's key count, relative to its fair share. */
export const spread = {
  /** Each key goes to an independent random member. */
  rendezvous: ({ members, keys }: Division): number => Math.sqrt((members - 1) / keys),
  /** Each member has `points` points on a ring. Its share of the ring has a beta distribution. */
  ring: ({ members, keys }: Division, points: number): number => {
    const arcs = (members - 1) / (members * points + 1);
    return Math.sqrt(arcs + (members - 1) / keys - arcs / keys);
  },
};

/** Returns the least share of keys that must move when a member joins: the new member's share. */
export function leastMoved({ members }: Division): number {
  return 1 / (members + 1);
}

/**
 * Returns a bound on the extra share that `divide` moves: the partitions whose first choice is
 * full. A member's count has the standard deviation √(keys/members), and its expected excess over
 * the fair share is 1/√(2π) of that.
 */
export function mostDisplaced({ members, keys }: Division): number {
  return Math.sqrt(members / keys) / Math.sqrt(2 * Math.PI);
}

type Assign = (keys: readonly string[], members: readonly string[]) => ReadonlyMap<string, string | undefined>;

export const byRendezvous: Assign = (keys, members) => new Map(keys.map((key) => [key, memberFor(key, members)]));

export const byDivision: Assign = (keys, members) =>
  new Map([...divide(keys, members)].flatMap(([member, own]) => own.map((key): [string, string] => [key, member])));

/** Assigns keys with a consistent-hash ring, for comparison only. The library has no ring. */
export function byRing(points: number): Assign {
  return (keys, members) => {
    const ring = members
      .flatMap((member) => Array.from({ length: points }, (_, point) => ({ at: hashText(`${member}#${point}`), member })))
      .sort((a, b) => a.at - b.at);
    return new Map(keys.map((key) => [key, ring[successor(ring, hashText(key, 1))]?.member]));
  };
}

/** Measures the spread and the moved share, over `runs` sets of differently named members. */
export function countDivision(
  assign: Assign,
  { members, keys }: Division,
  runs: number,
): { readonly spread: Estimate; readonly moved: Estimate } {
  const keyNames = Array.from({ length: keys }, (_, key) => `key-${key}`);
  const squares: number[] = [];
  const moves: number[] = [];
  for (let run = 0; run < runs; run++) {
    const names = Array.from({ length: members + 1 }, (_, member) => `run-${run}-member-${member}`);
    const before = assign(keyNames, names.slice(1));
    const after = assign(keyNames, names);
    const counts = new Map(names.slice(1).map((name) => [name, 0]));
    for (const member of before.values()) counts.set(member as string, (counts.get(member as string) as number) + 1);
    const fair = keys / members;
    squares.push([...counts.values()].reduce((sum, count) => sum + (count / fair - 1) ** 2, 0) / members);
    moves.push(keyNames.filter((key) => before.get(key) !== after.get(key)).length / keys);
  }
  return { spread: rootOf(estimate(squares)), moved: estimate(moves) };
}

function rootOf({ mean, error }: Estimate): Estimate {
  return { mean: Math.sqrt(mean), error: error / (2 * Math.sqrt(mean)) };
}

/** Returns the index of the first point at or after `at`, wrapping around the ring. */
function successor(ring: readonly { readonly at: number }[], at: number): number {
  let low = 0;
  let high = ring.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ring[middle] as { at: number }).at < at) low = middle + 1;
    else high = middle;
  }
  return low === ring.length ? 0 : low;
}
