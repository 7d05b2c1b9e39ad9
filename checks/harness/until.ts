import { setTimeout as pause } from 'node:timers/promises';

/** The time that a check waits for other processes. */
export const WAIT_MS = 60_000;
const POLL_MS = 50;

/** Polls until a condition holds. @throws if it does not hold within `WAIT_MS`. */
export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  const giveUpAt = performance.now() + WAIT_MS;
  while (!(await holds())) {
    if (performance.now() > giveUpAt) throw new Error(`timed out after ${WAIT_MS} ms waiting until ${what}`);
    await pause(POLL_MS);
  }
}
