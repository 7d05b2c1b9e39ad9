/**
 * An isolated run reserves its worker. While all workers of a queue are reserved, no other task of
 * that queue can start, not even one that the isolated task waits for.
 *
 * Such a wait is reported, but not ended. Rejecting the task's calls can end the process by an
 * unhandled rejection. Abandoning the task lets it resume later, and block another isolated task,
 * which could then succeed half done.
 */
import type { Timer } from '@quorate/ports';
import { LATE_MS_MAX } from '@quorate/recipes/internal';
import { viewOf } from './view.js';
import type { AssignedRun, SessionParts } from './worker-session.js';

/**
 * Warns once if an isolated run still waits for the earlier runs of its worker after a minute. A
 * free worker does not help then, because the run stays assigned. Returns the function that ends
 * the watch.
 */
export function watchEarlierRuns({ context, queue }: SessionParts, run: AssignedRun, earlier: readonly AssignedRun[]): () => void {
  const timer = context.sessions.clock.setTimer(LATE_MS_MAX, () => {
    const unfinished = earlier.find(({ stage }) => stage !== 'ended');
    if (run.stage === 'assigned' && unfinished !== undefined) queue.log.awaitsEarlierRun(run, unfinished);
  });
  timer.unref?.();
  return () => timer.cancel();
}

/**
 * Looks at an isolated run each minute, and warns once if its queue has no free worker. Returns the
 * function that ends the watch.
 */
export function watchReservation({ context, queue, member }: SessionParts, run: AssignedRun): () => void {
  let timer: Timer;

  function lookLater(): void {
    timer = context.sessions.clock.setTimer(LATE_MS_MAX, look);
    // A task that hangs must not keep the process alive after `close`.
    timer.unref?.();
  }

  function look(): void {
    if (member.ended.aborted) return;
    if ([...viewOf(member.state).members.values()].every(({ isReserved }) => isReserved)) queue.log.holdsUpQueue(run);
    else lookLater();
  }

  lookLater();
  return () => timer.cancel();
}
