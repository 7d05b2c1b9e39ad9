/**
 * Lets the periodic timers of a process fire together. Waking a process costs more than most ticks
 * do, and timers that are set again and again drift apart.
 *
 * Ticks move toward the multiples of their period, by at most a tenth of it each time.
 */
import type { Clock, Timer } from './clock.js';

const SHIFT_SHARE_MAX = 0.1;

/** The ticks that are due at one time, and their timer. */
interface Slot {
  readonly ticks: Set<() => void>;
  readonly timer: Timer;
}

/** Sets the next timer of a periodic task. Only a `TickClock` treats it specially. */
export function setTick(clock: Clock, periodMs: number, task: () => void): Timer {
  return clock instanceof TickClock && periodMs > 0 ? clock.setTick(periodMs, task) : clock.setTimer(periodMs, task);
}

export class TickClock implements Clock {
  readonly now: () => number;
  readonly wallNow: () => number;
  readonly defer: (task: () => void) => void;
  readonly setTimer: (delayMs: number, task: () => void) => Timer;
  readonly #slots = new Map<number, Slot>();

  constructor(clock: Clock) {
    this.now = clock.now.bind(clock);
    this.wallNow = clock.wallNow.bind(clock);
    this.defer = clock.defer.bind(clock);
    this.setTimer = clock.setTimer.bind(clock);
  }

  setTick(periodMs: number, task: () => void): Timer {
    const nowMs = this.now();
    const shiftMaxMs = periodMs * SHIFT_SHARE_MAX;
    // A platform's timer may fire a little early.
    const lastMs = Math.floor((nowMs + shiftMaxMs) / periodMs) * periodMs;
    const dueMs = Math.max(lastMs, nowMs - shiftMaxMs) + periodMs;
    const slot = this.#slots.get(dueMs) ?? this.#openSlot(dueMs, nowMs);
    const tick = (): void => {
      if (slot.ticks.delete(tick)) task();
    };
    slot.ticks.add(tick);
    return {
      cancel: () => {
        if (!slot.ticks.delete(tick) || slot.ticks.size > 0) return;
        slot.timer.cancel();
        if (this.#slots.get(dueMs) === slot) this.#slots.delete(dueMs);
      },
    };
  }

  #openSlot(dueMs: number, nowMs: number): Slot {
    const ticks = new Set<() => void>();
    const timer = this.setTimer(dueMs - nowMs, () => {
      this.#slots.delete(dueMs);
      // Each tick is a task of its own, so one that throws does not stop the others.
      for (const tick of ticks) this.defer(tick);
    });
    const slot = { ticks, timer };
    this.#slots.set(dueMs, slot);
    return slot;
  }
}
