/** Work that may run the application's code. Between its pieces, the event loop can turn. */
import { bindContext, type Clock, pace, realClock } from '@quorate/ports/internal';

/** Runs a task after the present call stack has unwound, when the event loop has time for it. */
export function startInTurn(clock: Clock, task: () => void): void {
  if (clock === realClock) pace(clock, task);
  else clock.defer(task);
}

/** Runs work as such a task, in the asynchronous context of the caller. */
export function inTurn<T>(clock: Clock, work: () => T): Promise<Awaited<T>> {
  return new Promise((resolve) =>
    startInTurn(
      clock,
      bindContext(() => resolve((async () => work())() as Promise<Awaited<T>>)),
    ),
  );
}

/** Does some work for each item. What the work for one sets off runs before the next begins. */
export async function inTurns<T>(clock: Clock, items: readonly T[], work: (item: T) => void): Promise<void> {
  for (const item of items) await inTurn(clock, () => work(item));
}
