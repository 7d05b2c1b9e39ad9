/**
 * A server's history in memory: its txns in zxid order, above a base. The txns up to the base are
 * in a snapshot or in the stored log.
 *
 * Within an epoch, zxids are consecutive and start at counter 1. So the log stores only the
 * payloads and the first zxid of each epoch. A txn's index follows from its zxid, and a hole cannot
 * be represented (rule 17).
 */
import { assert, COUNTER_MAX, counterOf, epochOf, type Zxid } from '@quorate/protocol/internal';

/** Consecutive txns of one epoch: the i-th payload has the zxid `zxid + i`. Never empty. */
export interface Run {
  readonly zxid: Zxid;
  readonly payloads: readonly Uint8Array[];
}

/** Returns the zxid of a run's last txn. */
export function lastZxidOf(run: Run): Zxid {
  return (run.zxid + run.payloads.length - 1) as Zxid;
}

/** Returns the part of a run up to and including `zxid`, or undefined if that part is empty. */
export function upTo(run: Run, zxid: Zxid): Run | undefined {
  if (lastZxidOf(run) <= zxid) return run;
  return run.zxid > zxid ? undefined : { zxid: run.zxid, payloads: run.payloads.slice(0, zxid - run.zxid + 1) };
}

/** The maximum length of a proposed or delivered run. A run is processed without yielding. */
export const RUN_TXNS_MAX = 512;

/** Returns at most `RUN_TXNS_MAX` txns of a run, starting at index `from`. */
export function partOf(run: Run, from: number): Run {
  const { zxid, payloads } = run;
  if (from === 0 && payloads.length <= RUN_TXNS_MAX) return run;
  return { zxid: (zxid + from) as Zxid, payloads: payloads.slice(from, from + RUN_TXNS_MAX) };
}

/**
 * Cuts a run into parts of about `bytesMax` bytes, adds them to `parts`, and returns that list. A
 * larger payload stands alone.
 *
 * @param headBytes the bytes that a format adds to each payload.
 */
export function cutRun(run: Run, parts: Run[], bytesMax: number, headBytes = 0): Run[] {
  const { zxid, payloads } = run;
  let from = 0;
  let bytes = 0;
  for (let i = 0; i < payloads.length; i++) {
    const { length } = payloads[i] as Uint8Array;
    if (i > from && bytes + length > bytesMax) {
      parts.push({ zxid: (zxid + from) as Zxid, payloads: payloads.slice(from, i) });
      from = i;
      bytes = 0;
    }
    bytes += length + headBytes;
  }
  parts.push(from === 0 ? run : { zxid: (zxid + from) as Zxid, payloads: payloads.slice(from) });
  return parts;
}

/** Returns true if `zxid` is the next txn in the epoch of `last`, or the first of a later epoch. */
export function follows(last: Zxid, zxid: Zxid): boolean {
  // `last + 1` is in the same epoch unless the counter overflows.
  return zxid === last + 1 ? counterOf(last) !== COUNTER_MAX : epochOf(zxid) > epochOf(last) && counterOf(zxid) === 1;
}

/** The entries of one epoch, given by the zxid and the payload index of the first. */
interface EpochSpan {
  readonly zxid: Zxid;
  readonly index: number;
}

export class Log {
  /** The last zxid that is not in memory. Invariant: base <= lastZxid. */
  #base: Zxid;
  readonly #payloads: Uint8Array[] = [];
  #spans: EpochSpan[] = [];
  /** The last zxids of the epochs that `trim` has dropped, until a snapshot covers them. */
  #trimmedEnds: readonly Zxid[] = [];
  /** The last zxid, cached because every message reads it. */
  #lastZxid: Zxid;
  /** The last run appended, while it still ends the log. `runs` returns it without a copy. */
  #lastRun: Run | undefined;

  constructor(base: Zxid) {
    this.#base = base;
    this.#lastZxid = base;
  }

  get base(): Zxid {
    return this.#base;
  }

  get length(): number {
    return this.#payloads.length;
  }

  /** The zxid of the last entry, or the base of an empty log. */
  get lastZxid(): Zxid {
    return this.#lastZxid;
  }

  /** Returns true if a run that starts at `zxid` can be appended without leaving a hole. */
  continues(zxid: Zxid): boolean {
    return follows(this.lastZxid, zxid);
  }

