/** The jobs that one instance schedules. A job that waits has no timer, promise or call. */
import { onAbort, throwIfAborted } from '@quorate/client/internal';
import { assert } from '@quorate/protocol/internal';
import { RecipeError } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { BYTES_OF, checkHeapBudget } from '../memory/heap-budget.js';
import { quoted } from '../names.js';
import { inTurns } from '../turns.js';
import { type Job, ScheduledJob } from './job.js';
import { deleteJob } from './job-deletion.js';
import type { NamedRules } from './job-planner.js';
import type { JobRun } from './job-run.js';
import { StepQueue } from './step-queue.js';
import { WallTimers } from './wall-timers.js';

/**
 * The number of jobs that one coordinator schedules.
 *
 * A job that waits for its turn to start does not miss its time.
 */
export const JOBS_MAX = 100_000;

export class Jobs {
  readonly context: Context;
  readonly steps: StepQueue;
  readonly timers: WallTimers<ScheduledJob>;
  /** The jobs that are in a step, or have a run here. */
  readonly active = new Set<ScheduledJob>();
  /** True if no job starts any more. */
  isClosing = false;
  readonly #byName = new Map<string, ScheduledJob>();
  /** The deletions that runs have asked for, and that no caller awaits. */
  readonly #deletions = new Set<Promise<unknown>>();

  constructor(context: Context) {
    const { sessions } = context;
    const { clock } = sessions;
    const lookAtAll = (): void => {
      this.steps.clear();
      if (!this.isClosing) this.steps.addAll(this.#byName.values());
    };
    this.context = context;
    this.steps = new StepQueue(clock);
    this.timers = new WallTimers({ clock, onDue: (jobs) => this.steps.addAll(jobs), onSetBack: lookAtAll });
    // A new session has no watches, and no watch fires for a store that has gone back.
    sessions.onConnected(lookAtAll);
    onAbort(sessions.ended, () => this.#halt());
  }

  /**
   * With `replacesByName`, a job of that name is stopped. The new one begins when that has ended.
   *
   * @throws TypeError if the name is taken.
   * @throws RecipeError FULL
   */
  add(name: string, rules: NamedRules, task: (run: JobRun) => unknown): Job {
    assert(!this.isClosing, 'a closed coordinator gets no job');
    const former = this.#byName.get(name);
    if (former?.isStopped === false && !this.context.replacesByName)
      throw new TypeError(`the job ${quoted(name)} is scheduled already: choose another name, or await its stop()`);
    if (former === undefined && this.#byName.size >= JOBS_MAX)
      throw new RecipeError('FULL', `${JOBS_MAX} jobs are scheduled: stop some, or let one job do the work of ${quoted(name)} and others`);
    if (former === undefined) checkHeapBudget(this.context.memory, this.#byName.size * BYTES_OF.job, 'scheduled jobs');
    const job = new ScheduledJob(this, name, rules, task, former?.withdraw());
    this.#byName.set(name, job);
    return job;
  }

  /** Stops a job here, and deletes it for all instances. */
  async delete(name: string, signal: AbortSignal | undefined): Promise<void> {
    const { context } = this;
    throwIfAborted(signal);
    const job = this.#byName.get(name);
    const ended = job?.withdraw() ?? Promise.resolve();
    if (job?.isCalledByRun !== true) return deleteJob(context, name, ended, signal);
    const deleted: Promise<unknown> = ended
      .then(() => deleteJob(context, name, ended))
      .catch((err) => context.logger.error({ err, job: name }, `the job ${quoted(name)} could not be deleted after its run`))
      .then(() => this.#deletions.delete(deleted));
    this.#deletions.add(deleted);
  }

  /** Frees the name of a job that has ended. */
  forget(name: string, job: ScheduledJob): void {
    if (this.#byName.get(name) === job) this.#byName.delete(name);
  }

  /** Starts no further run. Resolves when the runs here have ended, and are recorded. */
  async close(reason: RecipeError): Promise<void> {
    this.#halt();
    for (const job of this.active) job.noteClose(reason);
    const ends: Promise<void>[] = [];
    await inTurns(this.context.sessions.clock, [...this.active], (job) => ends.push(job.withdraw(reason)));
    await Promise.all(ends);
    await Promise.all(this.#deletions);
  }

  #halt(): void {
    this.isClosing = true;
    this.steps.clear();
    this.timers.close();
  }
}
