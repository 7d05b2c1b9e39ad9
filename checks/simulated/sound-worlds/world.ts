/** The virtual time of one run, and what its users have seen. */
import { type Clock, type Random, SeededRandom, VirtualClock } from '@quorate/ports';

/** The time after which a call counts as hung. */
const CALL_MS_MAX = 120_000;
const RUN_MS_MAX = 3_600_000;
/** The number of steps in one real turn. Node ends all promises and ticks between any two. */
const STEPS = 256;

/** A metric that users notice. Lower is better. */
export interface Figure {
  /** NaN if the run had nothing to measure. That is neither better nor worse than any value. */
  readonly value: number;
  /** The noise that the phase of a timer or of the event loop can cause. */
  readonly noise: number;
}

export interface Outcome {
  /** The sizes and times that the seed has drawn. */
  readonly plan: object;
  /** The first message for each property that was violated. */
  readonly violations: Record<string, string>;
  readonly figures: Record<string, Figure>;
  /** The lines of all logs. */
  readonly events: string[];
}

export class World {
  readonly clock = new VirtualClock();
  readonly random: Random;
  readonly outcome: Outcome = { plan: {}, violations: {}, figures: {}, events: [] };

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
  }

  /** Records what a story has drawn. It draws before the product does, so all builds play alike. */
  plan<Plan extends object>(plan: Plan): Plan {
    Object.assign(this.outcome.plan, plan);
    return plan;
  }

  note(event: string): void {
    this.outcome.events.push(`${(this.clock.now() / 1_000).toFixed(3)} ${event}`);
  }

  fail(property: string, message: string): void {
    this.note(`${property}: ${message}`);
    this.outcome.violations[property] ??= message;
  }

  /** Records a figure. The greatest value of a name counts. */
  measure(name: string, value: number, noise: number): void {
    const { figures } = this.outcome;
    figures[name] = { value: Math.max(Math.round(value), figures[name]?.value ?? 0), noise };
  }

  /** Returns the time that a call takes. The call must neither fail nor hang. */
  async timed(what: string, call: Promise<unknown>): Promise<number> {
    const beganMs = this.clock.now();
    await new Promise((resolve, reject) => {
      const timer = this.clock.setTimer(CALL_MS_MAX, () => reject(new Error(`it has no answer after ${CALL_MS_MAX} ms`)));
      void call.then(resolve, reject).then(() => timer.cancel());
    }).catch((error) => {
      this.fail('NoFailedCall', `${what}: ${error.message}`);
      this.measure('failed calls', 1 + (this.outcome.figures['failed calls']?.value ?? 0), 0);
    });
    return this.clock.now() - beganMs;
  }

  /** Returns the time until a condition holds. */
  async until(what: string, holds: () => boolean, limitMs = CALL_MS_MAX): Promise<number> {
    const beganMs = this.clock.now();
    while (!holds()) {
      if (this.clock.now() > beganMs + limitMs) throw new Error(`${Math.round(limitMs)} ms were not enough until ${what}`);
      await sleep(this.clock, 50);
    }
    return this.clock.now() - beganMs;
  }

  /** Moves time until a story ends. */
  async run(story: Promise<void>): Promise<Outcome> {
    let isOver = false;
    void story.catch((error) => this.fail('Progress', error.message)).then(() => (isOver = true));
    const step = (): void => {
      if (isOver || this.clock.step(RUN_MS_MAX)) return;
      this.fail('Progress', 'the run has not ended');
      isOver = true;
    };
    while (!isOver) {
      for (let count = 0; count < STEPS; count++) setImmediate(step);
      await new Promise(setImmediate);
    }
    return this.outcome;
  }
}

export function sleep(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.setTimer(ms, resolve));
}

/** Draws a whole number. Each magnitude is as likely as any other, and so is the upper limit. */
export function spread(random: Random, low: number, high: number): number {
  return Math.round(Math.min(high, low * (high / low) ** ((1.2 * random.uint32()) / 2 ** 32)));
}

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
}
