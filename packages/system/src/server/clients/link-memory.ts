/**
 * Limits the memory that all clients of a listener hold: unread replies and events, and partial
 * requests.
 *
 * Each client has its own limit, but ten thousand misbehaving clients could still exhaust the
 * server. Well below the shared limit, the listener buffers less per client, which does not hurt
 * clients that keep reading. At the limit it disconnects the clients that have held memory longest.
 * Their sessions survive.
 */
import { OUTBOX_PAUSE_BYTES } from './limits.js';

/** A connection that holds memory. */
export interface MemoryHolder {
  destroy(): void;
}

/** The share of the limit above which the listener buffers less per client. */
const TIGHT_SHARE = 1 / 4;

export class LinkMemory {
  readonly bytesMax: number;
  #bytes = 0;
  /** The bytes held by each connection, longest holder first. */
  readonly #kept = new Map<MemoryHolder, number>();

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  /** The buffered bytes above which the listener stops reading from a client. */
  get pauseBytes(): number {
    return this.#bytes > this.bytesMax * TIGHT_SHARE ? 0 : OUTBOX_PAUSE_BYTES;
  }

  /** Records that a connection now holds `bytes`. */
  keep(holder: MemoryHolder, bytes: number): void {
    this.#bytes += bytes - (this.#kept.get(holder) ?? 0);
    // A connection that is already in the map keeps its position.
    if (bytes > 0) this.#kept.set(holder, bytes);
    else this.#kept.delete(holder);
    if (this.#bytes > this.bytesMax) this.#disconnectOldest();
  }

  #disconnectOldest(): void {
    for (const [holder, bytes] of this.#kept) {
      this.#kept.delete(holder);
      this.#bytes -= bytes;
      holder.destroy();
      if (this.#bytes <= this.bytesMax) return;
    }
  }
}
