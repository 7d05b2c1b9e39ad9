/** Reads a segment record by record. It reads a larger part of the file at a time. */
import { type DiskFile, isDiskError } from '@quorate/ports/internal';
import { decodeNote, NOTE_BYTES, type NoteSlot } from './durable-note.js';
import { READ_BYTES } from './limits.js';
import type { SegmentEnd } from './manifest.js';
import {
  chainThrough,
  lastZxidIn,
  payloadsOf,
  RECORD_ALIGNMENT,
  RECORD_HEADER_BYTES,
  type Record,
  readHeader,
  type SegmentPosition,
} from './record.js';
import { decodeSegmentHeader, noteOffset, SEGMENT_HEADER_BYTES, type SegmentHeader } from './segment-header.js';
import { BYTES, type Steps, wait } from './steps.js';

export interface Read {
  readonly record: Record;
  readonly payloads: readonly Uint8Array[];
}

/**
 * The number of bytes that are searched for headers at a time: the size of the largest unit that a
 * device loses as a whole.
 */
const SCAN_BYTES = 4096;

const NOTHING = new Uint8Array(0);

/**
 * Returns the place after a record. If a truncation has cut the last txns of the record off, this
 * is the end of the segment.
 */
export function placeAfter({ record, payloads }: Read, end?: SegmentEnd): SegmentEnd {
  const last = lastZxidIn(record);
  if (end?.offset !== record.end || end.zxid >= last) return { offset: record.end, chain: record.chain, zxid: last };
  return { offset: record.end, chain: chainThrough(record, payloads, end.zxid), zxid: end.zxid };
}

export class SegmentReader {
  readonly #file: DiskFile;
  readonly #id: number;
  #buffer: Uint8Array = NOTHING;
  #bufferAt = 0;
  #failed = false;

  constructor(file: DiskFile, id: number) {
    this.#file = file;
    this.#id = id;
  }

  /** True if the device has failed to read something. A crash does not cause that. */
  get hasFailed(): boolean {
    return this.#failed;
  }

  /** Reads the header. Returns undefined if it is corrupt or does not match this segment. */
  *header(): Steps<SegmentHeader | undefined> {
    const header = decodeSegmentHeader(yield* this.#readBytes(0, SEGMENT_HEADER_BYTES));
    return header?.id === this.#id ? header : undefined;
  }

  /**
   * Returns the place up to which the segment was safe, according to the later of its notes;
   * undefined if it has none.
   */
  *note(): Steps<SegmentEnd | undefined> {
    const first = yield* this.#readNote(0);
    const second = yield* this.#readNote(1);
    return first === undefined || (second !== undefined && second.offset > first.offset) ? second : first;
  }

  *#readNote(slot: NoteSlot): Steps<SegmentEnd | undefined> {
    return decodeNote(yield* this.#readBytes(noteOffset(slot), NOTE_BYTES), this.#id, slot);
  }

  /** Reads a record. Returns undefined unless it is valid and continues the txns before it. */
  *next(place: SegmentPosition): Steps<Read | undefined> {
    const head = this.#bufferedBytes(place.offset, RECORD_HEADER_BYTES) ?? (yield* this.#readBytes(place.offset, RECORD_HEADER_BYTES));
    const record = readHeader(head, 0, this.#id, place.offset);
    if (record === undefined || record.prev !== place.chain) return undefined;
    const at = place.offset + RECORD_HEADER_BYTES;
    const body = this.#bufferedBytes(at, record.bodyBytes) ?? (yield* this.#readBytes(at, record.bodyBytes));
    const payloads = payloadsOf(record, body);
    return payloads === undefined ? undefined : { record, payloads };
  }

  /**
   * Returns true if the unreadable record at `offset` was once durable.
   *
   * A crash alone never makes this true. It tears only unflushed data, and no record can report a
   * flush that did not happen.
   */
  *wasDurable(offset: number): Steps<boolean> {
    for (let at = offset + RECORD_ALIGNMENT; ;) {
      const bytes = yield* this.#readBytes(at, READ_BYTES);
      if (this.#failed) return true;
      const last = bytes.length - RECORD_HEADER_BYTES;
      for (let i = 0; i <= last; i += RECORD_ALIGNMENT) {
        const record = readHeader(bytes, i, this.#id, at + i);
        if (record !== undefined && record.durableTo > offset) return true;
      }
      if (bytes.length < READ_BYTES) return false;
      at += READ_BYTES - RECORD_HEADER_BYTES;
    }
  }

  /** Returns every valid header between two offsets, even after corrupt data. */
  *headers(from: number, to: number): Steps<Record[]> {
    const headers: Record[] = [];
    for (let at = from; at < to; at += SCAN_BYTES) {
      let bytes = yield* this.#readBytes(at, SCAN_BYTES + RECORD_HEADER_BYTES - RECORD_ALIGNMENT);
      // The read error may lie in the read-ahead, beyond the requested bytes.
      if (bytes.length === 0) bytes = yield* this.#readBytes(at, SCAN_BYTES);
      const last = Math.min(SCAN_BYTES, to - at, bytes.length - RECORD_HEADER_BYTES + 1);
      for (let i = 0; i < last; i += RECORD_ALIGNMENT) {
        const record = readHeader(bytes, i, this.#id, at + i);
        if (record !== undefined) headers.push(record);
      }
    }
    return headers;
  }

  #bufferedBytes(offset: number, length: number): Uint8Array | undefined {
    const at = offset - this.#bufferAt;
    return at >= 0 && at + length <= this.#buffer.length ? this.#buffer.subarray(at, at + length) : undefined;
  }

  /** Reads bytes. Returns fewer if the file ends, and none if the device fails. */
  *#readBytes(offset: number, length: number): Steps<Uint8Array> {
    const held = this.#bufferedBytes(offset, length);
    if (held !== undefined) return held;
    // One bad sector makes a long read fail as a whole, so a shorter one is tried too.
    for (const wanted of length < READ_BYTES ? [READ_BYTES, length] : [length]) {
      try {
        this.#buffer = yield* wait(BYTES, (done) => this.#file.read(offset, wanted, done));
        this.#bufferAt = offset;
        return this.#buffer.subarray(0, length);
      } catch (error) {
        if (!(isDiskError(error) && error.code === 'IO')) throw error;
      }
    }
    this.#failed = true;
    return NOTHING;
  }
}
