/**
 * A model of quotas that shares no code with the server. It covers only what the workload does:
 *
 * - Only children of the root have quotas.
 * - The limits and stats znodes are created together and never deleted.
 * - Limits are well-formed, and no client writes the stats.
 *
 * So the stats always equal a fresh count of the subtree.
 */
import { encodeUtf8 } from '@quorate/protocol/internal';

const QUOTAS = '/zookeeper/quota';
const STATS = '/zookeeper_stats';

export interface Usage {
  readonly count: number;
  readonly bytes: number;
}

/** Returns the top-level znode whose quota, if it has one, covers this path. */
export function quotaOver(path: string): string {
  const end = path.indexOf('/', 1);
  return end === -1 ? path : path.slice(0, end);
}

export function quotaPathOf(quota: string): string {
  return QUOTAS + quota;
}

export function limitsPathOf(quota: string): string {
  return `${QUOTAS}${quota}/zookeeper_limits`;
}

export function statsPathOf(quota: string): string {
  return QUOTAS + quota + STATS;
}

/** Returns the path whose usage a stats znode reports, or undefined for any other znode. */
export function quotaOfStats(path: string): string | undefined {
  return path.endsWith(STATS) && path.startsWith(QUOTAS) ? path.slice(QUOTAS.length, -STATS.length) : undefined;
}

export function statsOf({ count, bytes }: Usage): Uint8Array {
  return encodeUtf8(`count=${count},bytes=${bytes}`);
}

/** Returns true if a change of usage exceeds a hard limit. */
export function isRefused(limits: Uint8Array | null, used: Usage, change: Usage): boolean {
  return (
    isOver(numberIn(limits, 'countHardLimit'), used.count, change.count) ||
    isOver(numberIn(limits, 'byteHardLimit'), used.bytes, change.bytes)
  );
}

function isOver(limit: number, used: number, change: number): boolean {
  return limit >= 0 && change !== 0 && used + change > limit;
}

function numberIn(limits: Uint8Array | null, name: string): number {
  const text = String.fromCharCode(...(limits ?? []));
  return Number(new RegExp(`${name}=(-?\\d+)`).exec(text)?.[1] ?? -1);
}
