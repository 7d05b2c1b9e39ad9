/** One instance of a service, whose tasks do what people's tasks do. */
import { Client } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { isZooKeeperError, OpCode, type Request } from '@quorate/protocol';
import { isRecipeError } from '@quorate/recipes';
import {
  type Coordinator,
  type Job,
  type JobHandle,
  type JobRun,
  NonRetriableError,
  openCoordinator,
  RetryAfterError,
  type Value,
} from '@quorate/service';
import { MINUTE_MS } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, SAFE_BLOCK_MS, SESSION_MS, type World } from '../../harness/leaping-world.ts';
import { Process } from '../../harness/virtual-process.ts';
import { type Chronicle, type Claim, iso, type JobKind, type Line, type Order, type Run, type Scheduling } from './chronicle.ts';
import { type Counters, type Release, schemaOf } from './releases.ts';

const MINE = new Error('the task fails on purpose');

/** The errors that a life may log: a lost session, and a run that has used up its attempts. */
const EXPECTED = /has given up|session/;

const LONG_WAYS = ['hang', 'save'] as const;
const WAYS = [...LONG_WAYS, 'throw', 'work', 'work', 'block', 'stop'] as const;

/** The ways of a job with `attempts`, which are there to be used up. */
const FAILING_WAYS = [...LONG_WAYS, 'throw', 'throw', 'throw', 'throw', 'work', 'later', 'never'] as const;

export class Instance {
  readonly release: Release;
  readonly process: Process;
  /** True if its tasks simply return. */
  readonly #isTame: boolean;
  readonly #world: World;
  readonly #chronicle: Chronicle;
  readonly #name: string;
  readonly #schedulings: Scheduling[] = [];
  readonly #runs = new Set<Run>();
  readonly #jobs = new Map<JobKind, Job>();
  /** The last claim for each job, unless its run has begun. */
  readonly #claims = new Map<JobKind, Claim>();
  /** The orders that have no outcome yet. */
  readonly #orders = new Set<Order>();
  #coordinator!: Coordinator;
  #value!: Value<Counters>;
  /** The ends of the sleeps of its tasks. */
  readonly #sleeps = new Set<() => void>();
  #isClosing = false;
  #isDead = false;

  constructor(world: World, chronicle: Chronicle, name: string, release: Release, isTame: boolean) {
    this.#chronicle = chronicle;
    this.#isTame = isTame;
    this.#world = world;
    this.#name = name;
    this.release = release;
    this.process = new Process(world);
    this.process.onRequest = (request) => this.#noteClaim(request);
  }

