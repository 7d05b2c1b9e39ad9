/** The summary of a limiter for the dashboard. */
import { listOf, NAME_LENGTH_MAX, SCAN_MAX, type Summary } from '../summaries/summary.js';
import { take } from '../take.js';
import type { Bounds } from './limit.js';
import { windowOf } from './machine/histories.js';
import { ALL_KEYS, type AnyState, isVersion1, type LimiterState, type Scope } from './machine/state.js';
import { countStarts, lastReading } from './rate-window.js';
import type { LimiterState as StateV1 } from './v1/limiter-machine.js';

interface Use {
  readonly calls: number;
  readonly keyCount: number;
  /** At most `SCAN_MAX` keys. */
  readonly keys: { readonly key: Scope | null; readonly running: number; readonly waiting: number; readonly spent: number }[];
  /** True if keys are missing that may have calls. */
  readonly isLowerBound: boolean;
}

/** @param limit that of this instance's last call. The state has none. */
export function summarizeLimiter(name: string, limit: Bounds | undefined, state: AnyState): Summary {
  const { keys, ...use } = isVersion1(state) ? useOfVersion1(state) : useOf(state, limit);
  const sum = (field: 'running' | 'waiting'): number => keys.reduce((total, key) => total + key[field], 0);
  keys.sort((a, b) => b.waiting - a.waiting || b.running - a.running || b.spent - a.spent);
  return {
    fields: {
      name: name.slice(0, NAME_LENGTH_MAX),
      limit,
      ...use,
      running: sum('running'),
      waiting: sum('waiting'),
      keys: listOf(keys, ({ key, ...counts }) => ({ key: typeof key === 'string' ? key.slice(0, NAME_LENGTH_MAX) : undefined, ...counts })),
      users: listOf(state.members, ([member, { host, pid }]) => ({ member, host, pid })),
    },
  };
}

function useOf(state: LimiterState, limit: Bounds | undefined): Use {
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
