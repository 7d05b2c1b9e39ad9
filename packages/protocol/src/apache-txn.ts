/**
 * Marks txns from an Apache leader by flipping one bit of their type.
 *
 * They have the same format as ours but different rules: Apache servers skip whatever a txn cannot
 * do. The mark makes every server decode and apply them by those rules, even after a restart or if
 * another Quorate server passed them on.
 *
 * Our strict rules would stop a server: an Apache leader predicts some digests wrongly, and may
 * write none. Asking who leads would not do, because a txn's author is unknown after a restart.
 *
 * A Quorate leader marks one kind of txn of its own: that in which a version skips −1.
 */
import { OpCode } from './opcode.js';

/** The offset of a txn's type, after the session, the xid, the zxid and the time. */
const TYPE_OFFSET = 28;
/** A bound on the absolute value of ZooKeeper's txn types. */
const TYPE_LIMIT = 0x1_0000;
const MARK_BIT = 0x4000_0000;

/** Returns a copy of a txn with the mark; bytes that are too short for a txn stay as they are. */
export function markApacheTxn(bytes: Uint8Array): Uint8Array {
  if (bytes.length < TYPE_OFFSET + 4) return bytes;
  const marked = new Uint8Array(bytes);
  marked[TYPE_OFFSET] = (marked[TYPE_OFFSET] as number) ^ (MARK_BIT >>> 24);
  return marked;
}

/** Returns whether a txn has the mark. */
export function isApacheTxn(bytes: Uint8Array): boolean {
  if (bytes.length < TYPE_OFFSET + 4) return false;
  return isMarkedType(new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getInt32(TYPE_OFFSET));
}

/** Returns whether a txn changes the configuration, with or without the mark. */
export function isReconfigTxn(bytes: Uint8Array): boolean {
  // No other type of txn ends in this byte.
  return bytes[TYPE_OFFSET + 3] === OpCode.reconfig;
}

/** Returns whether the type of a txn has the mark. */
export function isMarkedType(type: number): boolean {
  const plain = type ^ MARK_BIT;
  return plain > -TYPE_LIMIT && plain < TYPE_LIMIT;
}

/** Returns the type of a txn without the mark. */
export function withoutMark(type: number): number {
  return isMarkedType(type) ? type ^ MARK_BIT : type;
}
