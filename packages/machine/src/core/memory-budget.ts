/**
 * The memory for the states of all replicas of a process (docs/service/memory.md). A *footprint*
 * is the heap that a state takes. Three levels apply to the sum of the footprints:
 *
 * - Up to `roomBytes`, queues and limiters take new things.
 * - What they have taken may grow to `STRETCH` times that. Other machines take commands up to here.
 * - Above `bytesMax` a replica stops, so that the process lives.
 *
 * So a process with the same memory can open all that was accepted.
 */
import type { MemoryLimits } from '@quorate/ports/internal';
import { MachineError } from './machine-error.js';

const MIB = 1024 * 1024;

export const STRETCH = 1.5;

/** The memory that a process needs without a state, and for each byte of a level. */
interface Cost {
  readonly baseBytes: number;
  readonly roomBytes: number;
  readonly bytesMax: number;
}

/** V8 gives up before the heap is full, and the application needs some of it. */
const HEAP: Cost = { baseBytes: 32 * MIB, roomBytes: 2.24, bytesMax: 1.28 };
/** Garbage and an encoded snapshot come on top. */
const CONTAINER: Cost = { baseBytes: 128 * MIB, roomBytes: 3.5, bytesMax: 2 };
/** A server holds up to two snapshots and two segments of the log. */
const CONTAINER_WITH_SERVER: Cost = { baseBytes: 256 * MIB, roomBytes: 8, bytesMax: 3 };

/** The part of the room that is divided equally, so that one full machine does not stop all. */
const RESERVED_SHARE = 1 / 8;
/** The change of the sum of which listeners hear. */
const NOTABLE_BYTES = MIB / 4;
/** The factor by which the unread rest of the log usually may enlarge a state. */
const UNREAD_GROWTH = 2.2;

/** A sum of bytes, to which each replica gives its part. */
class Footprints {
  readonly #byOwner = new Map<object, { readonly bytes: number; readonly lentBytes: number }>();
  readonly #listeners = new Set<() => void>();
  #notedBytes = 0;
  bytes = 0;
  /** The part of the stand-ins. It limits no other replica, because they step down for it. */
  lentBytes = 0;

  get count(): number {
    return this.#byOwner.size;
  }

  /** @param bytes undefined if the replica has stopped. */
  set(owner: object, bytes: number | undefined, isStandIn = false): void {
    const before = this.#byOwner.get(owner);
    const lentBytes = isStandIn ? (bytes ?? 0) : 0;
    this.bytes += (bytes ?? 0) - (before?.bytes ?? 0);
    this.lentBytes += lentBytes - (before?.lentBytes ?? 0);
    if (bytes === undefined) this.#byOwner.delete(owner);
    else this.#byOwner.set(owner, { bytes, lentBytes });
    if (Math.abs(this.bytes - this.#notedBytes) < NOTABLE_BYTES) return;
    this.#notedBytes = this.bytes;
    for (const listener of this.#listeners) listener();
  }

  /** Calls a listener whenever the sum has changed notably, until the result is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }
}

/** The things that share a heap. */
export class HeapUse {
  readonly footprints = new Footprints();
  /** The room that is kept free for the growth of what was accepted. It stops no replica. */
  readonly reserves = new Footprints();
  /** The memory of the calls that are on their way to a state. */
  sendingBytes = 0;

  get lentBytes(): number {
    return this.footprints.lentBytes + this.reserves.lentBytes;
  }
}

export interface ProcessMemory extends MemoryLimits {
  /** True if a server runs in this process, or may come to. */
  readonly hasServer: boolean;
}

export const UNLIMITED: ProcessMemory = { heapBytes: Infinity, containerBytes: Infinity, hasServer: false };

export class MemoryBudget {
  readonly use: HeapUse;
  readonly roomBytes: number;
  readonly bytesMax: number;
  /** The size of a snapshot that would end the process while it is only being fetched. */
  readonly snapshotBytesMax: number;
  readonly #container: Cost;

  constructor({ heapBytes, containerBytes, hasServer } = UNLIMITED, use = new HeapUse()) {
    const container = hasServer ? CONTAINER_WITH_SERVER : CONTAINER;
    const [heap, whole] = [spareOf(heapBytes, HEAP), spareOf(containerBytes, container)];
    this.use = use;
    this.snapshotBytesMax = whole;
    this.roomBytes = Math.round(Math.min(heap / HEAP.roomBytes, whole / container.roomBytes));
    this.bytesMax = Math.round(Math.min(heap / HEAP.bytesMax, whole / container.bytesMax));
    this.#container = container;
  }

  /** Returns the footprint up to which a state may grow, if it counts with `ownBytes` now. */
  roomFor(ownBytes: number, stretch = 1): number {
    const { footprints, reserves, lentBytes } = this.use;
    const othersBytes = footprints.bytes + reserves.bytes - lentBytes - ownBytes;
    return Math.round(Math.max(stretch * this.roomBytes - othersBytes, (RESERVED_SHARE * this.roomBytes) / Math.max(1, footprints.count)));
  }

  /** Returns the same for a stand-in, for which the other stand-ins count too. */
  roomForStandIn(ownBytes: number): number {
    return this.roomFor(ownBytes - this.use.lentBytes);
  }

  /** Returns the error for a state that does not fit beside the others. */
  shortage({ bytes, othersBytes }: { readonly bytes: number; readonly othersBytes: number }): MachineError {
    const needed = (cost: Cost): number => mibOf(cost.baseBytes + cost.bytesMax * (othersBytes + UNREAD_GROWTH * bytes));
    const left = Math.floor(Math.max(0, this.bytesMax - othersBytes) / MIB);
    const fact = `its state needs at least ${mibOf(bytes)} MiB of memory, and this process has ${left} MiB for it`;
    const step = `start the process with --max-old-space-size=${needed(HEAP)}, and give its container ${needed(this.#container)} MiB`;
    return new MachineError('STATE_TOO_LARGE', `${fact}. Nothing is lost: ${step}`);
  }
}

export function mibOf(bytes: number): number {
  return Math.ceil(bytes / MIB);
}

function spareOf(bytes: number, { baseBytes }: Cost): number {
  return Math.max(bytes - baseBytes, bytes / 4);
}
