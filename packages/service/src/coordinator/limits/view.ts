/**
 * Reads a limiter, whichever version is in force. Outside the machines, only this file recognises
 * version 1, and reads its state.
 */
import type { MemoryView } from '../memory/room.js';
import { SCAN_MAX } from '../summaries/summary.js';
import { take } from '../take.js';
import type { Bounds } from './limit.js';
import { windowOf } from './machine/histories.js';
import { ALL_KEYS, type LimiterState, type Scope } from './machine/state.js';
import { countStarts, lastReading } from './rate-window.js';
import type { LimiterState as StateV1 } from './v1/limiter-machine.js';

/** A key of version 1 with one start and its timer. That state does not count its starts. */
const V1_KEY_BYTES = 1_160;
const V1_REQUEST_BYTES = 440;

/** The part of the footprint of a key that is only V8's objects. */
const KEY_OVERHEAD_BYTES = 175;
const V1_KEY_OVERHEAD_BYTES = 900;

/** The state of either version. An instance sees version 1 until all have version 2. */
export type AnyState = LimiterState | StateV1;

interface Use {
  readonly calls: number;
  readonly keyCount: number;
  /** At most `SCAN_MAX` keys. */
  readonly keys: { readonly key: Scope | null; readonly running: number; readonly waiting: number; readonly spent: number }[];
  /** True if keys are missing that may have calls. */
  readonly isLowerBound: boolean;
}

export function isVersion2(state: AnyState): state is LimiterState {
  return 'lastSequence' in state;
}

/** Returns true if a call would add a key. Version 1 does that even if the memory is full. */
export function addsKey({ buckets }: StateV1, key: string | null): boolean {
  return key !== null && !buckets.has(key);
}

export const limiterMemory: MemoryView<AnyState> = {
  footprintOf,
  loadOf: footprintOf,
  overheadOf: (state) => (isVersion2(state) ? state.histories.size * KEY_OVERHEAD_BYTES : state.buckets.size * V1_KEY_OVERHEAD_BYTES),
  storedRoomOf: (state) => (isVersion2(state) ? state.room : undefined),
};

function footprintOf(state: AnyState): number {
  return isVersion2(state) ? state.bytes : state.buckets.size * V1_KEY_BYTES + state.requests.size * V1_REQUEST_BYTES;
}

export function useOf(state: AnyState, limit: Bounds | undefined): Use {
  if (!isVersion2(state)) return useOfVersion1(state);
  const { lines, histories, clock, lastSequence } = state;
  const scanned = new Set([...take(lines.keys(), SCAN_MAX), ...take(histories.keys(), SCAN_MAX - lines.size)]);
  scanned.delete(ALL_KEYS);
  let keyCount = histories.size - Number(histories.has(ALL_KEYS));
  for (const key of lines.keys()) if (!histories.has(key)) keyCount++;
  const keys = Array.from(scanned, (key) => {
    const { waiting = 0, granted = 0, started = 0 } = lines.get(key) ?? {};
    return { key, running: granted + started, waiting, spent: countStarts(windowOf(state, key), limit?.perMs ?? 0, lastReading(clock)) };
  });
  return { calls: lastSequence, keyCount, keys, isLowerBound: lines.size > SCAN_MAX };
}

function useOfVersion1({ buckets, lastNumber }: StateV1): Use {
  const keys = take(buckets, SCAN_MAX).map(([key, { running, waiting, spent }]) => ({ key, running, waiting, spent }));
  return { calls: lastNumber, keyCount: buckets.size, keys, isLowerBound: buckets.size > SCAN_MAX };
}
