/**
 * Makes results readable by `data.toString('utf8')` and `JSON.stringify`, which people try first.
 *
 * Data stay plain `Uint8Array`s, and a Stat stays a plain object with a bigint. The added methods
 * are not enumerable. So comparisons, copies and messages to workers do not see them.
 */
import { hex, type ReadableBytes, readable, type Stat } from '@quorate/protocol/internal';
import type { SessionIdentity } from '../connection/client-session.js';

/** The data of a znode. They are read as text, cut and searched like a Node Buffer. */
export type ZnodeData = ReadableBytes;

/** The id and the password of a session as `JSON.stringify` writes them. */
export interface SessionJson {
  /** The id in decimal digits. */
  readonly id: string;
  /** The password in hexadecimal digits. */
  readonly password: string;
}

/** Returns the data of a reply as the caller gets them. Those of null are empty. */
export function readableData(data: Uint8Array | null): ZnodeData {
  return readable(data ?? new Uint8Array(0));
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

const statToJson = method(function (this: Stat) {
  return { ...this, ephemeralOwner: String(this.ephemeralOwner) };
});

const sessionToJson = method(function (this: SessionIdentity): SessionJson {
  return { id: String(this.id), password: hex(this.password) };
});
