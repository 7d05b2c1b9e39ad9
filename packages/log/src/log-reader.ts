/** Reads entries from the middle of the log, for a learner or a reader of changes. */
import { type Disk, DiskError, isDiskError } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import type { LogRange, Run } from '@quorate/zab/internal';
import { fileName } from './file-names.js';
import { lastZxidIn, type SegmentPosition } from './record.js';
import type { Damage } from './recovery.js';
import { type Segment, segmentAfter } from './segment.js';
import { placeAfter, SegmentReader } from './segment-reader.js';
import { type Steps, withFile } from './steps.js';

/** The reason why a read cannot go on. */
type Stop = 'ABSENT' | Damage;

/** The part of a range that was read so far. */
interface Progress {
  /** The last entry read; initially the entry just before the range. */
  at: Zxid;
  readonly runs: Run[];
  bytes: number;
}

/**
 * Returns the entries after `after`, the oldest first, or the damage that hides the first of them.
 * Returns undefined if the place is outside the log, or two neighbouring records jump over it.
 */
export function* readLog(disk: Disk, segments: readonly Segment[], range: LogRange): Steps<readonly Run[] | Damage | undefined> {
  const { after, through, bytesMax } = range;
  if (after === through) return [];
  const first = segmentAfter(segments, after);
  if (first === -1 || after > through) return undefined;
  const progress: Progress = { at: after, runs: [], bytes: 0 };
  for (const segment of segments.slice(first)) {
    // Skip a segment that ends at the last entry read. The wanted entries begin in the next.
    if (segment.end.zxid === progress.at) continue;
    const stop = yield* readSegment(disk, segment, range, progress);
    if (stop !== undefined && progress.runs.length === 0) return stop === 'ABSENT' ? undefined : stop;
    if (stop !== undefined || progress.at >= through || progress.bytes >= bytesMax) break;
  }
  return progress.runs.length > 0 ? progress.runs : undefined;
}

/** Reads the entries of one segment. */
function* readSegment(disk: Disk, segment: Segment, range: LogRange, progress: Progress): Steps<Stop | undefined> {
  const name = fileName('segment', segment.id);
  try {
    return yield* withFile(disk, name, (file) => readRecords(new SegmentReader(file, segment.id), segment, range, progress));
  } catch (error) {
    if (isDiskError(error) && error.code === 'NOT_FOUND') return { file: name, offset: 0, reason: 'the file is missing' };
    throw error;
  }
}

function* readRecords(
  reader: SegmentReader,
  segment: Segment,
  { through, bytesMax }: LogRange,
  progress: Progress,
): Steps<Stop | undefined> {
  const { end } = segment;
  const landmark = segment.landmarkBefore(progress.at);
  let place: SegmentPosition = landmark;
  let previous = landmark.zxid;
  while (place.offset < end.offset && progress.at < through && progress.bytes < bytesMax) {
    const read = yield* reader.next(place);
    if (read === undefined) return { file: fileName('segment', segment.id), offset: place.offset, reason: 'a record cannot be read' };
    const { record, payloads } = read;
    segment.pass({ ...place, zxid: previous });
    place = { offset: record.end, chain: record.chain };
    const last = Math.min(lastZxidIn(record), end.zxid, through) as Zxid;
    // Zxids jump between epochs. A jump is valid only from the entry just before this record.
    if (progress.at < record.zxid && progress.at !== previous) return 'ABSENT';
    if (last > progress.at) takeEntries({ zxid: record.zxid, payloads }, last, bytesMax, progress);
    previous = lastZxidIn(record);
  }
  return undefined;
}

/** Adds the unread entries up to `last`, within the size limit. */
function takeEntries(run: Run, last: Zxid, bytesMax: number, progress: Progress): void {
  const from = Math.max(0, progress.at + 1 - run.zxid);
  let to = from;
  while (to <= last - run.zxid) {
    const { length } = run.payloads[to] as Uint8Array;
    if (progress.bytes + length > bytesMax && (to > from || progress.runs.length > 0)) {
      progress.bytes = bytesMax;
      break;
    }
    progress.bytes += length;
    to++;
  }
  if (to === from) return;
  progress.runs.push({ zxid: (run.zxid + from) as Zxid, payloads: run.payloads.slice(from, to) });
  progress.at = (run.zxid + to - 1) as Zxid;
}

/**
 * Returns the same segment with an earlier end: after the entry `zxid`, which it must have.
 *
 * @throws DiskError if the segment cannot be read up to there.
 */
export function cutSegment(disk: Disk, segment: Segment, zxid: Zxid): Steps<Segment> {
  const name = fileName('segment', segment.id);
  return withFile(disk, name, function* (file) {
    const reader = new SegmentReader(file, segment.id);
    for (let place: SegmentPosition = segment.landmarkBefore((zxid - 1) as Zxid); ;) {
      const read = yield* reader.next(place);
      if (read === undefined) throw new DiskError('IO', `${name} at byte ${place.offset}: a record cannot be read`, { file: name });
      place = placeAfter(read);
      if (lastZxidIn(read.record) >= zxid) return segment.cut(placeAfter(read, { ...place, zxid }));
    }
  });
}
