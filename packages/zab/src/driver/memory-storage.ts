import type { Clock } from '@quorate/ports/internal';
import { borrowing, isOwn, refuseUnknown, type Zxid } from '@quorate/protocol/internal';
import { empty } from '../empty.js';
import { Log, type Run } from '../log.js';
import type { Completion, Mark, Snapshot, Storage, StoredImage } from '../storage.js';

/** The number of snapshot pieces read per turn. A server's pieces have 64 KiB each. */
const PIECES_PER_TURN = 4;

/**
 * In-memory storage. It survives a server's crash if you keep the object, but not the process.
 *
 * @example
 * const clock = new VirtualClock();
 * const storage = new MemoryStorage({ clock }).format({ ensembleId: 'shop' });
 * const run = { zxid: makeZxid(1, 1), payloads: [Uint8Array.of(42)] };
 * storage.recover(() => storage.append(run, () => console.log('stored')));
 * clock.advance(1); // → stored
 */
export class MemoryStorage implements Storage {
  readonly #clock: Clock;
  #acceptedEpoch = 0;
  #currentEpoch = 0;
  #mark: Mark | undefined;
  #snapshot: Snapshot | undefined;
  /** The log since the second-newest snapshot, so that a slightly stale learner gets a DIFF. */
  readonly #log = new Log(0 as Zxid);
  /** The pending callbacks in order, from `#nextWaiting` on. `close` cancels them. */
  readonly #waiting: ((() => void) | undefined)[] = [];
  #nextWaiting = 0;
  /** The number of times this store was closed. Closing abandons a snapshot in progress. */
  #lives = 0;
  /** The number of installed snapshots. Each supersedes a snapshot in progress. */
  #installs = 0;

  constructor(options: { readonly clock: Clock }) {
    refuseUnknown('MemoryStorage', options, { clock: true });
    this.#clock = options.clock;
    if (new.target === MemoryStorage) borrowing(this);
  }

  /**
   * Marks this empty store as belonging to a founding voter of an ensemble. Call it once for each
   * voter, before its first start.
   *
   * @returns the store itself.
   * @throws RangeError if the store is not empty or the ensemble has no name.
   */
  format(mark: Mark): this {
    if (mark.ensembleId === '') throw new RangeError('an ensemble has a name: ensembleId must not be empty');
    const isEmpty = this.#mark === undefined && this.#acceptedEpoch === 0 && this.#snapshot === undefined && this.#log.length === 0;
    if (!isEmpty) throw new RangeError('only an empty store can be formatted: this one has been in use');
    this.#mark = mark;
    return this;
  }

  recover(done: (result: StoredImage | Error) => void): void {
    const base = this.#snapshot?.zxid ?? this.#log.base;
    const image: StoredImage = {
      acceptedEpoch: this.#acceptedEpoch,
      currentEpoch: this.#currentEpoch,
      snapshot: this.#snapshot,
      runs: this.#log.runs(base, this.#log.lastZxid),
      mark: this.#mark,
    };
    this.#deferCallback(() => done(image));
  }

  append(run: Run, done: Completion): void {
    this.#log.append(run);
    this.#deferCallback(done);
  }

  truncate(zxid: Zxid, done: Completion): void {
    this.#log.truncate(zxid);
    this.#deferCallback(done);
  }

  saveAcceptedEpoch(epoch: number, done: Completion): void {
    this.#acceptedEpoch = epoch;
    this.#deferCallback(done);
  }

  saveCurrentEpoch(epoch: number, done: Completion): void {
    this.#currentEpoch = epoch;
    this.#deferCallback(done);
  }

  saveMark(mark: Mark | undefined, done: Completion): void {
    this.#mark = mark;
    this.#deferCallback(done);
  }

  installSnapshot(snapshot: Snapshot, runs: readonly Run[], done: Completion): void {
    this.#installs++;
    this.#snapshot = snapshot;
    this.#log.reset(snapshot.zxid);
    for (const run of runs) this.#log.append(run);
    this.#deferCallback(done);
  }

  /** Always fails, because a store in memory is never damaged. */
  mend(_runs: readonly Run[], done: Completion): void {
    this.#deferCallback(() => done(new RangeError('only a damaged store can be mended, and this one is in memory')));
  }

  saveSnapshot(zxid: Zxid, pieces: Iterable<Uint8Array>, done: Completion): void {
    const more = pieces[Symbol.iterator]();
    const lives = this.#lives;
    const installs = this.#installs;
    const read: Uint8Array[] = [];
    // A turn reads only a few pieces, because each takes time and there may be thousands.
    const readSome = (): void => {
      if (lives !== this.#lives) return;
      for (let taken = 0; taken < PIECES_PER_TURN; taken++) {
        let piece: IteratorResult<Uint8Array>;
        try {
          piece = more.next();
        } catch (error) {
          return this.#deferCallback(() => done(error as Error));
        }
        if (piece.done === true) {
          if (installs === this.#installs) this.#storeSnapshot({ zxid, pieces: read });
          this.#deferCallback(done);
          return;
        }
        read.push(piece.value);
      }
      this.#clock.defer(readSome);
    };
    readSome();
  }

  #storeSnapshot(snapshot: Snapshot): void {
    const older = this.#snapshot?.zxid;
    // A newer snapshot was saved in the meantime.
    if (older !== undefined && older > snapshot.zxid) return;
    this.#snapshot = snapshot;
    if (older !== undefined) this.#log.compact(older, 0);
  }

  /** @internal */
  placeOfOwnLog(): 'MEMORY' | undefined {
    return isOwn(this, 'readLog') ? 'MEMORY' : undefined;
  }

  readLog(after: Zxid, bytesMax: number, done: (result: readonly Run[] | undefined | Error) => void): void {
    const { lastZxid } = this.#log;
    const runs = this.#log.contains(after) ? this.#log.runs(after, this.#log.reach(after, lastZxid, bytesMax)) : undefined;
    this.#deferCallback(() => done(runs));
  }

  close(): void {
    this.#lives++;
    this.#waiting.fill(undefined, this.#nextWaiting);
  }

  #deferCallback(done: () => void): void {
    this.#waiting.push(done);
    this.#clock.defer(this.#complete);
  }

  readonly #complete = (): void => {
    const done = this.#waiting[this.#nextWaiting++];
    if (this.#nextWaiting === this.#waiting.length) {
      empty(this.#waiting);
      this.#nextWaiting = 0;
    }
    done?.();
  };
}
