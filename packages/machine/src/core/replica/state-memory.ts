/**
 * Records the *footprint* of one replica, the estimated heap size of its state, in the memory
 * account of the process (../memory-budget.ts). It throws STATE_TOO_LARGE, which stops the replica,
 * before that state would make the process run out of memory.
 *
 * - A *trusted* machine (a queue or a limiter) has `footprintOf`, and keeps one copy of its state.
 *   Its footprint is known, and is checked after every entry.
 * - A user's machine keeps two copies, and is measured only when the replicas compare their states.
 *   In between, its footprint is extrapolated from the size of the applied entries.
 *
 * A restore reserves memory before it allocates, so that concurrent restores do not count on the
 * same free bytes. The order is `beforeFetch`, `beforeRestore`, and `onRestored` for each copy.
 *
 * Invariants, checked after each step in packages/machine/test/invariants/memory.test.ts:
 *
 * 1. Until `release`, the account holds exactly `bytes` as the footprint of this replica.
 * 2. A restore or a trusted state raises `bytes` above `SMALL_BYTES_MAX` only if all footprints fit
 *    into the budget, or a measurement shows free memory. A refusal leaves `bytes` unchanged.
 * 3. The budget never stops a replica for a footprint that has not grown, nor for an extrapolated
 *    one. The latter only lowers `spareBytes`, so that new commands are refused.
 * 4. The reservations of a restore end with its last `onRestored`.
 * 5. After `release`, the account holds nothing for this replica. The owner must not continue a
 *    restore then: it stops its work queue first.
 */
import type { Steps } from '@quorate/protocol/internal';
import { MachineError } from '../machine-error.js';
import { MemoryBudget, mibOf, STRETCH } from '../memory-budget.js';
import { type Contents, measureSnapshot } from '../state/snapshot-contents.js';
import type { Measure } from '../values/state-codec.js';
import { SMALL_BYTES_MAX, sizeOfPieces } from './dormant-copy.js';

/**
 * The estimated heap size of a timer or an effect with a small argument, on 64-bit V8. Queues count
 * a timer with the same figure, but their copy is frozen, and this one may be tuned. With a smaller
 * value, many timers can fill the heap unnoticed. With a larger one, commands are refused early.
 */
const TIMER_BYTES = 640;

/**
 * The assumed upper bound on heap bytes per encoded byte. A snapshot that stays within
 * `SMALL_BYTES_MAX` even by this bound, which means 4 KiB, is restored without being measured. The
 * value is a judgement; for scale, an empty `Map` takes a few encoded bytes and 184 bytes of heap.
 * A smaller value lets larger states in unchecked. A larger one measures more tiny snapshots.
 */
const EXPANSION_MAX = 64;

export interface MemoryOptions {
  readonly budget: MemoryBudget;
  /** True if the budget limits the state, because the user has set no `stateBytesMax`. */
  readonly isLimiting?: boolean;
  /**
   * Returns the heap size of a state of any version, with its timers, without walking the state. A
   * machine that has this function is trusted: its queries change nothing, and its `migrate` may
   * work in place. So its replica keeps a single copy.
   */
  readonly footprintOf?: ((state: never) => number) | undefined;
  /** Returns the part of the footprint that is V8's objects rather than data. The default is 0. */
  readonly overheadOf?: ((state: never) => number) | undefined;
  /** Returns true if most of the footprint is in strings so long that few fit into a heap page. */
  readonly hasLongStrings?: ((state: never) => boolean) | undefined;
  /**
   * Returns true while the replica is a stand-in for absent or busy workers. A stand-in steps down
   * if its memory is needed, so its footprint counts only against other stand-ins.
   */
  readonly isStandIn?: () => boolean;
  /** Checks each new footprint before it is accounted. Returns false if the replica must stop. */
  readonly mayTake?: (bytes: number, unbuiltBytes: number) => boolean;
}

