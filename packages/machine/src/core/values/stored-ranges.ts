/** The parts of one buffer that a snapshot has so far, so that views which overlap cost little. */

/** The shortest range that is remembered. It limits the number of ranges. */
const RANGE_BYTES_MIN = 256;

export type Range = readonly [start: number, count: number];

export const NO_BYTES: Range = [0, 0];

export class StoredRanges {
  /** The start and the end of each range, ascending. No two ranges touch. */
  readonly #bounds: number[] = [];

  /** Adds a range, and returns its shortest part that has all of its new bytes. */
  add(start: number, end: number): Range {
    const bounds = this.#bounds;
    const [first, last] = [this.#countBelow(start), this.#countBelow(end + 1)];
    const [startsWithin, endsWithin] = [first % 2 === 1, last % 2 === 1];
    const [after, before] = [this.#countBelow(start + 1), this.#countBelow(end)];
    const from = after % 2 === 1 ? (bounds[after] as number) : start;
    const to = before % 2 === 1 ? (bounds[before - 1] as number) : end;
    if (from >= to) return NO_BYTES;
    if (end - start >= RANGE_BYTES_MIN) bounds.splice(first, last - first, ...(startsWithin ? [] : [start]), ...(endsWithin ? [] : [end]));
    return [from, to - from];
  }

  #countBelow(place: number): number {
    let [low, high] = [0, this.#bounds.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#bounds[middle] as number) < place) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
