/** The loop by which one instance takes part in a job. */
import type { Client } from '@quorate/client';
import { joinPath } from '@quorate/protocol';
import { onAbort, pause, RecipeError, untilLeaseIsGood } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import { type AbortOptions, signalOf } from '../arguments.js';
import type { Context } from '../context.js';
import { quoted, znodeName } from '../names.js';
import { isCausedBy, type Task } from '../tasks.js';
import { type Failure, failureOf, textOf } from './failure.js';
import { HistoryKeeper } from './history-keeper.js';
import { hasGoneBack, type JobRules, LATE_MS_MAX, nextStep, type Step } from './job-plan.js';
import type { JobRecord, RunRecord } from './job-record.js';
import { JobStore, type StoredJob } from './job-store.js';
import { entriesOf, type PastRun, pastRunOf, type SkippedTimes } from './past-runs.js';
import { describeSkips } from './skips.js';

/** The longest sleep, in milliseconds. The wall clock may jump, and the record may be deleted. */
const SLEEP_MS_MAX = 30_000;

/** The argument of a job's task. */
export interface JobRun {
  /** The time for which this run is. */
  readonly scheduledAt: Date;
  /** A signal that aborts before another run can begin. */
  readonly signal: AbortSignal;
  /** A number greater than that of every earlier run. */
  readonly fencingToken: number;
  /** 1, or more if the run is repeated because of `rerun`. */
  readonly attempt: number;
}

/** The last run of a job, in any instance. */
export interface LastRun extends PastRun {
  /** The number of scheduled times that were skipped since the job was first scheduled. */
  readonly skipped: number;
}

export interface Job {
  /** Returns the last run, or undefined if there was none. */
  lastRun(options?: AbortOptions): Promise<LastRun | undefined>;
  /** Returns the last runs in all instances, and the last skipped times, the newest first. */
  history(options?: AbortOptions): Promise<(PastRun | SkippedTimes)[]>;
  /** Stops scheduling the job in this instance, and resolves when its run here has ended. */
  stop(): Promise<void>;
}

/** The rules of a job, with its schedule in the words of the application. */
type NamedRules = JobRules & { readonly expression: string; readonly timeZone: string };

export class ScheduledJob implements Job {
  /** Resolves when the loop has ended. */
  readonly stopped: Promise<void>;
  readonly #context: Context;
  readonly #name: string;
  readonly #rules: NamedRules;
  readonly #work: (run: JobRun) => unknown;
  readonly #store: JobStore;
  readonly #history: HistoryKeeper;
  readonly #stopping = new AbortController();
  /** The newest record that this instance has read or written; undefined before the first. */
  #newest: JobRecord | undefined;
  /** True once the record has named this instance's schedule. Instances must not fight over it. */
  #hasShownSchedule = false;
  #hasWarnedOfClock = false;

