/**
 * Lets bytes be read as text, cut and searched like a Node Buffer. A plain `Uint8Array` has methods
 * of the same names, which give other results in silence: its `toString` lists numbers, and its
 * `includes` never finds a string.
 */
import { NodeBuffer } from './platform/node-buffer.js';
import { decodeUtf8Leniently, encodeUtf8 } from './utf8.js';

/** The encodings that the methods of data know. */
export type DataEncoding = 'utf8' | 'utf-8' | 'hex';

type Sought = number | string | Uint8Array;

/** Bytes that are read as text, cut and searched like a Node Buffer. Their parts are too. */
export interface ReadableBytes extends Uint8Array {
  /**
   * Returns the bytes from `start` up to `end` as text, in UTF-8 if `encoding` is absent. Bytes
   * that are not valid UTF-8 become U+FFFD.
   */
  toString(encoding?: DataEncoding, start?: number, end?: number): string;
  subarray(start?: number, end?: number): ReadableBytes;
  /** Returns a copy of a part, whereas a Buffer returns a view. */
  slice(start?: number, end?: number): ReadableBytes & ReturnType<Uint8Array['slice']>;
  includes(sought: Sought, from?: number, encoding?: DataEncoding): boolean;
  indexOf(sought: Sought, from?: number, encoding?: DataEncoding): number;
  lastIndexOf(sought: Sought, from?: number, encoding?: DataEncoding): number;
}

type Method = (this: Uint8Array, ...args: unknown[]) => unknown;

const methods: Readonly<Record<string, Method>> = {
  toString(this: Uint8Array, encoding?: unknown, start?: unknown, end?: unknown) {
    const part = start === undefined && end === undefined ? this : partOf(this, start, end);
    return isHex(encoding) ? hex(part) : decodeUtf8Leniently(part);
  },
  toJSON() {
    return { type: 'Buffer', data: Array.from(this) };
  },
  subarray: keepingMethods('subarray'),
  slice: keepingMethods('slice'),
  filter: keepingMethods('filter'),
  map: keepingMethods('map'),
  includes(...args) {
    return search(this, 1, args) !== -1;
  },
  indexOf(...args) {
    return search(this, 1, args);
  },
  lastIndexOf(...args) {
    return search(this, -1, args);
  },
};

/** The methods as properties that comparisons, copies and messages to workers do not see. */
const properties = Object.entries(methods).map(([name, value]) => [name, { value, writable: true, configurable: true }] as const);

/**
 * Adds the methods to an array, which stays a plain `Uint8Array`. That takes two microseconds. A
 * prototype would be quicker, but libraries that compare prototypes would call equal bytes unequal.
 */
export function readable(bytes: Uint8Array): ReadableBytes {
  for (const [name, property] of properties) Object.defineProperty(bytes, name, property);
  return bytes as ReadableBytes;
}

/**
 * An array that inherits the methods, and so costs no more than a plain one. It is for paths on
 * which a microsecond counts. Its `constructor` is `Uint8Array`, by which libraries know bytes.
 */
export class ReadableArray extends Uint8Array {
  /** True if the bytes came as a Node Buffer. It is private, so that no comparison sees it. */
  #wasBuffer = false;

  static {
    Reflect.deleteProperty(readable(ReadableArray.prototype), 'constructor');
  }

  static wasBuffer(bytes: Uint8Array): boolean {
    return #wasBuffer in bytes && bytes.#wasBuffer;
  }

  /** Notes whether an array was made from a Buffer, or from an array that was. Returns it. */
  static madeFrom(source: Uint8Array, array: ReadableArray): ReadableArray {
    array.#wasBuffer = NodeBuffer?.isBuffer(source) === true || ReadableArray.wasBuffer(source);
    return array;
  }
}

export function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Returns a method of `Uint8Array` whose result has the same methods as the original. */
function keepingMethods(name: 'subarray' | 'slice' | 'filter' | 'map'): Method {
  const plain = Uint8Array.prototype[name] as Method;
  return function (...args) {
    const result = plain.apply(this, args) as Uint8Array;
    if (!(this instanceof ReadableArray)) return readable(result);
    return ReadableArray.madeFrom(this, new ReadableArray(result.buffer as ArrayBuffer, result.byteOffset, result.length));
  };
}

/** Returns a part as a Buffer's `toString` takes it: a negative position is the beginning. */
function partOf(bytes: Uint8Array, start: unknown = 0, end: unknown = bytes.length): Uint8Array {
  return Uint8Array.prototype.subarray.call(bytes, Math.max(0, Number(start)), Math.max(0, Number(end)));
}

/** @throws TypeError if the encoding is unknown. */
function isHex(encoding: unknown = 'utf8'): boolean {
  if (encoding === 'utf8' || encoding === 'utf-8' || encoding === 'hex') return encoding === 'hex';
  throw new TypeError(`the encoding of data must be 'utf8' or 'hex', not ${String(encoding)}: for others use Buffer.from(data)`);
}

/** Returns the first match in the direction of `step`, or −1. The arguments are a Buffer's. */
function search(bytes: Uint8Array, step: 1 | -1, [sought, from, encoding]: readonly unknown[]): number {
  if (typeof from === 'string') return search(bytes, step, [sought, undefined, from]);
  const wanted = bytesOf(sought, encoding);
  const last = bytes.length - wanted.length;
  const given = Math.trunc(Number(from));
  let at = given < 0 ? given + bytes.length : given;
  if (Number.isNaN(at)) at = step === 1 ? 0 : last;
  if (wanted.length === 0) return Math.min(Math.max(at, 0), last);
  const findByte = step === 1 ? Uint8Array.prototype.indexOf : Uint8Array.prototype.lastIndexOf;
  for (at = step === 1 ? Math.max(at, 0) : Math.min(at, last); at >= 0 && at <= last; at += step) {
    at = findByte.call(bytes, wanted[0] as number, at);
    if (at === -1) break;
    let same = 1;
    while (same < wanted.length && bytes[at + same] === wanted[same]) same++;
    if (same === wanted.length) return at;
  }
  return -1;
}

function bytesOf(sought: unknown, encoding: unknown): Uint8Array {
  if (typeof sought === 'number') return Uint8Array.of(sought);
  if (Object.prototype.toString.call(sought) === '[object Uint8Array]') return sought as Uint8Array;
  if (typeof sought !== 'string') throw new TypeError('data can be searched only for a string, a byte or a Uint8Array');
  if (!isHex(encoding)) return encodeUtf8(sought);
  return Uint8Array.from(sought.match(/[\da-f]{2}/giy) ?? [], (digits) => Number.parseInt(digits, 16));
}
