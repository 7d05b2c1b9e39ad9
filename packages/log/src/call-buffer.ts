/**
 * The array for the bytes of one disk call after the other. A new array for each call would cost
 * several times as much as filling it, mostly in garbage collections.
 */
export class CallBuffer {
  readonly #keptBytesMax: number;
  #bytes = new Uint8Array(0);

  /** @param keptBytesMax the size of the largest array that is kept. */
  constructor(keptBytesMax: number) {
    this.#keptBytesMax = keptBytesMax;
  }

  /** Returns room that may hold the bytes of earlier calls. Those calls must have ended. */
  lend(length: number): Uint8Array {
    if (length > this.#keptBytesMax) return new Uint8Array(length);
    if (length > this.#bytes.length) this.#bytes = new Uint8Array(Math.min(2 * length, this.#keptBytesMax));
    // The constructor is faster than `subarray`.
    return new Uint8Array(this.#bytes.buffer, 0, length);
  }
}
