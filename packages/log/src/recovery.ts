/**
 * Crash recovery: reads a store without changing it, and checks that nothing is missing. It reads
 * the newer copy of the manifest, then the newest readable snapshot, and then the log after that
 * snapshot. A file that the manifest does not list is garbage.
 *
 * The hard part is to tell a *torn write* from *damage*, because both look like an unreadable
 * record. A torn write was never flushed, so no other server counts on it, and it is dropped.
 * Damage has destroyed txns that this server may have acknowledged. If it were taken for a torn
 * write, the server would vote with a short history, and committed txns could be lost. The opposite
 * mistake would cost a server its vote after an ordinary power loss.
 *
 * So an unreadable record is damage if the device reports an error, or if one of these proves that
 * the record was flushed:
 *
 * - The manifest has the end of its segment. Only the last segment can lack one, and is then
 *   *open*.
 * - A *note* in the head of the segment says that the file was flushed beyond the record.
 * - A later record says so in its field `durableTo`.
 *
 * A readable record without such a proof is *doubtful*: it may exist only in the page cache. The
 * caller must write it again before the server relies on it. If the power fails before any proof
 * is durable, damage to the last batch passes for a torn write.
 *
 * Invariants, which packages/log/test/invariants.test.ts checks after each step of a working store:
 *
 * - Recovery only reads. So it can be interrupted, and it destroys no evidence.
 * - A crash alone never results in damage.
 * - The image is a snapshot and the txns that follow it, without a gap.
 * - Every recovered record that is not in `doubtful` has been flushed.
 * - `garbage` has no file of the manifest, and `nextId` exceeds the number of every file. A
 *   record's checksum covers its file's number, so old records cannot pass for those of a new
 *   segment.
 *
 * packages/log/test/mending.test.ts covers damaged stores. This file has no tunable constant: each
 * decision rests on a proof in the store, and none on a threshold.
 */
import type { Disk, DiskFile } from '@quorate/ports';
import { formatZxid, type Zxid } from '@quorate/protocol';
import { follows, type Run, type Salvage, type StoredImage } from '@quorate/zab/internal';
import { fileName, MANIFEST_NAMES, parseFileName } from './file-names.js';
import { EMPTY_MANIFEST, type Manifest, type SegmentEnd, type SegmentEntry, type SnapshotEntry } from './manifest.js';
import type { ManifestStore } from './manifest-store.js';
import { RunGatherer } from './run-gatherer.js';
import { salvage } from './salvage.js';
import { Segment, segmentAfter } from './segment.js';
import { placeAfter, type Read, SegmentReader } from './segment-reader.js';
import { readSnapshot } from './snapshot-file.js';
import { FILE, isUnreadable, NAMES, SIZE, type Steps, wait } from './steps.js';

/** A part of a store that was once durable but is now unreadable. */
export interface Damage {
  readonly file: string;
  /** The offset in the file, in bytes. */
  readonly offset: number;
  readonly reason: string;
}

export interface Recovered {
  readonly image: StoredImage;
  /**
   * The first damage of the history; undefined if the history is whole. If there is damage, `image`
   * has the part before it.
   */
  readonly damage: Damage | undefined;
  /** The unreadable parts that are not needed, because other files hold the same data. */
  readonly spared: readonly Damage[];
  readonly manifest: Manifest;
  /** The segments that can be read and continued. */
  readonly segments: readonly Segment[];
  readonly snapshots: readonly SnapshotEntry[];
  /** The trailing records of the last segment that may never have been flushed. */
  readonly doubtful: readonly Read[];
  /** The names of the segments and snapshots that the manifest does not list. */
  readonly garbage: readonly string[];
  /** The number for the next new file. Segments and snapshots share one sequence, from 1. */
  readonly nextId: number;
}

