/** The memory of a limiter of any version. No command decides by this, so it may be tuned. */
import { type AnyState, isVersion1 } from './machine/state.js';

/** A key of version 1 with one start and its timer. That state does not count its starts. */
const V1_KEY_BYTES = 1_160;
const V1_REQUEST_BYTES = 440;

/** The part of the footprint of a key that is only V8's objects. */
const KEY_OVERHEAD_BYTES = 175;
const V1_KEY_OVERHEAD_BYTES = 900;

export function footprintOf(state: AnyState): number {
  return isVersion1(state) ? state.buckets.size * V1_KEY_BYTES + state.requests.size * V1_REQUEST_BYTES : state.bytes;
}

/** Returns the part of the footprint that is no data. */
export function overheadOf(state: AnyState): number {
  return isVersion1(state) ? state.buckets.size * V1_KEY_OVERHEAD_BYTES : state.histories.size * KEY_OVERHEAD_BYTES;
}
