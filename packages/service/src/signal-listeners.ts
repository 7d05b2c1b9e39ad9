/**
 * Finds out whether the abort of a signal reaches anybody, and whether anybody reads it.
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

/**
 * Aborts a signal, and calls `onRead` at each later use of it, or of a follower that can be found.
 * The reads of its listeners do not count, because a listener may be left over from finished work.
 */
export function abortAndWatch(controller: AbortController, reason: unknown, onRead: () => void): void {
  const signals = [controller.signal, ...followersOf(controller.signal).filter(({ aborted }) => !aborted)];
  controller.abort(reason);
  const watched = (value: unknown): PropertyDescriptor => ({
    configurable: true,
    get() {
      onRead();
      return value;
    },
  });
  const throwReason = (): never => {
    throw reason;
  };
  const members = { aborted: watched(true), reason: watched(reason), throwIfAborted: watched(throwReason) };
  for (const signal of signals) Object.defineProperties(signal, members);
}

/** Returns the followers of a signal, if the runtime keeps weak references, as Node does. */
function followersOf(signal: AbortSignal): AbortSignal[] {
  return FOLLOWER_KEYS.flatMap((key) => Array.from<Partial<WeakRef<object>> | undefined>(Reflect.get(signal, key) ?? []))
    .map((reference) => reference?.deref?.())
    .filter((follower) => follower instanceof AbortSignal);
}

function hasListeners(signal: AbortSignal): boolean {
  return getEventListeners(signal, 'abort').length > 0;
}

function isSet(signal: AbortSignal, key: PropertyKey): boolean {
  return Reflect.get(signal, key) !== undefined;
}
