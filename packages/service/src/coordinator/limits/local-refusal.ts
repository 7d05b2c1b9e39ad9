/**
 * Refuses a call with `ifAvailable` without a write, if this instance's replica can tell.
 *
 * A start is never taken back, so even a replica that lags can tell that a rate is used up. That
 * does not hold for `atOnce`.
 */
import { fullRoom, isSpentUntil, type Refusal, retryAfterMs } from './machine/refusals.js';
import type { Demand, LimiterState } from './machine/state.js';
import { lastReading } from './rate-window.js';

/** The age up to which a sample is used. The leader's clock may jump, and this computer sleep. */
const SAMPLE_MS_MAX = 10_000;

/** The longest round trip of a sample. `retryAfterMs` may be too long by that much. */
const ROUND_TRIP_MS_MAX = 1_000;

/** The steady time that the machine had at some moment between two readings of the local clock. */
export interface TimeSample {
  readonly steadyMs: number;
  readonly sentMs: number;
  readonly answeredMs: number;
}

/** @param localMs the monotonic time of this instance. Its wall clock plays no part. */
export function localRefusal(state: LimiterState, demand: Demand, sample: TimeSample, localMs: number): Refusal | undefined {
  const { steadyMs, sentMs, answeredMs } = sample;
  const roundTripMs = answeredMs - sentMs;
  if (localMs - sentMs > SAMPLE_MS_MAX || roundTripMs > ROUND_TRIP_MS_MAX) return undefined;
  const earliestMs = Math.max(lastReading(state.clock), steadyMs + Math.floor(localMs - answeredMs));
  // The log's time and the line above each drop up to a millisecond.
  const latestMs = earliestMs + roundTripMs + 2;
  return isSpentUntil(state, demand, latestMs) ? retryAfterMs(state, demand, earliestMs) : fullRoom(state, demand);
}
