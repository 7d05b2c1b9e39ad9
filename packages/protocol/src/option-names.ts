/** Refuses options that do not exist. A misspelt one would otherwise be ignored. */
import { stepForRemoved } from './removed-options.js';

/** The mark of a callback's argument. It is registered, so that two copies of Quorate share it. */
const CALLBACK_ARGUMENT = Symbol.for('quorate.callbackArgument');

/**
 * The names of all options of a type. Each maps to true, or to the names within that option. A
 * table that lacks a name does not compile.
 */
export type OptionNames<Options> = {
  readonly [Name in keyof Options & string]: true | OptionNames<ItemOf<Extract<Options[Name], object>>>;
};

type ItemOf<Value> = Value extends readonly (infer Item)[] ? Item : Value;

/** Marks what a callback gets, so that it passes as the options of a call that takes a signal. */
export function callbackArgument<Argument extends { readonly signal: unknown }>(argument: Argument): Argument {
  return Object.defineProperty(argument, CALLBACK_ARGUMENT, { value: true });
}

/** Refuses a key that is not among the names, whatever its value is. */
export function checkNames(what: string, options: object, names: readonly string[]): void {
  const other = Object.keys(options).find((name) => !names.includes(name));
  if (other !== undefined && !standsForSignal(options, names)) refuseName(what, options, other, names);
}

/** Returns the keys that a call does not take. */
export function unknownNames(options: object, names: readonly string[]): string[] {
  const others = Object.keys(options).filter((name) => !names.includes(name));
  return others.length > 0 && standsForSignal(options, names) ? [] : others;
}

/**
 * Refuses an unknown option, also within options and their lists. An undefined value is absent.
 * Values of a wrong type are left to the function's own checks.
 */
export function refuseUnknown<Options extends object>(
  what: string,
  options: Options | undefined,
  table: NoInfer<OptionNames<Options>>,
): void {
  if (typeof options !== 'object' || options === null || Symbol.iterator in options) return;
  const names = Object.keys(table);
  const other = unknownNames(options, names).find((name) => Reflect.get(options, name) !== undefined);
  if (other !== undefined) refuseName(what, options, other, names);
  for (const [name, inner] of Object.entries<true | object>(table))
    if (inner !== true) for (const item of [Object(options)[name]].flat()) refuseUnknown<object>(`${name} of ${what}`, item, inner);
}

export function refuseName(what: string, options: object, name: string, names: readonly string[]): never {
  const step = CALLBACK_ARGUMENT in options ? "write out the options, in place of your callback's argument" : stepForRemoved(name);
  throw new TypeError(`${name} is not an option of ${what}: ${step ?? `these are ${names.join(', ')}`}`);
}

/**
 * Returns true for a callback's argument of which the call would read only the signal. The `id` of
 * a task must not become the `id` of the task that it adds.
 */
function standsForSignal(options: object, names: readonly string[]): boolean {
  return CALLBACK_ARGUMENT in options && names.includes('signal') && names.every((name) => name === 'signal' || !(name in options));
}

/** Returns the names of a table of rules or defaults. */
export function namesOf<Table extends object>(table: Table): Record<keyof Table, true> {
  return Object.fromEntries(Object.keys(table).map((name) => [name, true])) as Record<keyof Table, true>;
}

/** Returns those of the options that another function takes. */
export function knownOf<Options extends object, Names extends object>(
  options: Options,
  names: Names,
): Pick<Options, keyof Names & keyof Options> {
  const known = Object.keys(names).filter((name) => name in options);
  return Object.fromEntries(known.map((name) => [name, Reflect.get(options, name)])) as Options;
}
