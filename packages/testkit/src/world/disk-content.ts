/**
 * The contents of a simulated disk: a snapshot, a log with one entry per txn, two epochs and a
 * mark. It is deliberately simpler than the real store.
 *
 * A part may be rotten, which means unreadable. As with checksums, a reader always detects that and
 * never gets wrong data.
 */

import { epochOf, type Zxid } from '@quorate/protocol';
import {
  type Effect,
  extendChain,
  type Gap,
  lastZxidOf,
  type Mark,
  type Run,
  type Salvage,
  type Snapshot,
  type StoredImage,
  UnreadableLogError,
} from '@quorate/zab/internal';

/** A write on the ordered lane of the `Storage` port. */
export type DiskOrder = Extract<
  Effect,
  { readonly type: 'append' | 'truncate' | 'saveAcceptedEpoch' | 'saveCurrentEpoch' | 'installSnapshot' | 'mend' | 'saveMark' }
>;

/** The parts of a store that can become unreadable. */
export type Part = 'entry' | 'snapshot' | 'acceptedEpoch' | 'currentEpoch' | 'mark';

/** Returns true if a mark gives its server a vote. A founder's pending mark does not. */
export function givesVote(mark: Mark | undefined): boolean {
  return mark !== undefined && mark.isPending !== true;
}

/** Returns the last zxid of a snapshot and the runs after it, or 0 if there is neither. */
export function lastZxidIn({ snapshot, runs }: Partial<Pick<StoredImage, 'snapshot'>> & Pick<StoredImage, 'runs'>): Zxid {
  const run = runs.at(-1);
  return run === undefined ? (snapshot?.zxid ?? (0 as Zxid)) : lastZxidOf(run);
}

export class DiskContent {
  #acceptedEpoch = 0;
  #currentEpoch = 0;
  #mark: Mark | undefined;
  #snapshot: Snapshot | undefined;
  /** The zxid of the last entry that was dropped from the start of the log, or 0. */
  #base = 0 as Zxid;
  #zxids: Zxid[] = [];
  #payloads: Uint8Array[] = [];
  /** The zxids of entries that cannot be read. */
  #rottenEntries = new Set<Zxid>();
  /**
   * True if a damaged tail that follows other damage goes unreported, as if the record of the log's
   * end had been lost too.
   */
  #forgetsEnd = false;
  readonly #rotten = new Set<Part>();

  constructor(mark: Mark | undefined) {
    this.#mark = mark;
  }

