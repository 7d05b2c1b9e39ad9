/**
 * A running checksum of a history, extended by each txn. It does not depend on how the history is
 * split into runs, records and segments. A store that knows the checksum on both sides of a gap can
 * verify the txns that another server sends to fill it.
 */
import {
  CRC32_START,
  counterOf,
  crc32Of,
  crc32OfInt,
  crc32OfInts,
  crc32OfPayload,
  epochOf,
  type NativeCrc32,
  type Zxid,
} from '@quorate/protocol/internal';

/** Returns the checksum `chain` extended by one txn. Checksums are unsigned 32-bit integers. */
export function extendChain(chain: number, zxid: Zxid, payload: Uint8Array, native?: NativeCrc32): number {
  const place = crc32OfInts(crc32OfInt(CRC32_START, chain), epochOf(zxid), counterOf(zxid));
  return crc32Of(crc32OfPayload(crc32OfInt(place, payload.length), payload, native));
}
