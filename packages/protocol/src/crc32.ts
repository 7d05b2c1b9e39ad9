/**
 * CRC-32 as in Ethernet, zlib and `java.util.zip.CRC32`: the reflected polynomial 0xedb88320, with
 * all bits inverted at the start and the end.
 *
 * It detects every burst error of up to 32 bits, and all but one in 2^32 of other errors. It does
 * not protect against an attacker.
 *
 * To compute it incrementally, start with `CRC32_START`, pass the remainder through `crc32OfBytes`,
 * `crc32OfText`, `crc32OfInt` or `crc32OfInts`, and finish with `crc32Of`.
 */
import { encodeUtf8 } from './utf8.js';

const POLYNOMIAL = 0xedb8_8320;

/** Slicing-by-16 tables. Entry `256 * n + byte` is the effect of a byte followed by n more. */
const TABLES = makeTables(16);

/** Entry n is x to the power of 8 * 2^n, modulo the polynomial. Bit 31 stands for x^0. */
const POWERS = makePowers();

/** The number of zero bytes that bring every remainder back, as the polynomial is primitive. */
export const CRC32_PERIOD = 2 ** 32 - 1;

/** The length from which reading whole words repays the making of a view. */
const VIEW_BYTES_MIN = 384;

/** The length from which the platform's function repays its call. */
const NATIVE_BYTES_MIN = 2048;

/** The platform's function, like `crc32` of `node:zlib`. It returns undefined if there is none. */
export type NativeCrc32 = (bytes: Uint8Array, checksum: number) => number | undefined;

/** The remainder before the first byte. */
export const CRC32_START = -1;

/** Returns the checksum of `bytes` from `start` up to `end`, 0 to 2^32 − 1. */
export function crc32(bytes: Uint8Array, start = 0, end = bytes.length): number {
  return crc32Of(crc32OfBytes(CRC32_START, bytes, start, end));
}

/** Turns a final remainder into the checksum, 0 to 2^32 − 1. */
export function crc32Of(remainder: number): number {
  return ~remainder >>> 0;
}

/** Returns the remainder, an int32, after further bytes. */
export function crc32OfBytes(remainder: number, bytes: Uint8Array, start = 0, end = bytes.length): number {
  let rest = remainder;
  let at = start;
  if (end - start >= VIEW_BYTES_MIN) {
    at = end - ((end - start) % 16);
    rest = crc32OfBlocks(rest, new DataView(bytes.buffer, bytes.byteOffset + start, at - start));
  }
  for (const lastWhole = end - 8; at <= lastWhole; at += 8) {
    const low = rest ^ littleEndian(bytes, at);
    const high = littleEndian(bytes, at + 4);
    rest = table(7, low) ^ table(6, low >>> 8) ^ table(5, low >>> 16) ^ table(4, low >>> 24);
    rest ^= table(3, high) ^ table(2, high >>> 8) ^ table(1, high >>> 16) ^ table(0, high >>> 24);
  }
  for (; at < end; at++) rest = (rest >>> 8) ^ table(0, rest ^ (bytes[at] as number));
  return rest;
}

/** Returns the same as `crc32OfBytes`, but leaves a large payload to the platform. */
export function crc32OfPayload(remainder: number, payload: Uint8Array, native: NativeCrc32 | undefined): number {
  const checksum = payload.length < NATIVE_BYTES_MIN ? undefined : native?.(payload, crc32Of(remainder));
  return checksum === undefined ? crc32OfBytes(remainder, payload) : ~checksum;
}

/** Returns the remainder after the UTF-8 of a text. */
export function crc32OfText(remainder: number, text: string): number {
  let rest = remainder;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit >= 0x80) return crc32OfBytes(rest, encodeUtf8(text.slice(index)));
    rest = (rest >>> 8) ^ table(0, rest ^ unit);
  }
  return rest;
}

