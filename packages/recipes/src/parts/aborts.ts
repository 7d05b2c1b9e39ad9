/** Waits that end when a signal aborts. */
import type { CallOptions } from '@quorate/client';

interface Listeners {
  readonly all: Set<() => void>;
  readonly callAll: () => void;
}

/** The listeners by signal. An `EventTarget` needs quadratic time for many listeners. */
const listenersBySignal = new WeakMap<AbortSignal, Listeners>();

/**
 * Calls `listener` with the reason when the signal aborts, or at once if it has. Returns the
 * function that removes the listener.
 */
export function onAbort(signal: AbortSignal | undefined, listener: (reason: unknown) => void): () => void {
  if (signal === undefined) return () => {};
  if (signal.aborted) {
    listener(signal.reason);
    return () => {};
  }
  const { all, callAll } = listenersOf(signal);
  const call = (): void => listener(signal.reason);
  if (all.size === 0) signal.addEventListener('abort', callAll);
  all.add(call);
  return () => {
    if (all.delete(call) && all.size === 0) signal.removeEventListener('abort', callAll);
  };
}

/** Runs work with a signal that aborts as soon as one of the given signals does. */
export async function withSignals<T>(signals: readonly (AbortSignal | undefined)[], work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stops = signals.map((signal) => onAbort(signal, (reason) => controller.abort(reason)));
  try {
    return await work(controller.signal);
  } finally {
    for (const stop of stops) stop();
  }
}

/**
 * Waits for work that goes on in any case. If the caller's signal aborts, only the wait ends.
 *
 * @throws the error of the work, or the signal's reason.
 */
export function unlessAborted<T>(work: Promise<T>, options: CallOptions | undefined): Promise<T> {
  const signal = options?.signal;
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const stop = onAbort(signal, reject);
    work.then(resolve, reject).finally(stop);
  });
}

function listenersOf(signal: AbortSignal): Listeners {
  let listeners = listenersBySignal.get(signal);
  if (listeners === undefined) {
    const all = new Set<() => void>();
    const callAll = (): void => {
      for (const call of all) call();
    };
    listeners = { all, callAll };
    listenersBySignal.set(signal, listeners);
  }
  return listeners;
}
