/** Finds out whether the abort of a signal reaches anybody. */
import { getEventListeners } from 'node:events';

/**
 * Returns a function that is false only if the signal certainly has no listener, and no signal of
 * `AbortSignal.any` that follows it.
 *
 * @param signal a new signal.
 */
export function listenerProbe(signal: AbortSignal): () => boolean {
  const keys = Reflect.ownKeys(signal).length;
  return () => !SHOWS_FOLLOWERS || Reflect.ownKeys(signal).length !== keys || getEventListeners(signal, 'abort').length > 0;
}

/** True if `AbortSignal.any` adds a property to its sources, as in Node. No standard says so. */
const SHOWS_FOLLOWERS = ((): boolean => {
  const { signal } = new AbortController();
  const keys = Reflect.ownKeys(signal).length;
  AbortSignal.any?.([signal]);
  return Reflect.ownKeys(signal).length > keys;
})();
