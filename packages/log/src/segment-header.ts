/**
 * The beginning of a segment. It has a header with the segment's number and length, one sector for
 * each of its two notes, and then the records.
 */
import { counterOf, crc32, EPOCH_MAX, epochOf, makeZxid, type Zxid } from '@quorate/protocol/internal';
import type { NoteSlot } from './durable-note.js';
import type { SegmentPosition } from './record.js';

export interface SegmentHeader {
  readonly id: number;
  /** The last txn before those of this segment. */
  readonly base: Zxid;
  /**
   * The length of the file before anything was written to it, in bytes. The file never becomes
   * shorter.
   */
  readonly reserved: number;
}

export const SEGMENT_HEADER_BYTES = 32;

/** The size of the largest unit that a device loses as a whole, in bytes. */
const SECTOR_BYTES = 4096;

/** The offset of the first record, in bytes. */
export const SEGMENT_HEAD_BYTES = 3 * SECTOR_BYTES;

const MAGIC = 0x5153_4547;
const VERSION = 2;

export function encodeSegmentHeader({ id, base, reserved }: SegmentHeader): Uint8Array {
  const bytes = new Uint8Array(SEGMENT_HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, MAGIC);
  view.setUint32(4, VERSION);
  view.setUint32(8, id);
  view.setUint32(12, epochOf(base));
  view.setUint32(16, counterOf(base));
  view.setUint32(20, reserved);
  view.setUint32(28, crc32(bytes, 0, 28));
  return bytes;
}

/** Decodes a header. Returns undefined if it is missing or corrupt. */
export function decodeSegmentHeader(bytes: Uint8Array): SegmentHeader | undefined {
  if (bytes.length < SEGMENT_HEADER_BYTES) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  if (view.getUint32(0) !== MAGIC || view.getUint32(4) !== VERSION || view.getUint32(28) !== crc32(bytes, 0, 28)) return undefined;
  const epoch = view.getUint32(12);
  if (epoch > EPOCH_MAX) return undefined;
  return { id: view.getUint32(8), base: makeZxid(epoch, view.getUint32(16)), reserved: view.getUint32(20) };
}

/**
 * Returns the place of the first record. The chain of a segment begins with the number of its file.
 */
export function beginningOf(id: number): SegmentPosition {
  return { offset: SEGMENT_HEAD_BYTES, chain: id };
}

/** Returns the offset of a note, in bytes. */
export function noteOffset(slot: NoteSlot): number {
  return (1 + slot) * SECTOR_BYTES;
}
