import { assert } from './assert.js';
import { ProtocolError } from './protocol-error.js';

declare const zxidBrand: unique symbol;

/**
 * The id of a txn: its leader's epoch and a counter. Zxids are totally ordered by `<`.
 *
 * ZooKeeper packs 32 bits of each into an i64 (`ZxidUtils`). Here a zxid is the number `epoch *
 * 2^32 + counter`, which is exact because an epoch has at most 21 bits. The special values −1 and
 * −2^63 also occur, in watch events and from servers without a history.
 */
export type Zxid = number & { readonly [zxidBrand]: true };

/** The greatest epoch: 2^21 − 1. */
export const EPOCH_MAX = 0x1f_ffff;

/** The greatest counter within an epoch: 2^32 − 1. */
export const COUNTER_MAX = 0xffff_ffff;

/** The zxid before every txn. */
export const NO_ZXID = 0 as Zxid;

const COUNTERS = 0x1_0000_0000;
const LEAST_I64 = -(2 ** 63);

/** Returns the zxid of `counter` within `epoch`. */
export function makeZxid(epoch: number, counter: number): Zxid {
  assert(Number.isInteger(epoch) && epoch >= 0 && epoch <= EPOCH_MAX, 'an epoch is a whole number from 0 to 2^21 - 1');
  assert(Number.isInteger(counter) && counter >= 0 && counter <= COUNTER_MAX, 'a counter is a whole number from 0 to 2^32 - 1');
  return (epoch * COUNTERS + counter) as Zxid;
}

/** Returns the epoch of a zxid; negative for the two negative ones, as in ZooKeeper. */
export function epochOf(zxid: Zxid): number {
  return Math.floor(zxid / COUNTERS);
}

/** Returns the counter of a zxid, 0 to 2^32 − 1. */
export function counterOf(zxid: Zxid): number {
  return zxid >>> 0;
}

/**
 * Builds a zxid from the halves of an i64. `high` may be signed or unsigned.
 *
 * @throws ProtocolError EPOCH_TOO_LARGE above `EPOCH_MAX`, except for the zxids −1 and −2^63.
 */
export function zxidFromHalves(high: number, low: number): Zxid {
  const unsignedHigh = high >>> 0;
  const unsignedLow = low >>> 0;
  if (unsignedHigh <= EPOCH_MAX) return (unsignedHigh * COUNTERS + unsignedLow) as Zxid;
  if (unsignedHigh === 0xffff_ffff && unsignedLow === 0xffff_ffff) return -1 as Zxid;
  if (unsignedHigh === 0x8000_0000 && unsignedLow === 0) return LEAST_I64 as Zxid;
  throw new ProtocolError('EPOCH_TOO_LARGE', 'the epoch of a zxid is above 2^21 - 1');
}

/**
 * Converts the low 64 bits of a bigint to a zxid.
 *
 * @throws ProtocolError EPOCH_TOO_LARGE above `EPOCH_MAX`, except for the zxids −1 and −2^63.
 */
export function zxidFromBigInt(value: bigint): Zxid {
  return zxidFromHalves(Number(BigInt.asIntN(32, value >> 32n)), Number(BigInt.asUintN(32, value)));
}

/**
 * Returns a zxid as ZooKeeper prints it: `0x100000002`; a negative one as its 64 bits,
 * `0xffffffffffffffff`.
 */
export function formatZxid(zxid: Zxid): string {
  return zxid >= 0 ? `0x${zxid.toString(16)}` : `0x${BigInt.asUintN(64, BigInt(zxid)).toString(16)}`;
}
