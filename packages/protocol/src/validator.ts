/**
 * Checks the arguments and options of every package. Each check throws a TypeError that names the
 * argument, its rule and the value that was given.
 */
import { checkNames, refuseName } from './option-names.js';

/** Refuses a value unless the condition holds. The message has the value as text, a list too. */
export function checkOption(condition: boolean, name: string, rule: string, value: unknown): void {
  if (!condition) throw new TypeError(`${name} must be ${rule}, not ${typeof value === 'string' ? JSON.stringify(value) : String(value)}`);
}

/** Refuses anything but an object with some of the named options, or undefined. */
export function checkOptions(what: string, options: unknown, names: readonly string[]): void {
  if (options !== undefined) checkRequiredOptions(what, options, names);
}

/** Refuses anything but an object with some of the named options, and a `signal` that is none. */
export function checkRequiredOptions(what: string, options: unknown, names: readonly string[]): void {
  checkOptionsObject(what, options, names);
  checkNames(what, options, names);
  checkSignal((options as { readonly signal?: unknown }).signal);
}

/** Refuses a number, a list or a signal, which other libraries take in the place of options. */
export function checkOptionsObject(what: string, options: unknown, names: readonly string[]): asserts options is object {
  if (typeof options !== 'object' || options === null || Array.isArray(options) || 'aborted' in options)
    refuse(`the options of ${what}`, `an object like { ${names.join(', ')} }`, options);
}

/** Checks the value of an option, which is not undefined. */
export type OptionRule = (name: string, value: unknown) => void;

/** Checks each option by its rule, and refuses one that has none. Undefined values are absent. */
export function checkByRules(what: string, options: object, rules: Readonly<Record<string, OptionRule>>): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined) continue;
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined) refuseName(what, options, name, Object.keys(rules));
    rule(name, value);
  }
}

/** Refuses anything but an AbortSignal of any realm, or undefined. */
export function checkSignal(signal: unknown): void {
  if (signal === undefined || typeof (signal as { readonly addEventListener?: unknown } | null)?.addEventListener === 'function') return;
  refuse('signal', 'an AbortSignal', signal);
}

export function checkWhole(name: string, value: unknown, min: number, max?: number): void {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= (max ?? Number.MAX_SAFE_INTEGER)) return;
  refuse(name, max === undefined ? `a whole number, ${min} or more` : `a whole number from ${min} to ${max}`, value);
}

export function checkMs(name: string, value: unknown): void {
  if (typeof value !== 'number' || !Number.isFinite(value) || value < 0) refuse(name, 'a number of milliseconds, 0 or more', value);
}

/** Returns the value. */
export function checkBoolean(name: string, value: unknown): boolean {
  return typeof value === 'boolean' ? value : refuse(name, 'true or false', value);
}

export function checkString(name: string, value: unknown): void {
  if (typeof value !== 'string') refuse(name, 'a string', value);
}

export function checkText(name: string, value: unknown): void {
  if (typeof value !== 'string' || value === '') refuse(name, 'a string that is not empty', value);
}

export function checkObject(name: string, value: unknown): void {
  if (typeof value !== 'object' || value === null) refuse(name, 'an object', value);
}

export function checkOneOf(name: string, value: string, words: readonly string[]): void {
  if (!words.includes(value)) refuse(name, words.map((word) => JSON.stringify(word)).join(' or '), value);
}

export function checkFunction(name: string, value: unknown, rule = 'a function'): void {
  if (typeof value !== 'function') refuse(name, rule, value);
}

/** Throws for a value of any kind. Its own `toString` is not called, because that may throw. */
export function refuse(name: string, rule: string, value: unknown): never {
  throw new TypeError(`${name} must be ${rule}, not ${describeValue(value)}`);
}

/** Returns the text by which an error message shows a value. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return 'a function';
  return typeof value === 'object' && value !== null ? Object.prototype.toString.call(value) : String(value);
}

/** Returns the text for a wrong answer of a user's store. A message in it has the cause. */
export function describeAnswer(answer: unknown): string {
  const { message }: { readonly message?: unknown } = Object(answer);
  return typeof message === 'string' ? `an object with the message ${describeValue(message)}` : describeValue(answer);
}
