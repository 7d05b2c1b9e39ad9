/** An ensemble for application tests, in which time passes only when the test says so. */
import { type Clock, macrotask, SeededRandom, type Timer, VirtualClock } from '@quorate/ports';
import { checkOption } from '@quorate/server';
import { Ensemble, type EnsembleOptions } from 'quorate';
import { nextTurn } from './next-turn.js';

export interface VirtualEnsemble extends Ensemble {
  /** The clock of the servers and their clients. Code under test can set its timers on it too. */
  readonly clock: Clock;
  /** Moves time forward. Code that awaits a reply or a timer continues at the right instant. */
  advance(ms: number): Promise<void>;
  /** Delivers all pending requests, replies and watch events, without moving time. */
  settle(): Promise<void>;
  /**
   * Moves time forward until the promise settles, and returns its result.
   *
   * @throws the promise's reason; Error if it is still pending after one virtual hour.
   */
  settle<T>(promise: PromiseLike<T>): Promise<T>;
}

/** ZooKeeper's usual timing. Heartbeats are most of the cost of virtual time, so ticks are long. */
const TIMING = { tickTimeMs: 2_000, syncLimit: 5 };

const SETTLE_MS_MAX = 3_600_000;

/**
 * Starts an `Ensemble` in virtual time. Calls that need no time can simply be awaited. Elections,
 * reconnections and timeouts happen during `advance` and `settle`.
 *
 * @param options as for `Ensemble.start`, but `tickTimeMs` is 2,000 and `syncLimit` 5 if absent.
 */
export async function virtualEnsemble(options: Omit<EnsembleOptions, 'clock'> = {}): Promise<VirtualEnsemble> {
  if ('clock' in options) throw new TypeError('a virtual ensemble has its own clock: pass yours to Ensemble.start instead');
  const clock = new EagerClock();
  const ensemble = await clock.settle(Ensemble.start({ ...TIMING, random: new SeededRandom(1), ...options, clock }));
  return Object.assign(ensemble, {
    clock,
    advance: (ms: number) => clock.advance(ms),
    settle: <T>(promise?: PromiseLike<T>) => clock.settle(promise as PromiseLike<T>),
  });
}

/** A virtual clock that runs the tasks of the present instant by itself. */
class EagerClock implements Clock {
  readonly #clock = new VirtualClock();
  #isDrainPending = false;
  #isMoving = false;

  now(): number {
    return this.#clock.now();
  }

  wallNow(): number {
    return this.#clock.wallNow();
  }

  setTimer(delayMs: number, task: () => void): Timer {
    if (delayMs <= 0) this.#drainSoon();
    return this.#clock.setTimer(delayMs, task);
  }

  defer(task: () => void): void {
    this.#drainSoon();
    this.#clock.defer(task);
  }

  async advance(ms: number): Promise<void> {
    checkOption(Number.isFinite(ms) && ms >= 0, 'ms', 'a finite number of 0 or more', ms);
    await this.#moveTo(this.now() + ms, () => false);
  }

  async settle<T>(promise: PromiseLike<T>): Promise<T> {
    let isSettled = false;
    const result = Promise.resolve(promise);
    const onSettled = (): void => {
      isSettled = true;
    };
    result.then(onSettled, onSettled);
    await this.#moveTo(this.now() + SETTLE_MS_MAX, () => isSettled);
    if (!isSettled) throw new Error('the promise is still pending after one virtual hour: does it wait for a quorum, a lock or real I/O?');
    return result;
  }

  /** Moves from instant to instant, and finishes the tasks and promises of each before the next. */
  async #moveTo(endMs: number, isDone: () => boolean): Promise<void> {
    if (this.#isMoving) throw new Error('time is already moving: await the previous advance() or settle() first');
    this.#isMoving = true;
    try {
      for (;;) {
        await nextTurn();
        const dueMs = this.#clock.nextDue() ?? Number.POSITIVE_INFINITY;
        if (dueMs > this.now() && isDone()) return;
        if (dueMs > endMs) return this.#clock.advance(endMs - this.now());
        while (this.#clock.step(dueMs));
      }
    } finally {
      this.#isMoving = false;
    }
  }

  #drainSoon(): void {
    if (this.#isDrainPending || this.#isMoving) return;
    this.#isDrainPending = true;
    macrotask(() => {
      this.#isDrainPending = false;
      this.#clock.advance(0);
    });
  }
}
