/**
 * A 64-bit hash of all events of a run, kept as two 32-bit halves. If one seed gives two hashes,
 * some code is not deterministic.
 */
export class TraceHash {
  #low = 0x243f6a88;
  #high = 0x85a308d3;

  /** Adds a number below 2^53 to the hash, ignoring its fraction. */
  fold(value: number): void {
    const low = value | 0;
    const high = Math.floor(value / 0x1_0000_0000) | 0;
    const a = Math.imul(this.#low ^ low, 0x9e3779b1);
    const b = Math.imul(this.#high ^ high ^ (a >>> 15), 0x85ebca77);
    this.#low = (a << 13) | (a >>> 19);
    this.#high = (b ^ (b >>> 16) ^ low) | 0;
  }

  /** Adds the number of a kind of event, and its fields. */
  foldEvent(kind: number, ...fields: readonly number[]): void {
    this.fold(kind);
    for (let i = 0; i < fields.length; i++) this.fold(fields[i] as number);
  }

  foldText(text: string): void {
    this.fold(text.length);
    for (let i = 0; i < text.length; i++) this.fold(text.charCodeAt(i));
  }

  /** Returns the hash as sixteen hexadecimal digits. */
  toString(): string {
    return (this.#high >>> 0).toString(16).padStart(8, '0') + (this.#low >>> 0).toString(16).padStart(8, '0');
  }
}

/** Returns a 32-bit checksum of bytes, for the hash. */
export function checksumOf(bytes: Uint8Array): number {
  let sum = bytes.length;
  for (let i = 0; i < bytes.length; i++) sum = Math.imul(sum ^ (bytes[i] as number), 0x01000193);
  return sum >>> 0;
}
