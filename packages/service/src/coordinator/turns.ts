/** Work that may run the application's code. Between its pieces, the event loop can turn. */
import { bindContext, type Clock, runtimeOf } from '@quorate/ports/internal';

export interface Turns {
  /** Runs a task after the callbacks of promises that are due, and before `untilSent` ends. */
  readonly atEndOfTurn: (task: () => void) => void;
  /** Runs a task after those, and after the sockets have had their turn. */
  readonly inNextTurn: (task: () => void) => void;
  /** Waits until the calls so far have left this process. It waits for no server. */
  readonly untilSent: () => Promise<void> | undefined;
}

/** Returns the turns of the event loop. Without a runtime, each deferred task is a turn. */
export function turnsOf(clock: Clock): Turns {
  const pacer = runtimeOf(clock)?.pacer;
  const defer = (task: () => void): void => clock.defer(task);
  if (pacer === undefined) return { atEndOfTurn: defer, inNextTurn: defer, untilSent: () => undefined };
  return {
    atEndOfTurn: pacer.atEndOfTurn,
    inNextTurn: (task) => pacer.loop.inNextTurn(task),
    // `process.nextTick` has scheduled the next write to each socket before this.
    untilSent: () => new Promise<void>(pacer.atEndOfTurn),
  };
}

/** Runs a task after the present call stack has unwound, when the event loop has time for it. */
export function startInTurn(clock: Clock, task: () => void): void {
  const runtime = runtimeOf(clock);
  if (runtime === undefined) clock.defer(task);
  else runtime.pacer.add(task);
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
