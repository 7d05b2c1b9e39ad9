/** Waits that end when a signal aborts. Every package listens to signals through this file. */
import { checkSignal } from '@quorate/protocol/internal';

/** The options of anything that a signal can end. */
export interface Abortable {
  readonly signal?: AbortSignal | undefined;
}

/** The signals that end something. An undefined one never aborts. */
type Signals = readonly (AbortSignal | undefined)[];

interface Listeners {
  readonly all: Set<() => void>;
  readonly callAll: () => void;
}

/**
 * The listeners by signal. The signal itself has only one, because an `EventTarget` needs quadratic
 * time for many listeners, and Node warns of a leak from the eleventh on.
 */
const listenersBySignal = new WeakMap<AbortSignal, Listeners>();

/** The arguments of `watchWaits`. */
const watchers = new WeakMap<AbortSignal, () => () => void>();

/** The errors that stand for the reasons of polyfilled signals, one for each signal. */
const polyfillReasons = new WeakMap<AbortSignal, Error>();

function nothing(): void {}

/** Returns the reason of an aborted signal; an `AbortError` for a polyfill that has no reasons. */
export function abortReason(signal: AbortSignal): unknown {
  if (signal.reason !== undefined) return signal.reason;
  if (!polyfillReasons.has(signal))
    polyfillReasons.set(signal, Object.assign(new Error('This operation was aborted'), { name: 'AbortError' }));
  return polyfillReasons.get(signal);
}

/** Throws the reason of a user's signal if it has aborted. Polyfills lack the method for this. */
export function throwIfAborted(signal: AbortSignal | undefined): void {
  checkSignal(signal ?? undefined);
  if (signal?.aborted === true) throw abortReason(signal);
}

/**
 * Calls `listener` with the reason when the signal aborts, or at once if it has. Returns the
 * function that removes the listener.
 *
 * @param listener must not throw, because the other listeners of the signal would not be called.
 */
export function onAbort(signal: AbortSignal | undefined, listener: (reason: unknown) => void): () => void {
  if (signal === undefined) return nothing;
  if (signal.aborted) {
    listener(abortReason(signal));
    return nothing;
  }
  const { all, callAll } = listenersOf(signal);
  const onCutShort = watchers.get(signal)?.();
  const call = (): void => {
    onCutShort?.();
    listener(abortReason(signal));
  };
  if (all.size === 0) signal.addEventListener('abort', callAll, { once: true });
  all.add(call);
  return () => {
    if (all.delete(call) && all.size === 0) signal.removeEventListener('abort', callAll);
  };
}

/**
 * Shows the owner of a signal the waits that its abort ends.
 *
 * @param onBegin is called by each `onAbort`. Its result is called if that listener is.
 */
export function watchWaits(signal: AbortSignal, onBegin: () => () => void): void {
  watchers.set(signal, onBegin);
}

/**
 * Makes a controller abort with the reason of the first signal that aborts. Returns the function
 * that undoes this. `AbortSignal.any` cannot be undone, and holds its sources only weakly.
 */
export function forwardAbort(controller: Pick<AbortController, 'abort'>, ...signals: Signals): () => void {
  const stops = signals.map((signal) => onAbort(signal, (reason) => controller.abort(reason)));
  return () => {
    for (const stop of stops) stop();
  };
}

/** Runs work with a signal that aborts as soon as one of the given signals does. */
export async function withSignals<T>(signals: Signals, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stop = forwardAbort(controller, ...signals);
  try {
    return await work(controller.signal);
  } finally {
    stop();
  }
}

/** Resolves as soon as one of the signals has aborted. */
export function untilAborted(...signals: Signals): Promise<void> {
  return waitFor(undefined, (resolve) => forwardAbort({ abort: () => resolve() }, ...signals));
}

/**
 * Waits for an event. It is `new Promise` with a signal and a clean-up.
 *
 * @param subscribe begins to listen for the event, and returns the function that stops listening.
 * That function is called once, however the wait ends. `subscribe` may settle the wait at once. It
 * is not called if the signal has aborted already.
 * @throws the signal's reason.
 *
 * @example
 * await waitFor<void>(signal, (resolve) => client.onState(() => resolve()));
 */
export function waitFor<T>(
  signal: AbortSignal | undefined,
  subscribe: (resolve: (value: T) => void, reject: (reason: unknown) => void) => () => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) return reject(abortReason(signal));
    let isSettled = false;
    let unsubscribe = nothing;
    let ignoreSignal = nothing;
    const ending =
      <Value>(settle: (value: Value) => void) =>
      (value: Value): void => {
        if (isSettled) return;
        isSettled = true;
        ignoreSignal();
        unsubscribe();
        settle(value);
      };
    const fail = ending(reject);
    unsubscribe = subscribe(ending<T>(resolve), fail);
    if (isSettled) unsubscribe();
    else ignoreSignal = onAbort(signal, fail);
  });
}

/**
 * Waits for work that goes on in any case. If the caller's signal aborts, only the wait ends.
 *
 * @throws the error of the work, or the signal's reason.
 */
export function unlessAborted<T>(work: Promise<T>, options: Abortable | undefined): Promise<T> {
  const signal = options?.signal;
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const stop = onAbort(signal, reject);
    work.then(resolve, reject).finally(stop);
  });
}

/**
 * Runs several tasks and settles as the first one does. Then the signal that each task was given
 * aborts, so that the others end.
 */
export async function firstOf<T>(options: Abortable | undefined, tasks: readonly ((options: Abortable) => Promise<T>)[]): Promise<T> {
  throwIfAborted(options?.signal);
  const controller = new AbortController();
  const stop = forwardAbort(controller, options?.signal);
  try {
    return await Promise.race(tasks.map((task) => task({ signal: controller.signal })));
  } finally {
    stop();
    controller.abort();
  }
}

function listenersOf(signal: AbortSignal): Listeners {
  let listeners = listenersBySignal.get(signal);
  if (listeners === undefined) {
    const all = new Set<() => void>();
    const callAll = (): void => {
      for (const call of all) call();
      all.clear();
    };
    listeners = { all, callAll };
    listenersBySignal.set(signal, listeners);
  }
  return listeners;
}
