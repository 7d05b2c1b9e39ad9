/**
 * Reads what remains of a log after its damage, and describes each gap by the zxids and checksums
 * on both sides. Peers can then supply the missing txns, and the checksums verify them.
 *
 * A gap ends at the next valid header, which holds the checksum of the txns before it. If there is
 * no such header, the manifest gives the end of a closed segment, and a note gives the durable end
 * of the last segment.
 */
import type { Disk, DiskFile } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import type { Gap, Salvage } from '@quorate/zab';
import { fileName } from './file-names.js';
import type { SegmentEnd, SegmentEntry } from './manifest.js';
import type { Record } from './record.js';
import { RunGatherer } from './run-gatherer.js';
import { Segment } from './segment.js';
import { placeAfter, SegmentReader } from './segment-reader.js';
import { isUnreadable, SIZE, type Steps, wait, withFile } from './steps.js';

/**
 * Reads a damaged log from the damage on.
 *
 * @param entries the segments, from the damaged one on.
 * @param from the place in the first of them where the damage begins.
 * @param above the zxid of the snapshot below the log. The txns that it covers are not needed.
 * @returns undefined if the files contradict each other, or do not show how much there was.
 */
export function* salvage(
  disk: Disk,
  entries: readonly SegmentEntry[],
  { from, above }: { readonly from: SegmentEnd; readonly above: Zxid },
): Steps<Salvage | undefined> {
  const salvager = new Salvager(disk, above);
  for (const [i, entry] of entries.entries()) {
    const start = i === 0 ? from : new Segment(entry.id, entry.base).end;
    if (!(yield* salvager.read(entry, start))) return undefined;
  }
  const { gaps, gathered, endIsKnown } = salvager;
  return { gaps: gaps.filter(({ before }) => before > above + 1), runs: gathered.runs, endIsKnown };
}

class Salvager {
  readonly #disk: Disk;
  readonly gathered: RunGatherer;
  readonly gaps: Gap[] = [];
  /** True if the end of the segment that was read last is known. */
  endIsKnown = true;

  constructor(disk: Disk, above: Zxid) {
    this.#disk = disk;
    this.gathered = new RunGatherer(above);
  }

  /** Reads a segment. Returns false if its losses cannot be determined. */
  *read(entry: SegmentEntry, start: SegmentEnd): Steps<boolean> {
    try {
      return yield* withFile(this.#disk, fileName('segment', entry.id), (file) => this.#readFile(file, entry, start));
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      return entry.end !== undefined && this.#noteGap(start, entry.end) !== undefined;
    }
  }

  *#readFile(file: DiskFile, { id, end }: SegmentEntry, start: SegmentEnd): Steps<boolean> {
    const reader = new SegmentReader(file, id);
    const size = yield* wait(SIZE, (done) => file.size(done));
    return yield* end === undefined ? this.#readOpen(reader, start, size) : this.#readClosed(reader, start, end);
  }

  *#readClosed(reader: SegmentReader, start: SegmentEnd, end: SegmentEnd): Steps<boolean> {
    const headers = yield* reader.headers(start.offset, end.offset);
    let at: SegmentEnd | undefined = start;
    while (at !== undefined && at.offset < end.offset) {
      const next: SegmentEnd | undefined = yield* this.#readRecord(reader, at, end);
      at = next ?? this.#noteGap(at, (yield* this.#nextPlace(reader, headers, at.offset, end.offset)) ?? end);
    }
    return at?.offset === end.offset && at.chain === end.chain;
  }

  /** Reads the last segment, which was not closed. Its note says how much of it was durable. */
  *#readOpen(reader: SegmentReader, start: SegmentEnd, size: number): Steps<boolean> {
    const note = yield* reader.note();
    const headers = yield* reader.headers(start.offset, size);
    const safeTo = headers.reduce((most, { durableTo }) => Math.max(most, durableTo), note?.offset ?? 0);
    let at: SegmentEnd | undefined = start;
    this.endIsKnown = false;
    while (at !== undefined) {
      if (note?.offset === at.offset && note.chain !== at.chain) return false;
      const next: SegmentEnd | undefined = yield* this.#readRecord(reader, at);
      // A record that was never safe was torn by a crash. It ends the log.
      if (next === undefined && at.offset >= safeTo) break;
      // In an idle log, the note points to the end of a readable record. If that record is
      // unreadable, later records may have been lost with it.
      this.endIsKnown = next !== undefined && next.offset === note?.offset;
      at = next ?? this.#noteGap(at, (yield* this.#nextPlace(reader, headers, at.offset, safeTo)) ?? note);
    }
    const header = yield* reader.header();
    this.endIsKnown &&= header !== undefined && size >= header.reserved && !reader.hasFailed;
    return at !== undefined;
  }

  /**
   * Reads the record at a place. Returns the place after it, or undefined if no record can be read
   * there.
   */
  *#readRecord(reader: SegmentReader, at: SegmentEnd, end?: SegmentEnd): Steps<SegmentEnd | undefined> {
    const read = yield* reader.next(at);
    if (read === undefined || read.record.zxid <= at.zxid) return undefined;
    const place = placeAfter(read, end);
    this.gathered.add(read, place.zxid);
    return place;
  }

  /**
   * Returns the next position after an offset at which the log resumes: a readable record, or a
   * record that may never have been durable.
   */
  *#nextPlace(reader: SegmentReader, headers: readonly Record[], offset: number, safeTo: number): Steps<SegmentEnd | undefined> {
    for (const header of headers) {
      if (header.offset <= offset) continue;
      const place = { offset: header.offset, chain: header.prev, zxid: (header.zxid - 1) as Zxid };
      if (header.offset >= safeTo || (yield* reader.next(place)) !== undefined) return place;
    }
    return undefined;
  }

  /**
   * Notes a gap between two places, and returns the second one. Returns undefined if no txn can
   * have been between them.
   */
  #noteGap(from: SegmentEnd, to: SegmentEnd | undefined): SegmentEnd | undefined {
    if (to === undefined || to.zxid <= from.zxid) return undefined;
    this.gaps.push({ after: from.zxid, before: (to.zxid + 1) as Zxid, chain: from.chain, proof: to.chain });
    return to;
  }
}
