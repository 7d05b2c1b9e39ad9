/** Framing of messages on a stream: an int32 length, followed by that many bytes. */
import { JuteReader } from './jute-reader.js';
import { ProtocolError, type ProtocolErrorCode } from './protocol-error.js';

/** The longest frame that ZooKeeper accepts (`jute.maxbuffer`). */
export const FRAME_BYTES_MAX = 0xfffff;

const LENGTH_BYTES = 4;
const NOTHING = new Uint8Array(0);

/** A frame that was too long to be kept. */
export interface SkippedFrame {
  /** The length of its body. */
  readonly length: number;
  /** Its first bytes. */
  readonly head: Uint8Array;
}

/**
 * Splits a stream into frames, regardless of chunk boundaries.
 *
 * Time is linear in the input, and memory in the buffered bytes. A declared length alone allocates
 * nothing. Read all frames after every `push`. An invalid length ends the stream: `push` then
 * ignores its input, and `next` keeps throwing.
 */
export class FrameSplitter {
  /** The longest body that is accepted from now on, in bytes. */
  bytesMax: number;
  /** Unread bytes lie from `#head` to `#tail`. Earlier ones may be in views and never change. */
  #bytes = NOTHING;
  #head = 0;
  #tail = 0;
  #failure: ProtocolError | undefined;
  /** How many bytes of a skipped frame are still to arrive. */
  #skipping = 0;

  constructor(bytesMax = FRAME_BYTES_MAX) {
    this.bytesMax = bytesMax;
  }

  /** The number of buffered bytes. */
  get length(): number {
    return this.#tail - this.#head;
  }

  /** Appends a copy of the chunk. */
  push(chunk: Uint8Array): void {
    if (this.#failure !== undefined) return;
    if (this.#skipping > 0) return this.#pushBehindSkipped(chunk);
    if (this.#tail + chunk.length > this.#bytes.length) this.#makeRoom(chunk.length);
    this.#bytes.set(chunk, this.#tail);
    this.#tail += chunk.length;
  }

  /**
   * Returns a copy of the next frame's body, or undefined if the frame is incomplete.
   *
   * @throws ProtocolError NEGATIVE_LENGTH or FRAME_TOO_LONG, as soon as the length has arrived.
   */
  next(): Uint8Array | undefined {
    const length = this.#nextLength();
    return length === undefined ? undefined : this.#bytes.slice(this.#head - length, this.#head);
  }

  /**
   * Returns a reader over the next frame's body, or undefined if the frame is incomplete. Its
   * buffers are views, which saves the copy that `next` makes.
   *
   * @throws ProtocolError as `next` does.
   */
  nextReader(): JuteReader | undefined {
    const length = this.#nextLength();
    return length === undefined ? undefined : JuteReader.sharing(this.#bytes, this.#head - length, this.#head);
  }

  #pushBehindSkipped(chunk: Uint8Array): void {
    const skipped = Math.min(this.#skipping, chunk.length);
    this.#skipping -= skipped;
    if (skipped < chunk.length) this.push(chunk.subarray(skipped));
  }

  /**
   * Skips the next frame if it is longer than `bytesMax`: its bytes are dropped as they arrive, and
   * what follows can be read. Otherwise `next` throws.
   *
   * @param headBytes how many bytes of the frame are returned.
   * @returns the frame; 'incomplete' until its head has arrived; undefined if the next frame is not
   * too long.
   */
  skipTooLong(headBytes: number): SkippedFrame | 'incomplete' | undefined {
    if (this.#failure !== undefined || this.length < LENGTH_BYTES) return undefined;
    const length = this.#lengthAt(this.#head);
    if (length <= this.bytesMax || length < headBytes) return undefined;
    if (this.length < LENGTH_BYTES + headBytes) return 'incomplete';
    const begin = this.#head + LENGTH_BYTES;
    const head = this.#bytes.slice(begin, begin + headBytes);
    const present = Math.min(length, this.length - LENGTH_BYTES);
    this.#head = begin + present;
    this.#skipping = length - present;
    return { length, head };
  }

  /** Advances past the next frame and returns its body length, or undefined if it is incomplete. */
  #nextLength(): number | undefined {
    if (this.#failure !== undefined) throw this.#failure;
    const present = this.length;
    if (present < LENGTH_BYTES) {
      if (present === 0) this.#clear();
      return undefined;
    }
    const length = this.#lengthAt(this.#head);
    if (length < 0) throw this.#fail('NEGATIVE_LENGTH', `a frame has the length ${length}`);
    if (length > this.bytesMax) throw this.#fail('FRAME_TOO_LONG', `a frame has ${length} bytes; ${this.bytesMax} are allowed`);
    if (present - LENGTH_BYTES < length) return undefined;
    this.#head += LENGTH_BYTES + length;
    return length;
  }

  #lengthAt(at: number): number {
    const bytes = this.#bytes;
    return ((bytes[at] as number) << 24) | ((bytes[at + 1] as number) << 16) | ((bytes[at + 2] as number) << 8) | (bytes[at + 3] as number);
  }

  #fail(code: ProtocolErrorCode, message: string): ProtocolError {
    this.#failure = new ProtocolError(code, message);
    this.#clear();
    return this.#failure;
  }

  /** Releases the buffer, so that an idle connection holds no memory. */
  #clear(): void {
    this.#head = 0;
    this.#tail = 0;
    this.#bytes = NOTHING;
  }

  /**
   * Moves the unread bytes to a new array of twice the needed size, so that a byte is copied once
   * on average. If there are no unread bytes, the array has exactly the needed size.
   */
  #makeRoom(count: number): void {
    const present = this.length;
    const bytes = new Uint8Array(present === 0 ? count : (present + count) * 2);
    if (present > 0) bytes.set(this.#bytes.subarray(this.#head, this.#tail));
    this.#bytes = bytes;
    this.#head = 0;
    this.#tail = present;
  }
}

/** Returns a frame with this body. */
export function frame(body: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(LENGTH_BYTES + body.length);
  bytes[0] = body.length >> 24;
  bytes[1] = body.length >> 16;
  bytes[2] = body.length >> 8;
  bytes[3] = body.length;
  bytes.set(body, LENGTH_BYTES);
  return bytes;
}