  constructor(context: Context, name: string, rules: NamedRules, work: (run: JobRun) => unknown) {
    this.#context = context;
    this.#name = name;
    this.#rules = rules;
    this.#work = work;
    this.#store = new JobStore(joinPath(joinPath(context.root, 'jobs'), znodeName(name)), context.acl);
    this.#history = new HistoryKeeper(context, name, rules.schedule);
    this.stopped = context.telemetry.detached(() => this.#loop(context.sessions.clock.wallNow()));
  }

  async lastRun(options?: AbortOptions): Promise<LastRun | undefined> {
    const record = (await this.#context.sessions.run((client, signal) => this.#readNewest(client, signal), signalOf('lastRun', options)))
      ?.record;
    return record?.run && { ...pastRunOf(record.run), skipped: record.skipped };
  }

  async history(options?: AbortOptions): Promise<(PastRun | SkippedTimes)[]> {
    const read = async (client: Client, signal: AbortSignal): Promise<(PastRun | SkippedTimes)[]> => {
      const stored = await this.#readNewest(client, signal);
      return stored === undefined ? [] : entriesOf(await this.#history.read(client, stored, signal), stored.record.run);
    };
    return this.#context.sessions.run(read, signalOf('history', options));
  }

  stop(): Promise<void> {
    this.#stopping.abort(new RecipeError('DISPOSED', `the job ${quoted(this.#name)} was stopped`));
    return this.stopped;
  }

  async #readNewest(client: Client, signal: AbortSignal): Promise<StoredJob | undefined> {
    await client.sync('/', { signal });
    return this.#store.read(client, signal);
  }

  async #loop(sinceMs: number): Promise<void> {
    const { sessions, logger } = this.#context;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      try {
        await sessions.run((client, either) => this.#step(client, sinceMs, either), signal);
      } catch (err) {
        if (signal.aborted || sessions.ended.aborted) return;
        logger.error({ err, job: this.#name }, `the job ${quoted(this.#name)} cannot be scheduled, and will be tried again`);
        await pause(sessions.clock, SLEEP_MS_MAX, { signal }).catch(() => {});
      }
    }
  }

  async #step(client: Client, sinceMs: number, signal: AbortSignal): Promise<void> {
    const stored = await this.#store.read(client, signal);
    // A record that was deleted begins anew.
    if (stored === undefined) {
      const throughMs = this.#newest ? client.clock.wallNow() : sinceMs;
      return this.#store.create(client, this.#withSchedule({ throughMs, skipped: 0, success: null }), signal);
    }
    const record = await this.#history.observe(client, stored, signal);
    const nowMs = client.clock.wallNow();
    const lost = this.#newest && hasGoneBack(record, this.#newest, nowMs) ? this.#newest : undefined;
    this.#newest = lost ?? record;
    if (stored.isRunning) return this.#store.untilIdle(client, signal);
    if (lost !== undefined) return this.#writeBack(client, lost, stored);
    this.#checkClock(record, nowMs);
    const step = nextStep(record, this.#rules, nowMs, { sinceMs, outage: this.#context.sessions.lastOutage });
    this.#hasShownSchedule ||= record.schedule === this.#rules.expression && record.timeZone === this.#rules.timeZone;
    if (step.type === 'wait' && !this.#hasShownSchedule) {
      this.#hasShownSchedule = await this.#store.write(client, this.#withSchedule(record), stored);
      return;
    }
    if (step.type === 'wait') return pause(client.clock, Math.min(step.untilMs - nowMs, SLEEP_MS_MAX), { signal });
    signal.throwIfAborted();
    const next = this.#withSchedule({ ...record, throughMs: step.throughMs, skipped: record.skipped + step.skipped, skips: step.skips });
    const written = await (step.type === 'skip' ? this.#skip(client, stored, step, next) : this.#take(client, stored, step, next));
    // The writer of the earlier record may have died before it could keep that.
    if (written !== undefined)
      await this.#context.sessions.run((current, ended) => this.#history.keep(current, stored.stat, [record, written], ended));
  }

  /** Records skipped times. Returns the record, unless another instance was first. */
  async #skip(client: Client, stored: StoredJob, step: Extract<Step, { type: 'skip' }>, next: JobRecord): Promise<JobRecord | undefined> {
    if (!(await this.#store.write(client, next, stored))) return undefined;
    this.#report(step);
    return next;
  }

  /** Claims a time, and runs it. Returns the record of its end, unless another was first. */
  async #take(client: Client, stored: StoredJob, step: Extract<Step, { type: 'run' }>, next: JobRecord): Promise<JobRecord | undefined> {
    const { scheduledAtMs, attempt } = step;
    const run: RunRecord = { scheduledAtMs, startedAtMs: client.clock.wallNow(), attempt, outcome: 'running', ...this.#context.instance };
    const claimed = { ...next, run };
    const claim = await this.#store.claim(client, claimed, stored);
    if (claim === undefined) return undefined;
    this.#report(step);
    const { sessions, tokens } = this.#context;
    if (!tokens.isCurrent) await sessions.run((current) => tokens.catchUp(current));
    const fencingToken = tokens.of(client, claim.zxid);
    await untilLeaseIsGood(client);
    const task = this.#context.tasks.begin(client);
    this.#store.guard(client, claim, task.signal, task.abort);
    const ended = this.#history.withSuccess({ ...next, run: await this.#run(run, fencingToken, task) });
    task.end();
    this.#newest = ended;
    await sessions.run((current) => this.#store.finish(current, claim, { claimed, ended }));
    return ended;
  }

  /** Writes a record that the store has lost, so that no instance runs its times again. */
  async #writeBack(client: Client, lost: JobRecord, stored: StoredJob): Promise<void> {
    const run: RunRecord | undefined = lost.run?.outcome === 'running' ? { ...lost.run, outcome: 'interrupted' } : lost.run;
    if (!(await this.#store.write(client, this.#withSchedule({ ...lost, run }), stored))) return;
    const remedy = `it is again recorded as done up to ${dateOf(lost.throughMs).toISOString()}`;
    this.#context.logger.warn(
      { job: this.#name },
      `the store has gone back, and had lost runs of the job ${quoted(this.#name)}: ${remedy}`,
    );
  }

  #withSchedule(record: JobRecord): JobRecord {
    const { schedule, expression, timeZone } = this.#rules;
    return { ...record, schedule: expression, timeZone, nextMs: schedule(record.throughMs) };
  }

  /** Runs the task, and returns the record of its end. */
  async #run(run: RunRecord, fencingToken: number, task: Task): Promise<RunRecord> {
    const { sessions, logger, telemetry } = this.#context;
    const given: JobRun = {
      scheduledAt: dateOf(run.scheduledAtMs),
      attempt: run.attempt,
      fencingToken,
      get signal() {
        return task.signal;
      },
    };
    const fields = { job: this.#name, scheduledAt: given.scheduledAt.toISOString() };
    let failure: Failure | undefined;
    const overdueMs = (this.#rules.schedule(run.startedAtMs) ?? Infinity) + LATE_MS_MAX - run.startedAtMs;
    const warn = (): void => logger.warn(fields, `the job ${quoted(this.#name)} is still running, and holds up its next time`);
    const overdue = overdueMs === Infinity ? undefined : sessions.clock.setTimer(overdueMs, warn);
    onAbort(task.signal, () => overdue?.cancel());
    try {
      await telemetry.observe('job', this.#name, async () => this.#work(given));
    } catch (err) {
      failure = failureOf(err);
      if (!isCausedBy(task.signal, err)) logger.error({ err, ...fields }, `the job ${quoted(this.#name)} has failed`);
    }
    const { aborted, reason } = task.signal;
    if (aborted) logger.warn({ ...fields, reason: textOf(reason) }, `the job ${quoted(this.#name)} was interrupted`);
    const outcome = aborted ? 'interrupted' : failure ? 'failed' : 'succeeded';
    const cause = failure?.cause ?? (aborted ? failureOf(reason).error : undefined);
    return { ...run, ...failure, cause, outcome, endedAtMs: sessions.clock.wallNow() };
  }

  #report({ skipped, skips }: Extract<Step, { skipped: number }>): void {
    if (skipped === 0) return;
    this.#context.telemetry.skipped(this.#name, skipped);
    this.#context.logger.warn(
      { job: this.#name, skipped, reason: describeSkips(skips) },
      `the job ${quoted(this.#name)} has skipped ${skipped} of its times`,
    );
  }

  #checkClock({ throughMs }: JobRecord, nowMs: number): void {
    const isAhead = throughMs > nowMs + LATE_MS_MAX;
    if (isAhead && !this.#hasWarnedOfClock) {
      const advice = `set the clocks right, and delete ${this.#store.path} if it has a wrong time`;
      const message = `the job ${quoted(this.#name)} is done up to ${dateOf(throughMs).toISOString()}, which is in the future here`;
      this.#context.logger.warn({ job: this.#name }, `${message}: ${advice}`);
    }
    this.#hasWarnedOfClock = isAhead;
  }
}
