/**
 * A model of a server's disk: flushed data survives a crash, and unflushed data may be lost.
 *
 * In a crash, a random prefix of the pending log writes survives, and the last of them may be
 * partial. Each pending epoch or mark survives independently. Unfinished background snapshots are
 * lost.
 *
 * It also behaves in ways that the `Storage` interface allows, but the shipped store does not use.
 */

import { assert, type Zxid } from '@quorate/protocol';
import { type Completion, lastZxidOf, type Run, type Snapshot, type Storage, type StoredImage } from '@quorate/zab/internal';
import { DiskContent, type DiskOrder, type Part } from './disk-content.js';
import { between, chance } from './random-streams.js';
import { type DiskBackup, DiskError, type PowerLoss, ServerDisk, type ServerDiskOptions } from './server-disk.js';
import type { SimProcess } from './sim-process.js';

interface Pending {
  readonly order: DiskOrder;
  readonly done: Completion;
}

/** The duration of saving a snapshot, in flushes. */
const SNAPSHOT_FLUSHES = 8;

export class SimDisk extends ServerDisk {
  #content: DiskContent;
  readonly #lane: Pending[] = [];
  #flushing = 0;
  /** True from a failed flush until the next `open`. A later write would leave a hole. */
  #hasFailed = false;

  constructor(options: ServerDiskOptions) {
    super(options);
    this.#content = new DiskContent(options.mark);
  }

  protected openStore(process: SimProcess): Omit<Storage, 'close'> {
    this.#hasFailed = false;
    const assertOpen = (): void => assert(this.process === process, 'storage is not used after close');
    const order = (next: DiskOrder, done: Completion): void => {
      assertOpen();
      if (!this.#hasFailed) this.#enqueueOrder(next, done);
    };
    return {
      recover: (done) => {
        assertOpen();
        this.flushes.after(1, () => process.enter(() => this.#recover(done)));
      },
      append: (run, done) => order({ type: 'append', run }, done),
      truncate: (zxid, done) => order({ type: 'truncate', zxid }, done),
      saveAcceptedEpoch: (epoch, done) => order({ type: 'saveAcceptedEpoch', epoch }, done),
      saveCurrentEpoch: (epoch, done) => order({ type: 'saveCurrentEpoch', epoch }, done),
      installSnapshot: (snapshot, runs, done) => order({ type: 'installSnapshot', snapshot, runs }, done),
      mend: (runs, done) => order({ type: 'mend', runs }, done),
      saveMark: (mark, done) => order({ type: 'saveMark', mark }, done),
      saveSnapshot: (zxid, pieces, done) => {
        assertOpen();
        this.#saveSnapshot(zxid, pieces, done, process);
      },
      readLog: (after, _bytesMax, done) => {
        assertOpen();
        this.#readLog(after, done, process);
      },
    };
  }

  #recover(done: (result: StoredImage | Error) => void): void {
    const image = this.#content.image(() => between(this.options.random, 0, 50));
    this.options.observer.onRecovered(this.options.sid, image);
    done(image);
  }

  // Faults

  get hasSnapshot(): boolean {
    return this.#content.hasSnapshot;
  }

  get entries(): number {
    return this.#content.entries;
  }

  get counts(): boolean {
    const content = this.#content;
    // This is sampled several times per tick, so read the whole log only if something is rotten.
    return content.isMarked && (!content.isRotten || content.image(() => 50).damage === undefined);
  }

  remember(): DiskBackup {
    const content = this.#content.copy();
    return { isRotten: content.isRotten, isMarked: content.isMarked, restore: () => this.#replace(content.copy()) };
  }

  wipe(): void {
    this.#replace(new DiskContent(undefined));
  }

  rot(part: Part, at: number): void {
    // Only server 1's disk forgets the end of its log. If every disk did, the loss would be
    // undetectable (docs/decisions/histories.md#mending).
    this.#content.rot(part, at, this.options.sid === 1);
    this.#replace(this.#content);
  }

  #replace(content: DiskContent): void {
    this.#content = content;
    this.reportLoss(content.image(() => 50));
  }

  // The log lane

  #enqueueOrder(order: DiskOrder, done: Completion): void {
    this.supersedeSnapshots(order);
    this.#lane.push({ order, done });
    if (this.#flushing === 0) {
      this.#flushing = -1;
      // All orders of one turn share a flush.
      this.options.clock.defer(this.#beginFlush);
    }
  }

  readonly #beginFlush = (): void => {
    if (this.#flushing !== -1) return;
    this.#flushing = this.#lane.length;
    const process = this.process;
    this.flushes.after(1, () => {
      if (this.process === process && process !== undefined) this.#endFlush(process);
    });
  };

  #endFlush(process: SimProcess): void {
    const flushed = this.#lane.splice(0, this.#flushing);
    this.#flushing = 0;
    const failure = this.#failureOf(flushed);
    if (failure !== undefined) {
      this.failure = undefined;
      this.#hasFailed = true;
      this.#keepSurvivors([...flushed, ...this.#lane.splice(0)]);
      process.enter(() => (flushed[0] as Pending).done(new DiskError(failure)));
      return;
    }
    for (const { order } of flushed) this.#perform(order);
    process.enter(() => {
      for (const { done } of flushed) done();
    });
    if (this.#lane.length > 0 && this.process === process) {
      this.#flushing = -1;
      this.#beginFlush();
    }
  }

  #failureOf(flushed: readonly Pending[]): string | undefined {
    if (this.failure !== undefined) return this.failure;
    const grows = flushed.some(({ order: { type } }) => type === 'append' || type === 'installSnapshot' || type === 'mend');
    return this.isFull && grows ? 'ENOSPC: no space left on device' : undefined;
  }

