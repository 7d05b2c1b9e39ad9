/** Pauses, deadlines and the back-off between attempts, by an injected clock. */
import { type Clock, type Random, randomBelow, spreadingMs } from '@quorate/ports/internal';
import { type Abortable, forwardAbort, waitFor } from './aborts.js';

const RUNNING_STEP_MS = 100;

/** The upper limit of the first pause between two attempts. It doubles with each further one. */
const BACK_OFF_MS = 20;

/** The upper limit of every pause between two attempts. */
const BACK_OFF_MS_MAX = 2_000;

/**
 * Resolves after a time, by the given clock.
 *
 * @throws the signal's reason.
 */
export function pause(clock: Clock, ms: number, options?: Abortable): Promise<void> {
  return waitFor(options?.signal, (resolve) => {
    const timer = clock.setTimer(ms, () => resolve());
    return () => timer.cancel();
  });
}

/**
 * Pauses before another attempt. The pauses grow, and they are random, so that a thousand clients
 * do not come back at the same time.
 *
 * @param attempt the number of the attempt that has failed, from 0.
 * @throws the signal's reason.
 */
export function backOff(ports: { readonly clock: Clock; readonly random: Random }, attempt: number, options?: Abortable): Promise<void> {
  return pause(ports.clock, backOffMs(ports.random, attempt), options);
}

/** Does what `backOff` does, after another client was faster. That needs no fault. */
export function giveWay({ clock, random }: Parameters<typeof backOff>[0], attempt: number, options?: Abortable): Promise<void> {
  // The pauses begin to grow with the first one that takes time.
  const ms = backOffMs(random, Math.max(0, attempt - (clock.omittedPauses ?? 0)));
  return pause(clock, spreadingMs(clock, ms, attempt), options);
}

/** Returns the length of the pause of `backOff`, in milliseconds. */
export function backOffMs(random: Random, attempt: number): number {
  return randomBelow(random, 1 + Math.min(BACK_OFF_MS_MAX, BACK_OFF_MS * 2 ** Math.min(attempt, 16)));
}

interface Deadline extends Abortable {
  readonly clock: Clock;
  readonly ms: number;
  /** Makes the reason of the abort when the time has passed. An `AbortError` if absent. */
  readonly reason?: (() => unknown) | undefined;
}

/** Runs work with a signal that aborts when the time has passed, or when the given signal does. */
export async function withDeadline<T>({ clock, ms, reason, signal }: Deadline, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stop = forwardAbort(controller, signal);
  const timer = clock.setTimer(ms, () => controller.abort(reason?.()));
  try {
    return await work(controller.signal);
  } finally {
    timer.cancel();
    stop();
  }
}

/** Waits for work, but only for a time. Returns true if the work has ended, in whichever way. */
export function endsWithin(clock: Clock, ms: number, work: Promise<unknown>): Promise<boolean> {
  return waitFor(undefined, (resolve) => {
    const timer = clock.setTimer(ms, () => resolve(false));
    const end = (): void => resolve(true);
    work.then(end, end);
    return () => timer.cancel();
  });
}

/** Waits as `endsWithin` does, but in steps. A blocked or frozen process uses up only one. */
export async function endsWithinRunning(clock: Clock, ms: number, work: Promise<unknown>): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < ms; waitedMs += RUNNING_STEP_MS) if (await endsWithin(clock, RUNNING_STEP_MS, work)) return true;
  return false;
}
