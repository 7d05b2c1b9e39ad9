/**
 * Computes 64-bit fingerprints of plain values. It is like `Fingerprint` in `quorate/zab`, but
 * accepts more kinds of values and is faster because it interns strings. Equal values have equal
 * fingerprints. The order of a record's fields matters; the order in a Map or Set does not.
 */
import { Log } from '@quorate/zab/internal';

/** A 64-bit fingerprint as two 32-bit halves. */
export interface Fingerprint {
  readonly low: number;
  readonly high: number;
}

export class Fingerprinter {
  readonly #words = new Map<string, number>();
  #low = 0;
  #high = 0;

  /** Returns the fingerprint of a sequence of values. */
  fingerprint(...values: readonly unknown[]): Fingerprint {
    this.#low = 0x9e3779b9;
    this.#high = 0x7f4a7c15;
    for (const value of values) this.#add(value);
    return { low: this.#low >>> 0, high: this.#high >>> 0 };
  }

  #add(value: unknown): void {
    switch (typeof value) {
      case 'number':
        // A zxid fills both words.
        this.#addWord(value | 0);
        this.#addWord(Math.floor(value / 0x1_0000_0000) | 0);
        return;
      case 'string':
        return this.#addWord(this.#wordOf(value));
      case 'boolean':
        return this.#addWord(value ? 0x3c6ef372 : 0x510e527f);
      case 'undefined':
        return this.#addWord(0x1f83d9ab);
      default:
        this.#addObject(value as object);
    }
  }

  #addObject(value: object): void {
    if (Array.isArray(value) || value instanceof Uint8Array) {
      this.#addWord(value.length);
      for (let i = 0; i < value.length; i++) this.#add(value[i]);
    } else if (value instanceof Log) {
      this.#add(value.base);
      this.#add(value.runs(value.base, value.lastZxid));
    } else if (value instanceof Map || value instanceof Set) {
      this.#addEntries(value);
    } else {
      // Records of the same kind have the same field order and no inherited fields.
      for (const name in value) {
        this.#addWord(this.#wordOf(name));
        this.#add((value as Record<string, unknown>)[name]);
      }
    }
  }

  /** Adds the sum of the entries' fingerprints, which does not depend on their order. */
  #addEntries(collection: ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>): void {
    const outerLow = this.#low;
    const outerHigh = this.#high;
    let low = 0;
    let high = 0;
    for (const [key, item] of collection.entries()) {
      this.#low = 0x6a09e667;
      this.#high = 0x3c6ef372;
      this.#add(key);
      this.#add(item);
      low = (low + this.#low) | 0;
      high = (high + this.#high) | 0;
    }
    this.#low = outerLow;
    this.#high = outerHigh;
    this.#addWord(collection.size);
    this.#addWord(low);
    this.#addWord(high);
  }

  /** Returns a number that is unique to the string. */
  #wordOf(text: string): number {
    let word = this.#words.get(text);
    if (word === undefined) {
      word = Math.imul(this.#words.size + 1, 0x9e3779b1);
      this.#words.set(text, word);
    }
    return word;
  }

  #addWord(word: number): void {
    let low = Math.imul(this.#low ^ word, 0x85ebca6b);
    low ^= low >>> 13;
    let high = Math.imul(this.#high ^ (word + low), 0xc2b2ae35);
    high ^= high >>> 16;
    this.#low = (low + high) | 0;
    this.#high = (high ^ Math.imul(low, 0x27d4eb2f)) | 0;
  }
}