  async start(): Promise<void> {
    const { random } = this.#world;
    const { process, release } = this;
    const log = (fields: Line['fields'], message: string): void => {
      if (this.#isDead) return;
      this.#chronicle.log.push({ fields, message });
      this.#chronicle.note(`${this.#name} logs: ${message}`);
    };
    const error = (fields: { err?: unknown }, message: string): void => {
      if (endOf(fields.err) !== undefined) return;
      log(fields as Line['fields'], message);
      if (!EXPECTED.test(message)) this.#world.fail('NoErrors', `${message}: ${(fields.err as Error | undefined)?.stack}`);
    };
    const connect = (): Promise<Client> =>
      Client.connect({ connector: process.connector(), clock: process, random, sessionTimeoutMs: SESSION_MS });
    this.#coordinator = await openCoordinator({ connect }, { logger: { info: log, warn: log, error } });
    this.#value = await this.#coordinator.value('counters', schemaOf(release), { initial: {} });
    this.#chronicle.note(`${this.#name} starts with release ${release.number}`);
    for (const [job, timetable] of release.jobs) {
      const scheduling: Scheduling = { job, timetable, fromMs: process.trueMs, toMs: Infinity };
      const { catchUp, rerun, attempts, backoff, timeoutMs } = job;
      const options = { timeZone: timetable.timeZone, catchUp, rerun, attempts, backoff, timeoutMs };
      const handle: Job = this.#coordinator.job(job.name, timetable.schedule, options, (run) => this.#run(run, scheduling, handle));
      this.#jobs.set(job, handle);
      this.#schedulings.push(scheduling);
      this.#chronicle.schedulings.push(scheduling);
    }
    const leadership = this.#coordinator.lead('leader', async ({ signal }) => {
      await this.#sleep(randomBelow(random, 60 * MINUTE_MS), signal);
      if (!signal.aborted) await this.#expectToEnd('stop() of a leader', leadership.stop());
    });
  }

  /** Adds one to a counter that this release knows. */
  async add(): Promise<void> {
    const { random } = this.#world;
    const field = pick(random, this.release.fields);
    const count = this.#chronicle.additions.get(field) ?? { done: 0, unsure: 0 };
    this.#chronicle.additions.set(field, count);
    count.unsure++;
    await this.#value.update((now) => ({ ...now, [field]: (now[field] ?? 0) + 1 }));
    count.unsure--;
    count.done++;
  }

  /** Returns the job that it schedules, or else a mere handle of that. */
  handleOf(job: JobKind): JobHandle {
    return (oneIn(this.#world.random, 2) && this.#jobs.get(job)) || this.#coordinator.job(job.name);
  }

  /** Gives an order. Never rejects. */
  async order(job: JobKind, kind: Order['kind']): Promise<void> {
    const order: Order = { job, kind, fromMs: this.#world.nowMs, toMs: Infinity, isDone: false };
    this.#chronicle.note(`${this.#name} calls ${kind}() of "${job.name}"`);
    this.#chronicle.orders.push(order);
    this.#orders.add(order);
    try {
      await this.handleOf(job)[kind]();
      order.isDone = true;
    } catch (error) {
      const isExpected = this.#isClosing || isZooKeeperError(error, 'NO_NODE');
      if (!isExpected) this.#world.fail('NoErrors', `${kind}() has failed: ${(error as Error).stack}`);
    }
    if (this.#orders.delete(order)) order.toMs = this.process.trueMs;
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#end('closes');
    await this.#coordinator.close();
    this.#die('closed', 0);
  }

  kill(): void {
    this.#end('is killed');
    this.#die('killed', EXPIRY_MS);
  }

  /** Stops the process for a time, as a debugger or a long computation does. */
  block(ms: number, run?: Run): void {
    const { nowMs } = this.#world;
    this.#chronicle.note(`${this.#name} blocks for ${ms} ms`);
    this.process.block(ms);
    this.#chronicle.troubles.push({ fromMs: nowMs, toMs: this.process.trueMs, ...(run && { run }) });
  }

  #end(how: string): void {
    this.#chronicle.note(`${this.#name} ${how}`);
    for (const scheduling of this.#schedulings) scheduling.toMs = Math.min(scheduling.toMs, this.#world.nowMs);
  }

  #die(end: Run['end'], heldMs: number): void {
    this.process.kill();
    for (const run of this.#runs) Object.assign(run, { end, toMs: this.#world.nowMs + heldMs });
    this.#runs.clear();
    for (const order of this.#orders) order.toMs = this.#world.nowMs + 1;
    this.#orders.clear();
    this.#chronicle.lostClaims.push(...this.#claims.values());
    // A task that never ended would slow down the promises of all later lives.
    this.#isDead = true;
    for (const wake of this.#sleeps) wake();
  }

  /** Notes a write that begins a run (docs/reference/data-formats.md). A task is not told why. */
  #noteClaim(request: Request): void {
    const write = request.type === OpCode.multi ? request.ops[0] : undefined;
    if (write?.type !== OpCode.setData) return;
    const job = [...this.#jobs.keys()].find(({ name }) => write.path === `/quorate/jobs/${encodeURIComponent(name)}`);
    const run = job && JSON.parse(Buffer.from(write.data ?? []).toString()).run;
    if (job !== undefined && run.outcome === 'running' && ![...this.#runs].some((other) => other.job === job))
      this.#claims.set(job, { job, sentMs: this.process.trueMs, isRequested: run.isRequested === true });
  }

  async #run(given: JobRun, scheduling: Scheduling, handle: Job): Promise<void> {
    const { random } = this.#world;
    const { job } = scheduling;
    const { skewMs, trueMs } = this.process;
    const { sentMs: claimedMs, isRequested } = this.#claims.get(job) as Claim;
    this.#claims.delete(job);
    const times = { scheduledAtMs: given.scheduledAt.getTime(), claimedMs, skewMs, fromMs: trueMs, toMs: Infinity };
    const run: Run = { job, attempt: given.attempt, isRequested, ...times };
    this.#chronicle.note(
      `${this.#name} runs "${job.name}" for ${iso(run.scheduledAtMs)}, attempt ${run.attempt}${isRequested ? ', on request' : ''}`,
    );
    this.#chronicle.runs.push(run);
    this.#runs.add(run);
    const isBacklog = job.catchUp === 'all' && run.attempt === 1 && this.process.wallNow() - run.scheduledAtMs > MINUTE_MS;
    try {
      if (!this.#isTame && !isBacklog && oneIn(random, job.oddOneIn)) await this.#misbehave(given, run, scheduling, handle);
      run.end ??= 'returned';
    } catch (error) {
      run.end ??= endOf(error) ?? (this.#isClosing ? 'closed' : 'aborted');
      throw error;
    } finally {
      if (this.#runs.delete(run)) run.toMs = this.process.trueMs;
    }
  }

  async #misbehave(given: JobRun, run: Run, scheduling: Scheduling, handle: Job): Promise<void> {
    const { random } = this.#world;
    const longMs = randomBelow(random, 2 ** randomBelow(random, 21));
    // A run that was interrupted is mostly a long one.
    const isLong = run.attempt > 1 && !oneIn(random, 5);
    const isFailing = run.job.attempts !== undefined && !oneIn(random, 4);
    const way = pick(random, isFailing ? FAILING_WAYS : isLong ? LONG_WAYS : WAYS);
    if (way === 'throw') throw MINE;
    if (way === 'later' || way === 'never') {
      run.pauseMs = way === 'later' ? randomBelow(random, 3 * MINUTE_MS) : Infinity;
      throw way === 'later' ? new RetryAfterError(way, run.pauseMs, { cause: MINE }) : new NonRetriableError(way, { cause: MINE });
    }
    if (way === 'block') return this.block(oneIn(random, 4) ? randomBelow(random, 2 * SESSION_MS) : SAFE_BLOCK_MS, run);
    if (way === 'stop') {
      if (!oneIn(random, 4)) return;
      await this.#sleep(100);
      scheduling.toMs = Math.min(scheduling.toMs, this.#world.nowMs);
      return this.#expectToEnd('stop() of a job', handle.stop());
    }
    const signals = way === 'save' ? [given.signal, given.stopping] : [given.signal];
    await this.#sleep(way === 'work' ? longMs : 20 * MINUTE_MS, ...signals);
    for (const signal of signals) signal.throwIfAborted();
  }

  async #expectToEnd(what: string, call: Promise<void>): Promise<void> {
    const timer = this.process.setTimer(0, () => this.#world.fail('StopEnds', `${what} waits for the task that has called it`));
    await call;
    timer.cancel();
  }

  #sleep(ms: number, ...signals: AbortSignal[]): Promise<void> {
    return new Promise((resolve) => {
      this.#sleeps.add(resolve);
      this.process.setTimer(ms, resolve);
      if (signals.some(({ aborted }) => aborted)) resolve();
      for (const signal of signals) signal.addEventListener('abort', () => resolve());
    });
  }
}

/** Returns the end of a run that has failed on purpose; undefined for any other error. */
function endOf(error: unknown): Run['end'] {
  if (error === MINE || (error as Error | undefined)?.cause === MINE) return 'threw';
  return isRecipeError(error, 'TIMEOUT') ? 'timedOut' : undefined;
}
