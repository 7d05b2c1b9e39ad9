import { platform } from './platform.js';

interface Util {
  inspect(value: unknown, options: object): string;
}

/** The options with which `inspect` prints no item of an array, but its other properties. */
const WITHOUT_ITEMS = { maxArrayLength: 0, maxStringLength: 0, depth: 0, customInspect: false, showHidden: false, colors: false };

const SHOWS_NAMES = !looksPlain(Object.assign([0, 0], { name: 0 }));

/** Makes and examines values by means that a core may not name. No function reads the time. */
export const platformValues = {
  date: (ms: number): Date => new Date(ms),
  /** @throws TypeError if the object is no `Date`. */
  timeOf: (date: object): number => Date.prototype.getTime.call(date),
  /** Returns a view: a `Buffer` if the platform has them. */
  buffer: (buffer: ArrayBuffer, byteOffset?: number, length?: number): Uint8Array =>
    platform.Buffer?.from(buffer, byteOffset, length) ?? new Uint8Array(buffer, byteOffset, length),
  Float16Array: platform.Float16Array,
  /**
   * Returns false if an array surely has no enumerable property besides its items. The language can
   * only tell by listing all items. Node's `inspect` asks V8 for the other keys alone. Its text is
   * no interface, so it is trusted only if it shows the property of a sample.
   */
  mayHaveNames(array: readonly unknown[]): boolean {
    return !SHOWS_NAMES || !looksPlain(array);
  },
} as const;

function looksPlain(array: readonly unknown[]): boolean {
  const util = platform.process?.getBuiltinModule?.('node:util') as Util | undefined;
  return util?.inspect(array, WITHOUT_ITEMS) === `[ ... ${array.length} more items ]`;
}
