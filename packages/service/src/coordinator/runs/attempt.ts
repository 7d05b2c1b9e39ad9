/** One call of the task of a job or a queue: its signals, its time limit, and how it has ended. */
import { checkedController, isStall } from '@quorate/client/internal';
import { bindContext, type Clock, pace, type Timer } from '@quorate/ports/internal';
import { isZooKeeperError } from '@quorate/protocol';
import { isRecipeError, RecipeError } from '@quorate/recipes';
import { mayHaveListeners, watchedAbort } from '../../signal-listeners.js';
import { isCausedBy, type Task } from '../tasks.js';
import { turnsOf } from '../turns.js';
import { endOf, type RunEnd, type RunFacts, type StopCause } from './ends.js';
import { causesOf } from './failure.js';
import { choosesPause, postponedBy } from './retries.js';

/** The time that a task gets to end after its timeout, or a cancel. Then nothing waits for it. */
const ABANDON_MS = 5_000;

export interface AttemptResult extends RunEnd {
  /** The result of the task, if it has returned. */
  readonly value?: unknown;
  /** Its error, which may be any value. */
  readonly thrown?: { readonly err: unknown } | undefined;
  /** The reason of its signal, of that of a hold, or of `stopping`, if one has aborted. */
  readonly reason: unknown;
  /** True if what it has thrown only repeats such a reason. */
  readonly repeatsReason: boolean;
}

interface AttemptOptions {
  readonly clock: Clock;
  readonly task: Task;
  readonly timeoutMs?: number | undefined;
  /** Called if the task asks for its signal before that has aborted. */
  onSignal?(): void;
}

interface Stopping {
  readonly signal: AbortSignal;
  /** Aborts the signal, if that is due. */
  readonly update: () => void;
}

/** The signals are costly, so they are made on demand. */
export class Attempt {
  readonly #options: AttemptOptions;
  #hasGivenSignal = false;
  #stopping: Stopping | undefined;
  #stopped: { readonly reason: unknown; readonly cause: StopCause } | undefined;
  /** True during the turn in which `stopping` has called listeners. They may have ended a wait. */
  #isJustStopped = false;
  #isComplete = false;
  /** The reason of the abort, if the time limit has caused it. */
  #timeout: RecipeError | undefined;
  #timer: Timer | undefined;
  #abandon: ((error: RecipeError) => void) | undefined;

  constructor(options: AttemptOptions) {
    this.#options = options;
  }

