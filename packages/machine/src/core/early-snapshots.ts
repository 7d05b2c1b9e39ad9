/**
 * Decides on the snapshots that come before a segment has its usual weight: to free the servers'
 * memory, or to stay within a quota. A snapshot frees the segment before its own, so it takes two
 * to free the whole log.
 *
 * That segment is kept for replicas that are a little behind. It goes early if it outweighs
 * `segmentBytes` and every replica has read it, or if a quota is used up.
 */
import { SEGMENT_BYTES } from './znode-rules.js';

/** The time between two looks at what a log stores, in milliseconds. */
export const TIDY_MS = 5_000;

/** The weight that a calm log gains between two looks at most: some 25 entries a second. */
const CALM_WEIGHT_MAX = 64 * 1024;

/** The size of a snapshot that is tried even if the last measure of the state was larger. */
export const SMALL_SNAPSHOT_BYTES = 2 * 1024 * 1024;

/** The size of the largest snapshot for which a closing replica stays. */
const CLOSING_BYTES_MAX = 8 * 1024 * 1024;

/** The share of a quota's free room that the open segment may take. Other machines need some. */
const QUOTA_SHARE = 1 / 4;

/** The number of entries below which a snapshot frees too few znodes. */
const ENTRIES_MIN = 8;

/** The least size to which a refusal lowers the segments. */
const SEGMENT_BYTES_MIN = 16 * 1024;

export type Pace = 'BUSY' | 'CALM' | 'IDLE' | 'CLOSING';

/** The segments that a log may store, and the factor by which a snapshot must be smaller. */
const TOLERATED: Record<Pace, { readonly segments: number; readonly factor: number }> = {
  BUSY: { segments: 3, factor: 4 },
  CALM: { segments: 1 / 8, factor: 2 },
  IDLE: { segments: 1 / 128, factor: 2 },
  CLOSING: { segments: 1 / 128, factor: 2 },
};

/** @param gained the weight of the entries since the last look. */
export function paceOf(gained: number): Pace {
  if (gained === 0) return 'IDLE';
  return gained > CALM_WEIGHT_MAX ? 'BUSY' : 'CALM';
}

interface Sizes {
  /** The weight of the snapshot and of both segments. */
  readonly storedBytes: number;
  /** The last measure of the state. It may be outdated, and leaves out parts of a snapshot. */
  readonly stateBytes: number;
  readonly isSizeCurrent: boolean;
  readonly segmentBytes: number;
}

/** Returns the size up to which a snapshot is worth writing; 0 if none is worth a try. */
export function worthwhileBytes(pace: Pace, { storedBytes, stateBytes, isSizeCurrent, segmentBytes }: Sizes): number {
  const { segments, factor } = TOLERATED[pace];
  if (storedBytes <= segments * Math.max(segmentBytes, SEGMENT_BYTES)) return 0;
  const bytes = storedBytes / factor;
  if (stateBytes <= bytes) return pace === 'CLOSING' ? Math.min(bytes, CLOSING_BYTES_MAX) : bytes;
  if (isSizeCurrent && stateBytes > CLOSING_BYTES_MAX) return 0;
  return pace === 'IDLE' || pace === 'CLOSING' ? Math.min(bytes, SMALL_SNAPSHOT_BYTES) : 0;
}

/** Returns a size of segments that stays below a quota which was used up at `storedBytes`. */
export function segmentBytesBelow(storedBytes: number): number {
  return Math.max(SEGMENT_BYTES_MIN, QUOTA_SHARE * storedBytes);
}

/** A number of znodes, and the size of their data. */
interface Amount {
  readonly count: number;
  readonly bytes: number;
}

/** Returns true if the open segment takes too much of the room that a quota leaves. */
export function isQuotaNear({ room, segment, snapshot }: Record<'room' | 'segment' | 'snapshot', Amount>): boolean {
  const [count, bytes] = [room.count - snapshot.count, room.bytes - snapshot.bytes];
  // No snapshot fits, or the servers do not enforce the quota.
  if (count <= 0 || bytes <= 0) return false;
  return segment.count > Math.max(ENTRIES_MIN, QUOTA_SHARE * count) || segment.bytes > QUOTA_SHARE * Math.max(bytes, snapshot.bytes / 2);
}
