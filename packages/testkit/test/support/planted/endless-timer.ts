import type { Clock } from '@quorate/ports';

/** Sets a timer that repeats, and that nobody cancels. */
export function setEndlessTimer(clock: Clock, periodMs: number): void {
  clock.setTimer(periodMs, () => setEndlessTimer(clock, periodMs));
}
