/** The summary of a limiter for the dashboard. */
import { listOf, NAME_LENGTH_MAX, SCAN_MAX, type Summary } from '../summaries/summary.js';
import { take } from '../take.js';
import type { Bounds } from './limit.js';
import type { LimiterState } from './limiter-machine.js';

/** @param limit that of this instance's last call. The state has none. */
export function summarizeLimiter(name: string, limit: Bounds | undefined, { buckets, members, lastNumber }: LimiterState): Summary {
  const scanned = take(buckets, SCAN_MAX);
  const sum = (field: 'running' | 'waiting'): number => scanned.reduce((total, [, bucket]) => total + bucket[field], 0);
  scanned.sort(([, a], [, b]) => b.waiting - a.waiting || b.running - a.running || b.spent - a.spent);
  return {
    fields: {
      name: name.slice(0, NAME_LENGTH_MAX),
      limit,
      calls: lastNumber,
      running: sum('running'),
      waiting: sum('waiting'),
      isLowerBound: buckets.size > SCAN_MAX,
      keys: listOf(scanned, ([key, { running, waiting, spent }]) => ({ key: key?.slice(0, NAME_LENGTH_MAX), running, waiting, spent })),
      keyCount: buckets.size,
      users: listOf(members, ([member, { host, pid }]) => ({ member, host, pid })),
    },
  };
}