/** Returns the remainder after the four bytes of a big-endian int32. */
export function crc32OfInt(remainder: number, value: number): number {
  return (
    table(3, remainder ^ (value >>> 24)) ^
    table(2, (remainder >>> 8) ^ (value >>> 16)) ^
    table(1, (remainder >>> 16) ^ (value >>> 8)) ^
    table(0, (remainder >>> 24) ^ value)
  );
}

/**
 * Returns the remainder after the eight bytes of two big-endian int32s, or of an int64 in two
 * halves.
 */
export function crc32OfInts(remainder: number, first: number, second: number): number {
  const rest = table(7, remainder ^ (first >>> 24)) ^ table(6, (remainder >>> 8) ^ (first >>> 16));
  const more = table(5, (remainder >>> 16) ^ (first >>> 8)) ^ table(4, (remainder >>> 24) ^ first);
  return rest ^ more ^ table(3, second >>> 24) ^ table(2, second >>> 16) ^ table(1, second >>> 8) ^ table(0, second);
}

/**
 * Returns the remainder after fewer than 2^32 zero bytes, in logarithmic time.
 *
 * A CRC is linear. So bytes that lead from `before` to `after` lead from any other `remainder` to
 * `after ^ crc32OfZeros(before ^ remainder, length)`, as in zlib's `crc32_combine`.
 */
export function crc32OfZeros(remainder: number, length: number): number {
  let rest = remainder;
  for (let bits = length, n = 0; bits !== 0; bits >>>= 1, n++) if ((bits & 1) === 1) rest = product(POWERS[n] as number, rest);
  return rest;
}

/** Returns the product of two polynomials, modulo that of the CRC. */
function product(one: number, other: number): number {
  let sum = 0;
  for (let bits = one, term = other; bits !== 0; bits <<= 1) {
    sum ^= term & (bits >> 31);
    term = (term >>> 1) ^ (POLYNOMIAL & -(term & 1));
  }
  return sum;
}

/** Returns the remainder after a view whose length is a multiple of 16. */
function crc32OfBlocks(remainder: number, view: DataView): number {
  const tables = TABLES;
  let rest = remainder;
  for (let at = 0, end = view.byteLength; at < end; at += 16) {
    rest = effectOfWord(tables, 12, rest ^ view.getInt32(at, true)) ^ effectOfWord(tables, 8, view.getInt32(at + 4, true));
    rest ^= effectOfWord(tables, 4, view.getInt32(at + 8, true)) ^ effectOfWord(tables, 0, view.getInt32(at + 12, true));
  }
  return rest;
}

/** Returns the effect of a little-endian word that is followed by further bytes. */
function effectOfWord(tables: Int32Array, following: number, word: number): number {
  const at = following << 8;
  const first = (tables[at + 768 + (word & 0xff)] as number) ^ (tables[at + 512 + ((word >>> 8) & 0xff)] as number);
  return first ^ (tables[at + 256 + ((word >>> 16) & 0xff)] as number) ^ (tables[at + (word >>> 24)] as number);
}

function table(following: number, byte: number): number {
  return TABLES[(following << 8) | (byte & 0xff)] as number;
}

function littleEndian(bytes: Uint8Array, at: number): number {
  return (bytes[at] as number) | ((bytes[at + 1] as number) << 8) | ((bytes[at + 2] as number) << 16) | ((bytes[at + 3] as number) << 24);
}

function makePowers(): Int32Array {
  const powers = new Int32Array(32);
  for (let n = 0, power = 1 << (31 - 8); n < 32; n++, power = product(power, power)) powers[n] = power;
  return powers;
}

function makeTables(count: number): Int32Array {
  const tables = new Int32Array(256 * count);
  for (let byte = 0; byte < 256; byte++) {
    let remainder = byte;
    for (let bit = 0; bit < 8; bit++) remainder = (remainder & 1) === 0 ? remainder >>> 1 : (remainder >>> 1) ^ POLYNOMIAL;
    tables[byte] = remainder;
  }
  for (let at = 256; at < tables.length; at++) {
    const before = tables[at - 256] as number;
    tables[at] = (before >>> 8) ^ (tables[before & 0xff] as number);
  }
  return tables;
}