  append(run: Run): void {
    assert(run.payloads.length > 0, 'a run is never empty');
    assert(this.continues(run.zxid), 'the log has no holes');
    // The first entry above the base may be in the middle of its epoch.
    if (this.#spans.length === 0 || counterOf(run.zxid) === 1) this.#spans.push({ zxid: run.zxid, index: this.#payloads.length });
    for (const payload of run.payloads) this.#payloads.push(payload);
    this.#lastZxid = lastZxidOf(run);
    this.#lastRun = run;
    assert(this.#countThrough(this.#lastZxid) === this.#payloads.length, 'the last entry is the last of the run');
  }

  /** Returns true if `zxid` is an entry or the base. */
  contains(zxid: Zxid): boolean {
    return this.#countThrough(zxid) !== -1;
  }

  /** Returns the log's last zxid in `epoch`, which may be the base; undefined if there is none. */
  lastOfEpoch(epoch: number): Zxid | undefined {
    for (let i = this.#spans.length - 1; i >= 0; i--) {
      const span = this.#spans[i] as EpochSpan;
      if (epochOf(span.zxid) === epoch) return (span.zxid + (this.#endOf(i) - span.index) - 1) as Zxid;
    }
    return epochOf(this.#base) === epoch ? this.#base : undefined;
  }

  /** @internal Returns the entry or the base before an entry; undefined for any other zxid. */
  before(zxid: Zxid): Zxid | undefined {
    const index = this.#indexOf(zxid);
    if (index === -1) return undefined;
    return index === 0 ? this.#base : this.#zxidAt(index - 1);
  }

  /** @internal Returns the payload of an entry; undefined if it is not in memory. */
  payloadAt(zxid: Zxid): Uint8Array | undefined {
    const index = this.#indexOf(zxid);
    return index === -1 ? undefined : this.#payloads[index];
  }

  /** @internal The last zxids of the epochs that end below the base, as far as they are known. */
  get trimmedEnds(): readonly Zxid[] {
    return this.#trimmedEnds;
  }

  /** Returns the entries in (`after`, `through`], one run per epoch. The log must contain both. */
  runs(after: Zxid, through: Zxid): Run[] {
    const run = this.#lastRun;
    if (run !== undefined && through === this.#lastZxid && after === run.zxid - 1 && counterOf(run.zxid) !== 1 && after >= this.#base)
      return [run];
    const from = this.#countThrough(after);
    const to = this.#countThrough(through);
    assert(from !== -1, 'the log contains the start of the range');
    assert(to !== -1, 'the log contains the end of the range');
    const last = this.#spans[this.#spans.length - 1];
    // Fast path: callers nearly always want the last few entries of the current epoch.
    if (last !== undefined && from >= last.index && from < to)
      return [{ zxid: (last.zxid + (from - last.index)) as Zxid, payloads: this.#payloads.slice(from, to) }];
    const runs: Run[] = [];
    for (let i = 0; i < this.#spans.length; i++) {
      const span = this.#spans[i] as EpochSpan;
      const first = Math.max(from, span.index);
      const end = Math.min(to, this.#endOf(i));
      if (first < end) runs.push({ zxid: (span.zxid + (first - span.index)) as Zxid, payloads: this.#payloads.slice(first, end) });
    }
    return runs;
  }

  /**
   * Returns the last zxid of the longest prefix of (`after`, `through`] that fits in `bytesMax`.
   * The first entry is included even if it is larger.
   */
  reach(after: Zxid, through: Zxid, bytesMax: number): Zxid {
    const from = this.#countThrough(after);
    const to = this.#countThrough(through);
    assert(from !== -1 && to !== -1, 'the log contains both ends of the range');
    let bytes = 0;
    let end = from;
    while (end < to) {
      bytes += (this.#payloads[end] as Uint8Array).length;
      if (bytes > bytesMax && end > from) break;
      end++;
    }
    return end >= to ? through : this.#zxidAt(end - 1);
  }

  /** Drops every entry above `zxid`, which the log must contain. */
  truncate(zxid: Zxid): void {
    const end = this.#countThrough(zxid);
    assert(end !== -1, 'the log contains the zxid to truncate to');
    this.#payloads.length = end;
    while (this.#spans.length > 0 && (this.#spans[this.#spans.length - 1] as EpochSpan).index >= end) this.#spans.pop();
    this.#lastZxid = zxid;
    this.#lastRun = undefined;
    assert(this.#countThrough(zxid) === end, 'a truncated log ends at the requested zxid');
  }

  /** @internal Returns the number of entries above `zxid`, which the log must contain. */
  countAbove(zxid: Zxid): number {
    const count = this.#countThrough(zxid);
    assert(count !== -1, 'the log contains the zxid to count from');
    return this.#payloads.length - count;
  }

  /** Returns how many of the newest `countMax` entries fit into `bytesMax`. */
  countNewest(countMax: number, bytesMax: number): number {
    const payloads = this.#payloads;
    let count = 0;
    for (let bytes = 0; count < Math.min(countMax, payloads.length); count++) {
      bytes += (payloads[payloads.length - 1 - count] as Uint8Array).length;
      if (bytes > bytesMax) break;
    }
    return count;
  }

  /** Drops the entries up to and including `zxid`, but always keeps the newest `keep` entries. */
  compact(zxid: Zxid, keep: number): void {
    this.#drop(zxid, keep);
    this.#trimmedEnds = this.#trimmedEnds.filter((end) => end >= zxid);
  }

  /** @internal Like `compact`, for entries that no snapshot covers. It adds to `trimmedEnds`. */
  trim(zxid: Zxid, keep: number): void {
    const epochs = new Set([this.#base, ...this.#spans.map((span) => span.zxid)].map(epochOf));
    const ends = Array.from(epochs, (epoch) => this.lastOfEpoch(epoch) as Zxid);
    this.#drop(zxid, keep);
    this.#trimmedEnds = [...this.#trimmedEnds, ...ends.filter((end) => end < this.#base)];
  }

  #drop(zxid: Zxid, keep: number): void {
    const covered = this.#indexOf(zxid) + 1;
    const count = Math.min(covered, this.#payloads.length - keep);
    if (count <= 0) return;
    let base = this.#base;
    const spans: EpochSpan[] = [];
    for (let i = 0; i < this.#spans.length; i++) {
      const span = this.#spans[i] as EpochSpan;
      const end = this.#endOf(i);
      if (span.index < count) base = (span.zxid + (Math.min(count, end) - span.index) - 1) as Zxid;
      if (end > count) {
        const index = Math.max(span.index, count);
        spans.push({ zxid: (span.zxid + (index - span.index)) as Zxid, index: index - count });
      }
    }
    this.#payloads.splice(0, count);
    this.#spans = spans;
    this.#base = base;
    if (spans.length === 0) this.#lastZxid = base;
    this.#lastRun = undefined;
  }

  /** Returns a copy that shares the immutable payloads. */
  clone(): Log {
    const log = new Log(this.#base);
    for (const run of this.runs(this.#base, this.lastZxid)) log.append(run);
    log.#trimmedEnds = this.#trimmedEnds;
    return log;
  }

  /** Drops all entries, because a snapshot at `base` replaces them. */
  reset(base: Zxid): void {
    this.#payloads.length = 0;
    this.#spans = [];
    this.#trimmedEnds = [];
    this.#base = base;
    this.#lastZxid = base;
    this.#lastRun = undefined;
  }

  #endOf(spanIndex: number): number {
    // Avoid reading past the end of the array, which is slow.
    if (spanIndex === this.#spans.length - 1) return this.#payloads.length;
    return (this.#spans[spanIndex + 1] as EpochSpan).index;
  }

  /** Returns the number of entries up to and including `zxid`: 0 for the base, −1 if unknown. */
  #countThrough(zxid: Zxid): number {
    if (zxid === this.#base) return 0;
    const index = this.#indexOf(zxid);
    return index === -1 ? -1 : index + 1;
  }

  #zxidAt(index: number): Zxid {
    let i = this.#spans.length - 1;
    while ((this.#spans[i] as EpochSpan).index > index) i--;
    const span = this.#spans[i] as EpochSpan;
    return (span.zxid + (index - span.index)) as Zxid;
  }

  /** Returns the index of an entry, or −1. A linear search is enough, because epochs are few. */
  #indexOf(zxid: Zxid): number {
    for (let i = this.#spans.length - 1; i >= 0; i--) {
      const span = this.#spans[i] as EpochSpan;
      if (zxid < span.zxid) continue;
      const index = span.index + (zxid - span.zxid);
      return index < this.#endOf(i) ? index : -1;
    }
    return -1;
  }
}
