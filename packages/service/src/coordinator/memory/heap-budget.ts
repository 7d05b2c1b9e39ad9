/** Bounds the things that an instance holds besides the states of its machines. */

import { type MemoryBudget, mibOf } from '@quorate/machine/internal';
import type { Backlog } from '@quorate/ports/internal';
import { RecipeError } from '@quorate/recipes';
import { MORE_MEMORY } from './room.js';

/**
 * The heap that one thing of each kind takes with its metrics, but without its user's data.
 *
 * A limiter may always have 40 calls, and a queue 20 calls of `run`.
 */
export const BYTES_OF = {
  job: 1_750,
  value: 17_500,
  /** A request for a lock, its znode if it has one, and a name that is in use: each takes this. */
  lockPart: 4_000,
  permitCall: 4_000,
  add: 2_500,
  /** A call of `run`, besides its `add`. */
  run: 4_000,
  /** The signal of a call of `run`. */
  signal: 3_500,
  /** Any other call that waits for the servers or for a queue. */
  call: 7_000,
  replica: 160_000,
} as const;

/** The share of the memory that each kind has, however large the states are. */
const OWN_SHARE = 1 / 8;

/**
 * Checks that there is memory for more things of a kind.
 *
 * @param bytes the memory that they take so far.
 * @param backlog delays the refusal of a call that nothing else paces.
 * @throws RecipeError FULL
 */
export function checkHeapBudget({ bytesMax, use }: MemoryBudget, bytes: number, things: string, backlog?: Backlog): void {
  if (bytes < Math.max(bytesMax - use.footprints.bytes, OWN_SHARE * bytesMax)) return;
  const fact = `the ${things} have filled the ${mibOf(bytes)} MiB of memory that this process has for them`;
  const error = new RecipeError('FULL', `${fact}: have fewer at a time, or ${MORE_MEMORY}`);
  // Until its stack is read, an error keeps the data of the refused call alive.
  Object.assign(error, { stack: error.stack });
  throw backlog?.refusal(error) ?? error;
}
