/**
 * Makes full garbage collections rare in a process that only runs a server.
 *
 * A server keeps its data and messages in ArrayBuffers, so its heap is small. V8 gives a small heap
 * little room to grow, and counts new buffers against that room. A busy server would collect
 * several times a second.
 *
 * Under a full load of large values, the smaller growth saves about 35 MB, and costs up to a fifth
 * of the rate. Small writes keep their rate.
 */
import { setFlagsFromString } from 'node:v8';
import { memoryLimits } from '@quorate/ports/internal';

/** The greatest growth between two collections that V8 also chooses by itself. */
const GROWTH_PERCENT = 300;

/** In a smaller container, the garbage of that growth takes memory that the data needs. */
const LARGE_CONTAINER_BYTES_MIN = 512 * 2 ** 20;
const SMALL_GROWTH_PERCENT = 100;

/** Sets the growth, unless the user has set it or the engine is not V8. */
export function raiseHeapGrowth(): void {
  const isGiven = process.execArgv.some((flag) => /^--heap[-_]growing[-_]percent/.test(flag));
  if (isGiven || process.versions.bun !== undefined) return;
  const percent = memoryLimits().containerBytes < LARGE_CONTAINER_BYTES_MIN ? SMALL_GROWTH_PERCENT : GROWTH_PERCENT;
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}
