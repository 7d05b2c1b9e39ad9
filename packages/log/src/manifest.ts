/**
 * A store's manifest: the epochs, the mark, and the list of live files.
 *
 * Writing a new manifest is the atomic commit point of any change that spans several files. A file
 * that a manifest lists is never renamed or truncated.
 */
import { crc32, isProtocolError, JuteReader, JuteWriter, type Zxid } from '@quorate/protocol/internal';
import type { Mark } from '@quorate/zab';
import { MANIFEST_BYTES_MAX } from './limits.js';

export interface Manifest {
  /**
   * The number of this version. It grows with every write, so the copy with the greater number is
   * the newer one.
   */
  readonly generation: number;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly mark: Mark | undefined;
  /** True if a manifest was lost. The earlier history is then unknown until it is replaced. */
  readonly historyLost: boolean;
  /** The snapshots, the oldest first. Their files were flushed and read back. */
  readonly snapshots: readonly SnapshotEntry[];
  /** The segments, the oldest first. Each begins where the one before it ends. */
  readonly segments: readonly SegmentEntry[];
}

export interface SnapshotEntry {
  readonly id: number;
  readonly zxid: Zxid;
}

export interface SegmentEntry {
  readonly id: number;
  /** The last txn before those of this segment. */
  readonly base: Zxid;
  /**
   * The end of the segment; undefined for the last one while it grows. The file itself then shows
   * where it ends.
   */
  readonly end: SegmentEnd | undefined;
}

/** The end of a segment. The file may have more bytes after it, which do not count. */
export interface SegmentEnd {
  readonly offset: number;
  /** The chain of the segment's txns up to `zxid`. */
  readonly chain: number;
  /** The last txn that counts. Later txns of the last record were cut off. */
  readonly zxid: Zxid;
}

export const EMPTY_MANIFEST: Manifest = {
  generation: 0,
  acceptedEpoch: 0,
  currentEpoch: 0,
  mark: undefined,
  historyLost: false,
  snapshots: [],
  segments: [],
};

const MAGIC = 0x514d_414e;
/**
 * The version of the format. In version 2 a mark had only the name of the ensemble. Version 4 has
 * the fields of 3. It stops releases that would mistake a server's snapshot of pages for damage.
 */
const VERSION = 4;
const OLDEST_VERSION = 2;
/**
 * The length of the magic number, the version, the number of the copy, and the total length, in
 * bytes.
 */
const HEAD_BYTES = 16;
/**
 * The length of an entry for a snapshot, in bytes. The next constant is that of a segment without
 * its end.
 */
const SNAPSHOT_BYTES = 12;
const SEGMENT_BYTES_MIN = 13;
const SID_BYTES = 4;

/**
 * Returns the bytes of one copy: head, content and checksum.
 *
 * @throws RangeError if they are more than `MANIFEST_BYTES_MAX`.
 */
export function encodeManifest(manifest: Manifest, copy: number): Uint8Array {
  const content = new JuteWriter();
  content.longNumber(manifest.generation);
  content.int(manifest.acceptedEpoch);
  content.int(manifest.currentEpoch);
  writeMark(content, manifest.mark);
  content.bool(manifest.historyLost);
  content.int(manifest.snapshots.length);
  for (const { id, zxid } of manifest.snapshots) {
    content.int(id);
    content.zxid(zxid);
  }
  content.vector(manifest.segments, writeSegment);

  const bytes = new JuteWriter();
  bytes.int(MAGIC);
  bytes.int(VERSION);
  bytes.int(copy);
  bytes.int(HEAD_BYTES + content.length + 4);
  bytes.raw(content.finish());
  if (bytes.length + 4 > MANIFEST_BYTES_MAX)
    throw new RangeError(`a manifest has at most ${MANIFEST_BYTES_MAX} bytes: too many segments are kept`);
  const checked = bytes.finish();
  bytes.raw(checked);
  bytes.int(crc32(checked));
  return bytes.finish();
}

function writeMark(writer: JuteWriter, mark: Mark | undefined): void {
  writer.nullableString(mark?.ensembleId ?? null);
  if (mark === undefined) return;
  const { voters, begins, isPending = false } = mark;
  writer.bool(voters !== undefined);
  if (voters !== undefined) writer.vector(voters, (to, sid) => to.int(sid));
  writer.bool(begins !== undefined);
  if (begins !== undefined) writer.zxid(begins);
  writer.bool(isPending);
}

function writeSegment(writer: JuteWriter, { id, base, end }: SegmentEntry): void {
  writer.int(id);
  writer.zxid(base);
  writer.bool(end !== undefined);
  if (end === undefined) return;
  writer.int(end.offset);
  writer.int(end.chain);
  writer.zxid(end.zxid);
}

/**
 * Decodes one copy, ignoring trailing bytes left by a longer manifest. Returns undefined if the
 * bytes are corrupt, incomplete or belong to the other copy.
 *
 * @throws RangeError if the manifest has an unknown version.
 */
export function decodeManifest(bytes: Uint8Array, copy: number): Manifest | undefined {
  if (bytes.length < HEAD_BYTES) return undefined;
  const head = new JuteReader(bytes);
  const [magic, version, copyRead, length] = [head.int(), head.int(), head.int(), head.int()];
  if (magic !== MAGIC || copyRead !== copy || length < HEAD_BYTES + 4 || length > bytes.length) return undefined;
  if (new JuteReader(bytes, length - 4).int() !== (crc32(bytes, 0, length - 4) | 0)) return undefined;
  if (version < OLDEST_VERSION || version > VERSION)
    throw new RangeError(`this store is of version ${version}, and this program knows the versions ${OLDEST_VERSION} to ${VERSION}`);
  try {
    return readManifest(new JuteReader(bytes, HEAD_BYTES, length - 4), version);
  } catch (error) {
    // Garbage can match the checksum by chance. Treat it as corrupt too.
    if (!isProtocolError(error)) throw error;
    return undefined;
  }
}

function readManifest(reader: JuteReader, version: number): Manifest {
  const generation = reader.longNumber();
  const acceptedEpoch = reader.int();
  const currentEpoch = reader.int();
  const mark = readMark(reader, version);
  const historyLost = reader.bool();
  const snapshots = reader.vector(readSnapshot, SNAPSHOT_BYTES);
  const segments = reader.vector(readSegment, SEGMENT_BYTES_MIN);
  return { generation, acceptedEpoch, currentEpoch, mark, historyLost, snapshots, segments };
}

function readMark(reader: JuteReader, version: number): Mark | undefined {
  const ensembleId = reader.nullableString();
  if (ensembleId === null) return undefined;
  if (version === 2) return { ensembleId };
  const voters = reader.bool() ? reader.vector((from) => from.int(), SID_BYTES) : undefined;
  const begins = reader.bool() ? reader.zxid() : undefined;
  const isPending = reader.bool();
  return {
    ensembleId,
    ...(voters !== undefined && { voters }),
    ...(begins !== undefined && { begins }),
    ...(isPending && { isPending }),
  };
}

function readSnapshot(reader: JuteReader): SnapshotEntry {
  return { id: reader.int(), zxid: reader.zxid() };
}

function readSegment(reader: JuteReader): SegmentEntry {
  const id = reader.int();
  const base = reader.zxid();
  if (!reader.bool()) return { id, base, end: undefined };
  return { id, base, end: { offset: reader.int() >>> 0, chain: reader.int() >>> 0, zxid: reader.zxid() } };
}
