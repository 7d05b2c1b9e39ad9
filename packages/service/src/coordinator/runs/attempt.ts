/** One call of the task of a job or a queue: its signals, its time limit, and how it has ended. */
import { checkedController } from '@quorate/client/internal';
import type { Clock, Timer } from '@quorate/ports';
import { RecipeError } from '@quorate/recipes';
import { mayHaveListeners } from '../../signal-listeners.js';
import { isCausedBy, type Task } from '../tasks.js';

/** The time that a task gets to end after its timeout. Then nothing waits for it any more. */
const ABANDON_MS = 5_000;

/** The error of a task, which may be any value. */
interface Thrown {
  readonly err: unknown;
}

export type AttemptResult =
  | { readonly outcome: 'succeeded' }
  | { readonly outcome: 'failed'; readonly err: unknown }
  | {
      readonly outcome: 'interrupted';
      readonly reason: unknown;
      /** True if the task has thrown the reason of `stopping`. */
      readonly wasStopped: boolean;
      readonly thrown: Thrown | undefined;
      /** True if what it has thrown only repeats the reason. */
      readonly repeatsReason: boolean;
    };

const SUCCEEDED: AttemptResult = { outcome: 'succeeded' };

interface AttemptOptions {
  readonly clock: Clock;
  readonly task: Task;
  readonly timeoutMs?: number | undefined;
  /** Called if the task asks for its signal before that has aborted. */
  onSignal?(): void;
}

/** The signals are costly, so they are made on demand. */
export class Attempt {
  readonly #options: AttemptOptions;
  #signal: AbortSignal | undefined;
  /** True if the task may know that its signal has aborted. */
  #isAware = false;
  #stopping: AbortController | undefined;
  #stopped: { readonly reason: unknown } | undefined;
  /** The reason of the abort, if the time limit has caused it. */
  #timeout: RecipeError | undefined;

  constructor(options: AttemptOptions) {
    this.#options = options;
  }

  get signal(): AbortSignal {
    if (this.#signal !== undefined) return this.#signal;
    const { task, onSignal } = this.#options;
    const controller = checkedController(
      () => task.check(),
      () => (this.#isAware = true),
    );
    task.follow((reason) => {
      this.#isAware ||= mayHaveListeners(controller.signal);
      controller.abort(reason);
    });
    if (!task.wasAborted) onSignal?.();
    this.#signal = controller.signal;
    return this.#signal;
  }

  get stopping(): AbortSignal {
    this.#stopping ??= new AbortController();
    if (this.#stopped !== undefined) this.#stopping.abort(this.#stopped.reason);
    return this.#stopping.signal;
  }

  /** Aborts `stopping`. */
  stop(reason: unknown): void {
    this.#stopped ??= { reason };
    this.#stopping?.abort(reason);
  }

  /**
   * Runs the work, and judges how it has ended. Never rejects.
   *
   * @param work gets a function that limits the time of the task. Its error is that of the attempt.
   */
  async perform(work: (limited: (task: () => unknown) => unknown) => unknown): Promise<AttemptResult> {
    const { timeoutMs } = this.#options;
    try {
      await work(timeoutMs === undefined ? (task) => task() : (task) => this.#within(timeoutMs, task));
      return this.#resultOf(undefined);
    } catch (err) {
      return this.#resultOf({ err });
    }
  }

  #within(timeoutMs: number, work: () => unknown): Promise<unknown> {
    const { clock, task } = this.#options;
    const fact = `the run has taken more than ${timeoutMs} ms, which is its timeoutMs`;
    let timer: Timer;
    return new Promise((resolve, reject) => {
      timer = clock.setTimer(timeoutMs, () => {
        const advice = 'pass its signal to whatever it waits for';
        const abandon = (): void => reject(new RecipeError('TIMEOUT', `${fact}. It still runs, and is left behind: ${advice}`));
        timer = clock.setTimer(ABANDON_MS, abandon);
        timer.unref?.();
        if (task.wasAborted) return;
        this.#timeout = new RecipeError('TIMEOUT', fact);
        task.abort(this.#timeout);
      });
      // A task that hangs must not keep the process alive after `close`.
      timer.unref?.();
      (async () => work())().then(
        (result) => (this.#timeout === undefined ? resolve(result) : reject(this.#timeout)),
        (err) => reject(this.#timeout !== undefined && isCausedBy(task.signal, err) ? this.#timeout : err),
      );
    }).finally(() => timer.cancel());
  }

  #resultOf(thrown: Thrown | undefined): AttemptResult {
    const { task } = this.#options;
    // A task that has returned is done, unless it may have returned early because of an abort.
    if (this.#timeout === undefined && task.wasAborted && (thrown !== undefined || this.#isAware)) {
      const repeatsReason = thrown !== undefined && isCausedBy(task.signal, thrown.err);
      return { outcome: 'interrupted', reason: task.signal.reason, wasStopped: false, thrown, repeatsReason };
    }
    if (thrown === undefined) return SUCCEEDED;
    const stopping = this.#stopping?.signal;
    if (stopping === undefined || !isCausedBy(stopping, thrown.err)) return { outcome: 'failed', err: thrown.err };
    return { outcome: 'interrupted', reason: stopping.reason, wasStopped: true, thrown, repeatsReason: true };
  }
}
