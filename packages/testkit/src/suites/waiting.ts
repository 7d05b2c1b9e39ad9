/** Ways to wait for code that may use callbacks, promises or both. */
import { realClock } from '@quorate/ports';

/** The longest chain of promises that `runMicrotasks` waits for. */
const MICROTASKS_MAX = 32;

/** Lets pending promise callbacks run, without a turn of the event loop. */
export async function runMicrotasks(): Promise<void> {
  for (let i = 0; i < MICROTASKS_MAX; i++) await Promise.resolve();
}

/** Waits in real time, even if the test runner fakes its timers. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => realClock.setTimer(ms, resolve));
}
