/** A log segment in a running store: its manifest entry and a sparse index of its records. */
import type { Zxid } from '@quorate/protocol';
import { INDEX_BYTES } from './limits.js';
import type { SegmentEnd } from './manifest.js';
import type { SegmentPosition } from './record.js';
import { beginningOf } from './segment-header.js';

/** A place where a record begins, and the last txn before it. */
export interface Landmark extends SegmentPosition {
  readonly zxid: Zxid;
}

export class Segment {
  readonly id: number;
  readonly base: Zxid;
  /** The end of that part of the segment which is written. */
  end: SegmentEnd;
  readonly #landmarks: Landmark[];

  constructor(id: number, base: Zxid, end: SegmentEnd = { ...beginningOf(id), zxid: base }) {
    this.id = id;
    this.base = base;
    this.end = end;
    this.#landmarks = [{ ...beginningOf(id), zxid: base }];
  }

  get isEmpty(): boolean {
    return this.end.zxid === this.base;
  }

  /** Returns the same segment with an earlier end. */
  cut(end: SegmentEnd): Segment {
    const segment = new Segment(this.id, this.base, end);
    for (const landmark of this.#landmarks) if (landmark.offset <= end.offset) segment.pass(landmark);
    return segment;
  }

  /** Remembers a place, unless one nearby is known. */
  pass(landmark: Landmark): void {
    if (landmark.offset - (this.#landmarks[this.#landmarks.length - 1] as Landmark).offset >= INDEX_BYTES) this.#landmarks.push(landmark);
  }

  /** Returns the last known place from which everything after `zxid` can be read. */
  landmarkBefore(zxid: Zxid): Landmark {
    let low = 0;
    let high = this.#landmarks.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((this.#landmarks[middle] as Landmark).zxid <= zxid) low = middle;
      else high = middle;
    }
    return this.#landmarks[low] as Landmark;
  }
}

/**
 * Returns the index of the segment in which the txn after `zxid` must be: the last one that begins
 * at `zxid` or before. Returns −1 if there is none.
 */
export function segmentAfter(segments: readonly Pick<Segment, 'base'>[], zxid: Zxid): number {
  return segments.findLastIndex(({ base }) => base <= zxid);
}
