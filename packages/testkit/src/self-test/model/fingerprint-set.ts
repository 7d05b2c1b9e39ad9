/**
 * A set of 64-bit fingerprints with open addressing. It uses two flat arrays, 8 bytes per slot, and
 * fills at most 60% of the slots.
 */
import type { Fingerprint } from './fingerprinter.js';

const FILL_MAX = 0.6;
const FIRST_SLOTS = 1 << 16;

export class FingerprintSet {
  #low = new Uint32Array(FIRST_SLOTS);
  #high = new Uint32Array(FIRST_SLOTS);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get bytes(): number {
    return this.#low.byteLength * 2;
  }

  /** Adds a fingerprint. Returns false if it was already present. */
  add({ low, high }: Fingerprint): boolean {
    if (this.#size >= this.#low.length * FILL_MAX) this.#grow();
    return this.#insert(low, high);
  }

  #insert(low: number, given: number): boolean {
    // Two zeros mark an empty slot, so that fingerprint is stored as another value.
    const high = low === 0 && given === 0 ? 1 : given;
    const mask = this.#low.length - 1;
    for (let slot = low & mask; ; slot = (slot + 1) & mask) {
      if (this.#low[slot] === low && this.#high[slot] === high) return false;
      if (this.#low[slot] !== 0 || this.#high[slot] !== 0) continue;
      this.#low[slot] = low;
      this.#high[slot] = high;
      this.#size++;
      return true;
    }
  }

  #grow(): void {
    const low = this.#low;
    const high = this.#high;
    this.#low = new Uint32Array(low.length * 2);
    this.#high = new Uint32Array(low.length * 2);
    this.#size = 0;
    for (let slot = 0; slot < low.length; slot++) {
      if (low[slot] !== 0 || high[slot] !== 0) this.#insert(low[slot] as number, high[slot] as number);
    }
  }
}