  /** Returns an independent copy, in which no part is rotten. */
  copy(): DiskContent {
    const copy = new DiskContent(this.#mark);
    copy.#acceptedEpoch = this.#acceptedEpoch;
    copy.#currentEpoch = this.#currentEpoch;
    copy.#snapshot = this.#snapshot;
    copy.#base = this.#base;
    copy.#zxids = this.#zxids.slice();
    copy.#payloads = this.#payloads.slice();
    return copy;
  }

  get isRotten(): boolean {
    return this.#rottenEntries.size > 0 || this.#rotten.size > 0;
  }

  /** True if the store has a readable mark that gives its server a vote. */
  get isMarked(): boolean {
    return givesVote(this.#mark) && !this.#rotten.has('mark');
  }

  /** The number of log entries. */
  get entries(): number {
    return this.#zxids.length;
  }

  get hasSnapshot(): boolean {
    return this.#snapshot !== undefined;
  }

  perform(order: DiskOrder): void {
    switch (order.type) {
      case 'append':
        return this.#append(order.run);
      case 'truncate':
        this.#truncate(order.zxid);
        // A store whose snapshot is unreadable is truncated to nothing and starts over.
        if (order.zxid < this.#base) {
          this.#base = 0 as Zxid;
          this.#snapshot = undefined;
          this.#rotten.delete('snapshot');
        }
        return;
      case 'saveAcceptedEpoch':
        this.#acceptedEpoch = order.epoch;
        this.#rotten.delete('acceptedEpoch');
        return;
      case 'saveCurrentEpoch':
        this.#currentEpoch = order.epoch;
        this.#rotten.delete('currentEpoch');
        return;
      case 'installSnapshot':
        this.#snapshot = order.snapshot;
        this.#base = order.snapshot.zxid;
        this.#zxids = [];
        this.#payloads = [];
        this.#rottenEntries.clear();
        this.#rotten.delete('snapshot');
        for (const run of order.runs) this.#append(run);
        return;
      case 'mend':
        this.#truncate(this.#lastBelowDamage);
        for (const run of order.runs) this.#append(run);
        return;
      case 'saveMark':
        this.#mark = order.mark;
        this.#rotten.delete('mark');
        return;
    }
  }

  #truncate(zxid: Zxid): void {
    for (const rotten of this.#rottenEntries) if (rotten > zxid) this.#rottenEntries.delete(rotten);
    while (this.#zxids.length > 0 && (this.#zxids[this.#zxids.length - 1] as Zxid) > zxid) {
      this.#zxids.pop();
      this.#payloads.pop();
    }
  }

  #append(run: Run): void {
    for (let i = 0; i < run.payloads.length; i++) {
      this.#zxids.push((run.zxid + i) as Zxid);
      this.#payloads.push(run.payloads[i] as Uint8Array);
    }
  }

  /**
   * Stores the server's own snapshot. Recovery must work whether or not old entries are dropped.
   */
  keepSnapshot(snapshot: Snapshot, drop: boolean): void {
    this.#snapshot = snapshot;
    this.#rotten.delete('snapshot');
    if (!drop) return;
    const kept = this.#zxids.findIndex((zxid) => zxid > snapshot.zxid);
    const count = kept === -1 ? this.#zxids.length : kept;
    if (count === 0) return;
    this.#base = this.#zxids[count - 1] as Zxid;
    this.#zxids.splice(0, count);
    this.#payloads.splice(0, count);
    for (const rotten of this.#rottenEntries) if (rotten <= this.#base) this.#rottenEntries.delete(rotten);
  }

  /** Makes a part unreadable. For an entry, `at` is its position in the log. */
  rot(part: Part, at: number, forgetsEnd: boolean): void {
    this.#forgetsEnd = forgetsEnd;
    if (part === 'entry') this.#rottenEntries.add(this.#zxids[at] as Zxid);
    else this.#rotten.add(part);
  }

  /**
   * Returns the image that recovery finds.
   *
   * @param runLength returns the maximum number of entries after the first in the next run.
   */
  image(runLength: () => number): StoredImage {
    const damage: string[] = [];
    for (const part of ['acceptedEpoch', 'currentEpoch'] as const) if (this.#rotten.has(part)) damage.push(`${part} cannot be read`);
    let snapshot = this.#snapshot;
    let end = this.#zxids.length;
    if (this.#rotten.has('snapshot')) {
      // A complete log makes up for the snapshot.
      if (this.#base !== 0) {
        damage.push('the snapshot cannot be read');
        end = 0;
      }
      snapshot = undefined;
    }
    const rotten = this.#firstRotten(snapshot?.zxid ?? (0 as Zxid));
    const salvage = rotten !== -1 && damage.length === 0 ? this.#salvage(snapshot?.zxid ?? (0 as Zxid), runLength) : undefined;
    if (rotten !== -1) {
      damage.push('an entry of the log cannot be read');
      end = Math.min(end, rotten);
    }
    return {
      acceptedEpoch: this.#rotten.has('acceptedEpoch') ? 0 : this.#acceptedEpoch,
      currentEpoch: this.#rotten.has('currentEpoch') ? 0 : this.#currentEpoch,
      snapshot,
      runs: this.#collectRuns({ above: snapshot?.zxid ?? (0 as Zxid), end }, runLength),
      mark: this.#rotten.has('mark') ? undefined : this.#mark,
      ...(damage.length > 0 && { damage: damage.join('; ') }),
      ...(salvage !== undefined && { salvage }),
    };
  }

  /** Returns the position of the first unreadable entry above a zxid, or −1. */
  #firstRotten(above: Zxid): number {
    return this.#zxids.findIndex((zxid) => zxid > above && this.#rottenEntries.has(zxid));
  }

  get #lastBelowDamage(): Zxid {
    const at = this.#firstRotten(this.#snapshot?.zxid ?? (0 as Zxid));
    return this.#zxids[at - 1] ?? this.#base;
  }

  /** Returns the gaps in the log, and the readable entries after the first gap. */
  #salvage(above: Zxid, runLength: () => number): Salvage {
    const gaps: Gap[] = [];
    const runs: Run[] = [];
    let chain = 0;
    let open: { readonly after: Zxid; readonly chain: number } | undefined;
    let from = 0;
    for (let i = 0; i <= this.#zxids.length; i++) {
      const zxid = this.#zxids[i];
      const isRotten = zxid !== undefined && zxid > above && this.#rottenEntries.has(zxid);
      const last = this.#zxids[i - 1] ?? this.#base;
      if (open !== undefined && !isRotten) {
        gaps.push({ ...open, before: zxid ?? ((last + 1) as Zxid), proof: chain });
        open = undefined;
        from = i;
      } else if (open === undefined && (isRotten || zxid === undefined)) {
        if (gaps.length > 0) runs.push(...this.#collectRuns({ above, from, end: i }, runLength));
        if (isRotten) open = { after: last, chain };
      }
      if (zxid !== undefined) chain = extendChain(chain, zxid, this.#payloads[i] as Uint8Array);
    }
    const endIsKnown = !this.#rottenEntries.has(this.#zxids[this.#zxids.length - 1] as Zxid);
    if (!endIsKnown && gaps.length > 1 && this.#forgetsEnd) gaps.pop();
    return { gaps, runs, endIsKnown };
  }

  /** Returns the entries above a zxid as runs, split between epochs and at the given lengths. */
  #collectRuns(
    { above, from = 0, end }: { readonly above: Zxid; readonly from?: number; readonly end: number },
    runLength: () => number,
  ): Run[] {
    const runs: { zxid: Zxid; payloads: Uint8Array[] }[] = [];
    let room = 0;
    for (let i = from; i < end; i++) {
      const zxid = this.#zxids[i] as Zxid;
      if (zxid <= above) continue;
      const last = runs[runs.length - 1];
      if (last === undefined || room === 0 || epochOf(last.zxid) !== epochOf(zxid)) {
        runs.push({ zxid, payloads: [this.#payloads[i] as Uint8Array] });
        room = runLength();
      } else {
        last.payloads.push(this.#payloads[i] as Uint8Array);
        room--;
      }
    }
    return runs;
  }

  /**
   * Returns up to `count` entries after a zxid. Returns undefined if the log lacks that zxid, and
   * an error if the next entry is unreadable.
   */
  read(after: Zxid, count: number): Run[] | UnreadableLogError | undefined {
    const at = this.#zxids.indexOf(after);
    if (at === -1 && after !== this.#base) return undefined;
    const from = at + 1;
    const rotten = this.#zxids.findIndex((zxid, i) => i >= from && this.#rottenEntries.has(zxid));
    const end = Math.min(this.#zxids.length, from + count, rotten === -1 ? Number.POSITIVE_INFINITY : rotten);
    if (end <= from && this.#zxids.length > from) return new UnreadableLogError('an entry cannot be read');
    return this.#collectRuns({ above: after, end }, () => count);
  }
}
