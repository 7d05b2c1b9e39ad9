/** The largest buffer that is kept when the queue becomes empty. It holds a few full runs. */
const CAPACITY_KEPT_MAX = 1024 * 1024;

/**
 * A queue of bytes that arrive in chunks and are consumed in other sizes. Time is linear in the
 * bytes pushed, and memory is linear in the bytes queued.
 */
export class ByteQueue {
  /** The buffer. The queued bytes lie between `#head` and `#tail`. */
  #bytes = new Uint8Array(0);
  #head = 0;
  #tail = 0;

  get length(): number {
    return this.#tail - this.#head;
  }

  /** Appends a copy of the chunk. */
  push(chunk: Uint8Array): void {
    if (this.#tail + chunk.length > this.#bytes.length) this.#makeRoom(chunk.length);
    this.#bytes.set(chunk, this.#tail);
    this.#tail += chunk.length;
  }

  /**
   * Returns a view of the next `count` bytes, which must be queued. The next push invalidates it.
   */
  peek(count: number): Uint8Array {
    return this.#bytes.subarray(this.#head, this.#head + count);
  }

  /** Returns the big-endian int32 that begins after `offset` bytes. It must be queued. */
  peekInt(offset: number): number {
    let value = 0;
    for (let at = this.#head + offset, end = at + 4; at < end; at++) value = (value << 8) | (this.#bytes[at] as number);
    return value;
  }

  /** Removes the next `count` bytes, which must be queued, and returns a copy. */
  take(count: number): Uint8Array {
    const taken = this.#bytes.slice(this.#head, this.#head + count);
    this.skip(count);
    return taken;
  }

  skip(count: number): void {
    this.#head += count;
    if (this.#head === this.#tail) this.clear();
  }

  clear(): void {
    this.#head = 0;
    this.#tail = 0;
    if (this.#bytes.length > CAPACITY_KEPT_MAX) this.#bytes = new Uint8Array(0);
  }

  /** Compacts or grows the buffer. Half of it stays free, so each byte moves once on average. */
  #makeRoom(count: number): void {
    const needed = this.length + count;
    if (needed * 2 <= this.#bytes.length) {
      this.#bytes.copyWithin(0, this.#head, this.#tail);
    } else {
      const bytes = new Uint8Array(needed * 2);
      bytes.set(this.#bytes.subarray(this.#head, this.#tail));
      this.#bytes = bytes;
    }
    this.#tail = this.length;
    this.#head = 0;
  }
}
