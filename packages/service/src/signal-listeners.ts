/**
 * Finds out whether the abort of a signal reaches anybody, and whether anybody reads it.
 *
 * No documented function shows the signals of `AbortSignal.any` that follow a signal. So this file
 * tries out what such a follower changes in its source. If it changes nothing that can be seen,
 * every signal counts as followed.
 */
import { getEventListeners } from 'node:events';
import { watchWaits } from '@quorate/client/internal';

/** A task that may use a signal. */
interface User {
  hasSeenStop: boolean;
}

type Listening = Parameters<AbortSignal['addEventListener']>;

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
 * Returns a function that aborts a signal, and marks the users that learn of it. They do so by a
 * later use of the signal, or of a follower that can be found, or if it ends a call of Quorate.
 *
 * What a listener does during the abort does not count, because it may be left over from finished
 * work, as that of `fetch` is. An operation that was under way removes its listener afterwards.
 */
export function watchedAbort(controller: AbortController, currentUser: () => User | undefined): (reason: unknown) => void {
  const { signal } = controller;
  // An operation may end in the context of the abort, as `pipeline` does.
  const usersByListener = new WeakMap<object, User | undefined>();
  const addEventListener = (...args: Listening): void => {
    if (args[1]) usersByListener.set(args[1], currentUser());
    EventTarget.prototype.addEventListener.apply(signal, args);
  };
  Object.defineProperty(signal, 'addEventListener', method(addEventListener));
  watchWaits(signal, () => mark.bind(undefined, currentUser()));
  return (reason) => {
    const signals = [signal, ...followersOf(signal).filter(({ aborted }) => !aborted)];
    controller.abort(reason);
    const watched = (value: unknown): PropertyDescriptor => ({
      configurable: true,
      get() {
        mark(currentUser());
        return value;
      },
    });
    const throwReason = (): never => {
      throw reason;
    };
    const reads = { aborted: watched(true), reason: watched(reason), throwIfAborted: watched(throwReason) };
    for (const each of signals) {
      const removeEventListener = (...args: Listening): void => {
        mark(usersByListener.get(args[1]) ?? currentUser());
        EventTarget.prototype.removeEventListener.apply(each, args);
      };
      Object.defineProperties(each, { ...reads, removeEventListener: method(removeEventListener) });
    }
  };
}

function mark(user: User | undefined): void {
  if (user !== undefined) user.hasSeenStop = true;
}

function method(value: unknown): PropertyDescriptor {
  return { configurable: true, writable: true, value };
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
