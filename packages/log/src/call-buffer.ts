import { BATCH_BYTES_MAX, RECORD_BYTES_MAX } from './limits.js';

/** The largest array that is kept. It holds a full batch with the headers of its records. */
const KEPT_BYTES_MAX = BATCH_BYTES_MAX + RECORD_BYTES_MAX;

/**
 * The array in which one write after the other is assembled. A new array for each write would cost
 * several times as much as filling it, mostly in garbage collections.
 */
export class WriteBuffer {
  #bytes = new Uint8Array(0);

  /** Returns room that may hold the bytes of earlier writes. Those writes must have ended. */
  lend(length: number): Uint8Array {
    if (length > KEPT_BYTES_MAX) return new Uint8Array(length);
    if (length > this.#bytes.length) this.#bytes = new Uint8Array(Math.min(2 * length, KEPT_BYTES_MAX));
    // The constructor is faster than `subarray`.
    return new Uint8Array(this.#bytes.buffer, 0, length);
  }
}
