/**
 * Lets jobs take their steps, a few at a time. So the work between two turns of the event loop, and
 * the number of calls that wait for a server, do not grow with the number of jobs.
 */
import type { Clock } from '@quorate/ports';
import { assert, Fifo } from '@quorate/protocol/internal';

/** The number of steps that are under way at a time. */
export const STEPS_MAX = 32;

/** The time without a new step after which the queue counts as stalled, in milliseconds. */
const STALL_MS = 10_000;

export interface Stepper {
  /** True if its step goes before those of others. */
  readonly isUrgent: boolean;
  /**
   * Takes a step. Never rejects.
   *
   * @param queuedMs the time for which it has waited behind the steps of others.
   */
  step(queuedMs: number): Promise<void>;
}

interface QueuedSteps {
  readonly steppers: Iterator<Stepper, undefined>;
  readonly sinceMs: number;
}

export class StepQueue {
  readonly #clock: Clock;
  readonly #urgent = new Fifo<QueuedSteps>();
  readonly #ordinary = new Fifo<QueuedSteps>();
  /** The steppers that have asked for an ordinary step by themselves, and still wait. */
  readonly #asking = new Set<Stepper>();
  /** The steppers in a step. The value is true if the stepper needs another step afterwards. */
  readonly #busy = new Map<Stepper, boolean>();
  #isPumping = false;
  #lastStepAtMs = -Infinity;
  #movingSinceMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** True if steps wait for their turn. */
  get isCrowded(): boolean {
    return this.#ordinary.length > 0;
  }

  add(stepper: Stepper): void {
    if (this.#busy.has(stepper)) this.#busy.set(stepper, true);
    else if (stepper.isUrgent) this.#push(this.#urgent, [stepper]);
    else if (!this.#asking.has(stepper)) {
      this.#asking.add(stepper);
      this.#push(this.#ordinary, [stepper]);
    }
  }

  /** Adds steppers without looking at them. The collection is read as their turns come. */
  addAll(steppers: Iterable<Stepper>): void {
    this.#push(this.#ordinary, steppers);
  }

  /** Drops the waiting steps that are not urgent. */
  clear(): void {
    this.#ordinary.clear();
    this.#asking.clear();
  }

  #push(queue: Fifo<QueuedSteps>, steppers: Iterable<Stepper>): void {
    queue.push({ steppers: steppers[Symbol.iterator](), sinceMs: this.#clock.now() });
    this.#pump();
  }

  #pump(): void {
    if (this.#isPumping || this.#busy.size >= STEPS_MAX || this.#urgent.length + this.#ordinary.length === 0) return;
    this.#isPumping = true;
    this.#clock.defer(() => {
      this.#isPumping = false;
      this.#takeNext();
      this.#pump();
    });
  }

  #takeNext(): void {
    const queue = this.#urgent.length > 0 ? this.#urgent : this.#ordinary;
    const batch = queue.peek();
    const stepper = batch?.steppers.next().value;
    if (batch === undefined || stepper === undefined) return void queue.shift();
    this.#asking.delete(stepper);
    if (this.#busy.has(stepper)) return this.add(stepper);
    const nowMs = this.#clock.now();
    if (nowMs - this.#lastStepAtMs > STALL_MS) this.#movingSinceMs = nowMs;
    this.#lastStepAtMs = nowMs;
    this.#busy.set(stepper, false);
    assert(this.#busy.size <= STEPS_MAX, 'the steps under way are limited');
    void stepper.step(nowMs - Math.max(batch.sinceMs, this.#movingSinceMs)).then(() => {
      const isAskedAgain = this.#busy.get(stepper);
      this.#busy.delete(stepper);
      if (isAskedAgain) this.add(stepper);
      this.#pump();
    });
  }
}
