import type { Clock } from '@quorate/ports';

/** A result with the number of requests that it has cost. */
export interface Costed<T> {
  readonly value: T;
  readonly requests: number;
}

/** The least time for which a result is used again. */
const REUSE_MS_MIN = 500;

/**
 * A result that all callers share. The more it has cost, the longer it is used again, so the load
 * on the servers depends on neither the size of the tree nor the number of open pages.
 */
export class ThrottledCache<T> {
  readonly #clock: Clock;
  readonly #requestsPerSecond: number;
  readonly #read: () => Promise<Costed<T>>;
  #result: Promise<T> | undefined;
  #dueAtMs = 0;

  constructor(clock: Clock, requestsPerSecond: number, read: () => Promise<Costed<T>>) {
    this.#clock = clock;
    this.#requestsPerSecond = requestsPerSecond;
    this.#read = read;
  }

  get(): Promise<T> {
    if (this.#result !== undefined && this.#clock.now() < this.#dueAtMs) return this.#result;
    const keepFor = (requests: number): void => {
      if (this.#result === result) this.#dueAtMs = this.#clock.now() + Math.max(REUSE_MS_MIN, (1_000 * requests) / this.#requestsPerSecond);
    };
    const result: Promise<T> = this.#read().then(
      ({ value, requests }) => {
        keepFor(requests);
        return value;
      },
      (error) => {
        keepFor(0);
        throw error;
      },
    );
    this.#result = result;
    this.#dueAtMs = Infinity;
    return result;
  }

  forget(): void {
    this.#result = undefined;
  }
}
