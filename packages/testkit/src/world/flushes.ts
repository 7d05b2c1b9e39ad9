/** The timing of a simulated disk. Operations are measured in flushes, and a few are very slow. */

import type { Random, Timer, VirtualClock } from '@quorate/ports';
import type { Knobs } from './knobs.js';
import { chance, millis } from './random-streams.js';
import { Stall } from './stall.js';

export interface FlushTimes {
  readonly clock: VirtualClock;
  readonly random: Random;
  readonly knobs: Pick<Knobs, 'flushMinMs' | 'flushMaxMs' | 'flushSpikePermille'>;
}

/** A disk operation in progress. */
interface Work {
  readonly flushes: number;
  readonly task: () => void;
  timer: Timer | undefined;
  isSlow: boolean;
}

/** The multiple of `flushMaxMs` above which a flush counts as slow. */
const SLOW = 4;

export class Flushes {
  /** The factor on the normal duration. */
  slowness = 1;
  readonly stall: Stall;
  readonly #times: FlushTimes;
  readonly #works = new Set<Work>();
  #isHealed = false;

  constructor(times: FlushTimes) {
    this.#times = times;
    this.stall = new Stall(times.clock);
  }

  /** True if the disk is slowed down, or a slow operation is still in progress. */
  get isSlow(): boolean {
    for (const work of this.#works) if (work.isSlow) return true;
    return this.slowness !== 1;
  }

  /** Runs the task after the duration of `flushes` flushes, which may be a fraction. */
  after(flushes: number, task: () => void): void {
    const work: Work = { flushes, task, timer: undefined, isSlow: false };
    this.#works.add(work);
    this.#scheduleWork(work);
  }

  /** Ends all slowness permanently, and restarts the pending operations at normal speed. */
  heal(): void {
    this.#isHealed = true;
    this.slowness = 1;
    for (const work of this.#works) {
      work.timer?.cancel();
      this.#scheduleWork(work);
    }
  }

  /** Cancels all pending operations. */
  drop(): void {
    for (const { timer } of this.#works) timer?.cancel();
    this.#works.clear();
  }

  #scheduleWork(work: Work): void {
    const flushMs = this.#drawMs();
    work.isSlow = flushMs > this.#times.knobs.flushMaxMs * SLOW;
    work.timer = this.#times.clock.setTimer(flushMs * work.flushes, () => {
      this.#works.delete(work);
      this.stall.pass(work.task);
    });
  }

  #drawMs(): number {
    const { random, knobs } = this.#times;
    const flush = millis(random, knobs.flushMinMs, knobs.flushMaxMs) * this.slowness;
    return !this.#isHealed && chance(random, knobs.flushSpikePermille) ? flush * millis(random, 2, 40) : flush;
  }
}
