/** A task that runs by itself from `start` to `close`. */

import { type CallOptions, type Client, waitFor } from '@quorate/client/internal';
import { logTo } from '@quorate/ports/internal';
import { isZooKeeperError } from '@quorate/protocol';
import { RecipeError } from './recipe-error.js';

export class Background<T> {
  readonly #task: (signal: AbortSignal) => Promise<T>;
  readonly #name: string;
  readonly #clientOf: () => Client | undefined;
  readonly #closing = new AbortController();
  /** The callers that wait for something that the task does. */
  readonly #waiters = new Set<Waiter>();
  #ended: Promise<T> | undefined;
  #isRunning = false;

  /**
   * @param task the work. It ends at the latest when its signal aborts.
   * @param name the name of what is started and closed, for error messages.
   * @param clientOf returns the client whose logger hears of a failure of the task.
   */
  constructor(task: (signal: AbortSignal) => Promise<T>, name: string, clientOf: () => Client | undefined) {
    this.#clientOf = clientOf;
    this.#task = task;
    this.#name = name;
  }

  /** The signal of the task. It aborts at `close`. */
  get signal(): AbortSignal {
    return this.#closing.signal;
  }

  /** True from `start` until `close`, or until the task has ended by itself. */
  get isRunning(): boolean {
    return this.#isRunning && !this.signal.aborted;
  }

  /**
   * Starts the task. Further calls do nothing.
   *
   * @throws RecipeError DISPOSED after `close`.
   */
  start(): void {
    const { signal } = this;
    if (signal.aborted) throw signal.reason;
    if (this.#ended !== undefined) return;
    this.#isRunning = true;
    this.#ended = this.#task(signal).finally(() => {
      this.#isRunning = false;
    });
    this.#ended.catch((reason) => {
      for (const { fail } of [...this.#waiters]) fail(reason);
      if (!signal.aborted && !isZooKeeperError(reason, 'SESSION_EXPIRED'))
        logTo(this.#clientOf()?.logger, 'error', { err: reason }, `${this.#name} has stopped`);
    });
  }

  /**
   * Waits until the task has ended, and returns its result.
   *
   * @throws the error that has ended the task.
   * @throws RecipeError DISPOSED before `start`.
   */
  async ended(): Promise<T> {
    if (this.#ended === undefined) throw new RecipeError('DISPOSED', `${this.#name} was not started: start() first`);
    return this.#ended;
  }

  /**
   * Waits until `look` returns something, and returns that. `look` is called now, and again at each
   * `wakeWaiters`.
   *
   * @throws the error that has ended the task.
   * @throws RecipeError DISPOSED before `start`.
   * @throws the signal's reason.
   */
  async until<R>(look: () => R | undefined, { signal }: CallOptions = {}): Promise<R> {
    const found = look();
    if (found !== undefined) return found;
    if (!this.#isRunning) await this.ended();
    return waitFor(signal, (resolve, fail) => {
      const lookAgain = (): void => {
        const found = look();
        if (found !== undefined) resolve(found);
      };
      const waiter = { look: lookAgain, fail };
      this.#waiters.add(waiter);
      return () => this.#waiters.delete(waiter);
    });
  }

  /** Makes every caller that waits look again. */
  wakeWaiters(): void {
    for (const { look } of [...this.#waiters]) look();
  }

  /** Aborts the signal of the task, and waits until the task has ended. Never rejects. */
  async close(): Promise<void> {
    this.#closing.abort(new RecipeError('DISPOSED', `${this.#name} was closed`));
    await this.#ended?.catch(() => {});
  }
}

interface Waiter {
  readonly look: () => void;
  readonly fail: (reason: unknown) => void;
}
