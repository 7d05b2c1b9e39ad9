/** The part of the campaign's machine that holds the values which are hard to store. */
import * as fc from 'fast-check';

export interface Shelf {
  /** The last value of each shape. */
  readonly shapes: Map<string, unknown>;
  /** Two references to one object. A snapshot must keep it one. */
  readonly twins: readonly [{ count: number }, { count: number }];
  swapped: unknown;
}

export function newShelf(): Shelf {
  const twin = { count: 0 };
  return { shapes: new Map(), twins: [twin, twin], swapped: undefined };
}

const nested = (levels: number, wrap: (inner: unknown) => unknown): unknown => Array.from({ length: levels }).reduce(wrap, null);

const SHAPES = {
  ring(count: number) {
    const first = { count, next: {} };
    return Object.assign(first, { next: { next: first } });
  },
  holes: (count: number) => Object.assign([], { [1_000_000 + count]: count }),
  tower: () => nested(60, (below) => [below, below]),
  error: (count: number) => new RangeError('kept', { cause: count }),
  list: () => nested(10_500, (next) => ({ next })),
};
type Shape = keyof typeof SHAPES;

export const shelfCommands = {
  build({ shapes, twins }: Shelf, shape: Shape): Shape {
    // The long list slows the run down, so it stays only until the next call.
    shapes.delete('list');
    shapes.set(shape, SHAPES[shape](++twins[0].count + twins[1].count));
    return shape;
  },
  swap(shelf: Shelf, value: unknown, { replica }: { readonly replica?: string | undefined }): unknown {
    // Only format 2 has the name of the replica, and only it carries such a result.
    if (replica === undefined) throw new Error('swap needs format 2');
    const before = shelf.swapped;
    shelf.swapped = value;
    return before;
  },
};

export const shelfArbitraries = {
  build: fc.oneof({ weight: 80, arbitrary: fc.constantFrom<Shape>('ring', 'holes', 'tower', 'error') }, fc.constant<Shape>('list')),
  swap: fc.oneof(fc.constant(/a+/g), fc.float64Array(), fc.sparseArray(fc.nat()), fc.nat()),
};