  get signal(): AbortSignal {
    const { task, onSignal } = this.#options;
    if (!this.#hasGivenSignal && !task.wasAborted) onSignal?.();
    this.#hasGivenSignal = true;
    return task.watchedSignal;
  }

  get stopping(): AbortSignal {
    this.#stopping ??= this.#newStopping();
    if (this.#stopped !== undefined) this.#stopping.update();
    return this.#stopping.signal;
  }

  get stopCause(): StopCause | undefined {
    return this.#stopped?.cause;
  }

  /** Lets a return count as a success, although the task may have seen the stop. */
  readonly markComplete = (): void => {
    this.#isComplete = true;
  };

  /** Aborts `stopping`. */
  stop(reason: unknown, cause: StopCause): void {
    this.noteStop(reason, cause);
    if (this.#stopping !== undefined) pace(this.#options.clock, this.#stopping.update);
  }

  /** Lets a stop count for the end of the run. It runs no listener of the application. */
  noteStop(reason: unknown, cause: StopCause): void {
    // A task that has stopped its own worker can still meet a shutdown, or cause one.
    if (this.stopCause !== 'ownClose' && (this.#stopped === undefined || cause !== 'ownStop')) this.#stopped = { reason, cause };
  }

  /** Aborts the signal, and soon stops waiting for a task that ignores it. */
  abort(reason: RecipeError): void {
    const advice = 'It still runs, and is left behind: pass its signal to whatever it waits for';
    this.#setTimer(ABANDON_MS, () => this.#abandon?.(new RecipeError(reason.code, `${reason.message}. ${advice}`)));
    pace(this.#options.clock, () => this.#options.task.abort(reason));
  }

  /**
   * Runs the work, and judges how it has ended. Never rejects.
   *
   * @param work gets a function that limits the time of the task. Its error is that of the attempt.
   */
  async perform(work: (limited: (task: () => unknown) => Promise<unknown>) => unknown): Promise<AttemptResult> {
    try {
      return this.#resultOf({ value: await work((task) => this.#limited(task)) });
    } catch (err) {
      return this.#resultOf({ thrown: { err } });
    } finally {
      this.#timer?.cancel();
    }
  }

  #newStopping(): Stopping {
    const { clock, task } = this.#options;
    let hasAborted = false;
    // Many signals are aborted in turns, so a task may read this one before its turn has come.
    const controller = checkedController(() => {
      if (this.#stopped === undefined || hasAborted) return;
      task.hasSeenStop = true;
      update();
    });
    const abort = watchedAbort(controller, () => task);
    // The listeners must not see the context of the caller of `stop`, which may be another task.
    const update = bindContext((): void => {
      if (this.#stopped === undefined || hasAborted) return;
      hasAborted = true;
      this.#isJustStopped = this.#stopped.cause === 'shutdown' && mayHaveListeners(controller.signal);
      abort(this.#stopped.reason);
      if (this.#isJustStopped) turnsOf(clock).atEndOfTurn(() => (this.#isJustStopped = false));
    });
    return { signal: controller.signal, update };
  }

  #limited(work: () => unknown): Promise<unknown> {
    const { task, timeoutMs } = this.#options;
    if (timeoutMs !== undefined)
      this.#setTimer(timeoutMs, () => {
        const timeout = new RecipeError('TIMEOUT', `the run has taken more than ${timeoutMs} ms, which is its timeoutMs`);
        if (!task.wasAborted) this.#timeout = timeout;
        this.abort(timeout);
      });
    return new Promise((resolve, reject) => {
      this.#abandon = reject;
      Promise.resolve(work()).then(
        (result) => (this.#timeout === undefined ? resolve(result) : reject(this.#timeout)),
        (err) => reject(this.#timeout !== undefined && (isCausedBy(task.signal, err) || postponedBy(err)) ? this.#timeout : err),
      );
    });
  }

  #setTimer(delayMs: number, onDue: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#options.clock.setTimer(delayMs, onDue);
    // A task that hangs must not keep the process alive after `close`.
    this.#timer.unref?.();
  }

  #resultOf({ value, thrown }: Pick<AttemptResult, 'value' | 'thrown'>): AttemptResult {
    const { task } = this.#options;
    // A task that has returned is done, unless it may have returned early because of an abort.
    const noticed = thrown === undefined ? task.noticed : undefined;
    const signal = task.wasAborted && (thrown !== undefined || noticed !== undefined) ? task.signal : undefined;
    const cause = signal === undefined ? noticed && abortOfHold(noticed.reason) : abortOf(signal.reason);
    const abort = this.#timeout === undefined ? cause : 'timeout';
    const exit = thrown === undefined ? this.#exitOfReturn() : this.#exitOf(thrown.err);
    const repeatsReason = exit === 'echoed' || (signal !== undefined && thrown !== undefined && isCausedBy(signal, thrown.err));
    const { end, cost } = endOf({ exit, abort, stop: this.stopCause });
    return { end, cost, value, thrown, reason: (signal ?? noticed ?? this.#stopped)?.reason, repeatsReason };
  }

  #exitOfReturn(): RunFacts['exit'] {
    const mayHaveLeftEarly = this.#stopped !== undefined && (this.#options.task.hasSeenStop || this.#isJustStopped);
    return mayHaveLeftEarly && !this.#isComplete ? 'echoed' : 'returned';
  }

  #exitOf(err: unknown): RunFacts['exit'] {
    if (this.#stopped !== undefined && [err, ...causesOf(err)].some((each) => isCausedBy(this.stopping, each))) return 'echoed';
    if (postponedBy(err) !== undefined) return 'postponed';
    return choosesPause(err) ? 'decided' : 'threw';
  }
}

function abortOf(reason: unknown): RunFacts['abort'] {
  if (isRecipeError(reason, 'DISPOSED')) return 'order';
  if (isStall(reason)) return 'stall';
  return isZooKeeperError(reason, 'CONNECTION_LOSS') ? 'outage' : 'loss';
}

/** Judges the loss of a hold alone. It may belong to another coordinator, with a shorter lease. */
function abortOfHold(reason: unknown): RunFacts['abort'] {
  return isStall(reason) ? 'stall' : 'hold';
}
