/**
 * Quotas: how many znodes and how many bytes of data a subtree may have, and how many it has
 * (ZooKeeper: `Quotas`, `StatsTrack`, `DataTree.updateQuotaStat`).
 *
 * The quota of `/a` is two znodes that a client creates, as zkCli's setquota does:
 * - `/zookeeper/quota/a/zookeeper_limits` has the limits. It makes the quota.
 * - `/zookeeper/quota/a/zookeeper_stats` gets the present numbers, with `/a` itself. The servers
 *   write them when this znode is created and with every later txn. That changes no version and no
 *   time, and fires no watch.
 *
 * A znode counts only in the quota with the longest path above it.
 *
 * ZooKeeper counts the stats anew when it loads a snapshot. Here they are ordinary data, so that
 * they are the same on all servers.
 */
import { encodeUtf8 } from './utf8.js';

/** The root of the quota subtree. */
export const QUOTA_PATH = '/zookeeper/quota';

const LIMITS = '/zookeeper_limits';
const STATS = '/zookeeper_stats';

/** The size of a subtree, or the change of its size. */
export interface Usage {
  /** The number of znodes. */
  readonly count: number;
  /** The length of all data, in bytes. */
  readonly bytes: number;
}

/** Returns the usage of one znode with data of this length. */
export function usageOf(dataLength: number): Usage {
  return { count: 1, bytes: dataLength };
}

/** Returns the opposite change. */
export function freed({ count, bytes }: Usage): Usage {
  return { count: -count, bytes: -bytes };
}

export function limitsPathOf(quota: string): string {
  return QUOTA_PATH + quota + LIMITS;
}

export function statsPathOf(quota: string): string {
  return QUOTA_PATH + quota + STATS;
}

/**
 * Returns the path of the quota whose stats are at a path; undefined for any other path. The root
 * has no quota.
 */
export function quotaOfStats(path: string): string | undefined {
  return quotaOf(path, STATS);
}

/** Returns the path whose limits a znode holds; undefined for any other znode. */
export function quotaOfLimits(path: string): string | undefined {
  return quotaOf(path, LIMITS);
}

function quotaOf(path: string, end: string): string | undefined {
  const isOfQuota = path.length > QUOTA_PATH.length + end.length && path.startsWith(`${QUOTA_PATH}/`) && path.endsWith(end);
  return isOfQuota ? path.slice(QUOTA_PATH.length, -end.length) : undefined;
}

/** Returns the path of the quota in which a path counts; undefined if there is none. */
export function quotaOver(path: string, exists: (path: string) => boolean): string | undefined {
  let found: string | undefined;
  for (let end = path.indexOf('/', 1); ; end = path.indexOf('/', end + 1)) {
    const above = end === -1 ? path : path.slice(0, end);
    if (!exists(QUOTA_PATH + above)) return found;
    if (exists(limitsPathOf(above))) found = above;
    if (end === -1) return found;
  }
}

/**
 * The numbers in limits or stats, by their names: `count`, `bytes`, `countHardLimit`,
 * `byteHardLimit`. A number that is −1 or absent means no limit.
 */
export type QuotaNumbers = ReadonlyMap<string, bigint>;

/**
 * Reads numbers that are written like `count=5,bytes=-1=;byteHardLimit=9`. Returns undefined for
 * other data, on which ZooKeeper fails.
 */
export function parseQuota(data: Uint8Array | null): QuotaNumbers | undefined {
  const numbers = new Map<string, bigint>();
  for (const pair of withoutEmptyEnd(asciiOf(data ?? new Uint8Array(0)).split(/[,;]+/))) {
    const [name, number] = withoutEmptyEnd(pair.split('='));
    if (name === undefined || number === undefined || !/^([+-]?\d+)?$/.test(number)) return undefined;
    const value = number === '' ? -1n : BigInt(number.replace('+', ''));
    if (BigInt.asIntN(64, value) !== value) return undefined;
    numbers.set(name, value);
  }
  return numbers;
}

/** Returns stats with these numbers. */
export function formatQuota({ count, bytes }: Usage): Uint8Array {
  return encodeUtf8(`count=${count},bytes=${bytes}`);
}

/**
 * Returns the stats after a change; undefined if the old stats cannot be read. These then stay as
 * they are.
 */
export function statsAfter(data: Uint8Array | null, { count, bytes }: Usage): Uint8Array | undefined {
  const numbers = parseQuota(data);
  if (numbers === undefined) return undefined;
  const after = new Map(numbers);
  after.set('count', BigInt.asIntN(64, numberOf(numbers, 'count') + BigInt(count)));
  after.set('bytes', BigInt.asIntN(64, numberOf(numbers, 'bytes') + BigInt(bytes)));
  return formatQuotaNumbers(after);
}

export function numberOf(numbers: QuotaNumbers, name: 'count' | 'bytes' | 'countHardLimit' | 'byteHardLimit'): bigint {
  return numbers.get(name) ?? -1n;
}

/**
 * Writes numbers: count and bytes first, and then the others by name. The odd `=` between them is
 * ZooKeeper's.
 */
export function formatQuotaNumbers(numbers: QuotaNumbers): Uint8Array {
  const others = [...numbers.keys()].filter((name) => name !== 'count' && name !== 'bytes').sort();
  const head = `count=${numberOf(numbers, 'count')},bytes=${numberOf(numbers, 'bytes')}`;
  return encodeUtf8(others.length === 0 ? head : [`${head}=`, ...others.map((name) => `${name}=${numbers.get(name)}`)].join(';'));
}

/** Decodes ASCII. Any other byte becomes a character that cannot be parsed as a digit. */
function asciiOf(data: Uint8Array): string {
  let text = '';
  for (const byte of data) text += byte < 0x80 ? String.fromCharCode(byte) : '\uFFFD';
  return text;
}

/** Removes empty parts from the end, as Java's `split` does. */
function withoutEmptyEnd(parts: string[]): string[] {
  while (parts.length > 0 && parts[parts.length - 1] === '') parts.pop();
  return parts;
}
