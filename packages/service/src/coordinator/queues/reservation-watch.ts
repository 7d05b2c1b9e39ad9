/**
 * An isolated run reserves its worker. While all workers of a queue are reserved, no other task of
 * that queue can start, not even one that the isolated task waits for.
 */
import type { Timer } from '@quorate/ports';
import { LATE_MS_MAX, RecipeError } from '@quorate/recipes/internal';
import { quoted } from '../names.js';
import { idOf } from './machine/ids.js';
import { viewOf } from './view.js';
import type { AssignedRun, SessionParts } from './worker-session.js';

/**
 * Looks at an isolated run each minute, and warns once if its queue has no free worker. Returns the
 * function that ends the watch.
 *
 * The run times out if it awaits a task that could not start at two looks in a row. One look is not
 * enough, because another worker may be about to get free. The call of `run` is not rejected: the
 * task may not handle its promise yet, and that would end the process.
 */
export function watchReservation(
  { context, queue, member }: SessionParts,
  run: AssignedRun,
  awaited: ReadonlySet<{ readonly id: string }>,
): () => void {
  let timer: Timer;
  let hasWarned = false;
  let unstarted = new Set<string>();

  function lookLater(): void {
    timer = context.sessions.clock.setTimer(LATE_MS_MAX, look);
    // A task that hangs must not keep the process alive after `close`.
    timer.unref?.();
  }

  function look(): void {
    if (member.ended.aborted) return;
    lookLater();
    const { members, running } = viewOf(member.state);
    if ([...members.values()].some(({ isReserved }) => !isReserved)) return unstarted.clear();
    if (!hasWarned) queue.log.holdsUpQueue(run);
    hasWarned = true;

    const before = unstarted;
    unstarted = new Set(Array.from(awaited, ({ id }) => id));
    for (const task of running.values()) unstarted.delete(idOf(task));
    const stuck = [...unstarted].find((id) => before.has(id));
    if (stuck === undefined) return;
    const fact = `the run is isolated, and waits for the task ${quoted(stuck)} of its own queue, for which no worker is free`;
    run.live?.attempt.timeOut(new RecipeError('TIMEOUT', `${fact}: give that task a queue of its own, or start another worker`));
  }

  lookLater();
  return () => timer.cancel();
}
