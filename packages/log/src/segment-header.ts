/**
 * The beginning of a segment. It has a header with the segment's number and length, one sector for
 * each of its two notes, and then the records.
 */
import { counterOf, EPOCH_MAX, epochOf, makeZxid, type Zxid } from '@quorate/protocol/internal';
import { decodeWords, encodeWords } from './checked-words.js';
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
  return encodeWords([MAGIC, VERSION, id, epochOf(base), counterOf(base), reserved, 0]);
}

/** Decodes a header. Returns undefined if it is missing or corrupt. */
export function decodeSegmentHeader(bytes: Uint8Array): SegmentHeader | undefined {
  const [magic, version, id = 0, epoch = 0, counter = 0, reserved = 0] = decodeWords(bytes, SEGMENT_HEADER_BYTES);
  if (magic !== MAGIC || version !== VERSION || epoch > EPOCH_MAX) return undefined;
  return { id, base: makeZxid(epoch, counter), reserved };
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
