/**
 * Derives the memory limits for the states of all replicas in a process from the sizes of its heap
 * and its container (docs/service/memory.md). The budget only computes. The replicas record what
 * they hold in `use`, the account that they share.
 *
 * - A *footprint* is the estimated heap size of a state.
 * - *Overhead* is the part of a footprint that is V8's objects rather than data. It is not encoded,
 *   so a server holds no copy of it.
 * - A *reserve* is kept free for the timers and errors that accepted tasks need if they fail.
 * - A *stand-in* is a replica that a process holds only while a queue's workers are away or busy.
 *
 * Three levels apply to the sum of the footprints:
 *
 * - The *room*, which the manual calls the memory limit. Up to here, queues and limiters accept new
 *   tasks and keys. It is `roomBytes`, or more if a server runs beside states with much overhead.
 * - `STRETCH` times the room. Accepted data may grow up to here, and users' machines accept
 *   commands.
 * - `bytesMax`. Up to here, a state opens without a measurement, except for `isFilledByGaps`. Above
 *   it, a replica stops if a measurement shows that the memory is nearly full. So the process
 *   survives, and an estimate alone does not lock stored data away.
 *
 * Invariants, checked after each step in packages/machine/test/invariants/memory.test.ts:
 *
 * 1. 1.6 times the room is at most `bytesMax`, with any share of overhead. A queue grows no
 *    further: that is `STRETCH` times the 105% up to which it stores errors in full. So the budget
 *    of a process with the same memory never refuses to reopen what was accepted.
 * 2. Each state is offered its part of `RESERVED_SHARE`, however much the others hold. Only this
 *    minimum can exceed what the others leave of the room.
 * 3. Apart from that minimum, stand-ins do not reduce the room of other replicas.
 * 4. `isFilledByGaps` is false for data within the room.
 *
 * The figures are estimates. No command reads them, so tuning needs no new version of a machine.
 * But a smaller room rejects tasks that the last release accepted. After any change, run
 * `npm run check limits`, which compares the peak memory of real processes with their containers.
 * The room must stay so low that a rollback opens a full queue whose tasks have all failed.
 */
import type { MemoryLimits, MemoryUsage } from '@quorate/ports/internal';
import { MachineError } from './machine-error.js';
import { type Footprints, MemoryAccount } from './memory-account.js';

const MIB = 1024 * 1024;

/**
 * The factor by which accepted data may outgrow the room, as tasks fail and get timers and errors.
 * The value is a judgement, but it must equal the frozen constant of the same name in
 * packages/service/src/coordinator/queues/machine/footprint.ts. With a larger value, users'
 * machines would accept more than invariant 1 covers. With a smaller one, they would reject
 * commands sooner, and stand-ins would decline queues that fit.
 */
export const STRETCH = 1.5;

/**
 * A linear model of the heap or the container: a level is (size − `baseBytes`) / its factor. Larger
 * figures lose capacity, and smaller ones risk that the process runs out of memory. Invariant 1
 * needs `roomBytes` to be at least 1.6 times `bytesMax`.
 */
interface Cost {
  /** The memory that the process needs without any state. */
  readonly baseBytes: number;
  /** The bytes needed for each byte of room, with growth and under traffic. */
  readonly roomBytes: number;
  /** The bytes needed for each byte of a state that only has to open. */
  readonly bytesMax: number;
}

/**
 * The model of the heap. The base and the factor 1.25 are judgements: states may fill 80% of the
 * rest, because V8 aborts before the heap is full, and the application needs some of it. The factor
 * 2.1 lies just above its lower bound of 2, which follows both from invariant 1 (1.6 × 1.25) and
 * from gaps, which can double the size of the data.
 */
const HEAP: Cost = { baseBytes: 24 * MIB, roomBytes: 2.1, bytesMax: 1.25 };

/**
 * The model of a container without a server. Resident memory also holds garbage and an encoded
 * snapshot, so a state counts twice. All three figures are judgements. Invariant 1 needs at least
 * 3.2 in place of 3.5.
 */
const CONTAINER: Cost = { baseBytes: 128 * MIB, roomBytes: 3.5, bytesMax: 2 };

/**
 * The model of a container whose process also runs a server. A server holds up to two snapshots and
 * two log segments, and their garbage. The factor 12 is measured by `npm run check limits`, with a
 * full queue that is busy and is killed (docs/service/memory.md). The base and the factor 1.7 are
 * judgements. The latter is low, so that stored data opens.
 */
const CONTAINER_WITH_SERVER: Cost = { baseBytes: 192 * MIB, roomBytes: 12, bytesMax: 1.7 };

