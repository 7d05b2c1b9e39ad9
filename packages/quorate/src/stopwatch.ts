/** A clock that follows another one, and that can stand still together with its timers. */
import type { Clock, Timer } from '@quorate/ports';

interface Alarm {
  readonly dueMs: number;
  readonly task: () => void;
  /** The timer on the other clock; undefined while it would not be due. */
  timer: Timer | undefined;
}

export class Stopwatch implements Clock {
  readonly #clock: Clock;
  readonly #wallOriginMs: number;
  readonly #alarms = new Set<Alarm>();
  #isRunning = true;
  /** The time by which this clock is behind the other one, while it runs. */
  #behindMs = 0;
  /** The time of the last stop or alarm. Rounding must not make this clock show an earlier one. */
  #reachedMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#wallOriginMs = clock.wallNow() - Math.floor(clock.now());
  }

  now(): number {
    return this.#isRunning ? Math.max(this.#reachedMs, this.#clock.now() - this.#behindMs) : this.#reachedMs;
  }

  wallNow(): number {
    return this.#wallOriginMs + Math.floor(this.now());
  }

  setTimer(delayMs: number, task: () => void): Timer {
    const alarm: Alarm = { dueMs: this.now() + Math.max(0, delayMs), task, timer: undefined };
    this.#alarms.add(alarm);
    if (this.#isRunning || delayMs <= 0) this.#arm(alarm, delayMs);
    return {
      cancel: () => {
        alarm.timer?.cancel();
        this.#alarms.delete(alarm);
      },
    };
  }

  defer(task: () => void): void {
    this.#clock.defer(task);
  }

  stop(): void {
    if (!this.#isRunning) return;
    this.#reachedMs = this.now();
    this.#isRunning = false;
    for (const alarm of this.#alarms) {
      alarm.timer?.cancel();
      alarm.timer = undefined;
    }
  }

  start(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#behindMs = this.#clock.now() - this.#reachedMs;
    for (const alarm of this.#alarms) if (alarm.timer === undefined) this.#arm(alarm, alarm.dueMs - this.#reachedMs);
  }

  #arm(alarm: Alarm, delayMs: number): void {
    alarm.timer = this.#clock.setTimer(delayMs, () => {
      this.#alarms.delete(alarm);
      this.#reachedMs = Math.max(this.#reachedMs, alarm.dueMs);
      alarm.task();
    });
  }
}
