/**
 * Checks of what an application passes to `Replica`. A wrong value must fail at the call. Without
 * these checks it would fail later, inside the driver, and stop the server.
 */
import type { Timing } from '../timing.js';
import type { Transport } from '../transport.js';

/** @throws TypeError if the payload is not bytes, or RangeError if it is too large. */
export function checkPayload(payload: Uint8Array, { payloadBytesMax }: Transport): void {
  checkBytes('a payload', payload);
  if (payloadBytesMax !== undefined && payload.length > payloadBytesMax)
    throw new RangeError(`the payload has ${payload.length} bytes, but the transport carries at most ${payloadBytesMax}: split it`);
}

/** @throws TypeError if `value` is not bytes. */
export function checkBytes(what: string, value: Uint8Array): void {
  // `instanceof` would refuse the arrays of another realm, such as a test runner's sandbox.
  if (!ArrayBuffer.isView(value) || value.BYTES_PER_ELEMENT !== 1) throw new TypeError(`${what} is a Uint8Array, not ${typeName(value)}`);
}

/** Returns the name of a value's built-in type, such as `String` or `AsyncFunction`. */
export function typeName(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** @throws RangeError if the tag of a sync would not survive encoding. */
export function checkTag(tag: number): void {
  if (!Number.isSafeInteger(tag)) throw new RangeError(`the tag of a sync is a safe integer, not ${tag}`);
}

/** @throws RangeError if a duration is not above 0. */
export function checkTiming(timing: Timing): void {
  for (const [name, value] of Object.entries(timing)) if (!(value > 0)) throw new RangeError(`${name} is a number above 0, not ${value}`);
}