/**
 * The resident bytes for each byte of overhead, garbage included. Beside a server it replaces the
 * factor 12, so a queue of small tasks gets up to 12 / 5 times the room. The value is tuned for a
 * full queue whose tasks all fail. With a smaller value, that queue can exceed its container
 * (docs/service/memory.md). With a larger value, fewer small tasks fit.
 */
const OVERHEAD_COST = 5;

/**
 * The shares of the heap and of the container at which a measured process counts as full. Both are
 * judgements, and the option `memoryBytes` states them. With larger shares, V8 or the kernel may
 * end the process before a replica stops. Smaller ones refuse stored data that would fit, the more
 * so as a measurement includes garbage.
 */
const FULL_HEAP_SHARE = 0.85;
const FULL_CONTAINER_SHARE = 0.95;

/**
 * The share of the room that is divided equally among the states, so that one full queue does not
 * make all others reject. The value is a judgement. A smaller share starves the other queues, and a
 * larger one uses up more of the margin of invariant 1. A state keeps the part that it took when
 * there were fewer states. So states that open and fill in turn exceed the room by more than this
 * share: twenty of them by a third.
 */
const RESERVED_SHARE = 1 / 8;

/**
 * The factor by which the unread rest of the log is assumed to enlarge a state that has failed to
 * open. It is a judgement, and affects only the sizes that `shortage` advises. If it is too small,
 * the user follows the advice and fails again. If it is too large, the advice wastes memory.
 */
const UNREAD_GROWTH = 2.2;

export interface ProcessMemory extends MemoryLimits {
  /** True if a server runs in this process, or this process may take the server over. */
  readonly hasServer: boolean;
  /** The option `memoryBytes`. It replaces the size of the container in all estimates. */
  readonly statedBytes?: number | undefined;
  /** Returns the present memory usage. Without this function, `bytesMax` is a hard limit. */
  readonly measure?: (() => MemoryUsage) | undefined;
}

export const UNLIMITED: ProcessMemory = { heapBytes: Infinity, containerBytes: Infinity, hasServer: false };

export class MemoryBudget {
  readonly use: MemoryAccount;
  /** The room of all states together, before overhead enlarges it. */
  readonly roomBytes: number;
  /** The sum of the footprints above which the process must be measured. */
  readonly bytesMax: number;
  /** The limit on the total size of the snapshots being fetched, which lie outside the heap. */
  readonly snapshotBytesMax: number;
  readonly #memory: ProcessMemory;
  readonly #container: Cost;
  /** The largest factor by which overhead may enlarge the room, given invariant 1. */
  readonly #gainMax: number;

  constructor(memory = UNLIMITED, use = new MemoryAccount()) {
    const { heapBytes, containerBytes, statedBytes = containerBytes, hasServer } = memory;
    const container = hasServer ? CONTAINER_WITH_SERVER : CONTAINER;
    const [heap, whole] = [spareOf(heapBytes, HEAP), spareOf(statedBytes, container)];
    const roomBytesMax = heap / HEAP.roomBytes;
    this.use = use;
    this.snapshotBytesMax = whole;
    this.roomBytes = Math.round(Math.min(roomBytesMax, whole / container.roomBytes));
    this.bytesMax = Math.round(Math.min(heap / HEAP.bytesMax, whole / container.bytesMax));
    this.#memory = memory;
    this.#container = container;
    this.#gainMax = whole === Infinity || !hasServer ? 1 : roomBytesMax / this.roomBytes;
  }

  /**
   * Returns the size up to which one state may grow, beside the other states and their reserves.
   * Stand-ins are left out, because they step down if their memory is needed.
   *
   * @param ownBytes the footprint and the reserve that the account now has for this state.
   */
  roomFor(ownBytes: number, stretch = 1): number {
    return this.#roomFor(ownBytes, stretch, (sum) => sum.bytes - sum.standInBytes);
  }

  /** Returns the size up to which a stand-in may grow. Here the other stand-ins count too. */
  roomForStandIn(ownBytes: number): number {
    return this.#roomFor(ownBytes, 1, (sum) => sum.bytes);
  }

  /**
   * Returns true if a measurement shows that the process can allocate `bytes` more on the heap, and
   * stay within `statedBytes`. The gaps that long strings leave in heap pages count as used.
   */
  hasFree(bytes: number): boolean {
    const free = this.measureFree({ withinStated: true });
    return free !== undefined && bytes <= Math.min(free.heapBytes - (free.gapBytes ?? 0), free.residentBytes);
  }

