/**
 * Memory accounting for one process, shared by all its replicas.
 *
 * The decision to load and its reservation are one step, because a measurement shows nothing of the
 * loads that have just begun.
 */

/** Listeners are notified once a sum has changed by this much. */
const NOTIFY_BYTES = 256 * 1024;

/** A total of bytes, with one entry for each replica. */
export class Footprints {
  readonly #byOwner = new Map<object, { readonly bytes: number; readonly standInBytes: number }>();
  readonly #listeners = new Set<() => void>();
  #notifiedBytes = 0;
  bytes = 0;
  /**
   * The bytes of stand-ins. They limit no other replica, because stand-ins step down to make room.
   */
  standInBytes = 0;

  get count(): number {
    return this.#byOwner.size;
  }

  /** @param bytes undefined if the replica has stopped. */
  set(owner: object, bytes: number | undefined, isStandIn = false): void {
    const before = this.#byOwner.get(owner);
    const standInBytes = isStandIn ? (bytes ?? 0) : 0;
    this.bytes += (bytes ?? 0) - (before?.bytes ?? 0);
    this.standInBytes += standInBytes - (before?.standInBytes ?? 0);
    if (bytes === undefined) this.#byOwner.delete(owner);
    else this.#byOwner.set(owner, { bytes, standInBytes });
    if (Math.abs(this.bytes - this.#notifiedBytes) < NOTIFY_BYTES) return;
    this.#notifiedBytes = this.bytes;
    for (const listener of this.#listeners) listener();
  }

  /** Calls a listener whenever the sum has changed notably, until the result is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }
}

export class MemoryAccount {
  readonly footprints = new Footprints();
  /** The parts of the footprints that are only V8's objects, and no data. */
  readonly overheads = new Footprints();
  /** The footprints of the states that consist of long strings, which leave gaps in the heap. */
  readonly longStrings = new Footprints();
  /** The room that is kept free for the growth of what was accepted. It stops no replica. */
  readonly reserves = new Footprints();
  /** The memory that stand-ins have reserved for their loads, beyond their footprints so far. */
  readonly loads = new Footprints();
  /** The snapshots that are being fetched or restored. They lie outside the heap. */
  readonly snapshots = new Footprints();
  /** The parts of the footprints that restores have reserved. No measurement shows them yet. */
  readonly unbuilt = new Footprints();
  /** The room reserved for tasks in flight to the queues of this process. */
  arrivingBytes = 0;
  /** The memory of the calls that are on their way to a state. */
  sendingBytes = 0;
  /** The memory of the calls that wait for the result of a task. */
  runBytes = 0;
  /** The number of calls that wait or run at any limiter. */
  permitCalls = 0;
}
