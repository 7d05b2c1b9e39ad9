/**
 * A task of the application that gets a client, on one session after the other.
 *
 * The sessions are its own. So whatever its recipes hold can be given up by ending the session, and
 * nothing that it does to its client harms the locks and jobs of the coordinator.
 */
import {
  type Client,
  closeWithin,
  endsWithin,
  forwardAbort,
  isFinal,
  onEnd,
  pause,
  throwIfAborted,
  unlessAborted,
  untilAborted,
  waitFor,
  withSignals,
} from '@quorate/client/internal';
import { type Acl, callbackArgument, isZooKeeperError } from '@quorate/protocol/internal';
import { isRecipeError, RecipeError } from '@quorate/recipes/internal';
import { type AbortOptions, checkName, signalOf } from './arguments.js';
import type { Context } from './context.js';
import { namedPath, quoted } from './names.js';
import { textOf } from './runs/failure.js';
import { CLOSE_MS } from './sessions.js';
import { isCausedBy, type Task } from './tasks.js';

/** The number of loops. Each has a connection, and by default a server takes 60 per address. */
export const LOOPS_MAX = 50;

/** The pauses before the next session, which double while sessions end early. */
const PAUSE_MS_MIN = 500;
const PAUSE_MS_MAX = 30_000;

/** The argument of the task of `forEachSession`. */
export interface Session {
  /**
   * A connected client with a session of its own. The coordinator closes it.
   *
   * It has the servers, the credentials and the chroot of the coordinator. Its paths are not below
   * `root`.
   */
  readonly client: Client;
  /** A signal that aborts when the session has ended, and when `stop` or `close` is called. */
  readonly signal: AbortSignal;
  /** Returns the path for a recipe with any name, below the root of the coordinator. */
  readonly pathOf: (name: string) => string;
  /** The option `acl` of the coordinator, which a recipe uses only if it is given it. */
  readonly acl: readonly Acl[] | undefined;
}

export interface SessionLoop<T = unknown> {
  /**
   * Returns what the task has returned for the present session, and waits for that if need be.
   *
   * @throws the error of the task, if it fails meanwhile.
   * @throws RecipeError DISPOSED if there will be no further session.
   */
  current(options?: AbortOptions): Promise<T>;
  /**
   * Aborts the signal, and resolves when the task and then its session have ended. If that task
   * calls it, it resolves at once.
   */
  stop(): Promise<void>;
}

interface LoopOptions<T> {
  readonly name: string | undefined;
  readonly live: (session: Session) => T | PromiseLike<T>;
  /** The end of the loop that this one replaces. */
  readonly former: Promise<void> | undefined;
  /** The signal of a coordinator that closes. */
  readonly closing: AbortSignal;
}

/** A session, and what the task has returned for it. */
interface CurrentSession<T> {
  readonly client: Client;
  readonly task: Task;
  result?: { readonly value: T };
}

export class RunningLoop<T> implements SessionLoop<T> {
  /** Resolves when the last session has ended. */
  readonly ended: Promise<void>;
  readonly #context: Context;
  readonly #options: LoopOptions<T>;
  readonly #stopping = new AbortController();
  readonly #waiters = new Set<{ resolve(value: T): void; reject(error: unknown): void }>();
  #current: CurrentSession<T> | undefined;
  /** The reason why the last attempt to open a session has failed. */
  #refusal: string | undefined;

