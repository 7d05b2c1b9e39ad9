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
  #bytes: Uint8Array = NOTHING;
  #head = 0;
  #tail = 0;
  /** Adopted bytes that come next. The unread bytes before them are one whole frame, or none. */
  #following: Uint8Array = NOTHING;
  #failure: ProtocolError | undefined;
  /** How many bytes of a skipped frame are still to arrive. */
  #skipping = 0;

  constructor(bytesMax = FRAME_BYTES_MAX) {
    this.bytesMax = bytesMax;
  }

  /** The number of buffered bytes. */
  get length(): number {
    return this.#tail - this.#head + this.#following.length;
  }

  /** Appends a copy of the chunk. */
  push(chunk: Uint8Array): void {
    if (this.#failure !== undefined) return;
    if (this.#skipping > 0) return this.#pushBehindSkipped(chunk);
    if (this.#following.length > 0) this.#append(this.#takeFollowing());
    this.#append(chunk);
  }

  /**
   * @internal Appends a chunk that nobody will change. A frame within one chunk is not copied, and
   * any other gets an array of its own size.
   */
  adopt(chunk: Uint8Array): void {
    const missing = this.#missingBytes();
    if (missing === undefined) return this.push(chunk);
    if (missing > 0) this.#append(chunk.subarray(0, missing), this.length + missing);
    // The `slice` of Node's Buffer would make no copy, so this is a plain array.
    if (missing < chunk.length) this.#following = new Uint8Array(chunk.buffer, chunk.byteOffset + missing, chunk.length - missing);
  }

  /**
   * Returns the bytes that the last frame lacks, or 0 if nothing is unread. Returns undefined
   * unless the unread bytes are the start of one frame with an allowed length.
   */
  #missingBytes(): number | undefined {
    if (this.#failure !== undefined || this.#skipping > 0 || this.#following.length > 0) return undefined;
    if (this.length < LENGTH_BYTES) return this.length === 0 ? 0 : undefined;
    const length = this.#lengthAt(this.#head);
    const missing = LENGTH_BYTES + length - this.length;
    return length <= this.bytesMax && missing > 0 ? missing : undefined;
  }

  #takeFollowing(): Uint8Array {
    const following = this.#following;
    this.#following = NOTHING;
    return following;
  }

  /**
   * Goes on to the following bytes if all others are read. That releases the buffer, so an idle
   * connection holds no memory.
   */
  #advance(): void {
    if (this.#head < this.#tail) return;
    this.#bytes = this.#takeFollowing();
    this.#head = 0;
    this.#tail = this.#bytes.length;
  }

  #append(chunk: Uint8Array, capacityMax = Infinity): void {
    if (this.#tail + chunk.length > this.#bytes.length) this.#makeRoom(chunk.length, capacityMax);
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
    if (this.#following.length > 0) this.#append(this.#takeFollowing());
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
    this.#advance();
    const present = this.#tail - this.#head;
    if (present < LENGTH_BYTES) return undefined;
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

  #clear(): void {
    this.#head = 0;
    this.#tail = 0;
    this.#bytes = NOTHING;
    this.#following = NOTHING;
  }

  /**
   * Moves the unread bytes to a new array of twice the needed size, so that a byte is copied once
   * on average. If there are no unread bytes, the array has exactly the needed size.
   */
  #makeRoom(count: number, capacityMax: number): void {
    const present = this.length;
    const bytes = new Uint8Array(present === 0 ? count : Math.min((present + count) * 2, capacityMax));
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