/** The last measurement of one copy of a user's machine. */
interface Measured {
  readonly heapBytes: number;
  /** The heap bytes per byte of the encoded state; at least 1. */
  readonly expansion: number;
  /** The heap bytes added per byte of log between the last two measurements; 0 to `expansion`. */
  readonly growth: number;
  /** The total size of the entries that the measured copy had applied. */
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

  /**
   * The number of encoded bytes by which the state may still grow. It is negative if the state is
   * already over its limit.
   */
  get spareBytes(): number {
    if (!this.#isLimiting) return Number.POSITIVE_INFINITY;
    return Math.floor((this.#budget.roomFor(this.bytes, STRETCH) - this.bytes) / (this.copies * this.#measured.expansion));
  }

  /**
   * The size up to which the log is not worth compacting: the footprint of the state. Overhead
   * counts only up to the budget's `roomBytes`. Beyond that, the budget has left the server no
   * memory for a log of the same size.
   */
  get toleratedLogBytes(): number {
    return Math.max(this.bytes - this.#overheadBytes, Math.min(this.bytes, this.#budget.roomBytes));
  }

  /**
   * Takes a measurement of the trailing copy as the new base of the extrapolation.
   *
   * @param lagBytes the size of the entries by which that copy is behind the live one.
   */
  onMeasured({ bytes, heapBytes }: Measure, lagBytes: number): void {
    const before = this.#measured;
    const position = this.#position - lagBytes;
    const expansion = Math.max(1, heapBytes / Math.max(1, bytes));
    const growth = Math.max(0, heapBytes - before.heapBytes) / Math.max(1, position - before.position);
    this.#measured = { heapBytes, expansion, growth: Math.min(growth, expansion), position };
  }

  /**
   * Updates the footprint after an entry, a restore or a measurement.
   *
   * @throws MachineError STATE_TOO_LARGE if a trusted machine has outgrown the process.
   */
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
    // The two copies may share their strings, so this estimate can be far too high. It is therefore
    // recorded without a check that could stop the replica.
    this.#set(this.copies * Math.ceil(heapBytes + growth * (this.#position - position) + actsBytes));
  }

  /**
   * Reserves the memory for an encoded snapshot, in place of any earlier such reservation.
   *
   * @throws MachineError STATE_TOO_LARGE unless it fits beside the snapshots of other replicas.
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
   * Reserves the heap for all copies that will be built from a snapshot.
   *
   * @throws MachineError STATE_TOO_LARGE unless they fit.
   */
  *beforeRestore(pieces: readonly Uint8Array[]): Steps {
    const { use, bytesMax } = this.#budget;
    if (bytesMax === Infinity || sizeOfPieces(pieces) * EXPANSION_MAX <= SMALL_BYTES_MAX) return;
    // The copies are replaced one by one, and each stays until its successor is complete. So the
    // peak includes one old copy.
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

  /** Removes this replica from the account for good. */
  release(): void {
    const { snapshots, unbuilt, overheads, longStrings, footprints } = this.#budget.use;
    this.#isReleased = true;
    for (const sum of [snapshots, unbuilt, overheads, longStrings, footprints]) sum.set(this, undefined);
  }

  /** The footprints of the other replicas that count against this one. */
  get #othersBytes(): number {
    const { bytes, standInBytes } = this.#budget.use.footprints;
    return bytes - this.bytes - (this.#countsAsStandIn || this.#isStandIn() ? 0 : standInBytes);
  }

  #fits(bytes: number): boolean {
    if (bytes <= Math.max(this.bytes, SMALL_BYTES_MAX)) return true;
    const sum = bytes + this.#othersBytes;
    return sum <= this.#budget.bytesMax && !this.#budget.isFilledByGaps(sum);
  }

  /**
   * Throws unless both the budget and `mayTake` allow a footprint of `bytes`.
   *
   * @param unbuiltBytes the heap that restores have yet to allocate, which no measurement shows.
   */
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
