/**
 * Finds out whether the abort of a signal reaches anybody.
 *
 * No documented function shows the signals of `AbortSignal.any` that follow a signal. So this file
 * tries out what such a follower changes in its source. If it changes nothing that can be seen,
 * every signal counts as followed.
 */
import { getEventListeners } from 'node:events';

/** The properties that are undefined in a signal until it gets a follower. */
const FOLLOWER_KEYS = ((): readonly PropertyKey[] => {
  const [alone, followed] = [new AbortController().signal, new AbortController().signal];
  AbortSignal.any?.([followed]);
  return Reflect.ownKeys(followed).filter((key) => isSet(followed, key) && !isSet(alone, key));
})();

/** Returns false only if a signal certainly has no listener and no follower. */
export function mayHaveListeners(signal: AbortSignal): boolean {
  return FOLLOWER_KEYS.length === 0 || FOLLOWER_KEYS.some((key) => isSet(signal, key)) || hasListeners(signal);
}

function hasListeners(signal: AbortSignal): boolean {
  return getEventListeners(signal, 'abort').length > 0;
}

function isSet(signal: AbortSignal, key: PropertyKey): boolean {
  return Reflect.get(signal, key) !== undefined;
}
