/** The heap of the server's thread. */
import type { ResourceLimits } from 'node:worker_threads';
import { hasSemiSpaceFlag, memoryLimits } from '@quorate/ports/internal';

/** A server's garbage dies within a few turns, so a larger young generation saves it no time. */
const YOUNG_MIB = 12;

/** The container up to which Node may choose a smaller one by itself. */
const SMALL_CONTAINER_BYTES = 2 ** 30;

export function threadLimits(containerBytes = memoryLimits().containerBytes): ResourceLimits {
  // V8 prefers the flag. The thread would take the difference for room in its old generation.
  return hasSemiSpaceFlag() || containerBytes <= SMALL_CONTAINER_BYTES ? {} : { maxYoungGenerationSizeMb: YOUNG_MIB };
}
