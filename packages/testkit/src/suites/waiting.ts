/** The longest chain of promises that `runMicrotasks` waits for. */
const MICROTASKS_MAX = 32;

/** Lets pending promise callbacks run, without a turn of the event loop. */
export async function runMicrotasks(): Promise<void> {
  for (let i = 0; i < MICROTASKS_MAX; i++) await Promise.resolve();
}
