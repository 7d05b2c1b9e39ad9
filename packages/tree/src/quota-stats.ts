/** Keeps the stats of the quotas of a tree up to date. It changes only the store. */
import {
  formatQuota,
  joinPath,
  QUOTA_PATH,
  quotaOfStats,
  quotaOver,
  statsAfter,
  statsPathOf,
  type Usage,
  usageOf,
} from '@quorate/protocol/internal';
import type { ZnodeStore } from './znode-store.js';

/** Counts the stats of a new znode, if it is one that holds stats. */
export function beginStats(store: ZnodeStore, path: string): void {
  const quota = quotaOfStats(path);
  if (quota === undefined) return;
  const node = store.find(path);
  if (node !== undefined) store.setData(node, formatQuota(usageBelow(store, quota)));
}

/** Counts all stats anew. */
export function recountStats(store: ZnodeStore): void {
  for (const paths: string[] = [QUOTA_PATH]; ; ) {
    const path = paths.pop();
    if (path === undefined) return;
    beginStats(store, path);
    const node = store.find(path);
    if (node !== undefined) for (const name of store.childNames(node)) paths.push(joinPath(path, name));
  }
}

/** Adds a change at a path to the stats of its quota, if it has one. */
export function countUsage(store: ZnodeStore, path: string, change: Usage): void {
  const quota = quotaOver(path, (at) => store.find(at) !== undefined);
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
  for (const paths = [top]; ; ) {
    const path = paths.pop();
    if (path === undefined) return { count, bytes };
    const node = store.find(path);
    if (node === undefined) continue;
    const usage = usageOf(store.rows.dataLength(node));
    count += usage.count;
    bytes += usage.bytes;
    for (const name of store.childNames(node)) paths.push(joinPath(path, name));
  }
}
