/** Counts the state of one replica in the budget of its process. */
import type { Steps } from '@quorate/protocol/internal';
import { MachineError } from '../machine-error.js';
import { MemoryBudget, mibOf, STRETCH } from '../memory-budget.js';
import { type Contents, measureSnapshot } from '../state/snapshot-contents.js';
import type { Measure } from '../values/state-codec.js';
import { SMALL_BYTES_MAX, sizeOfPieces } from './dormant-copy.js';

/** The memory of a timer or an effect with a small argument. */
const TIMER_BYTES = 640;

/** The most heap that a byte of a snapshot stands for. */
const EXPANSION_MAX = 64;

export interface MemoryOptions {
  readonly budget: MemoryBudget;
  /** True if the budget limits the state, because the user has set no `stateBytesMax`. */
  readonly isLimiting?: boolean;
  /**
   * Returns at once the heap that a state of any version takes, with its timers. A machine that has
   * this is trusted: its queries change nothing, and its `migrate` may work on the state itself.
   * So its replica keeps a single copy.
   */
  readonly footprintOf?: ((state: never) => number) | undefined;
  /** Returns the part of that which is only V8's objects, and no data. The default is none. */
  readonly overheadOf?: ((state: never) => number) | undefined;
  /** Returns true if most of that is in strings so long that few fit into a page of the heap. */
  readonly hasLongStrings?: ((state: never) => boolean) | undefined;
  /** Returns true while the replica only stands in, and gives its memory to any other. */
  readonly isStandIn?: () => boolean;
  /** Checks each new footprint before it is accounted. Returns false if the replica must stop. */
  readonly mayTake?: (bytes: number, unbuiltBytes: number) => boolean;
}

/** One copy of a machine that is not trusted, when it was last measured. */
interface Measured {
  readonly heapBytes: number;
  /** The heap for a byte of the encoded state. */
  readonly expansion: number;
  /** The heap that a byte of an entry has added since the measurement before. */
  readonly growth: number;
  /** The size of all entries up to then. */
  readonly position: number;
}

export class StateMemory {
  readonly #budget: MemoryBudget;
  readonly #isLimiting: boolean;
  readonly #footprintOf: MemoryOptions['footprintOf'];
  readonly #overheadOf: MemoryOptions['overheadOf'];
  readonly #hasLongStrings: MemoryOptions['hasLongStrings'];
  readonly #isStandIn: () => boolean;
  readonly #mayTake: MemoryOptions['mayTake'];
  /** True if the budget counts this replica as a stand-in. */
  #countsAsStandIn = false;
  #measured: Measured = { heapBytes: 0, expansion: 1, growth: 0, position: 0 };
  /** The size of all entries that the live copy has applied. */
  #position = 0;
  #isReleased = false;
  #overheadBytes = 0;
  /** The heap that a restore has reserved for each copy. */
  #copyBytes = 0;
  /** The footprint of all copies. */
  bytes = 0;

  constructor(options: MemoryOptions = { budget: new MemoryBudget() }) {
    const { budget, isLimiting = false, footprintOf, overheadOf, isStandIn = () => false } = options;
    this.#budget = budget;
    this.#isLimiting = isLimiting;
    this.#footprintOf = footprintOf;
    this.#overheadOf = overheadOf;
    this.#hasLongStrings = options.hasLongStrings;
    this.#isStandIn = isStandIn;
    this.#mayTake = options.mayTake;
  }

  get copies(): 1 | 2 {
    return this.#footprintOf === undefined ? 2 : 1;
  }

