import type { Clock, Timer } from '@quorate/ports';

/** The clocks of a host. They outlive its processes, and may drift or jump. */
export class HostClock {
  readonly #clock: Clock;
  /** Added to the wall clock. */
  wallSkewMs: number;
  #rate = 1;
  /** The reading of the monotonic clock at its last change of rate, and the true time then. */
  #shown = 0;
  #sinceMs = 0;
  readonly #timers = new Set<HostTimer>();

  constructor(clock: Clock, wallSkewMs = 0) {
    this.#clock = clock;
    this.wallSkewMs = wallSkewMs;
  }

  /** The speed of the monotonic clock. A change also affects pending timers. */
  get rate(): number {
    return this.#rate;
  }

  set rate(rate: number) {
    this.#shown = this.now();
    this.#sinceMs = this.#clock.now();
    this.#rate = rate;
    for (const timer of this.#timers) {
      timer.inner?.cancel();
      this.#scheduleTimer(timer, timer.due - this.#shown);
    }
  }

  now(): number {
    return this.#shown + (this.#clock.now() - this.#sinceMs) * this.#rate;
  }

  jumpWallClock(byMs: number): void {
    this.wallSkewMs += byMs;
  }

  setTimer(delayMs: number, task: () => void): HostTimer {
    const timer = new HostTimer(this.#timers, this.now() + delayMs, task);
    this.#timers.add(timer);
    this.#scheduleTimer(timer, delayMs);
    return timer;
  }

  #scheduleTimer(timer: HostTimer, delayMs: number): void {
    timer.inner = this.#clock.setTimer(delayMs / this.#rate, () => timer.fire());
  }
}

class HostTimer implements Timer {
  /** The due time on the host's clock. */
  readonly due: number;
  readonly #pending: Set<HostTimer>;
  readonly #task: () => void;
  inner: Timer | undefined;
  isCancelled = false;

  constructor(pending: Set<HostTimer>, due: number, task: () => void) {
    this.#pending = pending;
    this.due = due;
    this.#task = task;
  }

  fire(): void {
    this.#pending.delete(this);
    this.#task();
  }

  cancel(): void {
    this.isCancelled = true;
    this.#pending.delete(this);
    this.inner?.cancel();
  }
}

/**
 * One process, from its start to its end. It is the clock of its server or client, and all external
 * events pass through `enter`.
 *
 * A paused process runs nothing, as in a long garbage collection or on a suspended machine. Events
 * and timers are queued, and run in order when it resumes. An ended process drops all events.
 */
export class SimProcess implements Clock {
  /** The true time. */
  protected readonly clock: Clock;
  readonly #hostClock: HostClock;
  #runsSince: number;
  #paused = false;
  #ended = false;
  #waiting: (() => void)[] = [];
  /** The true time until which a task is computing; undefined if none is. */
  #busyUntil: number | undefined;

  constructor(clock: Clock, host: HostClock = new HostClock(clock)) {
    this.clock = clock;
    this.#hostClock = host;
    this.#runsSince = clock.now();
  }

  /** The true time at which this process started or last resumed; undefined while it is paused. */
  get runsSince(): number | undefined {
    return this.#paused ? undefined : this.#runsSince;
  }

  get isPaused(): boolean {
    return this.#paused;
  }

  get hasEnded(): boolean {
    return this.#ended;
  }

  now(): number {
    return this.#hostClock.now() + this.#aheadMs;
  }

  wallNow(): number {
    return this.clock.wallNow() + this.#hostClock.wallSkewMs + this.#aheadMs;
  }

  setTimer(delayMs: number, task: () => void): Timer {
    // The timer may be cancelled while it is queued in a paused process.
    const timer = this.#hostClock.setTimer(delayMs + this.#aheadMs, () => {
      this.enter(() => {
        if (!timer.isCancelled) task();
      });
    });
    return timer;
  }

  defer(task: () => void): void {
    this.clock.defer(() => this.enter(task));
  }

  /**
   * Runs the task now, queues it if the process is paused, or drops it if the process has ended.
   */
  enter(task: () => void): void {
    if (this.#ended) return;
    if (this.#paused || this.#busyUntil !== undefined) this.#waiting.push(task);
    else this.run(task);
  }

  /** Lets the running task take time. Its clocks show that at once, and other tasks wait. */
  spend(ms: number): void {
    const busyUntil = this.clock.now() + this.#aheadMs + ms;
    this.#busyUntil = busyUntil;
    this.clock.setTimer(this.#aheadMs, () => {
      if (this.#busyUntil !== busyUntil) return;
      this.#busyUntil = undefined;
      this.#runWaiting();
    });
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    if (!this.#paused) return;
    this.#paused = false;
    this.#runsSince = this.clock.now();
    this.#runWaiting();
  }

  end(): void {
    this.#ended = true;
    this.#waiting = [];
  }

  protected run(task: () => void): void {
    task();
  }

  get #aheadMs(): number {
    return this.#busyUntil === undefined ? 0 : this.#busyUntil - this.clock.now();
  }

  #runWaiting(): void {
    for (const task of this.#waiting.splice(0)) this.enter(task);
  }
}
