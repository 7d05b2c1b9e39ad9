/**
 * Checks quotas on the leader before a change is proposed (`ZooKeeperServer.checkQuota`), and
 * records the new usage for the next check.
 *
 * ZooKeeper checks only the applied state, so a multi or a burst of requests can exceed a hard
 * limit there. It also reports soft limits only if hard limits are enforced.
 */
import type { Zxid } from '@quorate/protocol';
import {
  formatQuota,
  limitsPathOf,
  numberOf,
  parseQuota,
  QUOTA_PATH,
  quotaOfStats,
  statsAfter,
  statsPathOf,
  type Usage,
} from '@quorate/tree/internal';
import type { PendingChanges } from './pending-changes.js';

/** A change that brings a subtree above a limit. */
export interface QuotaExcess {
  /** The path that has the quota. */
  readonly quota: string;
  /** The znode that is created or updated. */
  readonly path: string;
  readonly what: 'count' | 'bytes';
  readonly limit: bigint;
  /** The usage of the subtree after the change. */
  readonly usage: bigint;
  /** True if the limit is a hard one. */
  readonly hard: boolean;
  /** True if the change is refused with QUOTA_EXCEEDED. */
  readonly refused: boolean;
}

export interface QuotaPolicy {
  /** True if hard limits are enforced (`zookeeper.enforceQuota`). */
  readonly enforce: boolean;
  readonly onExcess: (excess: QuotaExcess) => void;
}

/** The longest data of limits or stats. Four numbers of 64 bits with their names need half. */
const QUOTA_BYTES_MAX = 256;

/** Returns true for limits or stats that are too long to be parsed at each write below them. */
export function isOversizedQuota(path: string, data: Uint8Array | null): boolean {
  return (data?.length ?? 0) > QUOTA_BYTES_MAX && path.startsWith(`${QUOTA_PATH}/`) && /\/zookeeper_(?:limits|stats)$/.test(path);
}

/** Reports any exceeded limit, and returns true if the change must be refused. */
export function isRefused(changes: PendingChanges, path: string, change: Usage, policy: QuotaPolicy): boolean {
  if (!changes.hasQuotas) return false;
  const quota = changes.quotaOver(path);
  if (quota === undefined) return false;
  const limits = parseQuota(changes.data(limitsPathOf(quota)));
  const stats = parseQuota(changes.data(statsPathOf(quota)));
  if (limits === undefined || stats === undefined || !changes.exists(statsPathOf(quota))) return false;
  const check = (what: 'count' | 'bytes', difference: number, hardLimit: bigint, softLimit: bigint): boolean => {
    const hard = hardLimit > -1n;
    const limit = hard ? hardLimit : softLimit;
    const usage = numberOf(stats, what) + BigInt(difference);
    if (difference === 0 || limit <= -1n || usage <= limit) return false;
    const refused = hard && policy.enforce;
    policy.onExcess({ quota, path, what, limit, usage, hard, refused });
    return refused;
  };
  return (
    check('count', change.count, numberOf(limits, 'countHardLimit'), numberOf(limits, 'count')) ||
    check('bytes', change.bytes, numberOf(limits, 'byteHardLimit'), numberOf(limits, 'bytes'))
  );
}

/** Records the quota statistics for a new znode, in the order in which the tree updates them. */
export function recordStatsOfNew(changes: PendingChanges, path: string, usage: Usage, zxid: Zxid): void {
  if (!changes.hasQuotas) return;
  const quota = quotaOfStats(path);
  if (quota !== undefined) recordStats(changes, path, formatQuota(changes.usageBelow(quota)), zxid);
  recordUsage(changes, path, usage, zxid);
}

/** Records a change of usage in the statistics of the quota that covers the path. */
export function recordUsage(changes: PendingChanges, path: string, change: Usage, zxid: Zxid): void {
  if (!changes.hasQuotas) return;
  const quota = changes.quotaOver(path);
  if (quota === undefined) return;
  const stats = statsPathOf(quota);
  const data = changes.exists(stats) ? statsAfter(changes.data(stats), change) : undefined;
  if (data !== undefined) recordStats(changes, stats, data, zxid);
}

function recordStats(changes: PendingChanges, path: string, data: Uint8Array, zxid: Zxid): void {
  const stats = changes.find(path);
  if (stats === undefined) return;
  const draft = changes.draft(stats, zxid);
  changes.setData(draft, data);
  changes.record(draft);
}
