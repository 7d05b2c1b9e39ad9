/** The loop by which one instance takes part in a job. */
import type { Client } from '@quorate/client';
import { joinPath } from '@quorate/protocol';
import { onAbort, pause, RecipeError, untilLeaseIsGood } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import { type AbortOptions, signalOf } from '../arguments.js';
import type { Context, Instance } from '../context.js';
import { quoted, znodeName } from '../names.js';
import { isCausedBy, type Task } from '../tasks.js';
import { hasGoneBack, type JobRules, LATE_MS_MAX, nextStep, type Step } from './job-plan.js';
import type { JobOutcome, JobRecord, RunRecord } from './job-record.js';
import { JobStore, type StoredJob } from './job-store.js';

/** The longest sleep, in milliseconds. The wall clock may jump, and the record may be deleted. */
const SLEEP_MS_MAX = 30_000;

/** The number of characters of an error that the record keeps. */
const ERROR_LENGTH_MAX = 1_000;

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
export interface LastRun {
  readonly scheduledAt: Date;
  readonly startedAt: Date;
  /** The end of the task; undefined while it runs, or if its instance has died. */
  readonly endedAt: Date | undefined;
  readonly instance: Instance;
  readonly attempt: number;
  readonly outcome: JobOutcome;
  /** The error of the task, as text. */
  readonly error: string | undefined;
  /** The number of scheduled times that were skipped since the job was first scheduled. */
  readonly skipped: number;
}

export interface Job {
  /** Returns the last run, or undefined if there was none. */
  lastRun(options?: AbortOptions): Promise<LastRun | undefined>;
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
    this.stopped = context.telemetry.detached(() => this.#loop(context.sessions.clock.wallNow()));
  }

  async lastRun(options?: AbortOptions): Promise<LastRun | undefined> {
    const read = async (client: Client, signal: AbortSignal): Promise<JobRecord | undefined> => {
      await client.sync('/', { signal });
      return (await this.#store.read(client, signal))?.record;
    };
    const record = await this.#context.sessions.run(read, signalOf('lastRun', options));
    if (record?.run === undefined) return undefined;
    const { scheduledAtMs, startedAtMs, endedAtMs, host, pid, attempt, outcome, error } = record.run;
    const times = { scheduledAt: dateOf(scheduledAtMs), startedAt: dateOf(startedAtMs) };
    const endedAt = endedAtMs === undefined ? undefined : dateOf(endedAtMs);
    return { ...times, endedAt, instance: { host, pid }, attempt, outcome, error, skipped: record.skipped };
  }

  stop(): Promise<void> {
    this.#stopping.abort(new RecipeError('DISPOSED', `the job ${quoted(this.#name)} was stopped`));
    return this.stopped;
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
    const nowMs = client.clock.wallNow();
    // A record that was deleted begins anew.
    if (stored === undefined)
      return this.#store.create(client, this.#withSchedule({ throughMs: this.#newest ? nowMs : sinceMs, skipped: 0 }), signal);
    const { record, isRunning } = stored;
    const lost = this.#newest && hasGoneBack(record, this.#newest, nowMs) ? this.#newest : undefined;
    this.#newest = lost ?? record;
    if (isRunning) return this.#store.untilIdle(client, signal);
    if (lost !== undefined) return this.#writeBack(client, lost, stored);
    this.#checkClock(record, nowMs);
    const step = nextStep(record, this.#rules, nowMs);
    this.#hasShownSchedule ||= record.schedule === this.#rules.expression && record.timeZone === this.#rules.timeZone;
    if (step.type === 'wait' && !this.#hasShownSchedule) {
      this.#hasShownSchedule = await this.#store.write(client, this.#withSchedule(record), stored);
      return;
    }
    if (step.type === 'wait') return pause(client.clock, Math.min(step.untilMs - nowMs, SLEEP_MS_MAX), { signal });
    signal.throwIfAborted();
    const next = this.#withSchedule({ ...record, throughMs: step.throughMs, skipped: record.skipped + step.skipped });
    if (step.type === 'skip') {
      if (await this.#store.write(client, next, stored)) this.#report(step);
      return;
    }
    const { scheduledAtMs, attempt } = step;
    const run: RunRecord = { scheduledAtMs, startedAtMs: nowMs, attempt, outcome: 'running', ...this.#context.instance };
    const claimed = { ...next, run };
    const claim = await this.#store.claim(client, claimed, stored);
    if (claim === undefined) return;
    this.#report(step);
    const { sessions, tokens } = this.#context;
    if (!tokens.isCurrent) await sessions.run((current) => tokens.catchUp(current));
    const fencingToken = tokens.of(client, claim.zxid);
    await untilLeaseIsGood(client);
    const task = this.#context.tasks.begin(client);
    this.#store.guard(client, claim, task.signal, task.abort);
    const ended = { ...next, run: await this.#run(run, fencingToken, task) };
    task.end();
    this.#newest = ended;
    await sessions.run((current) => this.#store.finish(current, claim, { claimed, ended }));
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
    let failure: { readonly error: string } | undefined;
    const overdueMs = (this.#rules.schedule(run.startedAtMs) ?? Infinity) + LATE_MS_MAX - run.startedAtMs;
    const warn = (): void => logger.warn(fields, `the job ${quoted(this.#name)} is still running, and holds up its next time`);
    const overdue = overdueMs === Infinity ? undefined : sessions.clock.setTimer(overdueMs, warn);
    onAbort(task.signal, () => overdue?.cancel());
    try {
      await telemetry.observe('job', this.#name, async () => this.#work(given));
    } catch (err) {
      failure = { error: textOf(err).slice(0, ERROR_LENGTH_MAX) };
      if (!isCausedBy(task.signal, err)) logger.error({ err, ...fields }, `the job ${quoted(this.#name)} has failed`);
    }
    const { aborted, reason } = task.signal;
    if (aborted) logger.warn({ ...fields, reason: textOf(reason) }, `the job ${quoted(this.#name)} was interrupted`);
    const outcome = aborted ? 'interrupted' : failure ? 'failed' : 'succeeded';
    return { ...run, ...failure, outcome, endedAtMs: sessions.clock.wallNow() };
  }

  #report({ skipped }: Extract<Step, { skipped: number }>): void {
    if (skipped === 0) return;
    this.#context.telemetry.skipped(this.#name, skipped);
    this.#context.logger.warn({ job: this.#name, skipped }, `the job ${quoted(this.#name)} has skipped ${skipped} of its times`);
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

function textOf(error: unknown): string {
  try {
    return String(error);
  } catch {
    return 'a value that has no text';
  }
}
