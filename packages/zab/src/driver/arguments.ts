/**
 * Checks of what an application passes to `Replica`. A wrong value must fail at the call. Without
 * these checks it would fail later, inside the driver, and stop the server.
 */
import { checkOption } from '@quorate/protocol/internal';
import { checkSid } from '../membership/config.js';
import type { Timing } from '../timing.js';
import type { Transport } from '../transport.js';
import type { ReplicaOptions } from './replica-options.js';

/** @throws TypeError if the payload is not bytes, or RangeError if it is too large. */
export function checkPayload(payload: Uint8Array, { payloadBytesMax }: Transport): void {
  checkBytes('a payload', payload);
  if (payloadBytesMax !== undefined && payload.length > payloadBytesMax)
    throw new RangeError(`the payload has ${payload.length} bytes, but the transport carries at most ${payloadBytesMax}: split it`);
}

/** @throws TypeError if `value` is not bytes. */
export function checkBytes(what: string, value: Uint8Array): void {
  if (!isBytes(value)) throw new TypeError(`${what} is a Uint8Array, not ${typeName(value)}`);
}

export function isBytes(value: unknown): boolean {
  // `instanceof` would refuse the arrays of another realm, such as a test runner's sandbox.
  return ArrayBuffer.isView(value) && (value as Uint8Array).BYTES_PER_ELEMENT === 1;
}

/** @throws TypeError if `object` is a promise, or lacks one of the methods. */
export function checkMethods(what: string, object: unknown, methods: readonly string[]): void {
  if (isPromise(object)) throw new TypeError(`${what} is a promise: await it first, and pass its result`);
  const given: Record<string, unknown> = Object(object);
  const missing = methods.find((method) => typeof given[method] !== 'function');
  if (missing !== undefined) throw new TypeError(`${what} has no method ${missing}: it needs ${methods.join(', ')}`);
}

/** @throws TypeError if one of the methods is async. */
export function checkSynchronous<T>(object: T, methods: readonly (keyof T & string)[]): void {
  for (const method of methods) if (typeName(object[method]).startsWith('Async')) throw asyncError(method);
}

/** @throws TypeError if a method has returned a promise. */
export function checkFinished(method: string, result: unknown): void {
  if (isPromise(result)) throw asyncError(method);
}

export function isGeneratorMethod<T>(object: T, method: keyof T): boolean {
  return typeName(object[method]) === 'GeneratorFunction';
}

export function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as { readonly then?: unknown } | null | undefined)?.then === 'function';
}

function asyncError(method: string): TypeError {
  return new TypeError(`${method} must not be async or return a promise: the replica goes on at once, and would save an unfinished state`);
}

/** Returns the name of a value's built-in type, such as `String` or `AsyncFunction`. */
export function typeName(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** @throws RangeError if the tag of a sync would not survive encoding. */
export function checkTag(tag: number): void {
  if (!Number.isSafeInteger(tag)) throw new RangeError(`the tag of a sync is a safe integer, not ${tag}`);
}

/**
 * Checks the plain options of a replica, and returns its times.
 *
 * @throws TypeError if the sid, the clock or `snapshotEvery` is wrong.
 * @throws RangeError if a duration is not above 0.
 */
export function checkedTiming(options: ReplicaOptions): Timing {
  const { sid, clock, snapshotEvery = 0, tickTimeMs = 2_000, initLimit = 10, syncLimit = 5 } = options;
  checkSid(sid);
  checkMethods('the clock', clock, ['setTimer', 'defer']);
  checkOption(snapshotEvery >= 0, 'snapshotEvery', 'a number of txns', snapshotEvery);
  for (const [name, value] of Object.entries({ tickTimeMs, initLimit, syncLimit }))
    if (!(value > 0)) throw new RangeError(`${name} is a number above 0, not ${value}`);
  // A value from the environment is a string, which a sum would join instead of add.
  return { tickTimeMs: Number(tickTimeMs), initLimit: Number(initLimit), syncLimit: Number(syncLimit) };
}
