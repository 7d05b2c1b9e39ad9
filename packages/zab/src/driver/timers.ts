/** The core's named timers on a clock. */
import { type Clock, setTick, type Timer } from '@quorate/ports/internal';
import type { Input, TimerName } from '../io.js';

/**
 * The turns of the event loop that an unfinished write gets before each check of the disk. A write
 * takes several turns, so in a process with long turns it is slow even on a sound disk.
 */
const TURNS_PER_CHECK = 8;

export class Timers {
  readonly #clock: Clock;
  readonly #enqueue: (input: Input) => void;
  readonly #isWriting: () => boolean;
  readonly #timers = new Map<TimerName, Timer>();
  /** The input of each timer that has fired, until the core cancels the timer or sets it again. */
  readonly #firedTimers = new Map<TimerName, Input>();

  constructor(clock: Clock, enqueue: (input: Input) => void, isWriting: () => boolean) {
    this.#clock = clock;
    this.#enqueue = enqueue;
    this.#isWriting = isWriting;
  }

  set(name: TimerName, ms: number): void {
    this.cancel(name);
    let turnsLeft = name === 'disk' ? TURNS_PER_CHECK : 0;
    const fire = (): void => {
      if (turnsLeft-- > 0 && this.#isWriting()) return void this.#timers.set(name, this.#clock.setTimer(0, fire));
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
