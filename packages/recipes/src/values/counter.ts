/** A number that several clients change. */
import type { CallOptions, Client } from '@quorate/client';
import { checkOptions, decodeUtf8 } from '@quorate/protocol/internal';
import type { ZnodeOptions } from '../parts/parents.js';
import { RecipeError } from '../parts/recipe-error.js';
import { Cell, type Content } from './cell.js';

/**
 * A whole number, 0 at first, kept as text in one znode. Every change counts exactly once, even if
 * the connection is lost. Only if the session ends during a change is it unknown whether it has
 * counted.
 *
 * @example
 * await using counter = new Counter(client, '/counters/orders');
 * const number = await counter.add(1);
 */
export class Counter implements AsyncDisposable {
  readonly #cell: Cell;

  /**
   * @param path the path of the znode. The first change creates it.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: ZnodeOptions = {}) {
    this.#cell = new Cell(client, path, options);
    checkOptions('Counter', options, ['acl']);
  }

  get path(): string {
    return this.#cell.path;
  }

  /**
   * Returns the number, with every change that was made before the call.
   *
   * @throws RecipeError INVALID_DATA if the znode has anything but a whole number.
   */
  async get(options?: CallOptions): Promise<number> {
    return this.#parseNumber(await this.#cell.read(options));
  }

  /**
   * Adds a whole number, which may be negative. If the number only grows, no two calls get the same
   * result.
   *
   * @returns the number after this change.
   * @throws RecipeError OUT_OF_RANGE if the result would be beyond ±(2^53 − 1), RecipeError
   * INVALID_DATA, or the signal's reason: nothing was added.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the outcome is unknown.
   */
  async add(amount: number, options?: CallOptions): Promise<number> {
    checkNumber('amount', amount);
    let sum = 0;
    await this.#cell.update((content) => {
      sum = this.#parseNumber(content) + amount;
      if (!Number.isSafeInteger(sum)) throw new RecipeError('OUT_OF_RANGE', `${this.path} plus ${amount} is beyond ±(2^53 - 1)`);
      return { data: String(sum) };
    }, options);
    return sum;
  }

  /**
   * Sets the number if it is the expected one.
   *
   * @returns true if it was set.
   * @throws as `add`.
   */
  async compareAndSet(expected: number, next: number, options?: CallOptions): Promise<boolean> {
    checkNumber('expected', expected);
    checkNumber('next', next);
    let matches = false;
    await this.#cell.update((content) => {
      matches = this.#parseNumber(content) === expected;
      return matches ? { data: String(next) } : undefined;
    }, options);
    return matches;
  }

  /**
   * Removes the znodes that this object has left besides the counter. The next change creates them
   * again.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#cell.dispose();
  }

  #parseNumber({ data }: Content): number {
    if (data.length === 0) return 0;
    const text = decodeUtf8(data);
    const value = Number(text);
    if (String(value) === text && Number.isSafeInteger(value)) return value;
    throw new RecipeError('INVALID_DATA', `${this.path} must have a whole number as its data, not ${JSON.stringify(text.slice(0, 40))}`);
  }
}

/** @throws TypeError */
function checkNumber(name: string, value: number): void {
  if (!Number.isSafeInteger(value)) throw new TypeError(`${name} must be a whole number within ±(2^53 - 1), not ${String(value)}`);
}
