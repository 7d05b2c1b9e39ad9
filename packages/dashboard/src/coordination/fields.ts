/** Checks the fields of stored JSON, and limits their size. Any client may have written them. */
import type { Fields, InstanceId } from '@quorate/recipes/internal';

/** The number of characters of a stored text that an answer has. */
const TEXT_LENGTH_MAX = 1_000;
export const STACK_LENGTH_MAX = 4_000;

/** The number of entries of a stored list that an answer has. */
const ENTRIES_MAX = 100;

export function textIn(value: unknown, lengthMax = TEXT_LENGTH_MAX): string | undefined {
  return typeof value === 'string' ? value.slice(0, lengthMax) : undefined;
}

export function numberIn(value: unknown): number | undefined {
  return Number.isSafeInteger(value) ? (value as number) : undefined;
}

export function listIn(value: unknown): Fields[] {
  return Array.isArray(value) ? value.slice(-ENTRIES_MAX).map(Object) : [];
}

export function instanceIn({ host, pid }: Fields<InstanceId>): string {
  return `${textIn(host)}:${numberIn(pid)}`;
}

/** The greatest time that a `Date` can hold. */
const TIME_MS_MAX = 8.64e15;

export function timeIn(value: unknown): number | undefined {
  return Math.abs(numberIn(value) ?? Infinity) <= TIME_MS_MAX ? (value as number) : undefined;
}
