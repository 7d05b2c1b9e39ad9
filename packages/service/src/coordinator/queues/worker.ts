/** A worker of a queue. It is a new member in each session. */
import { endsWithin, type StandardSchema, untilAborted } from '@quorate/client/internal';
import { RecipeError } from '@quorate/recipes/internal';
import { timeoutOf } from '../arguments.js';
import { finishOrAbort, LEAVE_MS } from '../closing.js';
import type { Context } from '../context.js';
import type { Bounds } from '../limits/limit.js';
import type { StopCause } from '../runs/ends.js';
import type { RetryOptions, RetryRules } from '../runs/retries.js';
import type { FailedTask } from './failure-notifier.js';
import type { Capacity } from './machine/admission.js';
import type { OpenQueue } from './open-queue.js';
import { tokenAtJoin } from './run-tokens.js';
import { WorkerSession } from './worker-session.js';

/** The pause after the worker could not join, in milliseconds. */
const PAUSE_MS = 1_000;

/** The argument of a worker's function. */
export interface TaskRun<T> {
  /** The output of the queue's schema. */
  readonly data: T;
  /** The id of the task. It is the same in every attempt. */
  readonly id: string;
  readonly key: string | undefined;
  /** The number of the attempt, from 1. */
  readonly attempt: number;
  /** A number greater than that of every earlier run in this queue. */
  readonly fencingToken: number;
  /**
   * A signal that aborts before the task, or the next one of its key, can start anywhere.
   *
   * A task that may have noticed the abort runs again, even if it returns. A signal of
   * `AbortSignal.any` counts as a listener. In a runtime that hides listeners, taking this signal
   * counts. So do the signals of locks and permits that are taken in the task's asynchronous
   * context, even if the task then takes the lock again. `markComplete` does not outweigh an abort.
   */
  readonly signal: AbortSignal;
  /**
   * A signal that aborts when `close` or `stop` is called, while the run still has time to save its
   * progress. A task that then throws, or reads it and returns, is given back, and uses up no
   * attempt.
   *
   * That holds even if the process is killed before `close` has ended. The same rules apply to
   * `coordinator.closing`. Besides a read, these count as having seen the stop:
   *
   * - The abort has ended a call of Quorate that was given this signal.
   * - A listener is removed after the abort, as by `pipeline` and `node:timers/promises`.
   * - This signal has a listener, and the task returns in the turn in which a shutdown aborts it.
   * - On Node, the task reads a signal that `AbortSignal.any` has made of this one.
   */
  readonly stopping: AbortSignal;
  /** Says that all work is done, so that a return succeeds even after a look at `stopping`. */
  readonly markComplete: () => void;
}

export interface WorkOptions<T = unknown> extends RetryOptions {
  /** The number of tasks that this worker runs at the same time. The default is 1. */
  readonly concurrency?: number | undefined;
  /**
   * Called at least once for each task that has failed its last attempt, at any worker.
   *
   * If its instance shuts down, blocks or dies, or if it may have noticed an abort, it is called
   * again, until it has seen four deaths. In a queue at 1.5 times its memory limit, tasks wait
   * until it has caught up. A full queue soon keeps only the beginning of each error, but the
   * worker's log has all of it.
   */
  readonly onFailed?: ((task: FailedTask<T>) => unknown) | undefined;
}

export interface QueueWorker extends AsyncDisposable {
  /**
   * Takes no further task, and lets those that run finish. After the timeout they are aborted and
   * given back. The default is the coordinator's `closeTimeoutMs`. If one of this worker's tasks
   * calls it, it resolves at once.
   */
  stop(options?: { readonly timeoutMs?: number | undefined }): Promise<void>;
}

/** All that the user has chosen for a worker. */
export interface WorkerConfig extends Capacity {
  readonly schema: StandardSchema;
  readonly work: (run: TaskRun<unknown>) => unknown;
  readonly onFailed: WorkOptions['onFailed'];
  readonly concurrency: number;
  readonly rules: RetryRules;
  readonly bounds: Bounds;
  readonly failedMax: number;
}