  /**
   * Returns true if fragmentation has filled the heap although the footprints fit. V8's limit
   * counts whole pages, and long strings leave gaps in them that no footprint includes. Gaps at
   * most double the data, and the room is less than half of the heap. So data within the room,
   * which this process would itself accept, needs no measurement.
   *
   * @param bytes the sum of the footprints.
   */
  isFilledByGaps(bytes: number): boolean {
    const heap = spareOf(this.#memory.heapBytes, HEAP);
    if (this.use.longStrings.count === 0 || bytes - this.use.overheads.bytes <= heap / HEAP.roomBytes) return false;
    const { heapBytes = Infinity, gapBytes = 0 } = this.measureFree() ?? {};
    return bytes + gapBytes > heap / HEAP.bytesMax && gapBytes > heapBytes;
  }

  /**
   * Returns the memory that the process can still allocate, or undefined if it cannot be measured.
   * Garbage counts as used, and a figure is negative if the process is already too full.
   *
   * @param withinStated true to compare the resident memory with `statedBytes` instead of the
   * container. That is stricter: the user may have subtracted the application's data from
   * `statedBytes`, and the measurement counts that data again.
   */
  measureFree({ withinStated = false } = {}): MemoryUsage | undefined {
    const { heapBytes, containerBytes, statedBytes = containerBytes, measure } = this.#memory;
    if (measure === undefined) return undefined;
    const used = measure();
    const wholeBytes = withinStated ? statedBytes : Math.max(containerBytes, statedBytes);
    return {
      heapBytes: FULL_HEAP_SHARE * heapBytes - used.heapBytes,
      residentBytes: FULL_CONTAINER_SHARE * wholeBytes - used.residentBytes,
      // Only gaps among long strings are lost. Other gaps are free space, which V8 reuses.
      gapBytes: Math.min(used.gapBytes ?? 0, this.use.longStrings.bytes),
    };
  }

  /** Returns the error for a state that does not fit beside the others. */
  shortage({ bytes, othersBytes }: { readonly bytes: number; readonly othersBytes: number }): MachineError {
    // The advice is enough to open the state, and also to work with it.
    const needed = (cost: Cost): number =>
      mibOf(cost.baseBytes + Math.max(cost.bytesMax * (othersBytes + UNREAD_GROWTH * bytes), cost.roomBytes * (othersBytes + bytes)));
    const left = Math.floor(Math.max(0, this.bytesMax - othersBytes - (this.measureFree()?.gapBytes ?? 0)) / MIB);
    const fact = `its state needs at least ${mibOf(bytes)} MiB of memory, and this process has ${left} MiB for it`;
    const step = `start the process with --max-old-space-size=${needed(HEAP)}, and give its container ${needed(this.#container)} MiB`;
    return new MachineError('STATE_TOO_LARGE', `${fact}. Nothing is lost: ${step}`);
  }

  #roomFor(ownBytes: number, stretch: number, counted: (sum: Footprints) => number): number {
    const { footprints, overheads, reserves } = this.use;
    const claimedBytes = counted(footprints) + counted(reserves);
    // A reserve turns into timers, which are overhead, and errors, which are data. Half is an
    // estimate. Counting more as overhead lets failing tasks exceed the container, and counting
    // less loses capacity.
    const overheadBytes = counted(overheads) + counted(reserves) / 2;
    // A small state says little about the tasks to come, so the share is taken of at least half of
    // the room (a judgement). With a lower floor, a few tasks would make the room swing, and each
    // swing costs a write. With a higher floor, a queue would look full before its room grows.
    const gain = this.#gainAt(overheadBytes / Math.max(claimedBytes, this.roomBytes / 2));
    // Large tasks may arrive before the room can be lowered again. So the room grows by no more
    // than the overhead and the reserves that already exist.
    const roomBytes = Math.min(gain * this.roomBytes, this.roomBytes + counted(overheads) + counted(reserves));
    const othersBytes = claimedBytes - ownBytes;
    const leastBytes = (RESERVED_SHARE * this.roomBytes) / Math.max(1, footprints.count);
    return Math.round(Math.max(stretch * roomBytes - othersBytes, leastBytes));
  }

  /** Returns the factor by which the room is larger for states with this share of overhead. */
  #gainAt(share: number): number {
    const dataCost = this.#container.roomBytes;
    return Math.min(this.#gainMax, dataCost / (share * OVERHEAD_COST + (1 - share) * dataCost));
  }
}

export function mibOf(bytes: number): number {
  return Math.ceil(bytes / MIB);
}

/**
 * Returns the memory that is left for states. It is at least a quarter of the whole, or a process
 * smaller than `baseBytes` could hold nothing. A larger share would overfill such a process. The
 * quarter is a judgement.
 */
function spareOf(bytes: number, { baseBytes }: Pick<Cost, 'baseBytes'>): number {
  return Math.max(bytes - baseBytes, bytes / 4);
}
