/** Writes the last segment of the log, which grows. */
import type { Disk, DiskFile } from '@quorate/ports';
import { handOutTo, type Zxid } from '@quorate/protocol/internal';
import { cutRun, lastZxidOf, type Run } from '@quorate/zab/internal';
import { encodeNote, type NoteSlot } from './durable-note.js';
import { fileName } from './file-names.js';
import { BATCH_BYTES_MAX, RECORD_BYTES_MAX } from './limits.js';
import type { SegmentEnd } from './manifest.js';
import { recordBytes, type SegmentPosition, writeRecord } from './record.js';
import { Segment } from './segment.js';
import { encodeSegmentHeader, noteOffset, SEGMENT_HEAD_BYTES } from './segment-header.js';
import type { Read } from './segment-reader.js';
import type { SegmentFile } from './spare-segment.js';
import { type Steps, wait } from './steps.js';

/** Runs that are cut into records for a segment, so that a part of them can be read at a time. */
export interface Batch {
  readonly records: readonly Run[];
  readonly bytes: number;
}

/**
 * Cuts runs into the records of a batch.
 *
 * @param runs at least one run.
 */
export function batchOf(runs: readonly Run[]): Batch {
  const records: Run[] = [];
  for (const run of runs) cutRun(run, records, RECORD_BYTES_MAX, 4);
  return { records, bytes: records.reduce((bytes, { payloads }) => bytes + recordBytes(payloads), 0) };
}

export class SegmentWriter {
  readonly segment: Segment;
  readonly #file: DiskFile;
  readonly #reserved: number;
  /** The place up to which the segment is known to be flushed. */
  #flushed: SegmentEnd;
  /** The offset in the last note. */
  #notedTo: number;
  #nextNote: NoteSlot = 0;

  private constructor({ id, file, reserved }: SegmentFile, base: Zxid) {
    this.#file = file;
    this.#reserved = reserved;
    this.segment = new Segment(id, base);
    this.#flushed = this.segment.end;
    this.#notedTo = this.segment.end.offset;
  }

  /** Begins a segment in a file, and flushes it. The segment counts once a manifest names it. */
  static *begin(made: SegmentFile, base: Zxid): Steps<SegmentWriter> {
    const { id, file, reserved } = made;
    yield* wait<void>((done) => file.write(0, encodeSegmentHeader({ id, base, reserved }), done));
    yield* wait<void>((done) => file.flush(done));
    return new SegmentWriter(made, base);
  }

  /** Returns the length that a segment needs for a batch, in bytes. */
  static roomFor({ bytes }: Batch): number {
    return SEGMENT_HEAD_BYTES + bytes;
  }

  /** Returns true if a batch fits into the room that is reserved. */
  hasRoomFor({ bytes }: Batch): boolean {
    return this.segment.end.offset + bytes <= this.#reserved;
  }

  /** Writes a batch at the end of the segment, in one call. */
  *append({ records, bytes: length }: Batch): Steps<void> {
    const { segment } = this;
    const start = segment.end.offset;
    const bytes = new Uint8Array(length);
    let place: SegmentPosition = segment.end;
    let last = segment.end.zxid;
    for (const { zxid, payloads } of records) {
      segment.pass({ offset: place.offset, chain: place.chain, zxid: last });
      last = lastZxidOf({ zxid, payloads });
      place = writeRecord(bytes, start, segment.id, place, { zxid, payloads, durableTo: this.#flushed.offset });
    }
    yield* wait<void>((done) => this.#file.write(start, handOutTo(this.#file)(bytes), done));
    segment.end = { offset: place.offset, chain: place.chain, zxid: last };
  }

  /** Flushes what is written. No append may begin meanwhile. */
  *flush(): Steps<void> {
    yield* this.flushThrough(this.segment.end.zxid);
    this.#flushed = this.segment.end;
  }

  /**
   * Flushes the written txns up to a zxid. Appends may go on meanwhile, so their records do not
   * report this flush.
   */
  *flushThrough(zxid: Zxid): Steps<void> {
    if (this.#flushed.zxid < zxid) yield* wait<void>((done) => this.#file.flush(done));
  }

  /**
   * Writes a note of what is flushed, unless the last note says so already. The note itself is not
   * flushed. Until the next flush, a loss of power may remove it.
   */
  *note(): Steps<void> {
    const { id } = this.segment;
    const end = this.#flushed;
    if (this.#notedTo === end.offset) return;
    this.#notedTo = end.offset;
    const slot = this.#nextNote;
    this.#nextNote = slot === 0 ? 1 : 0;
    yield* wait<void>((done) => this.#file.write(noteOffset(slot), encodeNote(end, id, slot), done));
  }

  close(): void {
    this.#file.close();
  }
}

/**
 * Rewrites records in place and flushes them.
 *
 * A flush alone is not enough. If the kernel fails to write a page, it reports the error once and
 * marks the page clean. The page stays readable, and the next flush succeeds without writing it.
 *
 * @param reads one or more consecutive records.
 */
export function* rewrite(disk: Disk, id: number, reads: readonly Read[]): Steps<void> {
  const start = (reads[0] as Read).record.offset;
  const bytes = new Uint8Array((reads[reads.length - 1] as Read).record.end - start);
  for (const { record, payloads } of reads) {
    const { zxid, durableTo, offset, prev: chain } = record;
    writeRecord(bytes, start, id, { offset, chain }, { zxid, payloads, durableTo });
  }
  const file = yield* wait<DiskFile>((done) => disk.open(fileName('segment', id), done));
  yield* wait<void>((done) => file.write(start, handOutTo(file)(bytes), done));
  yield* wait<void>((done) => file.flush(done));
  file.close();
}

/** Cuts a batch into smaller ones, each of at most `BATCH_BYTES_MAX` bytes or of one record. */
export function* partsOf({ records }: Batch): Iterable<Batch> {
  let part: Run[] = [];
  let bytes = 0;
  for (const record of records) {
    const length = recordBytes(record.payloads);
    if (bytes + length > BATCH_BYTES_MAX && bytes > 0) {
      yield { records: part, bytes };
      part = [];
      bytes = 0;
    }
    part.push(record);
    bytes += length;
  }
  if (bytes > 0) yield { records: part, bytes };
}
