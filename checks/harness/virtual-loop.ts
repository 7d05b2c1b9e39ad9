/** The event loop of one process in virtual time. Code takes only the time that it declares. */
import { type Clock, nextTick, Pacer, type Runtime, type Timer, withRuntime } from '@quorate/ports/internal';

/** The work after which deferred tasks wait for the next turn, as those of the real clock do. */
const TURN_MS_MAX = 4;

export class VirtualLoop implements Clock {
  /** Is called before each task. */
  onTask: (() => void) | undefined;
  readonly #clock: Clock;
  readonly #deferred: (() => void)[] = [];
  #isDead = false;
  #busyUntilMs = 0;
  /** The time that was spent in this turn. */
  #spentMs = 0;
  #blockedUntilMs = 0;
  #held: (() => void)[] | undefined;

  /** @param memory makes the process pace its work and count its memory, as a real one does. */
  constructor(clock: Clock, memory?: Omit<Runtime, 'pacer'>) {
    this.#clock = clock;
    if (memory === undefined) return;
    const pacer = new Pacer({
      now: () => this.now(),
      setTimer: (delayMs, task) => this.setTimer(delayMs, task),
      inNextTurn: (task) => this.setTimer(0, task),
      // The world takes one step in each real turn, so real ticks have a fixed order.
      nextTick: (task) => nextTick(() => this.#isDead || task()),
    });
    withRuntime(this, { pacer, ...memory });
  }

  now(): number {
    return Math.max(this.#clock.now(), this.#blockedUntilMs, this.#busyUntilMs);
  }

  wallNow(): number {
    return this.#clock.wallNow() + Math.ceil(this.now() - this.#clock.now());
  }

  setTimer(delayMs: number, task: () => void): Timer {
    const clock = this.#clock;
    let isCancelled = false;
    const timer = clock.setTimer(this.now() - clock.now() + Math.max(0, delayMs), () => this.run(() => isCancelled || task()));
    return {
      cancel() {
        isCancelled = true;
        timer.cancel();
      },
    };
  }

  defer(task: () => void): void {
    this.#deferred.push(task);
    const runOldest = (): void => this.#deferred.shift()?.();
    if (this.#spentMs > TURN_MS_MAX) this.setTimer(0, runOldest);
    else this.#clock.defer(() => this.run(runOldest));
  }

  /** Lets a little time pass within this turn. */
  spend(ms: number): void {
    if (this.#spentMs === 0) this.setTimer(0, () => (this.#spentMs = 0));
    this.#spentMs += ms;
    this.#busyUntilMs = this.now() + ms;
  }

  /** Lets time pass for the code that runs now. Nothing else of the process happens meanwhile. */
  block(ms: number): void {
    const clock = this.#clock;
    this.#blockedUntilMs = this.now() + ms;
    this.#held ??= [];
    clock.setTimer(this.now() - clock.now(), () => this.#resume());
  }

  kill(): void {
    this.#isDead = true;
  }

  /** Runs a task at once, or after those that wait for the end of a block. */
  run(task: () => void): void {
    if (this.#isDead) return;
    if (this.#held !== undefined) return void this.#held.push(task);
    this.onTask?.();
    task();
  }

  /** Runs what was held, a task in each turn. */
  #resume(): void {
    if (this.#isDead || this.#blockedUntilMs > this.#clock.now()) return;
    const task = this.#held?.shift();
    if (task === undefined) return void (this.#held = undefined);
    this.onTask?.();
    task();
    this.#clock.defer(() => this.#resume());
  }
}
