import { setTimeout as pause } from 'node:timers/promises';
import { FairTime } from './fair-time.ts';

/** The time that a check waits for other processes. */
export const WAIT_MS = 60_000;
const POLL_MS = 50;

/** Polls until a condition holds. @throws if it does not hold within `limitMs` of `FairTime`. */
export async function until(what: string, holds: () => boolean | Promise<boolean>, limitMs = WAIT_MS): Promise<void> {
  const time = new FairTime();
  while (!(await holds())) {
    if (time.elapsedMs() > limitMs) throw new Error(`timed out after ${limitMs} ms waiting until ${what}`);
    await pause(POLL_MS);
  }
}
