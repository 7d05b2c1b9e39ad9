/**
 * A clock that caches the time for one turn. Each write reads the time twice, and reading the
 * platform's clock costs as much as looking up a znode.
 *
 * A turn ends when deferred tasks run, which is before any timer fires or any input arrives.
 */
import type { Clock, Timer } from '@quorate/ports';

export class TurnClock implements Clock {
  readonly #clock: Clock;
  /** The cached time; undefined until it is first read in this turn. */
  #nowMs: number | undefined;
  #wallNowMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  now(): number {
    if (this.#nowMs !== undefined) return this.#nowMs;
    this.#beginTurn();
    this.#nowMs = this.#clock.now();
    return this.#nowMs;
  }

  wallNow(): number {
    if (this.#wallNowMs !== undefined) return this.#wallNowMs;
    this.#beginTurn();
    this.#wallNowMs = this.#clock.wallNow();
    return this.#wallNowMs;
  }

  setTimer(delayMs: number, task: () => void): Timer {
    return this.#clock.setTimer(delayMs, task);
  }

  defer(task: () => void): void {
    this.#clock.defer(task);
  }

  #beginTurn(): void {
    if (this.#nowMs === undefined && this.#wallNowMs === undefined) this.#clock.defer(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    this.#nowMs = undefined;
    this.#wallNowMs = undefined;
  };
}
