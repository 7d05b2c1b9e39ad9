/**
 * A simulated disk with the real store: `LogStorage` on a `MemoryDisk`, which may lose any
 * unflushed data in a crash.
 *
 * After a crash, this class inspects the disk and reports which pending orders survived. So the
 * checkers get the same events as from `SimDisk`, and can verify the store's own recovery.
 */

import { inspect, LogStorage } from '@quorate/log';
import { type DiskCall, type DiskFault, MemoryDisk, VirtualClock } from '@quorate/ports';
import { assert, type Zxid } from '@quorate/protocol';
import { type Completion, lastZxidOf, type Mark, type Storage, type StoredImage, UnreadableLogError } from '@quorate/zab/internal';
import { type DiskOrder, givesVote, lastZxidIn, type Part } from './disk-content.js';
import { between, chance, pick } from './random-streams.js';
import { type DiskBackup, DiskError, type PowerLoss, ServerDisk, type ServerDiskOptions } from './server-disk.js';
import type { SimProcess } from './sim-process.js';

/** The capacity of a segment. It is small, so that a run fills many segments. */
const SEGMENT_BYTES = 2048;
const SECTOR_BYTES = 512;
/** The duration of one flush. An order may need four flushes here, but only one in `SimDisk`. */
const PART_OF_A_FLUSH = 1 / 4;

/** A summary of the store that saves reading it. */
interface Known {
  marked: boolean;
  damaged: boolean;
  /** The last durable entry. */
  last: Zxid;
}

export class LogDisk extends ServerDisk {
  #disk: MemoryDisk;
  #known: Known;
  #storage: LogStorage | undefined;
  /** Orders that have not completed. */
  readonly #lane: DiskOrder[] = [];
  #snapshotsSkipped = 0;
  /** True if pending writes have survived a crash, and no recovery has rewritten them yet. */
  #hasUnconfirmedWrites = false;

  constructor(options: ServerDiskOptions) {
    super(options);
    this.#disk = founded(options.mark);
    this.#known = knownOf(imageOf(this.#disk));
  }

  get hasSnapshot(): boolean {
    return this.#filesOf('snapshot').length > 0;
  }

  get entries(): number {
    return this.#filesOf('entry').length;
  }

  get counts(): boolean {
    return this.#known.marked && !this.#known.damaged;
  }

