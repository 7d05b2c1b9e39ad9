/** One run of a job's task in this instance, and the judgement of its outcome. */
import { assert, callbackArgument } from '@quorate/protocol/internal';
import { LATE_MS_MAX, type RunRecord } from '@quorate/recipes/internal';
import { dateOf, TIME_MS_MAX } from '../../dates.js';
import type { Context } from '../context.js';
import { quoted } from '../names.js';
import { Attempt, type AttemptResult } from '../runs/attempt.js';
import { type Cost, endOf, type StopCause } from '../runs/ends.js';
import { failureOf, textOf } from '../runs/failure.js';
import { pauseAfter, type RetryRules } from '../runs/retries.js';
import type { Task } from '../tasks.js';
import { inTurn } from '../turns.js';

/** The argument of a job's task. */
export interface JobRun {
  /** The time for which this run is. That of a requested run is the time at which it has begun. */
  readonly scheduledAt: Date;
  /** A signal that aborts before another run can begin. */
  readonly signal: AbortSignal;
  /**
   * A signal that aborts when `close` or `stop` is called, while the run still has time to save its
   * progress. A task that then throws, or reads it and returns, counts as interrupted, and uses up
   * no attempt.
   */
  readonly stopping: AbortSignal;
  /** Says that all work is done, so that a return succeeds even after a look at `stopping`. */
  readonly markComplete: () => void;
  /** A number greater than that of every earlier run. */
  readonly fencingToken: number;
  /** 1, or more if the run is repeated because of `attempts` or `rerun`. */
  readonly attempt: number;
}

const OUTCOMES: Readonly<Record<Cost, RunRecord['outcome']>> = {
  nothing: 'succeeded',
  attempt: 'failed',
  postponement: 'failed',
  interruption: 'interrupted',
  death: 'interrupted',
};

interface RunOptions {
  readonly name: string;
  readonly record: RunRecord;
  /** The next scheduled time. */
  readonly nextMs: number | undefined;
  readonly fencingToken: number;
  readonly task: Task;
  readonly retries: RetryRules;
  /** Begins to watch the claim. It is called if the task asks for its signal. */
  guard(): void;
}

export class Run {
  readonly #context: Context;
  readonly #options: RunOptions;
  readonly #attempt: Attempt;
  /** The cost of the run. While it goes on, that which it has if the process is killed. */
  #cost: Cost = endOf({ exit: 'lost' }).cost;
  #ended: RunRecord | undefined;

  constructor(context: Context, options: RunOptions) {
    this.#context = context;
    this.#options = options;
    const { task, retries, guard } = options;
    this.#attempt = new Attempt({ clock: context.sessions.clock, task, timeoutMs: retries.timeoutMs, onSignal: guard });
  }

  /** The run as it stands. */
  get record(): RunRecord {
    const record = this.#ended ?? this.#options.record;
    return this.#cost === 'interruption' ? { ...record, excused: (record.excused ?? 0) + 1 } : record;
  }

  /** True if the present call comes from the task. */
  get isCalling(): boolean {
    return this.#context.scopes.isWithin(this.#options.task);
  }

  /** Tells the task that its job is stopped. */
  stop(reason: unknown, cause: StopCause): void {
    this.noteStop(reason, cause);
    this.#attempt.stop(reason, cause);
  }

  noteStop(reason: unknown, cause: StopCause): void {
    this.#attempt.noteStop(reason, cause);
    if (this.#ended === undefined) this.#cost = endOf({ exit: 'lost', stop: this.#attempt.stopCause }).cost;
  }

  /** Runs the task. Never rejects. */
  async perform(work: (run: JobRun) => unknown): Promise<void> {
    const { sessions, telemetry, scopes } = this.#context;
    const { name, record, nextMs, task } = this.#options;
    assert(this.#ended === undefined, 'a claim is run once');
    const warn = (): unknown => task.wasAborted || this.#log('warn', 'is still running, and holds up its next time');
    const overdue = nextMs === undefined ? undefined : sessions.clock.setTimer(nextMs + LATE_MS_MAX - record.startedAtMs, warn);
    overdue?.unref?.();
    const result = await this.#attempt.perform((limited) =>
      telemetry.observe('job', name, () => scopes.run(task, () => limited(() => work(this.#argument())))),
    );
    overdue?.cancel();
    // Thousands of tasks may end at one abort.
    await inTurn(sessions.clock, () => this.#recordResult(result));
  }

  #recordResult({ end, cost, thrown, reason, repeatsReason }: AttemptResult): void {
    const { record, task } = this.#options;
    const outcome = OUTCOMES[cost];
    const isPostponed = cost === 'postponement' || undefined;
    const failure = thrown && failureOf(thrown.err);
    let cause = failure?.cause;
    const endedAtMs = this.#context.sessions.clock.wallNow();
    const retryAtMs = outcome === 'failed' ? this.#retryAtMs(thrown?.err, endedAtMs) : undefined;
    const fact = isPostponed ? 'is postponed' : 'has failed';
    if (retryAtMs !== undefined) this.#log('warn', `${fact}, and is tried again in ${retryAtMs - endedAtMs} ms`, { err: thrown?.err });
    else if (thrown !== undefined && !(outcome === 'interrupted' && repeatsReason)) this.#log('error', fact, { err: thrown.err });
    if (outcome === 'interrupted') {
      this.#log('warn', end === 'blocked' ? `was interrupted: ${textOf(reason)}` : 'was interrupted', { reason: textOf(reason) });
      cause ??= failureOf(reason).error;
    }
    this.#cost = cost;
    this.#ended = { ...record, ...failure, cause, outcome, endedAtMs, retryAtMs, isPostponed };
    task.end();
  }

  #retryAtMs(err: unknown, endedAtMs: number): number | undefined {
    const { record, retries } = this.#options;
    // Interruptions use up none of `attempts`.
    const pauseMs = pauseAfter(retries, { attempt: (record.failures ?? 0) + 1, err }, this.#context.sessions.client.random);
    return pauseMs === undefined ? undefined : Math.min(endedAtMs + pauseMs, TIME_MS_MAX);
  }

  #log(level: 'warn' | 'error', what: string, fields: object = {}): void {
    const { name, record } = this.#options;
    const scheduledAt = dateOf(record.scheduledAtMs).toISOString();
    this.#context.logger[level]({ ...fields, job: name, scheduledAt, attempt: record.attempt }, `the job ${quoted(name)} ${what}`);
  }

  #argument(): JobRun {
    const { record, fencingToken } = this.#options;
    const attempt = this.#attempt;
    return callbackArgument({
      scheduledAt: dateOf(record.scheduledAtMs),
      attempt: record.attempt,
      fencingToken,
      markComplete: attempt.markComplete,
      get signal() {
        return attempt.signal;
      },
      get stopping() {
        return attempt.stopping;
      },
    });
  }
}
