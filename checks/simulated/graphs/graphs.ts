/** The ways in which the links between voters can be bad while a majority is fully connected. */
import type { Random } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import type { LastingFault } from '../../../packages/testkit/src/faults/inject-fault.ts';
import type { LinkDefect } from '../../../packages/testkit/src/world/link.ts';
import { between, chance, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import { bothWays, oneWay } from '../../../packages/testkit/src/world/sim-network.ts';

export type Pair = readonly [Sid, Sid];

export interface Graph {
  readonly voters: number;
  readonly badLinks: readonly Pair[];
}

/** Returns every graph in which all links within some majority of the voters are sound. */
export function graphsOf(voters: number): Graph[] {
  const sids = sidsOf(voters);
  const pairs = sids.flatMap((a) => sids.slice(a).map((b): Pair => [a, b]));
  return subsetsOf(pairs)
    .map((badLinks) => ({ voters, badLinks }))
    .filter((graph) => soundMajoritiesOf(graph).length > 0);
}

/** Returns the majorities of the voters that have no bad link among them. */
export function soundMajoritiesOf({ voters, badLinks }: Graph): Sid[][] {
  return subsetsOf(sidsOf(voters)).filter(
    (some) => some.length > voters / 2 && !badLinks.some(([a, b]) => some.includes(a) && some.includes(b)),
  );
}

function sidsOf(voters: number): Sid[] {
  return Array.from({ length: voters }, (_, i) => i + 1);
}

function subsetsOf<T>(all: readonly T[]): T[][] {
  return Array.from({ length: 2 ** all.length }, (_, members) => all.filter((_one, i) => (members & (1 << i)) !== 0));
}

const PLAIN_KINDS = ['cut', 'one-way', 'narrow', 'distant', 'drops-large', 'drops-dials'] as const;

/** The kinds of bad links. With `mixed`, each link of a graph has a kind of its own. */
export const KINDS = [...PLAIN_KINDS, 'mixed'] as const;
export type Kind = (typeof KINDS)[number];

/** The number of txns that make a message large. */
export const LARGE_TXNS = 12;
/** A size above that of a heartbeat, and below that of a large message. */
const SMALL_BYTES = 200;

/** Draws the fault of one bad link. */
export function drawFault(random: Random, kind: Kind, [a, b]: Pair, tickTimeMs: number): LastingFault {
  const impair = (defect: LinkDefect): LastingFault => ({ type: 'impairLinks', routes: bothWays([a], [b]), defect });
  switch (kind === 'mixed' ? pick(random, PLAIN_KINDS) : kind) {
    case 'cut':
      return { type: 'cutLinks', routes: bothWays([a], [b]) };
    case 'one-way':
      return { type: 'cutLinks', routes: chance(random, 500) ? oneWay([a], [b]) : oneWay([b], [a]) };
    case 'narrow':
      return impair({ bytesPerMs: between(random, SMALL_BYTES / 4, 2 * SMALL_BYTES) / tickTimeMs });
    case 'distant':
      return impair({ delayMs: between(random, tickTimeMs / 10, 2 * tickTimeMs) });
    case 'drops-large':
      return impair({ messageBytesMax: SMALL_BYTES });
    case 'drops-dials':
      return impair({ dropsDials: true });
  }
}
