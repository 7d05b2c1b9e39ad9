/** An ensemble in virtual time, which can leap over the months in which nothing runs. */
import { type Clock, type Random, SeededRandom, VirtualClock } from '@quorate/ports';
import { Ensemble } from 'quorate';
import { turn } from '../recipes/turn.ts';
import { Chronicle } from './chronicle.ts';
import { WORK_MAX, WorkMeter } from './work-meter.ts';

/** Heartbeats are most of the cost of virtual time, so sessions are long. */
const TICK_MS = 10_000;
export const SESSION_MS = 45_000;

/** A stall that mostly outlasts a lease, and never a session. Pings are a third of that apart. */
export const SAFE_BLOCK_MS = (2 * SESSION_MS) / 3 - 1_000;

/** The time after which the session of a dead instance has expired. */
export const EXPIRY_MS = SESSION_MS + 2 * TICK_MS;

export class World implements AsyncDisposable {
  readonly clock = new VirtualClock(0);
  readonly meter = new WorkMeter();
  readonly chronicle = new Chronicle(() => this.nowMs);
  readonly random: Random;
  ensemble!: Ensemble;
  /** The time by which the wall clock of the server is ahead. */
  serverSkewMs = 0;
  /** The rarity of a connection that ends at a multi. */
  cutsOneIn = 2 ** 31;
  #leapedMs = 0;

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
  }

  /** The true time. */
  get nowMs(): number {
    return this.#leapedMs + this.clock.wallNow();
  }

  async start(): Promise<void> {
    const { clock, random } = this;
    const serverClock: Clock = {
      now: () => clock.now(),
      wallNow: () => this.nowMs + this.serverSkewMs,
      setTimer: (delayMs, task) => clock.setTimer(delayMs, task),
      defer: (task) => clock.defer(task),
    };
    this.ensemble = await this.settle(Ensemble.start({ servers: 1, tickTimeMs: TICK_MS, clock: serverClock, random }));
  }

  leap(ms: number): void {
    this.#leapedMs += ms;
  }

  pass(ms: number): Promise<void> {
    return this.settle(new Promise((resolve) => this.clock.setTimer(ms, resolve)), ms);
  }

  /** Moves time until a promise settles, a task in each turn. */
  async settle<T>(promise: Promise<T>, expectedMs = 0): Promise<T> {
    let isDone = false;
    const end = (): boolean => (isDone = true);
    promise.then(end, end);
    for (const limitMs = this.clock.now() + expectedMs + 3_600_000; ; this.clock.step()) {
      await turn();
      const work = Math.round(this.meter.take());
      if (work > WORK_MAX) this.chronicle.fail('NoStall', `one turn of the event loop has done ${work} units of work`);
      if (this.clock.now() > limitMs) this.chronicle.fail('Progress', 'a call has not ended within an hour');
      this.chronicle.throwIfFailed();
      if (isDone) return promise;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.meter[Symbol.dispose]();
    await this.ensemble?.close();
  }
}
