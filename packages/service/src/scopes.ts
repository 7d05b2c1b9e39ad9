/** Tells a call that comes from a task of the application from one that comes from elsewhere. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Scopes } from './coordinator/context.js';

/**
 * The one storage of all coordinators. Before Node 24, each enabled storage slows down every
 * promise of the process, so it is enabled only while a task runs.
 */
const storage = new AsyncLocalStorage<object>();
let running = 0;

export const taskScopes: Scopes = {
  async run<T>(scope: object, task: () => T): Promise<Awaited<T>> {
    running++;
    try {
      return await storage.run(scope, task);
    } finally {
      if (--running === 0) storage.disable();
    }
  },
  isWithin: (scope) => scope !== undefined && storage.getStore() === scope,
};
