/** Finds the holes of an array, and the properties that an object has besides its content. */
import { platformValues } from '@quorate/ports/internal';
import { ERRORS, tagOf } from './value-types.js';

/** The longest array whose named properties count in a digest. Stored digests depend on it. */
export const COUNTED_ITEMS_MAX = 64;

/** The length up to which listing the keys of an array is quicker than asking the platform. */
const LISTED_ITEMS_MAX = 128;
/** The number of holes that are probed one by one in an array that looks full, and in any other. */
const PROBES_MAX = { full: 2 ** 18, sparse: 64 } as const;
/** The number of further probes that each item pays for. */
const ITEM_PROBES = 8;

/** The properties of an error that differ between engines and runs, and count in no digest. */
export const ERROR_TEXTS: readonly string[] = ['stack', 'message'];

export const NO_KEYS: readonly never[] = [];

/** Returns the keys of the enumerable properties of an array that are no items. */
export function namesOfArray(array: readonly unknown[]): readonly string[] {
  if (array.length > LISTED_ITEMS_MAX && !platformValues.mayHaveNames(array)) return NO_KEYS;
  const keys = Object.keys(array);
  // Indexes come first.
  let count = keys.length;
  while (count > 0 && !isIndex(keys[count - 1] as string)) count--;
  return count === keys.length ? NO_KEYS : keys.slice(count);
}

/**
 * Returns the keys of the further properties of an object that is neither plain nor binary, without
 * `ERROR_TEXTS`.
 */
export function namesOf(value: object, type: string): readonly string[] {
  const keys = Object.keys(value);
  if (type === 'String') return keys.slice((value as { readonly length: number }).length);
  if (type === 'RegExp') return Object.is((value as RegExp).lastIndex, 0) ? keys : ['lastIndex', ...keys];
  if (!ERRORS.has(type)) return keys;
  // Other hidden properties, such as the line of an error, belong to the engine.
  const hidden = ['name', 'cause', 'errors'].filter((key) => Object.hasOwn(value, key) && !keys.includes(key));
  return [...hidden, ...keys.filter((key) => !ERROR_TEXTS.includes(key))];
}

/** Returns the descriptor of an own property. The stack of an error always counts as data. */
export function descriptorOf(value: object, key: string): PropertyDescriptor {
  if (key !== 'stack' || tagOf(value) !== 'Error') return Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor;
  try {
    return { value: (value as Error).stack, enumerable: false };
  } catch {
    // V8 writes the stack when it is first read, and throws if the message cannot become a string.
    return { value: undefined, enumerable: false };
  }
}

function isIndex(key: string): boolean {
  const index = Number(key) >>> 0;
  return index !== 2 ** 32 - 1 && String(index) === key;
}

/**
 * Finds the ends of the holes of one array, from left to right, in a time that follows its items.
 * It probes while that is cheap, because a list of all keys takes a string for each item.
 */
export class Holes {
  readonly #array: readonly unknown[];
  readonly #probesMax: number;
  /** The number of holes so far. */
  #holes = 0;
  #keys: readonly string[] | undefined;

  constructor(array: readonly unknown[]) {
    this.#array = array;
    this.#probesMax = Object.hasOwn(array, array.length >>> 1) ? PROBES_MAX.full : PROBES_MAX.sparse;
  }

  /** Returns the number of holes from `start`, which is a hole, to the next item or the end. */
  countFrom(start: number): number {
    const array = this.#array;
    const items = start - this.#holes;
    const probes = Math.min(PROBES_MAX.full, this.#probesMax + ITEM_PROBES * items - this.#holes);
    const limit = this.#keys === undefined ? Math.min(array.length, start + probes) : start;
    let end = start + 1;
    while (end < limit && !Object.hasOwn(array, end)) end++;
    if (end < array.length && !Object.hasOwn(array, end)) {
      this.#keys ??= Object.getOwnPropertyNames(array);
      const key = this.#keys[items] as string;
      end = isIndex(key) ? Number(key) : array.length;
    }
    this.#holes += end - start;
    return end - start;
  }
}
