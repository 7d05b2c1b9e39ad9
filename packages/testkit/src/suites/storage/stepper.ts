/** Lets a store work in the smallest steps that its world allows, so that a test can step in. */
import type { VirtualClock } from '@quorate/ports';
import { nextTurn } from '../../scenario/next-turn.js';
import { between, shuffled } from '../../world/random-streams.js';
import type { SuiteWorld, Trial } from '../trial.js';
import { runMicrotasks } from '../waiting.js';

/** The first steps, each of which runs one round of promise callbacks. The others run a task. */
const PROMISE_STEPS = 10;
/** The longest leap of virtual time in the search for the next task. */
const LEAP_MS_MAX = 64;

export class Stepper {
  readonly #world: SuiteWorld;
  readonly #trial: Trial;

  constructor(world: SuiteWorld, trial: Trial) {
    this.#world = world;
    this.#trial = trial;
  }

  async take(steps: number): Promise<void> {
    for (let step = 0; step < steps; step++) await this.#step(step);
  }

  /** Returns the number of steps until a condition holds, or until `timeoutMs` has passed. */
  async countUntil(holds: () => boolean): Promise<number> {
    const deadline = this.#trial.now() + this.#trial.timeoutMs;
    let steps = 0;
    while (!holds() && this.#trial.now() < deadline) await this.#step(steps++);
    return steps;
  }

  /**
   * Returns up to `count` numbers of steps from 0 to `last`, in random order. If there are more,
   * half of them are the first ones, and half are spread over the rest.
   */
  drawMoments(last: number, count: number): number[] {
    const { random } = this.#trial;
    const first = count >> 1;
    const width = Math.max(1, (last + 1 - first) / (count - first));
    const start = (index: number): number => (index < first ? index : first + Math.floor((index - first) * width));
    const moments = Array.from({ length: Math.min(count, last + 1) }, (_, index) => between(random, start(index), start(index + 1) - 1));
    return shuffled(random, moments);
  }

  #step(index: number): Promise<unknown> {
    if (index < PROMISE_STEPS) return Promise.resolve();
    if (this.#trial.isVirtual) return this.#runVirtualTask(this.#world.clock as Partial<VirtualClock>);
    let polls = 0;
    return this.#world.until?.(() => polls++ > 0) ?? nextTurn();
  }

  async #runVirtualTask(clock: Partial<VirtualClock>): Promise<void> {
    if (clock.step === undefined) return this.#trial.wait(1);
    for (let ms = 1; ms <= LEAP_MS_MAX && !clock.step(this.#trial.now() + ms); ms *= 4) await this.#trial.wait(ms);
    await runMicrotasks();
  }
}
