import { ProtocolError } from './protocol-error.js';
import { decodeApacheUtf8, decodeUtf8 } from './utf8.js';
import { type Zxid, zxidFromHalves } from './zxid.js';

/**
 * Reads jute, ZooKeeper's encoding (`BinaryInputArchive`). Integers are big-endian. Buffers,
 * strings and lists have an int32 length prefix, which is −1 for null.
 *
 * Any input yields a value or a `ProtocolError`, in linear time and memory. Lengths are checked
 * against the remaining bytes first. Results are copies, unless the reader came from `sharing`.
 */
export class JuteReader {
  readonly #bytes: Uint8Array;
  readonly #end: number;
  #shares = false;
  #acceptsSurrogates = false;
  #position: number;

  constructor(bytes: Uint8Array, start = 0, end = bytes.length) {
    // On a subclass (Node's Buffer), `slice` would share memory instead of copying.
    this.#bytes = bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#position = start;
    this.#end = Math.min(end, bytes.length);
  }

  /** Creates a reader that returns views, which saves costly copies. `bytes` must not change. */
  static sharing(bytes: Uint8Array, start = 0, end = bytes.length): JuteReader {
    const reader = new JuteReader(bytes, start, end);
    reader.#shares = true;
    return reader;
  }

  /** Accepts surrogates encoded in three bytes each from now on, as Apache servers write them. */
  acceptSurrogates(): this {
    this.#acceptsSurrogates = true;
    return this;
  }

  /** How many bytes have not been read. */
  get remaining(): number {
    return this.#end - this.#position;
  }

  /** Reads a signed int32. */
  int(): number {
    const bytes = this.#bytes;
    const at = this.#consumeBytes(4);
    return ((bytes[at] as number) << 24) | ((bytes[at + 1] as number) << 16) | ((bytes[at + 2] as number) << 8) | (bytes[at + 3] as number);
  }

  /** Reads a signed int64. */
  long(): bigint {
    const high = this.int();
    const low = this.int() >>> 0;
    // A safe integer needs one conversion, three times as fast as BigInt arithmetic. Most are 0.
    if (high >= -0x20_0000 && high <= 0x1f_ffff) return BigInt(high * 0x1_0000_0000 + low);
    return BigInt(high) * 0x1_0000_0000n + BigInt(low);
  }

  /**
   * Reads a signed int64 as a number: a time.
   *
   * @throws ProtocolError BAD_VALUE if a number cannot hold it exactly.
   */
  longNumber(): number {
    const value = this.int() * 0x1_0000_0000 + (this.int() >>> 0);
    if (!Number.isSafeInteger(value)) throw new ProtocolError('BAD_VALUE', 'a time is beyond 2^53');
    return value;
  }

  /** Reads an int64 that is a zxid. */
  zxid(): Zxid {
    return zxidFromHalves(this.int(), this.int());
  }

  /** Reads a byte. Any value but 0 is true, as in Java. */
  bool(): boolean {
    return this.#bytes[this.#consumeBytes(1)] !== 0;
  }

  /** Returns whether these bytes come next. */
  startsWith(expected: Uint8Array): boolean {
    const at = this.#position;
    if (expected.length > this.#end - at) return false;
    for (let index = 0; index < expected.length; index++) if (this.#bytes[at + index] !== expected[index]) return false;
    return true;
  }

  /** Skips these bytes if they come next. Returns false if others do. */
  skip(expected: Uint8Array): boolean {
    if (!this.startsWith(expected)) return false;
    this.#position += expected.length;
    return true;
  }

  /** Reads a nullable buffer, as a copy or a view. */
  buffer(): Uint8Array | null {
    const length = this.#readLength('a buffer');
    if (length === -1) return null;
    const at = this.#consumeBytes(length);
    const bytes = this.#bytes;
    // The constructor is faster than `subarray`.
    return this.#shares ? new Uint8Array(bytes.buffer, bytes.byteOffset + at, length) : bytes.slice(at, at + length);
  }

  /** Reads a string that must not be null. */
  string(): string {
    const text = this.nullableString();
    if (text === null) throw new ProtocolError('BAD_VALUE', 'a string is null');
    return text;
  }

  /** Reads a string or null. */
  nullableString(): string | null {
    const length = this.#readLength('a string');
    if (length === -1) return null;
    const at = this.#consumeBytes(length);
    return this.#acceptsSurrogates ? decodeApacheUtf8(this.#bytes, at, at + length) : decodeUtf8(this.#bytes, at, at + length);
  }

  /**
   * Reads a list, treating null as empty.
   *
   * @param itemBytesMin the minimum size of an item, at least 1. Used to reject impossible counts.
   */
  vector<T>(readItem: (reader: JuteReader) => T, itemBytesMin: number): T[] {
    const count = this.#readLength('a list');
    if (count * itemBytesMin > this.#end - this.#position) throw truncated();
    // The count is plausible, so allocate once instead of growing the array.
    const items = new Array<T>(Math.max(0, count));
    for (let index = 0; index < count; index++) items[index] = readItem(this);
    return items;
  }

  /** Reads a list of strings. */
  strings(): string[] {
    return this.vector(readString, STRING_BYTES_MIN);
  }

  /** Skips a length-prefixed record and returns a reader over it, without copying. */
  enclosed(): JuteReader {
    const length = this.#readLength('a record');
    if (length === -1) throw new ProtocolError('BAD_VALUE', 'a record is null');
    const at = this.#consumeBytes(length);
    const reader = new JuteReader(this.#bytes, at, at + length);
    reader.#shares = this.#shares;
    reader.#acceptsSurrogates = this.#acceptsSurrogates;
    return reader;
  }

  /** Checks that all bytes were read. @throws ProtocolError TRAILING_BYTES otherwise. */
  finish(): void {
    if (this.#position < this.#end) throw new ProtocolError('TRAILING_BYTES', `${this.remaining} bytes follow the record`);
  }

  #readLength(what: string): number {
    const length = this.int();
    if (length < -1) throw new ProtocolError('NEGATIVE_LENGTH', `${what} has the length ${length}`);
    return length;
  }

  #consumeBytes(count: number): number {
    const at = this.#position;
    if (count > this.#end - at) throw truncated();
    this.#position = at + count;
    return at;
  }
}

/** The length of an empty string. */
const STRING_BYTES_MIN = 4;

function readString(reader: JuteReader): string {
  return reader.string();
}

function truncated(): ProtocolError {
  return new ProtocolError('TRUNCATED', 'the bytes end before the record does');
}
