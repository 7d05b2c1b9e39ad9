/** A lasting fault of a volume: one kind of call hangs or crawls, until the volume is cured. */
import type { Clock } from '@quorate/ports';

/** Writes to the store and to the instance's files, reads of the log, or snapshots. */
export type DiskCall = 'flush' | 'read' | 'snapshot';

export interface Ailment {
  readonly call: DiskCall;
  /** Infinity if the call hangs. */
  readonly delayMs: number;
}

/** The time between two looks whether the volume is cured. */
const LOOK_MS = 50;

/** Holds back calls in order. Those that arrive during one delay share the next, as in a flush. */
export class SlowLane {
  readonly #clock: Clock;
  readonly #delayMs: () => number;
  readonly #held: (() => void)[] = [];

  constructor(clock: Clock, delayMs: () => number) {
    this.#clock = clock;
    this.#delayMs = delayMs;
  }

  pass(call: () => void): void {
    if (this.#held.push(call) === 1) this.#release(1, this.#clock.now());
  }

  #release(count: number, sinceMs: number): void {
    if (this.#clock.now() - sinceMs < this.#delayMs()) return void this.#clock.setTimer(LOOK_MS, () => this.#release(count, sinceMs));
    for (const call of this.#held.splice(0, count)) call();
    if (this.#held.length > 0) this.#release(this.#held.length, this.#clock.now());
  }
}
