/** Tells a call that comes from a task of the application from one that comes from elsewhere. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { inOwnContext } from '@quorate/ports/internal';
import type { Scopes } from './coordinator/context.js';
import type { Task } from './coordinator/tasks.js';

class TaskScopes implements Scopes {
  readonly #storage = new AsyncLocalStorage<Task>();

  async run<T>(scope: Task, task: () => T): Promise<Awaited<T>> {
    return await this.#storage.run(scope, () => inOwnContext(task));
  }

  get current(): Task | undefined {
    return this.#storage.getStore();
  }

  isWithin(scope: Task | undefined): boolean {
    return scope !== undefined && this.current === scope;
  }
}

/** The scopes of all coordinators. */
export const taskScopes: Scopes = new TaskScopes();
