/** A list whose items are made when they are asked for, so that the heap never has them all. */
export class LazyList {
  readonly length: number;
  readonly at: (index: number) => unknown;

  constructor(length: number, at: (index: number) => unknown) {
    this.length = length;
    this.at = at;
  }
}

export function isList(value: unknown): value is LazyList {
  return Array.isArray(value) || value instanceof LazyList;
}
