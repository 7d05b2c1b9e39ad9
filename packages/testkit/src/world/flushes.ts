/** The timing of a simulated disk. Operations are measured in flushes, and a few are very slow. */
import type { Random, Timer, VirtualClock } from '@quorate/ports';
import { chance, millis } from './random-streams.js';

export interface FlushTimes {
  readonly clock: VirtualClock;
  readonly random: Random;
  readonly flushMinMs: number;
  readonly flushMaxMs: number;
  /** The share of flushes that take up to forty times as long, per thousand. */
  readonly spikePermille: number;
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
  readonly #times: FlushTimes;
  readonly #works = new Set<Work>();
  #isHealed = false;

  constructor(times: FlushTimes) {
    this.#times = times;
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

  /** Ends all slowness for good, and restarts the pending operations at normal speed. */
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
    work.isSlow = flushMs > this.#times.flushMaxMs * SLOW;
    work.timer = this.#times.clock.setTimer(flushMs * work.flushes, () => {
      this.#works.delete(work);
      work.task();
    });
  }

  #drawMs(): number {
    const { random, flushMinMs, flushMaxMs, spikePermille } = this.#times;
    const flush = millis(random, flushMinMs, flushMaxMs) * this.slowness;
    return !this.#isHealed && chance(random, spikePermille) ? flush * millis(random, 2, 40) : flush;
  }
}

/** The faults that every simulated disk can have: it is slow or full, or a flush fails. */
export abstract class FaultyDisk {
  isFull = false;
  protected readonly flushes: Flushes;
  /** The error of the next flush. */
  protected failure: string | undefined;

  constructor(options: FlushTimes) {
    this.flushes = new Flushes(options);
  }

  get slowness(): number {
    return this.flushes.slowness;
  }

  set slowness(times: number) {
    this.flushes.slowness = times;
  }

  get isSlow(): boolean {
    return this.flushes.isSlow;
  }

  heal(): void {
    this.failure = undefined;
    this.isFull = false;
    this.flushes.heal();
  }

  failOnce(error: string): void {
    this.failure = error;
  }
}
