/**
 * A log record: consecutive txns of one epoch that were written together. A record is valid only at
 * the position where it was written.
 *
 * Its checksums prove two different things:
 *
 * - The header's checksum covers the file number and the offset. So a valid header proves by itself
 *   that this store wrote it here.
 * - `prev` and `chain` are the running checksum (`extendChain`) of the segment's txns before and
 *   after this record. They tie it to all earlier records. If those are lost, `prev` can verify
 *   their replacements.
 *
 * `durableTo` tells a torn write from corruption. It is the offset up to which the file had been
 * flushed when this record was written. So unreadable data below it was once durable.
 */
import {
  CRC32_START,
  counterOf,
  crc32Of,
  crc32OfBytes,
  crc32OfInt,
  EPOCH_MAX,
  epochOf,
  makeZxid,
  type NativeCrc32,
  type Zxid,
} from '@quorate/protocol/internal';
import { extendChain } from '@quorate/zab/internal';
import { setWord } from './checked-words.js';

export interface Record {
  readonly offset: number;
  /** The offset of the next record. */
  readonly end: number;
  /** The zxid of the first txn. */
  readonly zxid: Zxid;
  /** The number of txns, at least one. */
  readonly count: number;
  readonly bodyBytes: number;
  readonly durableTo: number;
  /** The chain of the segment's txns before this record. */
  readonly prev: number;
  /** The chain of the segment's txns with those of this record. */
  readonly chain: number;
}

/** A place in a segment, and the chain of the txns before it. */
export interface SegmentPosition {
  readonly offset: number;
  readonly chain: number;
}

/** The alignment of records, in bytes. */
export const RECORD_ALIGNMENT = 8;
export const RECORD_HEADER_BYTES = 40;

/**
 * The greatest number of txns in a record. Each txn takes at least the four bytes of its length.
 */
const COUNT_MAX = 0x0fff_ffff;
const MAGIC = 0x5152_4543;
/** The length of that part of the header which its checksum covers, in bytes. */
const COVERED_BYTES = RECORD_HEADER_BYTES - 4;

/** Returns the length of a record with these txns and its padding, in bytes. */
export function recordBytes(payloads: readonly Uint8Array[], from = 0, to = payloads.length): number {
  let bytes = RECORD_HEADER_BYTES;
  for (let i = from; i < to; i++) bytes += 4 + (payloads[i] as Uint8Array).length;
  return aligned(bytes);
}

export interface RecordContent {
  readonly zxid: Zxid;
  readonly payloads: readonly Uint8Array[];
  readonly durableTo: number;
}

/**
 * Encodes a record for position `start` of segment `file`. It overwrites every byte, also those of
 * the padding. Returns the position after the record.
 */
export function writeRecord(
  bytes: Uint8Array,
  start: number,
  file: number,
  place: SegmentPosition,
  { zxid, payloads, durableTo }: RecordContent,
  native?: NativeCrc32,
): SegmentPosition {
  const at = place.offset - start;
  const body = at + RECORD_HEADER_BYTES;
  let end = body + 4 * payloads.length;
  let chain = place.chain;
  for (let i = 0; i < payloads.length; i++) {
    const payload = payloads[i] as Uint8Array;
    setWord(bytes, body + 4 * i, payload.length);
    bytes.set(payload, end);
    end += payload.length;
    chain = extendChain(chain, (zxid + i) as Zxid, payload, native);
  }
  for (let padding = end; padding < aligned(end); padding++) bytes[padding] = 0;
  setWord(bytes, at, MAGIC);
  setWord(bytes, at + 4, end - body);
  setWord(bytes, at + 8, epochOf(zxid));
  setWord(bytes, at + 12, counterOf(zxid));
  setWord(bytes, at + 16, payloads.length);
  setWord(bytes, at + 20, durableTo);
  setWord(bytes, at + 24, place.chain);
  setWord(bytes, at + 28, chain);
  setWord(bytes, at + 32, file);
  setWord(bytes, at + 36, headerChecksum(bytes, at, file, place.offset));
  return { offset: start + aligned(end), chain };
}

/**
 * Decodes the record header at `offset` of segment `file`. Returns undefined if it is missing,
 * corrupt or written for another segment.
 */
export function readHeader(bytes: Uint8Array, at: number, file: number, offset: number): Record | undefined {
  // This is called for every place after a torn record, and most places have zeros. Making a view
  // of each would cost more than everything else.
  if (at + RECORD_HEADER_BYTES > bytes.length || bytes[at] !== MAGIC >>> 24) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + at, RECORD_HEADER_BYTES);
  if (view.getUint32(0) !== MAGIC || view.getUint32(32) !== file) return undefined;
  if (view.getUint32(36) !== headerChecksum(bytes, at, file, offset)) return undefined;
  const bodyBytes = view.getUint32(4);
  const count = view.getUint32(16);
  const epoch = view.getUint32(8);
  if (epoch > EPOCH_MAX || count === 0 || count > COUNT_MAX || count * 4 > bodyBytes) return undefined;
  return {
    offset,
    end: offset + aligned(RECORD_HEADER_BYTES + bodyBytes),
    zxid: makeZxid(epoch, view.getUint32(12)),
    count,
    bodyBytes,
    durableTo: view.getUint32(20),
    prev: view.getUint32(24),
    chain: view.getUint32(28),
  };
}

/** Returns a record's txns without copying them, or undefined if the body is corrupt. */
export function payloadsOf(record: Record, body: Uint8Array): Uint8Array[] | undefined {
  if (body.length !== record.bodyBytes) return undefined;
  const view = new DataView(body.buffer, body.byteOffset);
  const payloads: Uint8Array[] = [];
  let at = record.count * 4;
  for (let i = 0; i < record.count; i++) {
    const length = view.getUint32(i * 4);
    payloads.push(body.subarray(at, at + length));
    at += length;
  }
  return at === body.length && chainThrough(record, payloads, lastZxidIn(record)) === record.chain ? payloads : undefined;
}

/** Returns the chain of the segment's txns up to `zxid`, which must be in this record. */
export function chainThrough({ prev, zxid: first }: Record, payloads: readonly Uint8Array[], zxid: Zxid): number {
  let chain = prev;
  for (let i = 0; i <= zxid - first; i++) chain = extendChain(chain, (first + i) as Zxid, payloads[i] as Uint8Array);
  return chain;
}

/** Returns the zxid of the last txn of a record. */
export function lastZxidIn(record: Record): Zxid {
  return (record.zxid + record.count - 1) as Zxid;
}

function headerChecksum(bytes: Uint8Array, at: number, file: number, offset: number): number {
  const place = crc32OfInt(crc32OfInt(CRC32_START, file), offset);
  return crc32Of(crc32OfBytes(place, bytes, at, at + COVERED_BYTES));
}

function aligned(bytes: number): number {
  return Math.ceil(bytes / RECORD_ALIGNMENT) * RECORD_ALIGNMENT;
}