  constructor(context: Context, options: LoopOptions<T>) {
    this.#context = context;
    this.#options = options;
    const { sessions, telemetry } = context;
    const ends = [this.#stopping.signal, options.closing, sessions.ended];
    this.ended = telemetry.detached(() => withSignals(ends, (signal) => this.#loop(signal)));
  }

  async current(options?: AbortOptions): Promise<T> {
    const { sessions } = this.#context;
    const callers = signalOf('current', options);
    for (const signal of [callers, this.#stopping.signal, sessions.ended]) throwIfAborted(signal);
    // A job that finishes during `close` may still need the recipes.
    if (this.#current?.result !== undefined && !isFinal(this.#current.client.state)) return this.#current.result.value;
    const next = (signal: AbortSignal): Promise<T> =>
      waitFor(signal, (resolve, reject) => {
        const waiter = { resolve, reject };
        this.#waiters.add(waiter);
        return () => this.#waiters.delete(waiter);
      });
    const ends = [callers, this.#stopping.signal, this.#options.closing, sessions.ended];
    return sessions.paced(sessions.admitted(() => withSignals(ends, next)).catch(sessions.explain));
  }

  stop(): Promise<void> {
    const ended = this.withdraw();
    return this.#context.scopes.isWithin(this.#current?.task) ? Promise.resolve() : ended;
  }

  withdraw(): Promise<void> {
    this.#stopping.abort(new RecipeError('DISPOSED', `${this.#subject} was stopped`));
    return this.ended;
  }

  get #subject(): string {
    const { name } = this.#options;
    return `the task${name === undefined ? '' : ` ${quoted(name)}`} of forEachSession`;
  }

  async #loop(signal: AbortSignal): Promise<void> {
    const { clock } = this.#context.sessions;
    await this.#options.former;
    for (let pauseMs = 0; !signal.aborted;) {
      const client = await this.#connect(signal);
      const beganAtMs = clock.now();
      const hasClosedIt = client !== undefined && (await this.#serve(client, signal));
      pauseMs = clock.now() - beganAtMs > PAUSE_MS_MAX ? 0 : Math.min(Math.max(2 * pauseMs, PAUSE_MS_MIN), PAUSE_MS_MAX);
      await pause(clock, pauseMs, { signal }).catch(() => {});
      // An ensemble that closes also closes its clients, and has ended the coordinator by now.
      if (hasClosedIt && !signal.aborted) this.#log('warn', 'has closed its client, and gets another: to end it, call stop()');
    }
  }

  async #connect(signal: AbortSignal): Promise<Client | undefined> {
    try {
      const client = await this.#context.sessions.openAnother(signal);
      this.#refusal = undefined;
      return client;
    } catch (err) {
      if (!signal.aborted && textOf(err) !== this.#refusal) this.#log('warn', 'has got no session, and keeps trying', { err });
      this.#refusal = textOf(err);
      return undefined;
    }
  }

  /** Runs the task, and ends the session. Returns true if the application has closed the client. */
  async #serve(client: Client, stopping: AbortSignal): Promise<boolean> {
    const { sessions, tasks } = this.#context;
    const ending = new AbortController();
    const stopFollowing = forwardAbort(ending, stopping);
    onEnd(client, () => ending.abort(client.leaseSignal.reason));
    const task = tasks.begin({ leaseSignal: ending.signal });
    this.#current = { client, task };
    const done = this.#perform(this.#current);
    await new Promise((resolve) => task.follow(resolve));
    stopFollowing();
    const wasClosed = client.state === 'CLOSED';
    await this.#awaitTask(task, done);
    task.end();
    // The session stays for as long as that of a coordinator that closes.
    if (this.#options.closing.aborted) await untilAborted(this.#stopping.signal, sessions.ended);
    this.#current = undefined;
    await closeWithin(client, CLOSE_MS);
    return wasClosed;
  }

  /** Never rejects. */
  async #perform(current: CurrentSession<T>): Promise<void> {
    const { root, acl, scopes } = this.#context;
    const { client, task } = current;
    const pathOf = (name: string): string => {
      checkName('a recipe', name);
      return namedPath(root, 'recipes', name);
    };
    if (task.wasAborted) return;
    try {
      const value = (await scopes.run(task, () => this.#options.live(callbackArgument({ client, signal: task.signal, pathOf, acl })))) as T;
      if (task.wasAborted || isFinal(client.state)) return;
      current.result = { value };
      for (const { resolve } of this.#waiters) resolve(value);
    } catch (err) {
      const isOver = task.wasAborted || isFinal(client.state);
      if (isOver && (isZooKeeperError(err) || isRecipeError(err) || isCausedBy(task.signal, err))) return;
      this.#log('error', isOver ? 'has failed' : 'has failed, and begins again with a new session', { err });
      if (!isOver) for (const { reject } of this.#waiters) reject(err);
      task.abort(err);
    }
  }

  /** Waits for a task whose signal has aborted. A coordinator that closes has its own limit. */
  async #awaitTask(task: Task, done: Promise<void>): Promise<void> {
    const { sessions, tasks, closeTimeoutMs } = this.#context;
    const isOver = unlessAborted(done, { signal: sessions.ended }).catch(() => {});
    if (await endsWithin(sessions.clock, closeTimeoutMs, isOver)) return;
    if (this.#options.closing.aborted) return isOver;
    tasks.leaveBehind([task]);
    const fact = `still runs ${closeTimeoutMs} ms after its signal has aborted, and is left behind`;
    this.#log('warn', `${fact}: pass the signal to what it awaits`);
  }

  #log(level: 'warn' | 'error', what: string, fields: object = {}): void {
    this.#context.logger[level]({ ...fields, task: this.#options.name }, `${this.#subject} ${what}`);
  }
}
