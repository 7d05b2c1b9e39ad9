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

/** A resource that keeps no process alive. Jest's `--detectOpenHandles` asks `hasRef` for that. */
const Context =
  hooks &&
  class extends hooks.AsyncResource {
    hasRef(): boolean {
      return false;
    }
  };

/** The symbols of a resource's stores. Node has the first under `--no-async-context-frame`. */
const STORE_KEYS: readonly unknown[] = ['kResourceStore', 'context_frame'];

/**
 * Returns a function that calls `callback` in the context of this call. Each call gets a copy,
 * because without context frames `enterWith` changes the resource in which it is called.
 */
export function bindContext<Args extends readonly unknown[], R>(callback: (...args: Args) => R): (...args: Args) => R {
  if (Context === undefined) return callback;
  const resource = new Context('Quorate');
  return (...args) => resource.runInAsyncScope(inOwnContext<Args, R>, undefined, callback, ...args);
}

/** Calls `callback` in a copy of the present context, so that its `enterWith` stays with it. */
export function inOwnContext<Args extends readonly unknown[], R>(callback: (...args: Args) => R, ...args: Args): R {
  return Context === undefined ? callback(...args) : new Context('Quorate').runInAsyncScope(callback, undefined, ...args);
}

const root = Context && withoutStores(new Context('Quorate'));

/** Runs a task in no context. It is for events that many requests share. */
export function inRootContext(task: () => void): void {
  if (root === undefined) task();
  else root.runInAsyncScope(inOwnContext<[], void>, undefined, task);
}

/**
 * Empties a resource, because a request may have loaded this module. No documented function leaves
 * all storages. On a runtime without these symbols, the resource keeps the context of the loading.
 */
function withoutStores(resource: AsyncResource): AsyncResource {
  for (const key of Object.getOwnPropertySymbols(resource)) if (STORE_KEYS.includes(key.description)) Reflect.set(resource, key, undefined);
  return resource;
}
