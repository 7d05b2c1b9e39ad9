import type { Clock } from '@quorate/ports';

/** A result with the number of requests that it has cost. */
export interface Costed<T> {
  readonly value: T;
  readonly requests: number;
}

/** The least time for which a result is used again. */
const REUSE_MS_MIN = 500;

/** The longest time for which a result is used again, if somebody looks at it. */
export const SHOWN_REUSE_MS_MAX = 5_000;

/** The number of results that are kept. Callers may choose the keys. */
export const RESULTS_MAX = 20_000;

/** Results that are dropped together. */
interface Round<T> {
  readonly results: Map<string, Promise<T>>;
  readonly beganAtMs: number;
  pending: number;
  /** The time at which the rate has made up for their requests. */
  paidAtMs: number;
  dueAtMs: number;
}

/**
 * Results that all callers share. The more they have cost together, the longer they are used again,
 * so the load on the servers does not grow with the number of callers.
 */
export class ThrottledMap<T> {
  readonly #clock: Clock;
  readonly #requestsPerSecond: number;
  readonly #reuseMsMax: number;
  #round: Round<T> | undefined;

  /**
   * @param reuseMsMax the age at which results are dropped whatever they have cost. A new key is
   *   read at once, so a stream of them would otherwise keep the old results for ever.
   */
  constructor(clock: Clock, requestsPerSecond: number, reuseMsMax = Infinity) {
    this.#clock = clock;
    this.#requestsPerSecond = requestsPerSecond;
    this.#reuseMsMax = reuseMsMax;
  }

  get(key: string, read: () => Promise<Costed<T>>): Promise<T> {
    if (this.#round !== undefined && this.#isOver(this.#round)) this.forget();
    this.#round ??= { results: new Map(), beganAtMs: this.#clock.now(), pending: 0, paidAtMs: -Infinity, dueAtMs: -Infinity };
    const round = this.#round;
    const result = round.results.get(key) ?? this.#charge(round, read);
    round.results.set(key, result);
    return result;
  }

  forget(): void {
    this.#round = undefined;
  }

  #isOver({ results, beganAtMs, pending, dueAtMs }: Round<T>): boolean {
    const now = this.#clock.now();
    return results.size > RESULTS_MAX || now - beganAtMs >= this.#reuseMsMax || (pending === 0 && now >= dueAtMs);
  }

  async #charge(round: Round<T>, read: () => Promise<Costed<T>>): Promise<T> {
    round.pending++;
    try {
      const { value, requests } = await read();
      round.paidAtMs = Math.max(round.paidAtMs, this.#clock.now()) + (1_000 * requests) / this.#requestsPerSecond;
      return value;
    } catch (error) {
      // A failure must not be repeated for as long as the other results would have lasted.
      round.paidAtMs = -Infinity;
      throw error;
    } finally {
      round.pending--;
      round.dueAtMs = Math.max(round.paidAtMs, this.#clock.now() + REUSE_MS_MIN);
    }
  }
}

/** A `ThrottledMap` of one result. */
export class ThrottledCache<T> {
  readonly #map: ThrottledMap<T>;
  readonly #read: () => Promise<Costed<T>>;

  constructor(clock: Clock, requestsPerSecond: number, read: () => Promise<Costed<T>>) {
    this.#map = new ThrottledMap(clock, requestsPerSecond);
    this.#read = read;
  }

  get(): Promise<T> {
    return this.#map.get('', this.#read);
  }

  forget(): void {
    this.#map.forget();
  }
}
