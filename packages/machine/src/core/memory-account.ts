/** The one account of a process, in which all its replicas note their memory. */

/** The change of a sum of which listeners hear. */
const NOTABLE_BYTES = 256 * 1024;

/** A sum of bytes, to which each replica gives its part. */
export class Footprints {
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

export class MemoryAccount {
  readonly footprints = new Footprints();
  /** The parts of the footprints that are only V8's objects, and no data. */
  readonly overheads = new Footprints();
  /** The room that is kept free for the growth of what was accepted. It stops no replica. */
  readonly reserves = new Footprints();
  /** The memory that stand-ins have reserved for their loads, beyond their footprints so far. */
  readonly loads = new Footprints();
  /** The snapshots that are being fetched or restored. They lie outside the heap. */
  readonly snapshots = new Footprints();
  /** The parts of the footprints that restores have reserved. No measurement shows them yet. */
  readonly unbuilt = new Footprints();
  /** The room that tasks will claim, which are on their way to the queues of this process. */
  arrivingBytes = 0;
  /** The memory of the calls that are on their way to a state. */
  sendingBytes = 0;
  /** The number of calls that wait or run at any limiter. */
  permitCalls = 0;
}
