/** The callbacks of the application that run while the coordinator holds something for them. */
import type { Client } from '@quorate/client';
import { bindContext } from '@quorate/ports/internal';
import { onAbort, RecipeError } from '@quorate/recipes/internal';

const RELEASED = new RecipeError('RELEASED', 'the callback has ended, so it holds nothing any more');

/** The time from a grant until everything is given back. */
export class Task {
  /** The controller of the signal. It is costly, and many tasks never ask for it. */
  #controller: AbortController | undefined;
  #aborted: { readonly reason: unknown } | undefined;
  readonly #client: Client;
  readonly #stopFollowing: () => void;
  readonly #onEnd: () => void;
  /** Aborts the signal. Its listeners run in the context in which the task has begun. */
  readonly abort = bindContext((reason: unknown) => {
    this.#aborted ??= { reason };
    this.#controller?.abort(reason);
  });

  constructor(client: Client, onEnd: () => void) {
    this.#client = client;
    this.#onEnd = onEnd;
    this.#stopFollowing = onAbort(client.leaseSignal, this.abort);
  }

  /** A signal that aborts before another instance can be granted the same thing. */
  get signal(): AbortSignal {
    // The read makes the client compare its lease with the clock, which matters after a stall.
    void this.#client.leaseSignal;
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.#aborted !== undefined) this.#controller.abort(this.#aborted.reason);
    }
    return this.#controller.signal;
  }

  end(): void {
    this.#stopFollowing();
    this.abort(RELEASED);
    this.#onEnd();
  }
}

export class Tasks {
  /** The running tasks, each with a promise that resolves at its end. */
  readonly #running = new Map<Task, Promise<void>>();

  /** Begins a task under the current lease of a client. The caller ends it. */
  begin(client: Client): Task {
    let resolve!: () => void;
    const ended = new Promise<void>((it) => (resolve = it));
    const task: Task = new Task(client, () => {
      this.#running.delete(task);
      resolve();
    });
    this.#running.set(task, ended);
    return task;
  }

  get size(): number {
    return this.#running.size;
  }

  /** Resolves when the tasks that run now have ended. */
  async ended(): Promise<void> {
    for (const ended of [...this.#running.values()]) await ended;
  }

  abort(reason: unknown): void {
    for (const task of this.#running.keys()) task.abort(reason);
  }
}

/** Returns true if an error only says that the signal has aborted. */
export function isCausedBy(signal: AbortSignal, error: unknown): boolean {
  return signal.aborted && (error === signal.reason || (error as Error | undefined)?.name === 'AbortError');
}