/** Reads a store. Unreadable data is reported in the result; any other disk error is thrown. */
export function* recover(disk: Disk, store: ManifestStore): Steps<Recovered> {
  const names = yield* wait(NAMES, (done) => disk.list(done));
  const { newest, files } = yield* store.read();
  const numbered = names.flatMap((name) => parseFileName(name) ?? []);
  // A store that crashed during its first start may have one torn copy of the manifest, and no
  // other file. The second copy is created only after the first is flushed. So two unreadable
  // copies, or any other file, mean that a manifest has been lost.
  const isNew = newest === undefined && files < MANIFEST_NAMES.length && numbered.length === 0;
  const manifest = newest ?? { ...EMPTY_MANIFEST, historyLost: !isNew };
  store.assume(manifest);
  const history = yield* readHistory(disk, manifest);
  const ids = [...manifest.segments, ...manifest.snapshots].map(({ id }) => id);
  const { acceptedEpoch, currentEpoch, mark } = manifest;
  const { snapshot, runs, damage, salvaged } = history;
  return {
    ...history,
    image: {
      acceptedEpoch,
      currentEpoch,
      snapshot,
      runs,
      mark,
      ...(damage !== undefined && { damage: describeDamage(damage) }),
      ...(salvaged !== undefined && { salvage: salvaged }),
    },
    manifest,
    garbage: numbered.filter(({ id }) => !ids.includes(id)).map(({ kind, id }) => fileName(kind, id)),
    nextId: 1 + Math.max(0, ...ids, ...numbered.map(({ id }) => id)),
  };
}

/** Returns a text that describes damage, with its place. */
export function describeDamage({ file, offset, reason }: Damage): string {
  return `${file} at byte ${offset}: ${reason}`;
}

interface History extends Pick<Recovered, 'damage' | 'spared' | 'segments' | 'snapshots' | 'doubtful'> {
  readonly snapshot: StoredImage['snapshot'];
  readonly runs: readonly Run[];
  /** The txns that are still readable beyond the damage, and the gaps between them. */
  readonly salvaged?: Salvage | undefined;
}

const NO_HISTORY = { snapshot: undefined, runs: [], segments: [], snapshots: [], spared: [], doubtful: [] };

/**
 * Reads the newest readable snapshot and the log after it. An unreadable snapshot is no damage as
 * long as the log reaches back to an older snapshot, or to the first txn.
 */
function* readHistory(disk: Disk, manifest: Manifest): Steps<History> {
  if (manifest.historyLost)
    return { ...NO_HISTORY, damage: { file: MANIFEST_NAMES[0], offset: 0, reason: 'neither copy of the manifest can be read' } };
  const spared: Damage[] = [];
  let snapshot: StoredImage['snapshot'];
  let kept = manifest.snapshots.length;
  while (kept > 0 && snapshot === undefined) {
    const entry = manifest.snapshots[--kept] as SnapshotEntry;
    const pieces = yield* readSnapshot(disk, entry);
    if (pieces !== undefined) snapshot = { zxid: entry.zxid, pieces };
    else
      spared.push({ file: fileName('snapshot', entry.id), offset: 0, reason: `the snapshot of ${formatZxid(entry.zxid)} cannot be read` });
  }
  const from = snapshot?.zxid ?? (0 as Zxid);
  const snapshots = snapshot === undefined ? [] : manifest.snapshots.slice(0, kept + 1);
  const first = segmentAfter(manifest.segments, from);
  // There is a gap between the newest readable snapshot and the start of the log.
  if (first === -1 && (manifest.segments.length > 0 || spared.length > 0)) {
    const hole = { file: MANIFEST_NAMES[0], offset: 0, reason: `the log does not reach back to ${formatZxid(from)}` };
    return { ...NO_HISTORY, snapshot, snapshots, damage: spared[0] ?? hole };
  }
  const log = new LogScan(disk, from);
  const damage = yield* log.read(manifest.segments, first);
  const damaged = log.segments[log.segments.length - 1];
  const salvaged =
    damage === undefined || damaged === undefined
      ? undefined
      : yield* salvage(disk, manifest.segments.slice(log.segments.length - 1), { from: damaged.end, above: from });
  // If the log cannot be read up to its snapshot, a new log begins at the snapshot.
  const isBehind = log.lastZxid < from;
  const segments = isBehind ? [] : log.segments.filter(({ isEmpty }) => damage === undefined || !isEmpty);
  return { snapshot, runs: log.gathered.runs, snapshots, segments, spared, damage, salvaged, doubtful: isBehind ? [] : log.doubtful };
}

