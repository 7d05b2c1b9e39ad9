/**
 * A value as a flat list of tokens. The list is a private copy, can be cut anywhere, and holds only
 * what MessagePack keeps exactly. `msgpackr` turns it into bytes and back.
 */
import { isWellFormed } from '@quorate/protocol/internal';
import { Packr } from 'msgpackr/pack';

/**
 * A leaf stands for itself. An array is a marker, whose first element is its `Kind`.
 *
 * @param extras the number of further properties of an object. Their keys and values follow its
 * content in turns.
 */
export type Token = null | boolean | number | string | Uint8Array | Marker;
export type Marker = readonly [kind: number, detail?: Token, extras?: number];

/** The format of a machine's log and snapshots. */
export type Format = 1 | 2 | 3;

/** The kinds of markers. The numbers are stored. Those above 11 need format 2. */
export const Kind = {
  /** The detail of a container is its size. Its items follow, or its keys and values in turns. */
  OBJECT: 0,
  ARRAY: 1,
  MAP: 2,
  SET: 3,
  /** An object without a prototype. */
  DICTIONARY: 4,
  UNDEFINED: 5,
  NEGATIVE_ZERO: 6,
  /** The detail is its decimal digits. */
  BIGINT: 7,
  /** The detail is its time. */
  DATE: 8,
  /** Node's subclass of `Uint8Array`. The detail is its bytes. */
  BUFFER: 9,
  /** A string that UTF-8 or its decoders would change. The detail is its JSON. */
  ODD_STRING: 10,
  /** An object that has occurred before. The detail is its number among the objects, from 0. */
  REFERENCE: 11,
  /** Missing items of an array. The detail is their number. */
  HOLES: 12,
  /** The detail is its literal, such as `/a/g`. */
  REGEXP: 13,
  /** The detail is the name of its class. */
  ERROR: 14,
  /** A primitive in an object, such as `new Number(1)`. The detail is the primitive. */
  BOXED: 15,
  /** The key of a property that is not enumerable. The detail is its name. */
  HIDDEN: 16,
  /** The key whose value is the prototype. */
  PROTOTYPE: 17,
  /** The key whose value is a `Lock`. It is the last of its object. */
  LOCK: 18,
  /**
   * Properties that count in no digest. They follow the whole value. The detail is the number of
   * their object.
   */
  APPENDIX: 19,
  /** A long string. The detail is its length. Its parts follow. */
  TEXT: 20,
  /** Binary data whose buffer may be shared. The detail is its layout. Parts of bytes follow. */
  VIEW: 21,
  /** Binary data with a buffer of its own: this number plus its type. The detail is its bytes. */
  BINARY: 32,
} as const;

/** The ways in which an object can be closed to changes. */
export const Lock = { NOT_EXTENSIBLE: 1, SEALED: 2, FROZEN: 3 } as const;

const UNDEFINED: Marker = [Kind.UNDEFINED];
const NEGATIVE_ZERO: Marker = [Kind.NEGATIVE_ZERO];

const packr = new Packr({ useRecords: false });

/** @param value no object, function or symbol. */
export function tokenOfPrimitive(value: unknown): Token {
  if (typeof value === 'string') return tokenOfString(value);
  if (typeof value === 'bigint') return [Kind.BIGINT, value.toString()];
  if (value === undefined) return UNDEFINED;
  return Object.is(value, -0) ? NEGATIVE_ZERO : (value as number | boolean);
}

/** Returns true if UTF-8 keeps a text: it has no lone surrogate, and no leading byte-order mark. */
export function isPlainText(text: string): boolean {
  return isWellFormed(text) && text.charCodeAt(0) !== 0xfeff;
}

export function tokenOfString(text: string): Token {
  return isPlainText(text) ? text : [Kind.ODD_STRING, JSON.stringify(text)];
}

/** Returns the end of a part of a string that has about `length` units, and splits no pair. */
export function endOfPart(text: string, start: number, length: number): number {
  const end = start + length;
  if (end >= text.length) return text.length;
  return (text.charCodeAt(end) & 0xfc00) === 0xdc00 ? end - 1 : end;
}

/** Encodes a list. The result is a view of a buffer that later results share. */
export function pack(list: readonly unknown[]): Uint8Array {
  return packr.pack(list);
}

/** Decodes consecutive lists. The bytes in them are views. */
export function unpackAll(bytes: Uint8Array): Token[][] {
  // The library adds a property to the array that it reads.
  return packr.unpackMultiple(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
}

/** Returns about the number of bytes that a token takes. */
export function sizeOf(token: Token | undefined): number {
  if (typeof token === 'number') return (token | 0) === token ? 3 : 9;
  if (typeof token === 'string') return 2 + token.length;
  if (typeof token !== 'object' || token === null) return 1;
  return isMarker(token) ? 2 + sizeOf(token[1]) : 2 + token.length;
}

/** Returns about the size of tokens. Unlike their digest, it may differ between replicas. */
export function sizeOfTokens(tokens: readonly Token[]): number {
  let bytes = 0;
  for (let at = 0; at < tokens.length; at++) bytes += sizeOf(tokens[at]);
  return bytes;
}

export function isMarker(token: Token): token is Marker {
  return Array.isArray(token);
}

/** Returns true if a marker begins an object, which then takes the next number. */
export function beginsObject(kind: number): boolean {
  if (kind <= Kind.DICTIONARY || kind >= Kind.VIEW) return true;
  return kind === Kind.DATE || kind === Kind.BUFFER || (kind >= Kind.REGEXP && kind <= Kind.BOXED);
}

/** Returns the number of items, holes, keys and values that follow the marker of an object. */
export function slotsAfter(marker: Marker): number {
  const kind = marker[0];
  const size = kind <= Kind.DICTIONARY ? (marker[1] as number) : 0;
  return (kind === Kind.ARRAY || kind === Kind.SET ? size : 2 * size) + 2 * (marker[2] ?? 0);
}

export function areSameTokens(one: readonly (Token | undefined)[], other: readonly (Token | undefined)[]): boolean {
  return one.length === other.length && one.every((token, at) => isSameToken(token, other[at]));
}

function isSameToken(one: Token | undefined, other: Token | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return Object.is(one, other);
  if (isMarker(one) || isMarker(other)) return isMarker(one) && isMarker(other) && areSameTokens(one, other);
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}
