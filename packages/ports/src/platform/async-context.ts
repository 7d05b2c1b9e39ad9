/**
 * The asynchronous context of a callback: the stores of `AsyncLocalStorage` that it sees.
 *
 * A promise reaction runs in the context in which `then` was called. A callback from a list runs in
 * the context of whatever caused the event, which may be another request of the application.
 * Browsers have no such context, so nothing is bound there.
 */
import { platform } from './platform.js';

interface AsyncResource {
  runInAsyncScope<Args extends readonly unknown[], R>(callback: (...args: Args) => R, self: undefined, ...args: Args): R;
}

interface AsyncHooks {
  readonly AsyncResource: new (type: string) => AsyncResource;
}

const hooks = platform.process?.getBuiltinModule?.('node:async_hooks') as AsyncHooks | undefined;

/**
 * Returns a function that calls `callback` in the context of this call. Each call gets a copy,
 * because before Node 24 `enterWith` changes the resource in which it is called.
 */
export function bindContext<Args extends readonly unknown[], R>(callback: (...args: Args) => R): (...args: Args) => R {
  if (hooks === undefined) return callback;
  const resource = new hooks.AsyncResource('Quorate');
  return (...args) => resource.runInAsyncScope(inOwnContext<Args, R>, undefined, callback, ...args);
}

/** Calls `callback` in a copy of the present context, so that its `enterWith` stays with it. */
export function inOwnContext<Args extends readonly unknown[], R>(callback: (...args: Args) => R, ...args: Args): R {
  return hooks === undefined ? callback(...args) : new hooks.AsyncResource('Quorate').runInAsyncScope(callback, undefined, ...args);
}

/**
 * Runs a task in the context in which this module was loaded. It is for events that many requests
 * share, and that belong to none of them.
 */
export const inRootContext: (task: () => void) => void = bindContext((task: () => void) => task());
