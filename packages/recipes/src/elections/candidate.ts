import type { CallOptions } from '@quorate/client';
import type { Background } from '../parts/background.js';
import type { Electorate } from './electorate.js';

/** A candidate that stands for election from `start` to `close`: a latch or a selector. */
export abstract class Candidate implements AsyncDisposable {
  readonly #electorate: Electorate;
  readonly #background: Background<unknown>;

  /** @param background the task that stands for election, and leads. */
  constructor(electorate: Electorate, background: Background<unknown>) {
    this.#electorate = electorate;
    this.#background = background;
  }

  /**
   * Stands for election. Further calls do nothing.
   *
   * @throws RecipeError DISPOSED after `close`.
   */
  start(): this {
    this.#background.start();
    return this;
  }

  /** Returns the id of the candidate that leads or is about to lead; undefined if there is none. */
  leader(options?: CallOptions): Promise<string | undefined> {
    return this.#electorate.leader(options);
  }

  /** Returns the ids of all candidates, the leader first. */
  participants(options?: CallOptions): Promise<string[]> {
    return this.#electorate.participants(options);
  }

  /**
   * Gives up the leadership and the place in line. A selector first aborts the signal of its term,
   * and waits for its task to end. Resolves when that is done, or goes on in the background because
   * no server answers. Never rejects; `ended` tells how a selector has ended.
   */
  close(): Promise<void> {
    return this.#background.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
