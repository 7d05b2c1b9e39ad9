/**
 * One instance's part in a job. It takes a step if the record or an order has changed, a time has
 * come, or a run here has ended. `JobPlanner` decides what the step does.
 */

import type { Client } from '@quorate/client';
import { bindContext } from '@quorate/ports/internal';
import { assert, isZooKeeperError } from '@quorate/protocol/internal';
import { type JobRecord, RecipeError, type RunRecord, untilLeaseIsGood } from '@quorate/recipes/internal';
import { quoted } from '../names.js';
import type { StopCause } from '../runs/ends.js';
import { inTurn } from '../turns.js';
import { type JobHandle, SharedJob } from './job-handle.js';
import { logIfGivenUp, logIfOvertaken, logNotice } from './job-log.js';
import { type Decision, JobPlanner, type NamedRules, type Notice, type ObservedRecord } from './job-planner.js';
import { type JobRun, Run } from './job-run.js';
import type { Claim, StoredJob } from './job-store.js';
import type { Jobs } from './jobs.js';
import type { Stepper } from './step-queue.js';

/** The pause after a step has failed, in milliseconds. */
const RETRY_MS = 30_000;

/** A job that this instance schedules. */
export interface Job extends JobHandle {
  /**
   * Stops scheduling the job in this instance, and resolves when its run here has ended. That wait
   * has no limit. If that run calls it, it resolves at once.
   */
  stop(): Promise<void>;
}

/** A run here, from its claim until its end is recorded. */
interface ActiveRun {
  readonly run: Run;
  readonly claim: Claim;
  /** The record before the claim. */
  readonly before: StoredJob;
  /** True if the run has something to record. */
  needsRecording: boolean;
}

