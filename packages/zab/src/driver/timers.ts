/** The core's named timers on a clock. */
import { type Clock, setTick, type Timer } from '@quorate/ports/internal';
import type { Input, TimerName } from '../io.js';

export class Timers {
  readonly #clock: Clock;
  readonly #enqueue: (input: Input) => void;
  readonly #timers = new Map<TimerName, Timer>();
  /** The input of each timer that has fired, until the core cancels the timer or sets it again. */
  readonly #firedTimers = new Map<TimerName, Input>();

  constructor(clock: Clock, enqueue: (input: Input) => void) {
    this.#clock = clock;
    this.#enqueue = enqueue;
  }

  set(name: TimerName, ms: number): void {
    this.cancel(name);
    const fire = (): void => {
      const input: Input = { type: 'timer', name };
      this.#timers.delete(name);
      this.#firedTimers.set(name, input);
      this.#enqueue(input);
    };
    this.#timers.set(name, name === 'tick' ? setTick(this.#clock, ms, fire) : this.#clock.setTimer(ms, fire));
  }

  cancel(name: TimerName): void {
    this.#timers.get(name)?.cancel();
    this.#timers.delete(name);
    this.#firedTimers.delete(name);
  }

  /** Returns true if the timer was cancelled or set again after it had made this input. */
  isCancelled(input: Input & { readonly type: 'timer' }): boolean {
    return this.#firedTimers.get(input.name) !== input;
  }

  stop(): void {
    for (const name of this.#timers.keys()) this.cancel(name);
  }
}
