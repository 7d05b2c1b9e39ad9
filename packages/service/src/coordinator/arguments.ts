/** Checks of what callers pass. Each throws a TypeError that says what would be right. */
import { checkOption } from '@quorate/server/internal';

/** The options of a call that only takes a signal. */
export interface AbortOptions {
  /** A signal that ends the wait. The call then rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Refuses anything but an object with the given options, and a `signal` that is none. */
export function checkOptions(call: string, options: unknown, names: readonly string[]): void {
  const isObject = typeof options === 'object' && options !== null && !Array.isArray(options) && !('aborted' in options);
  checkOption(isObject, `the options of ${call}`, `an object like { ${names.join(', ')} }`, options);
  const other = Object.keys(options as object).find((name) => !names.includes(name));
  if (other !== undefined) throw new TypeError(`${other} is not an option of ${call}: these are ${names.join(', ')}`);
  const { signal } = options as AbortOptions;
  checkOption(signal === undefined || typeof signal?.throwIfAborted === 'function', 'signal', 'an AbortSignal', signal);
}

/** Returns the signal of a call that has no other option. */
export function signalOf(call: string, options: AbortOptions = {}): AbortSignal | undefined {
  checkOptions(call, options, ['signal']);
  return options.signal;
}

export function checkName(what: string, name: unknown): void {
  checkOption(typeof name === 'string', `the name of ${what}`, 'a string', name);
}

export function checkFunction(what: string, value: unknown): void {
  checkOption(typeof value === 'function', what, 'a function', value);
}

export function checkOptionalMs(name: string, value: unknown): void {
  checkOption(value === undefined || (Number.isFinite(value) && (value as number) >= 0), name, 'milliseconds, 0 or more', value);
}

export function checkOptionalBoolean(name: string, value: unknown): void {
  checkOption(value === undefined || typeof value === 'boolean', name, 'true or false', value);
}