  /** The encoded size by which the state may still grow. It is negative if that is too large. */
  get spareBytes(): number {
    if (!this.#isLimiting) return Number.POSITIVE_INFINITY;
    return Math.floor((this.#budget.roomFor(this.bytes, STRETCH) - this.bytes) / (this.copies * this.#measured.expansion));
  }

  /**
   * The size of a log that needs no snapshot: that of the state. Overhead beyond the room does not
   * count, because the budget has left the server no memory for it.
   */
  get toleratedLogBytes(): number {
    return Math.max(this.bytes - this.#overheadBytes, Math.min(this.bytes, this.#budget.roomBytes));
  }

  /** @param lagBytes the size of the entries by which the measured copy trails. */
  onMeasured({ bytes, heapBytes }: Measure, lagBytes: number): void {
    const before = this.#measured;
    const position = this.#position - lagBytes;
    const expansion = Math.max(1, heapBytes / Math.max(1, bytes));
    const growth = Math.max(0, heapBytes - before.heapBytes) / Math.max(1, position - before.position);
    this.#measured = { heapBytes, expansion, growth: Math.min(growth, expansion), position };
  }

  /** @throws MachineError STATE_TOO_LARGE if a trusted machine has outgrown the process. */
  onChanged({ state, ledger }: Contents, entryBytes = 0): void {
    if (this.#footprintOf !== undefined) {
      const bytes = Math.ceil(this.#footprintOf(state as never));
      if (!this.#isReleased) this.#budget.use.longStrings.set(this, this.#hasLongStrings?.(state as never) ? bytes : undefined);
      this.#checkFit(bytes, { unbuiltBytes: 0 });
      return this.#set(bytes, this.#overheadOf?.(state as never));
    }
    this.#position += entryBytes;
    if (ledger === undefined) return;
    const { timers, effects } = ledger;
    const { heapBytes, growth, position } = this.#measured;
    const actsBytes = Math.max(timers.bytes + effects.bytes, (timers.count + effects.count) * TIMER_BYTES);
    // Two running copies may share their strings, so this estimate is no reason to stop.
    this.#set(this.copies * Math.ceil(heapBytes + growth * (this.#position - position) + actsBytes));
  }

  /**
   * Reserves the memory for the bytes of a snapshot.
   *
   * @throws MachineError STATE_TOO_LARGE unless they fit beside those that others fetch.
   */
  beforeFetch(bytes: number): void {
    if (this.#isReleased) return;
    const { use, snapshotBytesMax } = this.#budget;
    use.snapshots.set(this, undefined);
    if (bytes + use.snapshots.bytes > snapshotBytesMax)
      throw this.#budget.shortage({ bytes: this.copies * bytes, othersBytes: this.#othersBytes + use.snapshots.bytes });
    use.snapshots.set(this, bytes);
  }

  /**
   * Reserves the memory for the state of a snapshot.
   *
   * @throws MachineError STATE_TOO_LARGE unless it fits.
   */
  *beforeRestore(pieces: readonly Uint8Array[]): Steps {
    const { use, bytesMax } = this.#budget;
    if (bytesMax === Infinity || sizeOfPieces(pieces) * EXPANSION_MAX <= SMALL_BYTES_MAX) return;
    // Each copy stays until its successor is complete.
    const formerBytes = this.bytes / this.copies;
    const { ledgerBytes, stateBytes } = yield* measureSnapshot(pieces);
    this.#measured = { ...this.#measured, heapBytes: stateBytes, position: this.#position };
    this.#copyBytes = ledgerBytes + stateBytes;
    const unbuiltBytes = this.copies * this.#copyBytes;
    this.#checkFit(formerBytes + unbuiltBytes, { unbuiltBytes: unbuiltBytes + use.unbuilt.bytes });
    this.#set(formerBytes + unbuiltBytes, this.#overheadBytes);
    use.unbuilt.set(this, unbuiltBytes);
  }

  /** Ends the reservation for a copy that has been built. */
  onRestored({ isLast }: { readonly isLast: boolean }): void {
    const { unbuilt, snapshots } = this.#budget.use;
    unbuilt.set(this, isLast ? undefined : this.#copyBytes);
    if (isLast) snapshots.set(this, undefined);
  }

  release(): void {
    const { snapshots, unbuilt, overheads, longStrings, footprints } = this.#budget.use;
    this.#isReleased = true;
    for (const sum of [snapshots, unbuilt, overheads, longStrings, footprints]) sum.set(this, undefined);
  }

  get #othersBytes(): number {
    const { bytes, standInBytes } = this.#budget.use.footprints;
    return bytes - this.bytes - (this.#countsAsStandIn || this.#isStandIn() ? 0 : standInBytes);
  }

  #fits(bytes: number): boolean {
    if (bytes <= Math.max(this.bytes, SMALL_BYTES_MAX)) return true;
    const sum = bytes + this.#othersBytes;
    return sum <= this.#budget.bytesMax && !this.#budget.isFilledByGaps(sum);
  }

  /** @param unbuiltBytes the heap that must be free besides what the process uses now. */
  #checkFit(bytes: number, { unbuiltBytes }: { readonly unbuiltBytes: number }): void {
    if (!this.#fits(bytes) && !this.#budget.hasFree(unbuiltBytes)) throw this.#budget.shortage({ bytes, othersBytes: this.#othersBytes });
    if (this.#mayTake?.(bytes, unbuiltBytes) !== false) return;
    const fact = `this process stops standing in, because it cannot spare ${mibOf(bytes)} MiB of memory for the state`;
    throw new MachineError('STATE_TOO_LARGE', `${fact}. Nothing is lost, and its calls wait: give it more memory, or set standIn: false`);
  }

  #set(bytes: number, overheadBytes = 0): void {
    if (this.#isReleased || (bytes === this.bytes && this.#countsAsStandIn === this.#isStandIn())) return;
    this.bytes = bytes;
    this.#overheadBytes = overheadBytes;
    this.#countsAsStandIn = this.#isStandIn();
    this.#budget.use.overheads.set(this, overheadBytes, this.#countsAsStandIn);
    this.#budget.use.footprints.set(this, bytes, this.#countsAsStandIn);
  }
}
