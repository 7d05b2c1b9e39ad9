/** The filter and the pages of a list. */

export const PAGE_SIZE = 50;

/** Matches the number of a page in an address. */
export const PAGE_NUMBER = /^[1-9]\d{0,8}$/;

export interface ListQuery {
  /** A part of a text, in any case. An empty one matches all. */
  readonly find: string;
  /** The first is 1. */
  readonly page: number;
}

export function pageOf<T>(all: readonly T[], page: number): { readonly shown: T[]; readonly pages: number } {
  return { shown: all.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE), pages: Math.ceil(all.length / PAGE_SIZE) };
}

/** Returns a function that says whether any text within a value has `find`. */
export function matcherOf(find: string): (value: unknown) => boolean {
  const part = find.toLowerCase();
  const matches = (value: unknown): boolean =>
    typeof value === 'string' ? value.toLowerCase().includes(part) : typeof value === 'object' && Object.values(value ?? {}).some(matches);
  return matches;
}
