/**
 * Makes results readable by `data.toString('utf8')` and `JSON.stringify`, which people try first.
 *
 * Data stay plain `Uint8Array`s, and a Stat stays a plain object with a bigint. The added methods
 * are not enumerable. So comparisons, copies and messages to workers do not see them.
 */
import { decodeUtf8Leniently, type Stat } from '@quorate/protocol/internal';
import type { SessionIdentity } from '../connection/client-session.js';

/** The encodings that `toString` of data knows. */
export type DataEncoding = 'utf8' | 'utf-8' | 'hex';

/** The data of a znode. */
export interface ZnodeData extends Uint8Array {
  /**
   * Returns the data as text, in UTF-8 if `encoding` is absent. Bytes that are not valid UTF-8
   * become U+FFFD, as in a Node Buffer.
   */
  toString(encoding?: DataEncoding): string;
}

/** The id and the password of a session as `JSON.stringify` writes them. */
export interface SessionJson {
  /** The id in decimal digits. */
  readonly id: string;
  /** The password in hexadecimal digits. */
  readonly password: string;
}

/**
 * Adds the methods `toString` and `toJSON` to data. `JSON.stringify` then writes them as it writes
 * a Node Buffer, and `Buffer.from` reads that.
 */
export function readableData(data: Uint8Array): ZnodeData {
  Object.defineProperty(data, 'toString', dataToString);
  return Object.defineProperty(data, 'toJSON', dataToJson) as ZnodeData;
}

/**
 * Adds the method `toJSON` to a Stat. It writes `ephemeralOwner` as a string of decimal digits,
 * which `BigInt` reads.
 */
export function readableStat(stat: Stat): Stat {
  return Object.defineProperty(stat, 'toJSON', statToJson);
}

/**
 * Adds the method `toJSON` to a session. The option `session` of a client accepts what `JSON.parse`
 * makes of the JSON.
 */
export function readableSession(session: SessionIdentity): SessionIdentity {
  return Object.defineProperty(session, 'toJSON', sessionToJson);
}

function method(value: (this: never, ...args: never[]) => unknown): PropertyDescriptor {
  return { value, writable: true, configurable: true };
}

const dataToString = method(function (this: Uint8Array, encoding: unknown = 'utf8'): string {
  switch (encoding) {
    case 'utf8':
    case 'utf-8':
      return decodeUtf8Leniently(this);
    case 'hex':
      return hex(this);
    default:
      throw new TypeError(
        `the encoding of data must be 'utf8' or 'hex', not ${String(encoding)}: for others write Buffer.from(data).toString(encoding)`,
      );
  }
});

const dataToJson = method(function (this: Uint8Array) {
  return { type: 'Buffer', data: Array.from(this) };
});

const statToJson = method(function (this: Stat) {
  return { ...this, ephemeralOwner: String(this.ephemeralOwner) };
});

const sessionToJson = method(function (this: SessionIdentity): SessionJson {
  return { id: String(this.id), password: hex(this.password) };
});

function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
