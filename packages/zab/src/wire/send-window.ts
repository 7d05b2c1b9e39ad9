/** Flow control in one direction: bytes wait until the receiver confirms older ones. */
import { concatBytes, Fifo } from '@quorate/protocol/internal';

/** The limit on bytes that are sent and not confirmed. Both ends of a stream rely on it. */
export const WINDOW_BYTES = 256 * 1024;

/** The number of bytes after which a receiver confirms. */
export const CONFIRM_BYTES = WINDOW_BYTES / 4;

export class SendWindow {
  readonly #queue = new Fifo<Uint8Array>();
  /** The number of bytes of the queue's first array that are sent. */
  #offset = 0;
  queuedBytes = 0;
  unconfirmedBytes = 0;

  /** Queues bytes, which must not change. */
  push(bytes: Uint8Array): void {
    this.#queue.push(bytes);
    this.queuedBytes += bytes.length;
  }

  get maySend(): boolean {
    return this.queuedBytes > 0 && this.unconfirmedBytes < WINDOW_BYTES;
  }

  /** Removes as many bytes as the window allows, at most `bytesMax`. */
  take(bytesMax: number): Uint8Array {
    const count = Math.min(bytesMax, this.queuedBytes, WINDOW_BYTES - this.unconfirmedBytes);
    const parts: Uint8Array[] = [];
    for (let left = count; left > 0;) {
      const first = this.#queue.peek() as Uint8Array;
      const part = this.#offset === 0 && first.length <= left ? first : first.subarray(this.#offset, this.#offset + left);
      parts.push(part);
      left -= part.length;
      this.#offset += part.length;
      if (this.#offset < first.length) continue;
      this.#queue.shift();
      this.#offset = 0;
    }
    this.queuedBytes -= count;
    this.unconfirmedBytes += count;
    return parts.length === 1 ? (parts[0] as Uint8Array) : concatBytes(parts);
  }

  /** Returns false if the receiver confirms bytes that were never sent. */
  confirm(count: number): boolean {
    if (count < 0 || count > this.unconfirmedBytes) return false;
    this.unconfirmedBytes -= count;
    return true;
  }
}
