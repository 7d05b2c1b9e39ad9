/** Tells a call that comes from a task of the application from one that comes from elsewhere. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { inOwnContext } from '@quorate/ports/internal';
import type { Scopes } from './coordinator/context.js';

export class TaskScopes implements Scopes {
  readonly #storage = new AsyncLocalStorage<object>();
  #count = 0;

  async run<T>(scope: object, task: () => T): Promise<Awaited<T>> {
    this.#count++;
    try {
      return await this.#storage.run(scope, () => inOwnContext(task));
    } finally {
      // Before Node 24, an enabled storage slows down every promise of the process.
      if (--this.#count === 0) this.#storage.disable();
    }
  }

  isWithin(scope: object | undefined): boolean {
    return scope !== undefined && this.#storage.getStore() === scope;
  }
}