export class ScheduledJob extends SharedJob implements Job, Stepper {
  /** Takes a step, in the asynchronous context in which the job was scheduled. */
  readonly step: (queuedMs: number) => Promise<void>;
  readonly #jobs: Jobs;
  readonly #name: string;
  readonly #rules: NamedRules;
  readonly #work: (run: JobRun) => unknown;
  readonly #planner: JobPlanner;
  readonly #wake = (): void => {
    this.#isUnchanged = false;
    this.#jobs.steps.add(this);
  };
  /** The record by which the job waits, which need not be read again until its watch fires. */
  #waitingOn: (StoredJob & ObservedRecord) | undefined;
  #isUnchanged = false;
  /** A step that the history lacks. Its turn comes after the other jobs that are due. */
  #unappended: { readonly before: StoredJob; readonly written: JobRecord } | undefined;
  /** The end of the job that this one replaces. Two of one session would share a marker's name. */
  #former: Promise<void> | undefined;
  /** Ends the waits of the look that is under way. */
  #deciding: AbortController | undefined;
  #current: ActiveRun | undefined;
  #stopped: { readonly reason: unknown; readonly ended: Promise<void>; readonly end: () => void } | undefined;
  /** The notice of the last wait. */
  #loggedNotice: Notice['type'] | undefined;

  constructor(jobs: Jobs, name: string, rules: NamedRules, work: (run: JobRun) => unknown, former: Promise<void> | undefined) {
    const { context } = jobs;
    super(jobs, name, rules.schedule);
    this.#jobs = jobs;
    this.#name = name;
    this.#rules = rules;
    this.#work = work;
    this.#planner = new JobPlanner(rules, context.scheduleOf, context.sessions.clock.wallNow());
    this.step = context.telemetry.detached(() => bindContext((queuedMs: number) => this.#step(queuedMs)));
    this.#former = former?.then(() => {
      this.#former = undefined;
      this.#endIfStopped();
      this.#wake();
    });
    this.#wake();
  }

  get isStopped(): boolean {
    return this.#stopped !== undefined;
  }

  get isUrgent(): boolean {
    return this.#current?.needsRecording === true;
  }

  stop(): Promise<void> {
    const ended = this.withdraw();
    return this.isCalledByRun ? Promise.resolve() : ended;
  }

  /** Stops the job, and resolves when nothing of it is left in this instance. */
  withdraw(reason: unknown = new RecipeError('DISPOSED', `the job ${quoted(this.#name)} was stopped`)): Promise<void> {
    if (this.#stopped !== undefined) return this.#stopped.ended;
    let end!: () => void;
    this.#stopped = { reason, ended: new Promise((resolve) => (end = resolve)), end };
    this.#deciding?.abort(reason);
    this.#stopRun(reason, this.isCalledByRun ? 'ownStop' : 'shutdown');
    this.#endIfStopped();
    return this.#stopped.ended;
  }

  /** Notes a shutdown, of which the run may learn before the job is withdrawn. */
  noteClose(reason: RecipeError): void {
    this.#current?.run.noteStop(reason, this.isCalledByRun ? 'ownClose' : 'shutdown');
  }

  protected override firstRecord(): JobRecord | undefined {
    return this.#isScheduled ? this.#planner.firstRecord(this.#jobs.context.sessions.clock.wallNow()) : undefined;
  }

  get isCalledByRun(): boolean {
    return this.#current?.run.isCalling === true;
  }

  get #isScheduled(): boolean {
    return this.#stopped === undefined && !this.#jobs.isClosing;
  }

  async #step(queuedMs: number): Promise<void> {
    const { context, active, timers } = this.#jobs;
    const { sessions, logger } = context;
    const current = this.#current;
    if (current === undefined ? !this.#isScheduled || this.#former !== undefined : !current.needsRecording) return;
    timers.delete(this);
    active.add(this);
    this.#deciding = current === undefined ? new AbortController() : undefined;
    try {
      if (current !== undefined) await this.#record(current);
      else await sessions.run((client, signal) => this.#readAndDecide(client, queuedMs, signal), this.#deciding?.signal);
    } catch (err) {
      const isAborted = this.#deciding?.signal.aborted || sessions.ended.aborted;
      if (!isAborted) logger.error({ err, job: this.#name }, `the job ${quoted(this.#name)} cannot be scheduled, and will be tried again`);
      this.#waitUntil(sessions.clock.wallNow() + RETRY_MS);
    }
    this.#deciding = undefined;
    if (this.#current === undefined) active.delete(this);
    this.#endIfStopped();
  }

  async #readAndDecide(client: Client, queuedMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = client;
    await this.#catchUpHistory();
    const stored = await this.#read(client, signal);
    if (stored === undefined) {
      await this.store.create(client, this.#planner.firstRecord(clock.wallNow()), signal);
      return this.#wake();
    }
    const record = await this.historyStore.observe(client, stored, signal);
    const outage = this.#jobs.context.sessions.lastOutage;
    const decision = await inTurn(clock, () =>
      this.#planner.decide({ ...stored, record }, { nowMs: clock.wallNow(), monotonicMs: clock.now(), queuedMs, outage }),
    );
    signal.throwIfAborted();
    if (decision === undefined) return;
    if (decision.type === 'claim') return this.#claim(client, { ...stored, record }, decision);
    if (decision.type === 'write') return this.#write(client, { ...stored, record }, decision);
    if (decision.notice?.type !== this.#loggedNotice) this.#log(decision.notice);
    this.#loggedNotice = decision.notice?.type;
    this.#waitingOn = stored;
    this.#waitUntil(decision.untilMs);
  }

  async #read(client: Client, signal: AbortSignal): Promise<(StoredJob & ObservedRecord) | undefined> {
    const known = this.#waitingOn;
    this.#waitingOn = undefined;
    if (this.#isUnchanged && known?.connection.aborted === false) return known;
    this.#isUnchanged = true;
    const [stored, isRequested] = await Promise.all([
      this.store.read(client, signal, this.#wake),
      this.store.hasRequest(client, signal, this.#wake),
    ]);
    return stored && { ...stored, isRequested };
  }

  async #write(client: Client, before: StoredJob, { record, notice }: Extract<Decision, { type: 'write' }>): Promise<void> {
    const isWritten = await this.store.write(client, record, before).catch((error) => {
      // The write may have been made, and then no instance would report this interruption.
      if (notice?.type === 'orphaned' && isZooKeeperError(error, 'CONNECTION_LOSS')) this.#log(notice);
      throw error;
    });
    // A write that the servers refuse must not be repeated at once.
    this.#wake();
    if (!isWritten) return;
    this.#planner.wrote(record);
    this.#log(notice);
    if (notice?.type === 'skipped' || notice?.type === 'corrected') await this.#appendToHistory(before, record);
  }

  /** Claims a time, and starts its run, unless another instance was first. */
  async #claim(client: Client, before: StoredJob, decision: Extract<Decision, { type: 'claim' }>): Promise<void> {
    const { context } = this.#jobs;
    const { tasks, instance, freshness } = context;
    const record: RunRecord = { ...decision.run, startedAtMs: client.clock.wallNow(), outcome: 'running', ...instance };
    const claim = await this.store.claim(client, { ...decision.record, run: record }, before);
    if (claim === undefined) return this.#wake();
    this.#planner.wrote(claim.record);
    this.#log(decision.notice);
    logIfOvertaken(context, this.#name, before.record.run, record);
    const fencingToken = await this.#tokenOf(client, claim);
    if (!freshness.isFresh) await new Promise<void>((resolve) => freshness.whenFresh(resolve));
    await untilLeaseIsGood(client);
    const task = tasks.begin(client);
    const guard = (): void => this.store.guard(client, claim, task.signal, task.abort);
    const { schedule, retries } = this.#rules;
    const nextMs = schedule(record.startedAtMs);
    const run = new Run(context, { name: this.#name, record, nextMs, fencingToken, task, retries, guard });
    const current: ActiveRun = { run, claim, before, needsRecording: false };
    assert(this.#current === undefined, 'an instance has one run of a job at a time');
    this.#current = current;
    if (this.#stopped !== undefined) this.#stopRun(this.#stopped.reason, 'shutdown');
    void inTurn(client.clock, () => run.perform(this.#work)).then(() => this.#requestRecording(current));
  }

  /** Gives the claim up if it gets no token. Its marker would stop the job in every instance. */
  async #tokenOf(client: Client, claim: Claim): Promise<number> {
    const { sessions, tokens } = this.#jobs.context;
    try {
      if (!tokens.isCurrent) await sessions.run((newest) => tokens.catchUp(newest));
      return tokens.of(client, claim.zxid);
    } catch (error) {
      await sessions.run((newest) => this.store.release(newest, claim));
      throw error;
    }
  }

  /** Records a shutdown at once, because the process may be killed before the task ends. */
  #stopRun(reason: unknown, cause: StopCause): void {
    const current = this.#current;
    current?.run.stop(reason, cause);
    if (current?.run.record.outcome === 'running' && this.#rules.rerun) this.#requestRecording(current);
  }

  #requestRecording(current: ActiveRun): void {
    current.needsRecording = true;
    this.#wake();
  }

  /** Records the run here as it stands. If it has ended, the job is free for the next. */
  async #record(current: ActiveRun): Promise<void> {
    const { context } = this.#jobs;
    const { claim, before } = current;
    const { record: run } = current.run;
    current.needsRecording = false;
    if (run.outcome === 'running') return context.sessions.run((client) => this.store.amend(client, claim, run));
    const ended = this.historyStore.withSuccess({ ...claim.record, run });
    this.#planner.wrote(ended);
    try {
      const isFirst = await context.sessions.run((client) => this.store.finish(client, claim, ended));
      if (isFirst) logIfGivenUp(context, this.#name, this.#rules, run);
    } finally {
      this.#current = undefined;
    }
    this.#wake();
    await this.#appendToHistory(before, ended);
  }

  /** Adds a step to the history, and the one before, whose writer may have died too early. */
  async #appendToHistory(before: StoredJob, written: JobRecord): Promise<void> {
    this.#unappended = { before, written };
    if (!this.#jobs.steps.isCrowded) await this.#catchUpHistory();
  }

  async #catchUpHistory(): Promise<void> {
    if (this.#unappended === undefined) return;
    const { before, written } = this.#unappended;
    this.#unappended = undefined;
    await this.#jobs.context.sessions.run((client, ended) =>
      this.historyStore.append(client, before.stat, [before.record, written], ended),
    );
  }

  #waitUntil(ms: number): void {
    if (this.#isScheduled) this.#jobs.timers.set(this, ms);
  }

  #log(notice: Notice | undefined): void {
    if (notice !== undefined) logNotice(this.#jobs.context, this.#name, this.#rules, notice);
  }

  /** Ends a stopped job once it is idle. */
  #endIfStopped(): void {
    const { context, active, timers, isClosing } = this.#jobs;
    if (this.#stopped === undefined || active.has(this) || this.#former !== undefined) return;
    timers.delete(this);
    if (!isClosing) this.store.unwatch(context.sessions.client, this.#wake);
    this.#jobs.forget(this.#name, this);
    this.#stopped.end();
  }
}
