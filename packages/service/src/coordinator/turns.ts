/** Work in deferred tasks. Between those, the real clock lets the event loop turn. */
import { bindContext, type Clock } from '@quorate/ports/internal';

/** Runs work as a deferred task, in the asynchronous context of the caller. */
export function inTurn<T>(clock: Clock, work: () => T): Promise<Awaited<T>> {
  return new Promise((resolve) => clock.defer(bindContext(() => resolve((async () => work())() as Promise<Awaited<T>>))));
}

/** Does some work for each item. What the work for one sets off runs before the next begins. */
export async function inTurns<T>(clock: Clock, items: readonly T[], work: (item: T) => void): Promise<void> {
  for (const item of items) await inTurn(clock, () => work(item));
}
