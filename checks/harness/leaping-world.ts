/** An ensemble in virtual time, which can leap over the months in which nothing runs. */
import { setImmediate } from 'node:timers/promises';
import { type Clock, type Random, SeededRandom, VirtualClock } from '@quorate/ports';
import { OpCode } from '@quorate/protocol';
import { Ensemble } from 'quorate';
import { WORK_MAX, WorkMeter } from './work-meter.ts';

/** Heartbeats are most of the cost of virtual time, so sessions are long. */
const TICK_MS = 10_000;
export const SESSION_MS = 45_000;

/** A stall that mostly outlasts a lease, and never a session. Pings are a third of that apart. */
export const SAFE_BLOCK_MS = (2 * SESSION_MS) / 3 - 1_000;

/** The time after which the session of a dead instance has expired. */
export const EXPIRY_MS = SESSION_MS + 2 * TICK_MS;

export class Violated extends Error {
  readonly property: string;

  constructor(property: string, message: string) {
    super(message);
    this.property = property;
  }
}

export class World implements AsyncDisposable {
  readonly clock = new VirtualClock(0);
  readonly meter = new WorkMeter();
  readonly random: Random;
  ensemble!: Ensemble;
  /** The time by which the wall clock of the server is ahead. */
  serverSkewMs = 0;
  /** The rarity of a connection that ends at a request. */
  cutsOneIn = 2 ** 31;
  /** The requests at which it may end. */
  cutsAt: readonly number[] = [OpCode.multi];
  #leapedMs = 0;
  #violated: Violated | undefined;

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

  /** Makes `settle` throw. A task cannot, because the coordinator catches its errors. */
  fail(property: string, message: string): void {
    this.#violated ??= new Violated(property, message);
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
      await setImmediate();
      const work = Math.round(this.meter.take());
      if (work > WORK_MAX) this.fail('NoStall', `one turn of the event loop has done ${work} units of work`);
      if (this.clock.now() > limitMs) this.fail('Progress', 'a call has not ended within an hour');
      if (this.#violated !== undefined) throw this.#violated;
      if (isDone) return promise;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.meter[Symbol.dispose]();
    await this.ensemble?.close();
  }
}
