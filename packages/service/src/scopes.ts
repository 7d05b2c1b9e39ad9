/** Tells a call that comes from a task of the application from one that comes from elsewhere. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { atEndOfTurn, inOwnContext } from '@quorate/ports/internal';
import type { Scopes } from './coordinator/context.js';
import type { Task } from './coordinator/tasks.js';

class TaskScopes implements Scopes {
  readonly #storage = new AsyncLocalStorage<Task>();
  #count = 0;
  #isDisabling = false;

  async run<T>(scope: Task, task: () => T): Promise<Awaited<T>> {
    this.#count++;
    try {
      return await this.#storage.run(scope, () => inOwnContext(task));
    } finally {
      if (--this.#count === 0) this.#disableSoon();
    }
  }

  get current(): Task | undefined {
    return this.#storage.getStore();
  }

  isWithin(scope: Task | undefined): boolean {
    return scope !== undefined && this.current === scope;
  }

  /**
   * Disables the storage, which slows down every promise before Node 24. To enable it is costly
   * too, so it stays for the other tasks of this turn.
   */
  #disableSoon(): void {
    if (this.#isDisabling) return;
    this.#isDisabling = true;
    atEndOfTurn(() => {
      this.#isDisabling = false;
      if (this.#count === 0) this.#storage.disable();
    });
  }
}

/** The scopes of all coordinators. Before Node 24, every promise pays for each enabled storage. */
export const taskScopes: Scopes = new TaskScopes();
