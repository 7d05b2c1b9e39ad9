/** The waits of a coordinator that closes, or of a worker that stops. */
import { endsWithin, pause } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import type { Task } from './tasks.js';
import { inTurns } from './turns.js';

/** The time that aborted tasks get to end before their holds are given up, in milliseconds. */
const GRACE_MS = 50;

/** The least time that replicas get to leave their machines, in milliseconds. */
export const LEAVE_MS = 1_000;

/** Waits for tasks. If they take too long, it aborts them, and waits a moment more. */
export async function finishOrAbort(clock: Clock, timeoutMs: number, finished: Promise<unknown>, abort: () => unknown): Promise<void> {
  if (await endsWithin(clock, timeoutMs, finished)) return;
  await abort();
  await endsWithin(clock, GRACE_MS, finished);
}

/** Aborts the holders within tasks that were left behind, and gives them the same moment. */
export async function abortRest(clock: Clock, running: readonly Task[], reason: unknown): Promise<void> {
  const holders = running.filter((task) => !task.wasAborted);
  if (holders.length === 0) return;
  await inTurns(clock, holders, (task) => task.abort(reason));
  await pause(clock, GRACE_MS);
}
