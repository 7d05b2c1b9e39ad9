/** The conditions that callers wait for. An instance looks at them after each of its steps. */
import type { Clock } from '@quorate/ports';

interface Wait {
  readonly holds: () => boolean;
  readonly untilMs: number;
  /** Receives false if the time is up, or the instance has ended. */
  readonly done: (holds: boolean) => void;
}

export class Waits {
  readonly #clock: Clock;
  readonly #waits = new Set<Wait>();
  #hasEnded = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isEmpty(): boolean {
    return this.#waits.size === 0;
  }

  /** Adds a wait. Returns a function that cancels it. */
  until(holds: Wait['holds'], done: Wait['done'], untilMs = Number.POSITIVE_INFINITY): () => void {
    const wait = { holds, untilMs, done };
    this.#waits.add(wait);
    if (this.#hasEnded) this.#clock.defer(() => this.check());
    return () => void this.#waits.delete(wait);
  }

  check(): void {
    for (const wait of [...this.#waits]) {
      if (!this.#waits.has(wait)) continue;
      const holds = !this.#hasEnded && wait.holds();
      if (!holds && !this.#hasEnded && this.#clock.now() < wait.untilMs) continue;
      this.#waits.delete(wait);
      wait.done(holds);
    }
  }

  /** Ends all waits, and any that come later. */
  end(): void {
    this.#hasEnded = true;
    this.check();
  }
}
