/**
 * The memory for the states of all replicas of a process (docs/service/memory.md). A *footprint*
 * is the heap that a state takes. Three levels apply to the sum of the footprints:
 *
 * - Up to `roomBytes`, queues and limiters take new things. Small ones may get more room.
 * - What they have taken may grow to `STRETCH` times that. Other machines take commands up to here.
 * - Up to `bytesMax`, a state is taken to fit. Above that the process is measured, and a replica
 *   stops if the memory is nearly full. So the process lives, and no estimate locks data away.
 *   Only gaps in the heap can bring that measurement forward (`isFilledByGaps`).
 *
 * So a process with the same memory can open all that was accepted, also with release 0.5.
 */
import type { MemoryLimits, MemoryUsage } from '@quorate/ports/internal';
import { MachineError } from './machine-error.js';
import { type Footprints, MemoryAccount } from './memory-account.js';

const MIB = 1024 * 1024;

export const STRETCH = 1.5;
/** The most that a queue outgrows its room: `STRETCH`, plus the errors that it stores uncut. */
const GROWTH_MAX = 1.6;

/** The memory that a process needs without a state, and for each byte of a level. */
interface Cost {
  readonly baseBytes: number;
  readonly roomBytes: number;
  readonly bytesMax: number;
}

/** V8 gives up before the heap is full, and the application needs some of it. */
const HEAP: Cost = { baseBytes: 24 * MIB, roomBytes: 2.1, bytesMax: 1.25 };
/** Garbage and an encoded snapshot come on top. */
const CONTAINER: Cost = { baseBytes: 128 * MIB, roomBytes: 3.5, bytesMax: 2 };
/** A server holds up to two snapshots and two segments of the log, and at its start all twice. */
const CONTAINER_WITH_SERVER: Cost = { baseBytes: 192 * MIB, roomBytes: 12, bytesMax: 1.7 };
/** The resident bytes for each byte of overhead, garbage included. No server has a copy of it. */
const OVERHEAD_COST = 5;

/** The shares of the heap and of the container from which on a measured process counts as full. */
const FULL_HEAP_SHARE = 0.85;
const FULL_CONTAINER_SHARE = 0.95;

/** The part of the room that is divided equally, so that one full machine does not stop all. */
const RESERVED_SHARE = 1 / 8;
/** The factor by which the unread rest of the log usually may enlarge a state. */
const UNREAD_GROWTH = 2.2;

export interface ProcessMemory extends MemoryLimits {
  /** True if a server runs in this process, or may come to. */
  readonly hasServer: boolean;
  /** The memory that the user has stated. Estimates go by it instead of the container. */
  readonly statedBytes?: number | undefined;
  /** Returns what the process uses now. Without it, `bytesMax` is final. */
  readonly measure?: (() => MemoryUsage) | undefined;
}

export const UNLIMITED: ProcessMemory = { heapBytes: Infinity, containerBytes: Infinity, hasServer: false };

export class MemoryBudget {
  readonly use: MemoryAccount;
  /** The room that the states have, whatever they hold. */
  readonly roomBytes: number;
  readonly bytesMax: number;
  /** The size of a snapshot that would end the process while it is only being fetched. */
  readonly snapshotBytesMax: number;
  readonly #memory: ProcessMemory;
  readonly #container: Cost;
  /** The greatest factor by which overhead enlarges the room. */
  readonly #gainMax: number;

  constructor(memory = UNLIMITED, use = new MemoryAccount()) {
    const { heapBytes, containerBytes, statedBytes = containerBytes, hasServer } = memory;
    const container = hasServer ? CONTAINER_WITH_SERVER : CONTAINER;
    const [heap, whole] = [spareOf(heapBytes, HEAP), spareOf(statedBytes, container)];
    const roomBytesMax = Math.min(heap / HEAP.roomBytes, bytesMaxOfRelease05({ ...memory, containerBytes: statedBytes }) / GROWTH_MAX);
    this.use = use;
    this.snapshotBytesMax = whole;
    this.roomBytes = Math.round(Math.min(roomBytesMax, whole / container.roomBytes));
    this.bytesMax = Math.round(Math.min(heap / HEAP.bytesMax, whole / container.bytesMax));
    this.#memory = memory;
    this.#container = container;
    this.#gainMax = whole === Infinity || !hasServer ? 1 : roomBytesMax / this.roomBytes;
  }

  /** Returns the footprint up to which a state may grow, if it counts with `ownBytes` now. */
  roomFor(ownBytes: number, stretch = 1): number {
    return this.#roomFor(ownBytes, stretch, (sum) => sum.bytes - sum.standInBytes);
  }

  /** Returns the same for a stand-in, for which the other stand-ins count too. */
  roomForStandIn(ownBytes: number): number {
    return this.#roomFor(ownBytes, 1, (sum) => sum.bytes);
  }

  /**
   * Returns true if a measurement shows that the process can take so many more bytes of heap,
   * within the memory that was stated. The gaps of long strings count as used.
   */
  hasFree(bytes: number): boolean {
    const free = this.measureFree({ withinStated: true });
    return free !== undefined && bytes <= Math.min(free.heapBytes - (free.gapBytes ?? 0), free.residentBytes);
  }

  /**
   * Returns true if the heap is full although the footprints fit, because long strings have left
   * gaps that no footprint counts. Gaps at most double the data, and the room is less than half of
   * the heap. So data within the room, which this process would accept itself, is never measured.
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
   * Returns the memory that the process can still take; undefined if it cannot be measured. Garbage
   * counts as used.
   *
   * @param withinStated false to go by the container. A stated figure may leave out the
   * application, which is measured too.
   */
  measureFree({ withinStated = false } = {}): MemoryUsage | undefined {
    const { heapBytes, containerBytes, statedBytes = containerBytes, measure } = this.#memory;
    if (measure === undefined) return undefined;
    const used = measure();
    const wholeBytes = withinStated ? statedBytes : Math.max(containerBytes, statedBytes);
    return {
      heapBytes: FULL_HEAP_SHARE * heapBytes - used.heapBytes,
      residentBytes: FULL_CONTAINER_SHARE * wholeBytes - used.residentBytes,
      // Any other gaps are free space, which V8 uses again.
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
    // A reserve becomes timers and errors, which are only half overhead.
    const overheadBytes = counted(overheads) + counted(reserves) / 2;
    // A small state says little about what will come, and must not make the room swing.
    const gain = this.#gainAt(overheadBytes / Math.max(claimedBytes, this.roomBytes / 2));
    // Large tasks may come next, before the room can be lowered.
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
 * Returns the sum of the footprints above which release 0.5 refuses to open a state. These are its
 * figures, so they cannot be tuned.
 */
function bytesMaxOfRelease05({ heapBytes, wholeHeapBytes: whole, containerBytes, hasServer }: ProcessMemory): number {
  const heap = whole === undefined ? heapBytes : whole - Math.min(192 * MIB, whole / 8);
  const container = hasServer ? { baseBytes: 256 * MIB, bytesMax: 3 } : { baseBytes: 128 * MIB, bytesMax: 2 };
  return Math.min(spareOf(heap, { baseBytes: 32 * MIB }) / 1.28, spareOf(containerBytes, container) / container.bytesMax);
}

function spareOf(bytes: number, { baseBytes }: Pick<Cost, 'baseBytes'>): number {
  return Math.max(bytes - baseBytes, bytes / 4);
}
