import { types } from 'node:util';

/** The latest time that a `Date` can have. */
export const TIME_MS_MAX = 8.64e15;

/** Returns the `Date` of a time. The deterministic code counts in milliseconds since 1970. */
export function dateOf(ms: number): Date {
  return new Date(Math.min(ms, TIME_MS_MAX));
}

/** Returns the time of a `Date`, also of one from another realm. Anything else gives NaN. */
export function msOfDate(date: unknown): number {
  return types.isDate(date) ? date.getTime() : Number.NaN;
}
