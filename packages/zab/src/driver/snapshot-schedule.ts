/**
 * Decides when a server saves a snapshot (`SyncRequestProcessor.shouldSnapshot`).
 *
 * A start must read and replay the txns since the last snapshot. So their changes and their size
 * are limited. Both limits grow with the state. Otherwise the cost of snapshots per txn would grow
 * without bound.
 *
 * The limit on the size is lower in a small process, and if the store is in memory. But a snapshot
 * frees the log that a learner needs to catch up, so the log may grow longer for that time.
 *
 * A snapshot delays no write if the server is idle or about to stop. It then comes early.
 */

const CHANGES_DEFAULT = 100_000;

/** The divisor that turns the size of a large snapshot into the default interval in changes. */
const SNAPSHOT_BYTES_PER_CHANGE = 1024;

/** The total size of txns that triggers a snapshot, unless the last snapshot was larger. */
const LOG_BYTES = 256 * 1024 * 1024;

/** The same for a store in memory. */
const IN_MEMORY_LOG_BYTES = 16 * 1024 * 1024;

/** The share of a process's memory for these txns. A start needs twice as much. */
const MEMORY_SHARE = 1 / 32;

/** That share while a learner needs the log. The txns then stay in memory. */
const CATCH_UP_MEMORY_SHARE = 1 / 4;

/** The bytes of snapshots that a server with little memory writes for a byte of txns, at most. */
const AMPLIFICATION_MAX = 4;

/** The part of a full interval that is worth an early snapshot. */
const EARLY_SHARE = 1 / 10;

/** The most txns with which a period of `IDLE_MS` counts as idle. Sessions still come and go. */
const IDLE_TXNS_MAX = 10;
const IDLE_MS = 1_000;

/** The longest wait for a snapshot before a stop, and the largest state that may take no longer. */
export const STOP_WAIT_MS = 2_000;
const STOP_SNAPSHOT_BYTES_MAX = 512 * 1024 * 1024;

export interface SnapshotScheduleOptions {
  /** A fixed limit on the number of txns, which replaces the default limit on changes. */
  readonly snapshotEvery?: number | undefined;
  readonly earlyChangesMin?: number | undefined;
  readonly memoryBytes?: number | undefined;
  readonly sharesMemory?: boolean | undefined;
  readonly isStoreInMemory?: boolean;
  readonly isLogNeeded?: () => boolean;
  /** Returns `QuickRestart.extraChanges`. */
  readonly extraChanges: () => number;
}

export class SnapshotSchedule {
  readonly #options: SnapshotScheduleOptions;
  /** The size of the last snapshot. */
  #snapshotBytes = 0;
  /** The number of txns delivered since that snapshot began. */
  #txns = 0;
  #txnBytes = 0;
  /** The application's count of extra changes when that snapshot began. */
  #extraChangesBefore = 0;
  /** The beginning of the period in which idleness is judged, and the txns since. */
  #periodBeganMs: number | undefined;
  #periodTxns = 0;

  constructor(options: SnapshotScheduleOptions) {
    this.#options = options;
  }

  get isDue(): boolean {
    const { snapshotEvery, isLogNeeded } = this.#options;
    const isLong = snapshotEvery === undefined ? this.#changes >= this.#changesMax : this.#txns >= snapshotEvery;
    if (isLong) return true;
    return this.#txnBytes >= this.#usualBytesMax && (!isLogNeeded?.() || this.#txnBytes >= this.#catchUpBytesMax);
  }

  /** The size that the state has, if all txns since the last snapshot have added to it. */
  get stateBytes(): number {
    return this.#snapshotBytes + this.#txnBytes;
  }

  get isDueBeforeStop(): boolean {
    return this.#isDueEarly && this.#snapshotBytes <= STOP_SNAPSHOT_BYTES_MAX;
  }

  /** Ends the present period if it is long enough. Returns true if it calls for a snapshot. */
  onTick(nowMs: number): boolean {
    this.#periodBeganMs ??= nowMs;
    if (nowMs - this.#periodBeganMs < IDLE_MS) return false;
    const wasIdle = this.#periodTxns <= IDLE_TXNS_MAX;
    this.#periodBeganMs = nowMs;
    this.#periodTxns = 0;
    return wasIdle && this.#isDueEarly;
  }

  /** Counts txns, and returns their size. */
  onDelivered(payloads: readonly Uint8Array[]): number {
    let bytes = 0;
    for (const payload of payloads) bytes += payload.length;
    this.#txns += payloads.length;
    this.#periodTxns += payloads.length;
    this.#txnBytes += bytes;
    return bytes;
  }

  onRestored(pieces: readonly Uint8Array[]): void {
    this.#reset();
    this.#snapshotBytes = pieces.reduce((bytes, { length }) => bytes + length, 0);
  }

  /** Begins a snapshot. Returns the same pieces, and measures them as the storage reads them. */
  begin(pieces: Iterable<Uint8Array>, onPiece?: () => void): Iterable<Uint8Array> {
    this.#reset();
    return this.#measure(pieces, onPiece);
  }

  get #isDueEarly(): boolean {
    const { earlyChangesMin = EARLY_SHARE * this.#changesMax } = this.#options;
    return this.#changes >= earlyChangesMin || this.#txnBytes >= EARLY_SHARE * this.#txnBytesMax;
  }

  get #changes(): number {
    return this.#txns + this.#options.extraChanges() - this.#extraChangesBefore;
  }

  get #changesMax(): number {
    return Math.max(CHANGES_DEFAULT, this.#snapshotBytes / SNAPSHOT_BYTES_PER_CHANGE);
  }

  get #txnBytesMax(): number {
    return Math.max(LOG_BYTES, this.#snapshotBytes);
  }

  get #usualBytesMax(): number {
    const { isStoreInMemory, snapshotEvery } = this.#options;
    const bytesMax = this.#bytesMaxAt(MEMORY_SHARE);
    // A test that sets `snapshotEvery` wants its snapshots at those txns.
    if (!isStoreInMemory || snapshotEvery !== undefined) return bytesMax;
    return Math.min(bytesMax, Math.max(IN_MEMORY_LOG_BYTES, this.#snapshotBytes));
  }

  get #catchUpBytesMax(): number {
    return this.#bytesMaxAt(this.#options.sharesMemory ? MEMORY_SHARE : CATCH_UP_MEMORY_SHARE);
  }

  #bytesMaxAt(memoryShare: number): number {
    const { memoryBytes = Infinity } = this.#options;
    return Math.min(this.#txnBytesMax, Math.max(memoryShare * memoryBytes, this.#snapshotBytes / AMPLIFICATION_MAX));
  }

  *#measure(pieces: Iterable<Uint8Array>, onPiece?: () => void): Generator<Uint8Array> {
    let bytes = 0;
    for (const piece of pieces) {
      bytes += piece.length;
      onPiece?.();
      yield piece;
    }
    this.#snapshotBytes = bytes;
  }

  #reset(): void {
    this.#txns = 0;
    this.#txnBytes = 0;
    this.#extraChangesBefore = this.#options.extraChanges();
  }
}
