/**
 * The unit in which a server measures disks: the *check*, which is one firing of the timer `disk`.
 * A process that is frozen makes no checks, so it does not blame its disk for that time. The timer
 * runs only while something is unfinished. A check waits for several turns of the event loop, so a
 * busy process is not taken for a slow disk either.
 */
import type { Limits } from '../limits.js';
import type { Timing } from '../timing.js';

/** The age at which a write has stalled: the stall limit. */
export const STALL_CHECKS = 15;

/** The age at which a write counts as hung. */
export const HANG_CHECKS = 100;

/** A sound disk may need a second now and then, however short the tick is. */
const STALL_MS_MIN = 1_500;

/** The clients of a stalled server must move before their leases end, which may last few ticks. */
const STALL_TICKS = 0.75;

/** Returns the time between two checks: 100 ms, unless a tick is longer than 2 s. */
export function checkMs({ tickTimeMs }: Pick<Timing, 'tickTimeMs'>, { stallMsMin = STALL_MS_MIN }: Partial<Limits> = {}): number {
  return Math.max(stallMsMin, STALL_TICKS * tickTimeMs) / STALL_CHECKS;
}