  protected openStore(process: SimProcess): Omit<Storage, 'close'> {
    let call: DiskCall | undefined;
    this.#disk = this.#disk.reopen({
      onCall: (next) => {
        call = next;
        return this.#faultOf(next);
      },
      clock: {
        defer: (task) => {
          if (call?.operation === 'flush' || call?.operation === 'flushDirectory')
            this.flushes.after(PART_OF_A_FLUSH, () => process.enter(task));
          else process.defer(task);
        },
      },
    });
    const storage = new LogStorage({
      disk: this.#disk,
      clock: process,
      segmentBytes: SEGMENT_BYTES,
      onNotice: ({ type }) => {
        if (type === 'snapshotSkipped') this.#snapshotsSkipped++;
      },
    });
    this.#storage = storage;
    return this.#observeStorage(storage);
  }

  /** Wraps the store so that every completion is reported to the observer. */
  #observeStorage(storage: LogStorage): Omit<Storage, 'close'> {
    const { sid, observer, random } = this.options;
    const order = (next: DiskOrder, done: Completion): Completion => {
      this.supersedeSnapshots(next);
      this.#lane.push(next);
      return (error) => {
        if (error !== undefined) return done(new DiskError(error.message));
        this.#lane.shift();
        this.#noteFlushed(next);
        done();
      };
    };
    return {
      recover: (done) =>
        storage.recover((image) => {
          if (image instanceof Error) return done(new DiskError(image.message));
          this.#hasUnconfirmedWrites = false;
          observer.onRecovered(sid, image);
          done(image);
        }),
      append: (run, done) => storage.append(run, order({ type: 'append', run }, done)),
      truncate: (zxid, done) => storage.truncate(zxid, order({ type: 'truncate', zxid }, done)),
      saveAcceptedEpoch: (epoch, done) => storage.saveAcceptedEpoch(epoch, order({ type: 'saveAcceptedEpoch', epoch }, done)),
      saveCurrentEpoch: (epoch, done) => storage.saveCurrentEpoch(epoch, order({ type: 'saveCurrentEpoch', epoch }, done)),
      mend: (runs, done) => storage.mend(runs, order({ type: 'mend', runs }, done)),
      saveMark: (mark, done) => storage.saveMark(mark, order({ type: 'saveMark', mark }, done)),
      installSnapshot: (snapshot, runs, done) =>
        storage.installSnapshot(snapshot, runs, order({ type: 'installSnapshot', snapshot, runs }, done)),
      saveSnapshot: (zxid, pieces, done) => {
        const pending = { superseded: false };
        this.saving.add(pending);
        const taken: Uint8Array[] = [];
        const skipped = this.#snapshotsSkipped;
        storage.saveSnapshot(zxid, copied(pieces, taken), (error) => {
          this.saving.delete(pending);
          if (error !== undefined) return done(new DiskError(error.message));
          // The notice of a skipped snapshot comes before its completion.
          if (!pending.superseded && this.#snapshotsSkipped === skipped) observer.onSnapshotSaved?.(sid, { zxid, pieces: taken });
          done();
        });
      },
      readLog: (after, bytesMax, done) =>
        storage.readLog(after, Math.min(bytesMax, between(random, 1, 4000)), (result) =>
          done(result instanceof Error && !(result instanceof UnreadableLogError) ? new DiskError(result.message) : result),
        ),
    };
  }

  // Faults

  #faultOf({ operation }: DiskCall): DiskFault | undefined {
    if (operation === 'flush' && this.failure !== undefined) {
      this.failure = undefined;
      return 'IO';
    }
    // As on a copy-on-write file system, even a write into reserved space needs free space.
    const grows = operation === 'create' || operation === 'reserve' || operation === 'write';
    return this.isFull && grows ? 'NO_SPACE' : undefined;
  }

  remember(): DiskBackup {
    const disk = this.#disk.afterPowerLoss(this.#disk.unflushed().map(() => 0));
    const { damage, mark } = imageOf(disk);
    return { isRotten: damage !== undefined, isMarked: givesVote(mark), restore: () => this.#replace(disk.copy()) };
  }

  wipe(): void {
    this.#replace(founded(undefined));
  }

  /** Overwrites one sector of a file of the given kind with zeros or random bytes. */
  rot(part: Part): void {
    const { random } = this.options;
    const names = this.#filesOf(part);
    // The server may have crashed before its first write, or an earlier rot has left only zeros.
    if (names.length === 0) return;
    const files = this.#disk.files();
    const bytes = files.get(pick(random, names)) as Uint8Array;
    const sectors = Array.from({ length: Math.ceil(bytes.length / SECTOR_BYTES) }, (_, i) =>
      bytes.subarray(i * SECTOR_BYTES, (i + 1) * SECTOR_BYTES),
    );
    const victim = pick(
      random,
      sectors.filter((sector) => sector.some((byte) => byte !== 0)),
    );
    if (chance(random, 500)) victim.fill(0);
    else for (let i = 0; i < victim.length; i++) victim[i] = between(random, 0, 255);
    const before = imageOf(this.#disk);
    const disk = MemoryDisk.of(files, { clock: new VirtualClock() });
    const after = imageOf(disk);
    // A crash may leave a write in only one copy of the manifest. It never completed, so the store
    // may lose it with that copy. But the checkers have been told that it survived.
    if (this.#hasUnconfirmedWrites && part !== 'entry' && part !== 'snapshot' && after.damage === undefined) return;
    assert(after.damage !== undefined || isSame(before, after), 'a store notices what it has lost');
    // If a power loss also took the note on the last batch, that batch looks torn and the store
    // cannot notice the loss (docs/decisions/storage.md#torn-writes). If the store has other
    // damage too, the other servers repair the loss, unless all of them have lost the batch
    // (docs/decisions/histories.md#mending). So only server 1's disk gets this fault.
    if (endOf(after) < endOf(before) && !(doubtsEnd(after) && this.options.sid === 1)) return;
    // The doubt may be the only sign of such a loss, so later rot must not remove it.
    if (doubtsEnd(before) && !doubtsEnd(after)) return;
    this.#replace(disk);
  }

  #filesOf(part: Part): string[] {
    const kind = part === 'entry' ? 'segment' : part === 'snapshot' ? 'snapshot' : 'manifest';
    return [...this.#disk.files()]
      .filter(([name, bytes]) => name.startsWith(kind) && bytes.some((byte) => byte !== 0))
      .map(([name]) => name);
  }

  #replace(disk: MemoryDisk): void {
    this.#disk = disk;
    const image = imageOf(disk);
    this.#known = knownOf(image);
    this.reportLoss(image);
  }

  // Flushes

  #noteFlushed(order: DiskOrder): void {
    this.#known = { ...this.#known, ...resultOf(order, this.#known) };
    this.options.observer.onFlushed(this.options.sid, order);
  }

  // Crashes

  protected losePower(): Omit<PowerLoss, 'snapshots'> {
    const { random } = this.options;
    this.#storage?.close();
    this.#storage = undefined;
    this.flushes.drop();
    this.#disk = this.#disk.crash(random, { clock: new VirtualClock() });
    const lane = this.#lane.splice(0);
    const survivors = survivorsOf(lane, this.#known.last, imageOf(this.#disk));
    this.#hasUnconfirmedWrites ||= survivors.length > 0;
    for (const order of survivors) this.#noteFlushed(order);
    const torn = survivors.some((order) => !lane.includes(order));
    return { unflushed: lane.length, survived: survivors.length, torn };
  }
}

/**
 * Returns the pending orders that survived a crash. These are a prefix of the log writes, the last
 * of which may be partial, and any epochs and marks that show in the image.
 */
function survivorsOf(lane: readonly DiskOrder[], last: Zxid, image: StoredImage): DiskOrder[] {
  const end = lastZxidIn(image);
  let best: DiskOrder[] = [];
  const performed: DiskOrder[] = [];
  let at = last;
  for (const order of lane) {
    if (order.type === 'saveAcceptedEpoch' || order.type === 'saveCurrentEpoch') {
      const epoch = order.type === 'saveAcceptedEpoch' ? image.acceptedEpoch : image.currentEpoch;
      if (epoch < order.epoch) continue;
    } else if (order.type === 'saveMark') {
      if (givesVote(image.mark) !== givesVote(order.mark)) continue;
    } else if (order.type === 'mend') {
      if (image.damage !== undefined) continue;
    } else if (order.type === 'append' && order.run.zxid <= end && end < lastZxidOf(order.run)) {
      const run = { zxid: order.run.zxid, payloads: order.run.payloads.slice(0, end - order.run.zxid + 1) };
      return [...performed, { type: 'append', run }];
    }
    performed.push(order);
    at = resultOf(order, { last: at }).last ?? at;
    if (at === end) best = performed.slice();
  }
  return best;
}

/** Returns the fields of the summary that an order changes. */
function resultOf(order: DiskOrder, { last }: Pick<Known, 'last'>): Partial<Known> {
  switch (order.type) {
    case 'append':
      return { last: lastZxidOf(order.run) };
    case 'truncate':
      return { last: order.zxid, damaged: false };
    case 'mend':
      return { last: order.runs.length > 0 ? lastZxidIn(order) : last, damaged: false };
    case 'installSnapshot':
      return { last: lastZxidIn(order), damaged: false };
    case 'saveMark':
      return { marked: givesVote(order.mark) };
    default:
      return { last };
  }
}

function knownOf(image: StoredImage): Known {
  return { marked: givesVote(image.mark), damaged: image.damage !== undefined, last: lastZxidIn(image) };
}

/** Wraps an iterable of pieces so that each piece is also pushed to `taken` when it is read. */
function copied(pieces: Iterable<Uint8Array>, taken: Uint8Array[]): Iterable<Uint8Array> {
  return {
    [Symbol.iterator]: () => {
      const inner = pieces[Symbol.iterator]();
      return {
        next: () => {
          const next = inner.next();
          if (next.done !== true) taken.push(next.value);
          return next;
        },
        return: () => inner.return?.() ?? { done: true, value: undefined },
      };
    },
  };
}

/** Returns a new disk, which is formatted if a mark is given. */
function founded(mark: Mark | undefined): MemoryDisk {
  const clock = new VirtualClock();
  const disk = new MemoryDisk({ clock, sectorBytes: SECTOR_BYTES });
  if (mark === undefined) return disk;
  const storage = new LogStorage({ disk, clock, segmentBytes: SEGMENT_BYTES });
  let failure: Error | undefined;
  storage.format(mark, (error) => {
    failure = error;
  });
  clock.advance(1);
  assert(failure === undefined, 'an empty store can be formatted');
  storage.close();
  return disk;
}

/** Returns the image that the next recovery will find. */
function imageOf(disk: MemoryDisk): StoredImage {
  const clock = new VirtualClock();
  let image: StoredImage | undefined;
  inspect(disk.reopen({ clock }), (result) => {
    if (!(result instanceof Error)) image = result.image;
  });
  clock.advance(1);
  assert(image !== undefined, 'a disk that does not fail can be read');
  return image;
}

function isSame(a: StoredImage, b: StoredImage): boolean {
  return a.acceptedEpoch === b.acceptedEpoch && a.currentEpoch === b.currentEpoch && a.mark?.ensembleId === b.mark?.ensembleId;
}

/** Returns true if the store knows that it may have lost entries at the end of its log. */
function doubtsEnd({ damage, salvage }: StoredImage): boolean {
  return damage !== undefined && salvage?.endIsKnown !== true;
}

/** Returns the zxid of the last entry, even if that entry is unreadable. */
function endOf(image: StoredImage): number {
  const { gaps = [], runs = [] } = image.salvage ?? {};
  return Math.max(lastZxidIn(image), ...gaps.map(({ before }) => before - 1), ...runs.map(lastZxidOf));
}