export class Worker implements QueueWorker {
  readonly #context: Context;
  readonly #queue: OpenQueue;
  readonly #config: WorkerConfig;
  readonly #onFailedSinceMs: number | undefined;
  readonly #retiring = new AbortController();
  /** The newest session, and the earlier ones that still have a task running. */
  readonly #sessions = new Set<WorkerSession>();
  /** Resolves once a `join` that is under way has led to a session. */
  #joining: Promise<unknown> | undefined;
  #stopped: Promise<void> | undefined;

  constructor(context: Context, queue: OpenQueue, config: WorkerConfig) {
    this.#context = context;
    this.#queue = queue;
    this.#config = config;
    this.#onFailedSinceMs = config.onFailed && context.sessions.clock.wallNow();
    const repetition = { signal: this.#retiring.signal, pauseMs: PAUSE_MS, onError: (error: unknown) => queue.log.cannotJoin(error) };
    void context.telemetry.detached(() => context.sessions.repeat(repetition, () => this.#work()));
  }

  async stop(options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    const timeoutMs = timeoutOf('stop', options, this.#context.logger) ?? this.#context.closeTimeoutMs;
    this.#stopped ??= this.#stop(timeoutMs);
    if (![...this.#sessions].some((session) => session.isCalledByTask)) await this.#stopped;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /**
   * Starts no further task.
   *
   * @param ownCause the cause for a task from which this call comes.
   */
  retire(reason: RecipeError, ownCause: StopCause): void {
    this.#retiring.abort(reason);
    for (const session of this.#sessions) session.retire(reason, ownCause);
  }

  /** Gives back what is left, and resolves when the log has that. Never rejects. */
  async leave(reason: RecipeError): Promise<void> {
    await this.#joining;
    await Promise.all([...this.#sessions].map((session) => session.leave(reason)));
    this.#queue.forget(this);
  }

  async #stop(timeoutMs: number): Promise<void> {
    const { clock } = this.#context.sessions;
    const reason = new RecipeError('DISPOSED', `the worker of ${this.#queue.group.spec.subject} was stopped`);
    this.retire(reason, 'ownStop');
    const idle = Promise.all([...this.#sessions].map((session) => session.idle()));
    await finishOrAbort(clock, timeoutMs, idle, () => {
      this.#queue.log.overdue(timeoutMs);
      return Promise.all([...this.#sessions].map((session) => session.abortInTurns(reason)));
    });
    await endsWithin(clock, Math.max(timeoutMs, LEAVE_MS), this.leave(reason));
  }

  /** Joins the queue, and resolves when that member has ended. */
  async #work(): Promise<void> {
    const { signal } = this.#retiring;
    const { concurrency: slots, rules, bounds, failedMax } = this.#config;
    const member = await this.#queue.group.enter();
    const fencingToken = await tokenAtJoin(this.#context, this.#queue, member).catch((error) => {
      member.end(error);
      // As after any expiry, the worker joins again in the next session.
      if (member.znode.client.state === 'EXPIRED') return undefined;
      throw error;
    });
    if (fencingToken === undefined) return;
    if (signal.aborted) return member.end(signal.reason);
    const { name } = member.znode;
    const settings = {
      ...this.#context.instance,
      slots,
      attempts: rules.attempts,
      failedMax,
      bounds,
      onFailedSinceMs: this.#onFailedSinceMs,
    };
    const joining = member.send('join', { member: name, fencingToken, ...settings }).then(() => {
      const session = new WorkerSession(this.#context, this.#queue, this.#config, member);
      this.#sessions.add(session);
      if (signal.aborted) session.retire(signal.reason, 'shutdown');
      return session;
    });
    this.#joining = joining;
    const session = await joining;
    // The session holds the whole queue, and the application may keep a worker that has stopped.
    this.#joining = undefined;
    await untilAborted(member.ended);
    void session.idle().then(() => this.#sessions.delete(session));
  }
}
