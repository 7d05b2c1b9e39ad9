/** The jobs that one instance schedules. A job that waits has no timer, promise or call. */
import { assert } from '@quorate/protocol/internal';
import { onAbort, RecipeError } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { quoted } from '../names.js';
import { inTurns } from '../turns.js';
import { type Job, type JobHost, ScheduledJob } from './job.js';
import type { NamedRules } from './job-planner.js';
import type { JobRun } from './job-run.js';
import { StepQueue } from './step-queue.js';
import { WallTimers } from './wall-timers.js';

/** The number of jobs that one coordinator schedules. */
export const JOBS_MAX = 100_000;

export class Jobs {
  readonly #host: JobHost;
  readonly #byName = new Map<string, ScheduledJob>();
  readonly #steps: StepQueue;
  readonly #timers: WallTimers<ScheduledJob>;
  /** The jobs that are in a step, or have a run here. */
  readonly #active = new Set<ScheduledJob>();
  #closing: RecipeError | undefined;

  constructor(context: Context) {
    const { sessions } = context;
    const { clock } = sessions;
    const steps = new StepQueue(clock);
    const lookAtAll = (): void => {
      steps.clear();
      if (this.#closing === undefined) steps.addAll(this.#byName.values());
    };
    this.#steps = steps;
    this.#timers = new WallTimers({ clock, onDue: (jobs) => steps.addAll(jobs), onSetBack: lookAtAll });
    this.#host = {
      context,
      steps,
      timers: this.#timers,
      active: this.#active,
      closing: () => this.#closing,
      forget: (name, job) => void (this.#byName.get(name) === job && this.#byName.delete(name)),
    };
    // A new session has no watches, and no watch fires for a store that has gone back.
    sessions.onConnected(lookAtAll);
    onAbort(sessions.ended, (reason) => this.#halt(reason as RecipeError));
  }

  /**
   * @param replace if true, a job of that name is stopped. The new one begins when that has ended.
   * @throws TypeError if the name is taken.
   * @throws RecipeError FULL
   */
  add(name: string, rules: NamedRules, task: (run: JobRun) => unknown, { replace = false } = {}): Job {
    assert(this.#closing === undefined, 'a closed coordinator gets no job');
    const former = this.#byName.get(name);
    if (former?.isStopped === false && !replace)
      throw new TypeError(`the job ${quoted(name)} is scheduled already: choose another name, or await its stop()`);
    if (former === undefined && this.#byName.size >= JOBS_MAX)
      throw new RecipeError('FULL', `${JOBS_MAX} jobs are scheduled: stop some, or let one job do the work of ${quoted(name)} and others`);
    const job = new ScheduledJob(this.#host, name, rules, task, former?.withdraw());
    this.#byName.set(name, job);
    return job;
  }

  /** Starts no further run. Resolves when the runs here have ended, and are recorded. */
  async close(reason: RecipeError): Promise<void> {
    this.#halt(reason);
    const ends: Promise<void>[] = [];
    await inTurns(this.#host.context.sessions.clock, [...this.#active], (job) => ends.push(job.close(reason)));
    await Promise.all(ends);
  }

  #halt(reason: RecipeError): void {
    this.#closing ??= reason;
    this.#steps.clear();
    this.#timers.close();
  }
}
