/** Keeps the stats of the quotas of a tree up to date. It changes only the store. */
import {
  baseNameOf,
  formatQuota,
  joinPath,
  limitsPathOf,
  QUOTA_PATH,
  quotaOfStats,
  statsAfter,
  statsPathOf,
  type Usage,
  usageOf,
} from '@quorate/protocol/internal';
import { NO_NODE, type NodeHandle } from './znode-pages.js';
import type { ZnodeStore } from './znode-store.js';

const LIMITS_NAME = baseNameOf(limitsPathOf(''));

/** Counts the stats of a new znode, if it is one that holds stats. */
export function beginStats(store: ZnodeStore, path: string): void {
  const quota = quotaOfStats(path);
  if (quota === undefined) return;
  const node = store.find(path);
  if (node !== undefined) store.setData(node, formatQuota(usageBelow(store, quota)));
}

/** Counts all stats anew. */
export function recountStats(store: ZnodeStore): void {
  for (const paths: string[] = [QUOTA_PATH]; ;) {
    const path = paths.pop();
    if (path === undefined) return;
    beginStats(store, path);
    const node = store.find(path);
    if (node !== undefined) for (const name of store.childNames(node)) paths.push(joinPath(path, name));
  }
}

/** Returns the paths at and above a path that have limits, the shortest first. */
export function quotasOver(store: ZnodeStore, path: string): string[] {
  const quotas: string[] = [];
  let node = store.find(QUOTA_PATH);
  for (let start = 1; node !== undefined && start < path.length;) {
    const slash = path.indexOf('/', start);
    const end = slash === -1 ? path.length : slash;
    node = store.index.find(node, path, start, end);
    if (node !== undefined && store.findChild(node, LIMITS_NAME) !== undefined) quotas.push(path.slice(0, end));
    start = end + 1;
  }
  return quotas;
}

/** Adds a change at a path to the stats of its quota, if it has one. */
export function countUsage(store: ZnodeStore, path: string, change: Usage): void {
  const quota = quotasOver(store, path).at(-1);
  const stats = quota === undefined ? undefined : store.find(statsPathOf(quota));
  if (stats === undefined) return;
  const data = statsAfter(store.rows.data(stats), change);
  if (data !== undefined) store.setData(stats, data);
}

/**
 * Returns the number of znodes at and below a path and the length of their data; 0 if there is no
 * such znode.
 */
export function usageBelow(store: ZnodeStore, top: string): Usage {
  let count = 0;
  let bytes = 0;
  const first: NodeHandle = store.find(top) ?? NO_NODE;
  for (let node = first; node !== NO_NODE; node = store.nextBelow(first, node)) {
    const usage = usageOf(store.rows.dataLength(node));
    count += usage.count;
    bytes += usage.bytes;
  }
  return { count, bytes };
}