  #perform(order: DiskOrder): void {
    this.#content.perform(order);
    this.supersedeSnapshots(order);
    this.options.observer.onFlushed(this.options.sid, order);
  }

  // Reads and background snapshots

  #readLog(after: Zxid, done: (result: readonly Run[] | undefined | Error) => void, process: SimProcess): void {
    // A read sees all earlier orders, including those that are not flushed yet.
    const content = this.#lane.length === 0 ? this.#content : this.#content.copy();
    for (const { order } of this.#lane) content.perform(order);
    const runs = content.read(after, between(this.options.random, 1, 40));
    this.flushes.after(1, () => {
      if (this.process === process) process.enter(() => done(runs));
    });
  }

  #saveSnapshot(zxid: Zxid, pieces: Iterable<Uint8Array>, done: Completion, process: SimProcess): void {
    const pending = { superseded: false };
    this.saving.add(pending);
    this.flushes.after(SNAPSHOT_FLUSHES, () => {
      if (!this.saving.delete(pending)) return;
      process.enter(() => {
        if (this.process !== process) return;
        // The pieces are read long after the snapshot was requested.
        if (!pending.superseded) this.#keepSnapshot({ zxid, pieces: [...pieces] });
        done();
      });
    });
  }

  #keepSnapshot(snapshot: Snapshot): void {
    this.#content.keepSnapshot(snapshot, chance(this.options.random, 500));
    this.options.observer.onSnapshotSaved?.(this.options.sid, snapshot);
  }

  // Crashes

  protected losePower(): Omit<PowerLoss, 'snapshots'> {
    const lane = this.#lane.splice(0);
    this.#flushing = 0;
    return { unflushed: lane.length, ...this.#keepSurvivors(lane) };
  }

  /** Makes some unflushed orders durable: a prefix of the log writes, and any of the others. */
  #keepSurvivors(lane: readonly Pending[]): { readonly survived: number; readonly torn: boolean } {
    const { random } = this.options;
    const history = lane.filter(({ order }) => isHistory(order));
    let left = history.length === 0 ? 0 : between(random, 0, history.length);
    let survived = 0;
    let torn: boolean | undefined;
    for (const { order } of lane) {
      if (isHistory(order)) {
        if (left === 0) torn ??= this.#tear(order);
        if (torn !== undefined) continue;
        left--;
      } else if (chance(random, 500)) {
        continue;
      }
      survived++;
      this.#perform(order);
    }
    return { survived, torn: torn === true };
  }

  /** Sometimes keeps the first txns of an interrupted append. Returns true if it did. */
  #tear(order: DiskOrder): boolean {
    if (order.type !== 'append' || order.run.payloads.length < 2 || chance(this.options.random, 500)) return false;
    const count = between(this.options.random, 1, order.run.payloads.length - 1);
    const run: Run = { zxid: order.run.zxid, payloads: order.run.payloads.slice(0, count) };
    assert(lastZxidOf(run) < lastZxidOf(order.run), 'a torn run is shorter');
    this.#perform({ type: 'append', run });
    return true;
  }
}

/** Returns true for writes to the log, which are lost as a suffix. Others have their own files. */
function isHistory({ type }: DiskOrder): boolean {
  return type === 'append' || type === 'truncate' || type === 'installSnapshot' || type === 'mend';
}
