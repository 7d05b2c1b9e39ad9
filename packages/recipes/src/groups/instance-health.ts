/**
 * The results of recent calls to one instance. If calls fail, the instance is set aside for a while
 * (passive health checking).
 */

/** The number of failures in a row that set an instance aside. */
export const FAILURES_MAX = 3;

/**
 * The time for which an instance is set aside, in milliseconds. After that, one more failure sets
 * it aside again.
 */
export const ASIDE_MS = 10_000;

export class InstanceHealth {
  #failures = 0;
  #asideUntilMs = Number.NEGATIVE_INFINITY;

  noteSuccess(): void {
    this.#failures = 0;
    this.#asideUntilMs = Number.NEGATIVE_INFINITY;
  }

  noteError(nowMs: number): void {
    this.#failures++;
    if (this.#failures >= FAILURES_MAX) this.#asideUntilMs = nowMs + ASIDE_MS;
  }

  isAside(nowMs: number): boolean {
    return nowMs < this.#asideUntilMs;
  }
}
