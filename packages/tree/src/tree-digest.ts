/**
 * The digest of a tree, a number of 64 bits. Equal trees have equal digests. Trees that differ by
 * accident have different ones, except for one case in 2^32 (`DigestCalculator` version 2,
 * `AdHash`; ZOOKEEPER-3114).
 *
 * It is the sum of the digests of all znodes, so a change costs no more than the znodes that it
 * changes. The digest of a znode is the CRC-32 of its path, its data and its `StatPersisted`. ACLs
 * have no part in it. The znodes below `/zookeeper` have no part in it either, because servers may
 * differ there.
 */
import {
  CRC32_START,
  crc32OfBytes,
  crc32OfInt,
  crc32OfInts,
  crc32OfPayload,
  crc32OfText,
  type NativeCrc32,
  type TxnDigest,
} from '@quorate/protocol/internal';

/** The version of these digests. Other versions are computed in other ways. */
export const DIGEST_VERSION = 2;

/**
 * The Stat of a znode as a server keeps it (record `StatPersisted`). The digest of the znode
 * includes it.
 */
export interface PersistedStat {
  readonly czxid: number;
  readonly mzxid: number;
  readonly pzxid: number;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  /** The internal cversion, which counts only creations. */
  readonly cversion: number;
  readonly aversion: number;
  /**
   * The session that owns the znode, or a value which says that the znode is a container or has a
   * TTL.
   */
  readonly ephemeralOwner: bigint;
}

/** A Stat whose fields are to be filled in. */
export type StatSlot = { -readonly [Field in keyof PersistedStat]: PersistedStat[Field] };

/** Returns a blank Stat. */
export function statSlot(): StatSlot {
  return { czxid: 0, mzxid: 0, pzxid: 0, ctime: 0, mtime: 0, version: 0, cversion: 0, aversion: 0, ephemeralOwner: 0n };
}

/** Returns true if the znode at a path has a part in the digest. */
export function isDigested(path: string): boolean {
  return !path.startsWith('/zookeeper/');
}

/**
 * Returns the part of a znode's digest that comes from its path and data: an int32, a remainder of
 * the CRC-32.
 *
 * A caller that keeps it can compute the digest of the same data with another Stat without reading
 * the data again, for example when a large znode gets a child.
 */
export function contentRemainder(path: string, data: Uint8Array | null, native?: NativeCrc32): number {
  return dataRemainder(path === '/' ? ROOT_REMAINDER : crc32OfText(CRC32_START, path), data, native);
}

/** The remainder of the root's path. */
export const ROOT_REMAINDER = CRC32_START;

/**
 * Returns the remainder of a child's path, from that of its parent's path and its name in UTF-8.
 */
export function childRemainder(parent: number, name: Uint8Array): number {
  return crc32OfBytes(crc32OfText(parent, '/'), name);
}

/** Returns `contentRemainder`, from the remainder of the path. */
export function dataRemainder(path: number, data: Uint8Array | null, native?: NativeCrc32): number {
  return data === null ? path : crc32OfPayload(path, data, native);
}

/**
 * Returns the digest of a znode, 32 bits as an int32. All values that are passed here are int32s,
 * because the engine would allocate an object for each greater number.
 */
export function znodeDigest(content: number, stat: PersistedStat): number {
  let remainder = crc32OfInts(content, highOf(stat.czxid), stat.czxid | 0);
  remainder = crc32OfInts(remainder, highOf(stat.mzxid), stat.mzxid | 0);
  remainder = crc32OfInts(remainder, highOf(stat.pzxid), stat.pzxid | 0);
  remainder = crc32OfInts(remainder, highOf(stat.ctime), stat.ctime | 0);
  remainder = crc32OfInts(remainder, highOf(stat.mtime), stat.mtime | 0);
  remainder = crc32OfInts(remainder, stat.version, stat.cversion);
  remainder = crc32OfInt(remainder, stat.aversion);
  return ~crc32OfOwner(remainder, stat.ephemeralOwner);
}

function highOf(value: number): number {
  return Math.floor(value / 0x1_0000_0000) | 0;
}

/** Fast path: nearly every znode has no owner, and bigints are slow. */
function crc32OfOwner(remainder: number, owner: bigint): number {
  if (owner === 0n) return crc32OfInts(remainder, 0, 0);
  return crc32OfInts(remainder, Number(BigInt.asIntN(32, owner >> 32n)), Number(BigInt.asIntN(32, owner)));
}

/** A sum of digests, modulo 2^64. It is kept in two halves, which are exact without a bigint. */
export class TreeDigest implements TxnDigest {
  readonly version = DIGEST_VERSION;
  high = 0;
  low = 0;

  /** Returns the present digest as a value that does not change. */
  copy(): TxnDigest {
    return { version: this.version, high: this.high, low: this.low };
  }

  /** Adds the digest of a znode. */
  add(digest: number): void {
    this.low += digest >>> 0;
    if (this.low <= 0xffff_ffff) return;
    this.low -= 0x1_0000_0000;
    this.high = (this.high + 1) >>> 0;
  }

  /** Subtracts the digest of a znode. */
  subtract(digest: number): void {
    this.low -= digest >>> 0;
    if (this.low >= 0) return;
    this.low += 0x1_0000_0000;
    this.high = (this.high - 1) >>> 0;
  }

  set({ high, low }: Pick<TxnDigest, 'high' | 'low'>): void {
    this.high = high;
    this.low = low;
  }
}

/**
 * Returns false if both digests have the same version and differ. Digests of different versions
 * cannot be compared, so they count as agreeing.
 */
export function agree(one: TxnDigest, other: TxnDigest): boolean {
  return one.version !== other.version || (one.high === other.high && one.low === other.low);
}

/**
 * Returns a digest as ZooKeeper prints it: 64 bits in hexadecimal digits, without leading zeros.
 */
export function formatDigest({ high, low }: TxnDigest): string {
  return ((BigInt(high) << 32n) | BigInt(low)).toString(16);
}
