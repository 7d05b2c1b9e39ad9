/**
 * The starts that count for a rate, as part of a machine's state. A window stores when tasks have
 * started, and no limit, so any rate can judge it. Its times come from a `SteadyClock`.
 */
import { assert } from '@quorate/protocol/internal';

/** At most `count` starts within any `perMs`. A `count` of Infinity always has room. */
export interface Rate {
  readonly count: number;
  readonly perMs: number;
}

export interface RateWindow {
  /** The number of permits whose start is not reported yet. Their tasks may start at any moment. */
  reserved: number;
  /** The time of each start, the oldest first. */
  startsMs: number[];
}

/** The time of a machine without its steps back. */
export interface SteadyClock {
  /** The machine's time at the last reading. */
  lastMs: number;
  /** The sum of the steps back. */
  lostMs: number;
}

export function newSteadyClock(now = 0): SteadyClock {
  return { lastMs: now, lostMs: 0 };
}

/** Returns the steady time for the `now` of a command, and notes that reading. */
export function advance(clock: SteadyClock, now: number): number {
  clock.lostMs += Math.max(0, clock.lastMs - now);
  clock.lastMs = now;
  return lastReading(clock);
}

export function lastReading({ lastMs, lostMs }: SteadyClock): number {
  return lastMs + lostMs;
}

export function newWindow(): RateWindow {
  return { reserved: 0, startsMs: [] };
}

/**
 * Returns the time until the rate has room for a start; 0 if it has room now. The real time is
 * longer if a reserved permit is in the way, and starts later than now.
 *
 * @param ahead the number of others that start first, each as early as it can.
 */
export function timeUntilRoom({ reserved, startsMs }: RateWindow, { count, perMs }: Rate, nowMs: number, ahead = 0): number {
  if (count === Infinity) return 0;
  // A start needs the place of the one that was `count` starts before it.
  const index = startsMs.length + reserved + (ahead % count) - count;
  const firstMs = index < 0 ? 0 : Math.max(0, (startsMs[index] ?? nowMs) + perMs - nowMs);
  return firstMs + Math.floor(ahead / count) * perMs;
}

/** Counts a permit that is granted. `recordStarts` or `unreserve` has to follow. */
export function reserve(window: RateWindow): void {
  window.reserved++;
}

/** Gives back permits whose tasks have not started, and never will. */
export function unreserve(window: RateWindow, permits = 1): void {
  assert(window.reserved >= permits, 'a permit is reserved before it is used or given back');
  window.reserved -= permits;
}

/** Turns reserved permits into starts. Forgets old starts, but none that `kept` would count. */
export function recordStarts(window: RateWindow, permits: number, kept: Rate, nowMs: number): void {
  const { startsMs } = window;
  assert((startsMs.at(-1) ?? nowMs) <= nowMs, 'the time of a window does not go back');
  unreserve(window, permits);
  for (let added = 0; added < permits; added++) startsMs.push(nowMs);
  const stale = startsMs.length - Math.min(kept.count, countStarts(window, kept.perMs, nowMs));
  // At most as many are copied as are dropped, so a start takes constant time on average.
  if (2 * stale >= startsMs.length) window.startsMs = startsMs.slice(stale);
}

/** Returns the number of recorded starts within the last `perMs`. */
export function countStarts({ startsMs }: RateWindow, perMs: number, nowMs: number): number {
  let low = 0;
  let high = startsMs.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((startsMs[middle] as number) + perMs <= nowMs) low = middle + 1;
    else high = middle;
  }
  return startsMs.length - low;
}

/** A timer by which version 1 of a machine lets starts stop counting. It was set at their time. */
interface Refill {
  readonly dueMs?: number | undefined;
  readonly delayMs?: number | undefined;
  readonly starts: number;
}

/**
 * Returns the window for a state of version 1. Its clock is `newSteadyClock(now)`.
 *
 * @param spent the number of permits that count there, whether they have a timer yet or not.
 */
export function windowOfRefills(spent: number, refills: readonly Refill[], now: number): RateWindow {
  const startsMs = refills.flatMap(({ dueMs = now, delayMs = 0, starts }) => Array<number>(starts).fill(Math.min(now, dueMs - delayMs)));
  return { reserved: spent - startsMs.length, startsMs: startsMs.sort((one, other) => one - other) };
}
