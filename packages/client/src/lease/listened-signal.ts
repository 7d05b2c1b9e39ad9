/**
 * Finds out whether anything is bound to a signal. The platform does not tell.
 *
 * `timers/promises` and Node's `fetch` read `aborted` when they are called, so they see a stall. A
 * derived signal and a browser's `fetch` notice it only when the original is read, or in the next
 * turn of the event loop.
 */

/** Calls `onChange` when a signal gets its first listener, and when it loses its last. */
export function watchListeners(signal: AbortSignal, onChange: (hasListeners: boolean) => void): void {
  const { addEventListener, removeEventListener } = signal;
  // Node holds some listeners weakly, so this set must not keep them alive.
  const listeners = new WeakSet<object>();
  let count = 0;
  const add = (...call: Parameters<typeof addEventListener>): void => {
    addEventListener.apply(signal, call);
    const [, listener] = call;
    if (!listener || listeners.has(listener)) return;
    listeners.add(listener);
    if (++count === 1) onChange(true);
  };
  const remove = (...call: Parameters<typeof removeEventListener>): void => {
    removeEventListener.apply(signal, call);
    const [, listener] = call;
    if (listeners.delete(listener) && --count === 0) onChange(false);
  };
  Object.defineProperties(signal, {
    addEventListener: { configurable: true, writable: true, value: add },
    removeEventListener: { configurable: true, writable: true, value: remove },
  });
}
