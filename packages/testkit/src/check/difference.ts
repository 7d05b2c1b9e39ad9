/**
 * Compares plain data. The order of keys, undefined properties and prototypes do not matter. Bytes
 * are compared as bytes: a Buffer equals a Uint8Array, even one from outside Jest's sandbox.
 */

const ITEMS_SHOWN = 8;

/** Describes the first place at which two values differ. Returns undefined if they are equal. */
export function difference(found: unknown, expected: unknown, path = ''): string | undefined {
  if (found === expected) return undefined;
  if (isBytes(found) && isBytes(expected)) return byteDifference(found, expected, path);
  const areArrays = Array.isArray(found) && Array.isArray(expected);
  if (!areArrays && !(isRecord(found) && isRecord(expected)))
    return `${path === '' ? 'got' : `${path} is`} ${show(found)}, expected ${show(expected)}`;
  const [left, right] = [found, expected] as [Record<string, unknown>, Record<string, unknown>];
  for (const key of [...Object.keys(right), ...Object.keys(left).filter((key) => !Object.hasOwn(right, key))]) {
    if (left[key] === right[key]) continue;
    const step = areArrays ? `[${key}]` : `${path === '' ? '' : '.'}${key}`;
    const different = difference(left[key], right[key], path + step);
    if (different !== undefined) return different;
  }
  return undefined;
}

export function isEqual(found: unknown, expected: unknown): boolean {
  return difference(found, expected) === undefined;
}

/** Returns a short text for any value. */
export function show(value: unknown): string {
  if (isBytes(value)) return `${value.length} bytes`;
  if (Array.isArray(value)) return `[${showItems(value, show)}]`;
  if (isRecord(value)) return `{ ${showItems(Object.entries(value), ([key, item]) => `${key}: ${show(item)}`)} }`;
  if (typeof value === 'bigint') return `${value}n`;
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

function showItems<T>(items: readonly T[], showItem: (item: T) => string): string {
  const rest = items.length > ITEMS_SHOWN ? ` and ${items.length - ITEMS_SHOWN} more` : '';
  return items.slice(0, ITEMS_SHOWN).map(showItem).join(', ') + rest;
}

function byteDifference(found: Uint8Array, expected: Uint8Array, path: string): string | undefined {
  const { length } = expected;
  if (found.length !== length) return `${path === '' ? 'got' : `${path} has`} ${found.length} bytes, expected ${length}`;
  let at = 0;
  while (at < length && found[at] === expected[at]) at++;
  return at === length ? undefined : `byte ${at} of ${path === '' ? length : path} is ${found[at]}, expected ${expected[at]}`;
}

function isBytes(value: unknown): value is Uint8Array {
  return ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === 'Uint8Array';
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return Object.prototype.toString.call(value) === '[object Object]';
}
