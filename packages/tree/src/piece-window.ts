/** Decodes records from bytes that come in pieces, and holds only a few of them in one array. */
import { isProtocolError, JuteReader } from '@quorate/protocol/internal';
import type { PieceReader } from './piece-reader.js';

/** The size of the array, unless a record needs more. */
const WINDOW_BYTES = 1024 * 1024;

export class PieceWindow {
  readonly #input: PieceReader;
  #bytes: Uint8Array;
  /** The number of bytes in the array. */
  #end = 0;
  #reader = JuteReader.sharing(new Uint8Array(0));

  constructor(input: PieceReader, windowBytes = WINDOW_BYTES) {
    this.#input = input;
    this.#bytes = new Uint8Array(Math.min(windowBytes, input.remaining));
    this.#slide(0);
  }

  /**
   * Returns what `decode` reads next. It is called again if it has needed further bytes. The views
   * that it gets are valid until the next call.
   *
   * @throws ProtocolError if `decode` does so although it has all bytes.
   */
  read<T>(decode: (reader: JuteReader) => T): T {
    for (;;) {
      const unread = this.#reader.remaining;
      try {
        return decode(this.#reader);
      } catch (error) {
        if (!isProtocolError(error) || this.#input.remaining === 0) throw error;
        this.#slide(unread);
      }
    }
  }

  /** @throws ProtocolError if bytes are left. */
  finish(): void {
    if (this.#reader.remaining === 0) this.#slide(0);
    this.#reader.finish();
  }

  /** Keeps the last bytes, and adds at least as many again, if the input has them. */
  #slide(kept: number): void {
    const last = this.#bytes.subarray(this.#end - kept, this.#end);
    const wanted = Math.min(2 * kept, kept + this.#input.remaining);
    if (wanted > this.#bytes.length) this.#bytes = new Uint8Array(Math.min(2 * wanted, kept + this.#input.remaining));
    this.#bytes.set(last);
    this.#end = Math.min(this.#bytes.length, kept + this.#input.remaining);
    this.#input.fill(this.#bytes.subarray(kept, this.#end));
    this.#reader = JuteReader.sharing(this.#bytes, 0, this.#end);
  }
}