/** Reads the segments in their order, and gathers the txns after a snapshot. */
class LogScan {
  readonly #disk: Disk;
  readonly gathered: RunGatherer;
  readonly segments: Segment[] = [];
  /** The records that no later record or note confirms as flushed. */
  doubtful: Read[] = [];
  lastZxid = 0 as Zxid;

  constructor(disk: Disk, above: Zxid) {
    this.#disk = disk;
    this.gathered = new RunGatherer(above);
  }

  /**
   * Reads the segments up to the first damage, which it returns.
   *
   * @param first the index of the segment that has the txns after the snapshot. Earlier segments
   * are not read.
   */
  *read(entries: readonly SegmentEntry[], first: number): Steps<Damage | undefined> {
    for (const [i, entry] of entries.entries()) {
      const segment = new Segment(entry.id, entry.base, entry.end);
      this.segments.push(segment);
      this.lastZxid = segment.end.zxid;
      if (i < first) continue;
      const damage = yield* this.#readSegment(entry, segment);
      if (damage !== undefined) return damage;
    }
    return undefined;
  }

  *#readSegment(entry: SegmentEntry, segment: Segment): Steps<Damage | undefined> {
    const name = fileName('segment', entry.id);
    this.lastZxid = entry.base;
    segment.end = new Segment(entry.id, entry.base).end;
    const damaged = (reason: string): Damage => ({ file: name, offset: segment.end.offset, reason });
    let file: DiskFile | undefined;
    try {
      file = yield* wait(FILE, (done) => this.#disk.open(name, done));
      const reader = new SegmentReader(file, entry.id);
      const header = yield* reader.header();
      if (header === undefined || header.base !== entry.base) return damaged('the segment does not begin as it was written');
      const size = yield* wait(SIZE, (done) => (file as DiskFile).size(done));
      // A segment gets its full length before the manifest lists it. A shorter file has been cut
      // off, and the proofs that its lost records were flushed may be gone with them.
      if (entry.end === undefined && size < header.reserved) return damaged(`the file has ${size} bytes, and had ${header.reserved}`);
      return yield* this.#readRecords(reader, entry, segment, damaged);
    } catch (error) {
      if (isUnreadable(error)) return damaged(error.message);
      throw error;
    } finally {
      file?.close();
    }
  }

  /**
   * Reads a closed segment up to the end that the manifest gives, and an open one up to its first
   * unreadable record. A `chain` is the running checksum of the segment's txns. Comparing it with
   * that of the note or the manifest shows that these are the very txns that were flushed.
   */
  *#readRecords(
    reader: SegmentReader,
    entry: SegmentEntry,
    segment: Segment,
    damaged: (reason: string) => Damage,
  ): Steps<Damage | undefined> {
    const { end } = entry;
    const note = end === undefined ? yield* reader.note() : undefined;
    let place = segment.end;
    while (end === undefined || place.offset < end.offset) {
      const read = yield* reader.next(place);
      if (read === undefined || !follows(this.lastZxid, read.record.zxid)) {
        const wasSafe = end !== undefined || (note !== undefined && note.offset > place.offset) || (yield* reader.wasDurable(place.offset));
        if (wasSafe) return damaged('a record that was safe cannot be read');
        return undefined;
      }
      if (note?.offset === place.offset && note.chain !== place.chain) return damaged('the records are not the ones that were flushed');
      segment.pass({ ...place, zxid: this.lastZxid });
      place = placeAfter(read, end);
      this.lastZxid = place.zxid;
      this.gathered.add(read, place.zxid);
      segment.end = place;
      if (end === undefined) this.#noteDoubtful(read, note);
    }
    return place.offset === end.offset && place.chain === end.chain
      ? undefined
      : damaged('the segment does not end as it did when it was closed');
  }

  /**
   * Adds a record to the doubtful ones, unless the note covers it. If the record reports a flush
   * beyond the first doubtful record, none of the earlier ones is doubtful any more:
   * `SegmentWriter` reports only flushes that covered everything written so far.
   */
  #noteDoubtful(read: Read, note: SegmentEnd | undefined): void {
    const [first] = this.doubtful;
    if (first !== undefined && first.record.offset < read.record.durableTo) this.doubtful = [];
    if (note === undefined || note.offset < read.record.end) this.doubtful.push(read);
  }
}
