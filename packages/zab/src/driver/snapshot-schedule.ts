/**
 * Decides when a server saves a snapshot (`SyncRequestProcessor.shouldSnapshot`).
 *
 * The txns since the last snapshot stay in memory, so their number and their size are limited. Both
 * limits grow with the state. Otherwise the cost of snapshots per txn would grow without bound.
 */

const TXNS_DEFAULT = 100_000;

/** The divisor that turns the size of a large snapshot into the default interval in txns. */
const SNAPSHOT_BYTES_PER_TXN = 1024;

/** The total size of txns that triggers a snapshot, unless the last snapshot was larger. */
const LOG_BYTES = 256 * 1024 * 1024;

export class SnapshotSchedule {
  readonly #snapshotEvery: number | undefined;
  /** The size of the last snapshot. */
  #snapshotBytes = 0;
  /** The number of txns delivered since that snapshot began. */
  #txns = 0;
  #txnBytes = 0;

  /** @param snapshotEvery a fixed limit on the number of txns, which replaces the default. */
  constructor(snapshotEvery?: number) {
    this.#snapshotEvery = snapshotEvery;
  }

  get isDue(): boolean {
    const txnsMax = this.#snapshotEvery ?? Math.max(TXNS_DEFAULT, this.#snapshotBytes / SNAPSHOT_BYTES_PER_TXN);
    return this.#txns >= txnsMax || this.#txnBytes >= Math.max(LOG_BYTES, this.#snapshotBytes);
  }

  onDelivered(payloads: readonly Uint8Array[]): void {
    this.#txns += payloads.length;
    for (const payload of payloads) this.#txnBytes += payload.length;
  }

  onRestored(pieces: readonly Uint8Array[]): void {
    this.#reset();
    for (const piece of pieces) this.#snapshotBytes += piece.length;
  }

  /** Begins a snapshot. Returns the same pieces, and measures them as the storage reads them. */
  begin(pieces: Iterable<Uint8Array>): Iterable<Uint8Array> {
    this.#reset();
    return this.#measure(pieces);
  }

  *#measure(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
    let bytes = 0;
    for (const piece of pieces) {
      bytes += piece.length;
      yield piece;
    }
    this.#snapshotBytes = bytes;
  }

  #reset(): void {
    this.#snapshotBytes = 0;
    this.#txns = 0;
    this.#txnBytes = 0;
  }
}
