/**
 * Rows of numbers in pages of 1,024 rows. Each row has a fixed number of float64s and of int32s.
 *
 * A row is not an object, so the garbage collector sees a thousand objects for a million rows. A
 * page never moves, so growing copies nothing and causes no pause. Only the first page begins small
 * and doubles, so that a small tree takes little memory.
 *
 * `freeze` returns the rows as they are at that moment, for a snapshot that is written while the
 * rows change. Both share their pages. Before a shared page is changed, it is copied (84 KiB, some
 * ten microseconds, once for each page and freeze). Frozen rows need not be closed: the garbage
 * collector removes them.
 */
import { assert } from '@quorate/protocol';

/** The value that means "no row" wherever the number of a row is kept. */
export const NO_ROW = -1;

const ROW_BITS = 10;
const ROWS = 1 << ROW_BITS;
const ROW_MASK = ROWS - 1;

/** The number of rows with which the first page begins. */
const FIRST_ROWS = 32;

/** The greatest number of rows whose numbers fit into an int32. */
const ROWS_MAX = 2 ** 31 - ROWS;

/** The number of float64s and of int32s in a row. */
export interface RowShape {
  readonly longs: number;
  readonly ints: number;
}

/**
 * The numbers of 1,024 rows, or of the first few, row after row. Only `RowPages` may change them.
 */
export class Page {
  readonly longs: Float64Array;
  readonly ints: Int32Array;
  /** True if frozen rows share this page, so that it must never change again. */
  shared = false;

  constructor({ longs, ints }: RowShape, rows: number) {
    const buffer = new ArrayBuffer(rows * (longs * 8 + ints * 4));
    this.longs = new Float64Array(buffer, 0, rows * longs);
    this.ints = new Int32Array(buffer, rows * longs * 8);
  }
}

export class RowPages {
  /** The number of rows in use. */
  count = 0;
  private pages: Page[] = [];
  /**
   * The number of rows that were ever in use, which is also the number of the next fresh row.
   * Invariant: count <= used.
   */
  used = 0;
  /** The first free row. Free rows are a linked list through their first int. */
  private firstFree = NO_ROW;
  private readonly shape: RowShape;
  private readonly longsPerRow: number;
  private readonly intsPerRow: number;

  constructor(shape: RowShape) {
    this.shape = shape;
    this.longsPerRow = shape.longs;
    this.intsPerRow = shape.ints;
  }

  /** Takes a free row, whose numbers are all zero. */
  take(): number {
    this.count++;
    const row = this.firstFree;
    if (row === NO_ROW) return this.takeFresh();
    this.firstFree = this.int(row, 0);
    const { longs, ints } = this.pageToChange(row);
    const inPage = row & ROW_MASK;
    for (let at = inPage * this.longsPerRow, end = at + this.longsPerRow; at < end; at++) longs[at] = 0;
    for (let at = inPage * this.intsPerRow, end = at + this.intsPerRow; at < end; at++) ints[at] = 0;
    return row;
  }

  /** Frees a row. */
  release(row: number): void {
    this.setInt(row, 0, this.firstFree);
    this.firstFree = row;
    this.count--;
  }

  /** Returns true if the row was ever in use. */
  has(row: number): boolean {
    return row >= 0 && row < this.used;
  }

  long(row: number, field: number): number {
    return (this.pages[row >>> ROW_BITS] as Page).longs[(row & ROW_MASK) * this.longsPerRow + field] as number;
  }

  setLong(row: number, field: number, value: number): void {
    this.pageToChange(row).longs[(row & ROW_MASK) * this.longsPerRow + field] = value;
  }

  int(row: number, field: number): number {
    return (this.pages[row >>> ROW_BITS] as Page).ints[(row & ROW_MASK) * this.intsPerRow + field] as number;
  }

  setInt(row: number, field: number, value: number): void {
    this.pageToChange(row).ints[(row & ROW_MASK) * this.intsPerRow + field] = value;
  }

  /** Returns the page of a row, for callers that read many of its numbers. */
  page(row: number): Page {
    return this.pages[row >>> ROW_BITS] as Page;
  }

  /** Returns the index of a row within its page. */
  inPage(row: number): number {
    return row & ROW_MASK;
  }

  /**
   * Returns the rows as they are now, to be read only. This takes time in proportion to the number
   * of pages.
   */
  freeze(): RowPages {
    for (const page of this.pages) page.shared = true;
    const frozen = new RowPages(this.shape);
    frozen.count = this.count;
    frozen.used = this.used;
    frozen.pages = this.pages.slice();
    return frozen;
  }

  private takeFresh(): number {
    assert(this.used < ROWS_MAX, 'a tree holds less than 2^31 znodes');
    const row = this.used++;
    const number = row >>> ROW_BITS;
    if (number === this.pages.length) this.pages.push(new Page(this.shape, number === 0 ? FIRST_ROWS : ROWS));
    else if (number === 0 && row === this.rowsOf(0)) this.copyPage(0, row * 2);
    return row;
  }

  /** Returns the page of a row, for callers that change many of its numbers at once. */
  pageToChange(row: number): Page {
    const page = this.pages[row >>> ROW_BITS] as Page;
    return page.shared ? this.copyPage(row >>> ROW_BITS, this.rowsOf(row >>> ROW_BITS)) : page;
  }

  private rowsOf(number: number): number {
    return (this.pages[number] as Page).ints.length / this.intsPerRow;
  }

  /** Replaces a page by a copy that has `rows` rows and the same numbers. */
  private copyPage(number: number, rows: number): Page {
    const { longs, ints } = this.pages[number] as Page;
    const copy = new Page(this.shape, rows);
    copy.longs.set(longs);
    copy.ints.set(ints);
    this.pages[number] = copy;
    return copy;
  }
}
