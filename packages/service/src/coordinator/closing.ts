/** The waits of a coordinator that closes, or of a worker that stops. */
import { endsWithin } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';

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
