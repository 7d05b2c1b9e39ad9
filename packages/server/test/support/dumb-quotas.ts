/** A simple model of quotas. The longest path with limits applies, and its stats are plain text. */

interface QuotaNode {
  data: Uint8Array | null;
}

/** A change in usage. */
export interface DumbUsage {
  readonly count: number;
  readonly bytes: number;
}

const QUOTAS = '/zookeeper/quota';
const limitsOf = (path: string): string => `${QUOTAS}${path}/zookeeper_limits`;
const statsOf = (path: string): string => `${QUOTAS}${path}/zookeeper_stats`;

/** Returns true if a hard limit refuses the change. */
export function isOverQuota(nodes: ReadonlyMap<string, QuotaNode>, path: string, change: DumbUsage): boolean {
  const quota = quotaOver(nodes, path);
  const [limits, stats] = [numbersIn(nodes.get(limitsOf(quota))), numbersIn(nodes.get(statsOf(quota)))];
  if (limits === undefined || stats === undefined) return false;
  const isOver = (limit = -1n, used = -1n, by: number): boolean => limit > -1n && by !== 0 && used + BigInt(by) > limit;
  return (
    isOver(limits.get('countHardLimit'), stats.get('count'), change.count) ||
    isOver(limits.get('byteHardLimit'), stats.get('bytes'), change.bytes)
  );
}

/** Adds a change at `path` to the stats of its quota. */
export function countInQuota(nodes: ReadonlyMap<string, QuotaNode>, path: string, change: DumbUsage): void {
  const stats = nodes.get(statsOf(quotaOver(nodes, path)));
  const numbers = numbersIn(stats);
  if (stats === undefined || numbers === undefined) return;
  const after = (name: string, by: number): bigint => (numbers.get(name) ?? -1n) + BigInt(by);
  stats.data = new TextEncoder().encode(`count=${after('count', change.count)},bytes=${after('bytes', change.bytes)}`);
}

/** Initializes a new stats znode with the current usage. Ignores other znodes. */
export function beginStats(nodes: ReadonlyMap<string, QuotaNode>, path: string): void {
  const quota = /^\/zookeeper\/quota(\/.+)\/zookeeper_stats$/.exec(path)?.[1];
  const stats = nodes.get(path);
  if (quota === undefined || stats === undefined) return;
  const counted = [...nodes].filter(([at]) => at === quota || at.startsWith(`${quota}/`));
  const bytes = counted.reduce((sum, [, { data }]) => sum + (data?.length ?? 0), 0);
  stats.data = new TextEncoder().encode(`count=${counted.length},bytes=${bytes}`);
}

/** Returns the nearest path at or above `path` that has limits, or the root if none has. */
function quotaOver(nodes: ReadonlyMap<string, QuotaNode>, path: string): string {
  for (let at = path; at !== ''; at = at.slice(0, at.lastIndexOf('/'))) if (nodes.has(limitsOf(at))) return at;
  return '/';
}

/**
 * Parses a quota znode. Returns undefined if it is missing or malformed. An empty value is
 * malformed after the last `=`, and means −1 elsewhere.
 */
function numbersIn(node: QuotaNode | undefined): ReadonlyMap<string, bigint> | undefined {
  if (node === undefined) return undefined;
  const numbers = new Map<string, bigint>();
  const text = String.fromCharCode(...(node.data ?? [])).replace(/[,;]+$/, '');
  for (const pair of text === '' ? [] : text.split(/[,;]+/)) {
    const [, name, number] = /^([^=]*)=([+-]?\d+|(?==+[^=]))(?![^=])/.exec(pair) ?? [];
    if (name === undefined || number === undefined) return undefined;
    const value = number === '' ? -1n : BigInt(number.replace('+', ''));
    if (BigInt.asIntN(64, value) !== value) return undefined;
    numbers.set(name, value);
  }
  return numbers;
}
