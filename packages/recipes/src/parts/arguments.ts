/** Checks of what callers pass. Each refuses a wrong value by name and says what would be right. */
import type { Data } from '@quorate/client';

/**
 * Refuses an option that does not exist: a misspelt one would be ignored, and the recipe would do
 * something other than what its caller wrote.
 *
 * @throws TypeError that names the option and lists those that exist.
 */
export function checkOptions(what: string, options: object | undefined, names: readonly string[]): void {
  if (options === undefined) return;
  if (typeof options !== 'object' || options === null)
    throw new TypeError(`the options of ${what} must be an object, not ${describe(options)}`);
  const other = Object.keys(options).find((name) => !names.includes(name));
  if (other !== undefined) throw new TypeError(`${other} is not an option of ${what}: these are ${names.join(', ')}`);
}

/** @throws TypeError for anything but a length of time. */
export function checkMs(name: string, value: number): void {
  if (typeof value === 'number' && value >= 0 && value < Number.POSITIVE_INFINITY) return;
  throw new TypeError(`${name} must be a number of milliseconds, 0 or more, not ${describe(value)}`);
}

/** @throws TypeError for anything but a whole number in a range. */
export function checkWhole(name: string, value: number, least: number, most = Number.MAX_SAFE_INTEGER): void {
  if (Number.isSafeInteger(value) && value >= least && value <= most) return;
  const range = most === Number.MAX_SAFE_INTEGER ? `, ${least} or more` : ` from ${least} to ${most}`;
  throw new TypeError(`${name} must be a whole number${range}, not ${describe(value)}`);
}

/** @throws TypeError for anything but one of the words. */
export function checkOneOf(name: string, value: string, words: readonly string[]): void {
  if (words.includes(value)) return;
  throw new TypeError(`${name} must be ${words.map((word) => JSON.stringify(word)).join(' or ')}, not ${describe(value)}`);
}

/** @throws TypeError for anything but a string. */
export function checkText(name: string, value: string): void {
  if (typeof value !== 'string') throw new TypeError(`${name} must be a string, not ${describe(value)}`);
}

/** @throws TypeError for anything but a function. */
export function checkFunction(name: string, value: unknown, what = ''): void {
  if (typeof value !== 'function') throw new TypeError(`${name} must be a function${what}, not ${describe(value)}`);
}

/** @throws TypeError for anything but the name of one component of a path. */
export function checkComponent(name: string, value: string): void {
  if (typeof value === 'string' && value.length > 0 && !value.includes('/')) return;
  throw new TypeError(`${name} must be a string without "/" and not empty, not ${describe(value)}`);
}

/**
 * Returns a private copy of the data: the caller may go on using its buffer while the recipe still
 * has to send it.
 *
 * @throws TypeError for anything but a string or bytes.
 */
export function ownData(name: string, data: Data): Data {
  if (typeof data === 'string') return data;
  // The second test accepts bytes from another realm, such as a worker or a test runner.
  if (data instanceof Uint8Array || Object.prototype.toString.call(data) === '[object Uint8Array]') return new Uint8Array(data);
  throw new TypeError(`${name} must be a string or a Uint8Array, not ${describe(data)}`);
}

/** Returns the text by which an error message shows a value. */
function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  // The value's own `toString` is not called, because it may throw.
  return typeof value === 'object' ? Object.prototype.toString.call(value) : String(value);
}
