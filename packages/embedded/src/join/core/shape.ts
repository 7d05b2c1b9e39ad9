/** Checks the shape of JSON from outside. Unknown fields pass: later releases may add some. */

export type Check = (value: unknown) => boolean;
export type Shape<T> = Readonly<Record<keyof T, Check>>;

export const isString: Check = (value) => typeof value === 'string';
export const isBoolean: Check = (value) => typeof value === 'boolean';
export const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;

/** Parses JSON. Returns undefined unless it has the shape. */
export function parsed<T>(text: string, shape: Shape<T>): T | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return recordOf(shape)(value) ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}

export function optional(check: Check): Check {
  return (value) => value === undefined || check(value);
}

export function oneOf(...values: readonly string[]): Check {
  return (value) => values.includes(value as string);
}

export function listOf(check: Check, lengthMax = Number.POSITIVE_INFINITY): Check {
  return (value) => Array.isArray(value) && value.length <= lengthMax && value.every(check);
}

export function recordOf<T>(shape: Shape<T>): Check {
  const fields = Object.entries<Check>(shape);
  return (value) => typeof value === 'object' && value !== null && fields.every(([name, check]) => check(Reflect.get(value, name)));
}
