/** Promises over a virtual clock. */
import { setImmediate } from 'node:timers/promises';
import type { VirtualClock } from '@quorate/ports';

/**
 * Runs the clock's tasks one at a time, until a promise settles.
 * @throws the promise's error, or an Error if no task is left that could settle it.
 */
export async function settled<T>(clock: VirtualClock, promise: Promise<T>): Promise<T> {
  let done = false;
  const mark = (): void => {
    done = true;
  };
  promise.then(mark, mark);
  for (;;) {
    // Let promise callbacks run before the next task.
    await setImmediate();
    if (done) return promise;
    if (!clock.step()) throw new Error('nothing is left to happen, and the promise has not settled');
  }
}
