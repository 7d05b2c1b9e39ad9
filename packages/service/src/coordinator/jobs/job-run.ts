/** One run of a job's task in this instance, and the judgement of its outcome. */
import { checkedController } from '@quorate/client/internal';
import { assert } from '@quorate/protocol/internal';
import { onAbort } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import { listenerProbe } from '../../signal-listeners.js';
import type { Context } from '../context.js';
import { quoted } from '../names.js';
import { isCausedBy, type Task } from '../tasks.js';
import { inTurn } from '../turns.js';
import { failureOf, textOf } from './failure.js';
import { LATE_MS_MAX } from './job-plan.js';
import type { RunRecord } from './job-record.js';

/** The argument of a job's task. */
export interface JobRun {
  /** The time for which this run is. */
  readonly scheduledAt: Date;
  /** A signal that aborts before another run can begin. */
  readonly signal: AbortSignal;
  /**
   * A signal that aborts when `close` or `stop` is called, while the run still has time to save its
   * progress. A task that then throws its reason counts as interrupted, and uses up no attempt.
   */
  readonly stopping: AbortSignal;
  /** A number greater than that of every earlier run. */
  readonly fencingToken: number;
  /** 1, or more if the run is repeated because of `rerun`. */
  readonly attempt: number;
}

interface RunOptions {
  readonly name: string;
  readonly record: RunRecord;
  /** The next scheduled time. */
  readonly nextMs: number | undefined;
  readonly fencingToken: number;
  readonly task: Task;
  /** Begins to watch the claim. It is called if the task asks for its signal. */
  guard(): void;
}

/** The error of a task, which may be any value. */
interface Thrown {
  readonly err: unknown;
}

export class Run {
  readonly #context: Context;
  readonly #options: RunOptions;
  /** The signal that the task is given, once it has asked for it. */
  #given: AbortSignal | undefined;
  /** True if the task may know that its signal has aborted. */
  #isAware = false;
  #stopping: AbortController | undefined;
  #stopped: { readonly reason: unknown } | undefined;
  #isExcused = false;
  #ended: RunRecord | undefined;

  constructor(context: Context, options: RunOptions) {
    this.#context = context;
    this.#options = options;
  }

  /** The run as it stands. */
  get record(): RunRecord {
    const record = this.#ended ?? this.#options.record;
    return this.#isExcused ? { ...record, excused: (record.excused ?? 0) + 1 } : record;
  }

  /** Tells the task that its job is stopped. */
  stop(reason: unknown): void {
    this.#stopped ??= { reason };
    this.#stopping?.abort(reason);
  }

  /** Notes that an interruption is not the fault of the task. */
  excuse(): void {
    this.#isExcused = true;
  }

  /** Runs the task. Never rejects. */
  async perform(work: (run: JobRun) => unknown): Promise<void> {
    const { sessions, telemetry, scopes } = this.#context;
    const { name, record, nextMs, task } = this.#options;
    assert(this.#ended === undefined, 'a claim is run once');
    const warn = (): unknown => task.wasAborted || this.#log('warn', 'is still running, and holds up its next time');
    const overdue = nextMs === undefined ? undefined : sessions.clock.setTimer(nextMs + LATE_MS_MAX - record.startedAtMs, warn);
    overdue?.unref?.();
    let thrown: Thrown | undefined;
    try {
      await telemetry.observe('job', name, () => scopes.run(this, () => work(this.#argument())));
    } catch (err) {
      thrown = { err };
    }
    overdue?.cancel();
    const ender = this.#enderOf(thrown);
    // Thousands of tasks may end at one abort.
    await inTurn(sessions.clock, () => this.#conclude(thrown, ender));
  }

  /** Returns the signal that has ended the task, if one has. */
  #enderOf(thrown: Thrown | undefined): AbortSignal | undefined {
    const { task } = this.#options;
    // A task that has returned is done, unless it may have returned early because of an abort.
    if (task.wasAborted && (thrown !== undefined || this.#isAware)) return task.signal;
    const stopping = this.#stopping?.signal;
    return thrown !== undefined && stopping !== undefined && isCausedBy(stopping, thrown.err) ? stopping : undefined;
  }

  #conclude(thrown: Thrown | undefined, ender: AbortSignal | undefined): void {
    const { record, task } = this.#options;
    const failure = thrown && failureOf(thrown.err);
    if (thrown !== undefined && !(ender !== undefined && isCausedBy(ender, thrown.err))) this.#log('error', 'has failed', thrown);
    if (ender !== undefined) this.#log('warn', 'was interrupted', { reason: textOf(ender.reason) });
    if (ender !== undefined && ender === this.#stopping?.signal) this.excuse();
    const outcome = ender ? 'interrupted' : failure ? 'failed' : 'succeeded';
    const cause = failure?.cause ?? (ender && failureOf(ender.reason).error);
    this.#ended = { ...record, ...failure, cause, outcome, endedAtMs: this.#context.sessions.clock.wallNow() };
    task.end();
  }

  #log(level: 'warn' | 'error', what: string, fields: object = {}): void {
    const { name, record } = this.#options;
    const scheduledAt = dateOf(record.scheduledAtMs).toISOString();
    this.#context.logger[level]({ ...fields, job: name, scheduledAt }, `the job ${quoted(name)} ${what}`);
  }

  /** Returns what the task is given. The signals are costly, so they are made on demand. */
  #argument(): JobRun {
    const { record, fencingToken } = this.#options;
    const [signal, stopping] = [(): AbortSignal => this.#signal(), (): AbortSignal => this.#stoppingSignal()];
    return {
      scheduledAt: dateOf(record.scheduledAtMs),
      attempt: record.attempt,
      fencingToken,
      get signal() {
        return signal();
      },
      get stopping() {
        return stopping();
      },
    };
  }

  #signal(): AbortSignal {
    if (this.#given !== undefined) return this.#given;
    const { task, guard } = this.#options;
    const controller = checkedController(
      () => task.check(),
      () => (this.#isAware = true),
    );
    const mayHaveListeners = listenerProbe(controller.signal);
    onAbort(task.signal, (reason) => {
      this.#isAware ||= mayHaveListeners();
      controller.abort(reason);
    });
    if (!task.wasAborted) guard();
    this.#given = controller.signal;
    return this.#given;
  }

  #stoppingSignal(): AbortSignal {
    this.#stopping ??= new AbortController();
    if (this.#stopped !== undefined) this.#stopping.abort(this.#stopped.reason);
    return this.#stopping.signal;
  }
}
