/** The work of a worker as one member of its queue: it runs what the state gives that member. */
import { onAbort, validate } from '@quorate/client/internal';
import { inRootContext } from '@quorate/ports/internal';
import { outputOf, RecipeError } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { existing } from '../members/chain.js';
import type { Member } from '../members/member.js';
import { quoted } from '../names.js';
import { Attempt, type AttemptResult } from '../runs/attempt.js';
import { failureOf, textOf } from '../runs/failure.js';
import { pauseAfter } from '../runs/retries.js';
import type { Task } from '../tasks.js';
import type { QueueCommands } from './machine/queue-machine.js';
import type { QueueState, StoredRun, StoredTask, WorkerEntry } from './machine/state.js';
import { idOf } from './machine/tasks.js';
import type { OpenQueue } from './open-queue.js';
import { TurnBatch } from './turn-batch.js';
import type { TaskRun, WorkerConfig } from './worker.js';

type QueueMember = Member<QueueState, QueueCommands>;

/** A run, from its assignment until the state has its end. */
interface AssignedRun {
  readonly token: number;
  readonly id: string;
  readonly data: string;
  readonly key: string | undefined;
  readonly trace: string | undefined;
  readonly attempt: number;
  readonly countsForRate: boolean;
  stage: 'assigned' | 'running' | 'ended';
  live?: { readonly task: Task; readonly attempt: Attempt } | undefined;
  isCancelled: boolean;
  /** Called when it has ended, or will never start. */
  onEnd?(): void;
}

export class WorkerSession {
  readonly #context: Context;
  readonly #queue: OpenQueue;
  readonly #config: WorkerConfig;
  readonly #member: QueueMember;
  readonly #runs = new Map<number, AssignedRun>();
  readonly #started: TurnBatch<number>;
  readonly #succeeded: TurnBatch<number>;
  readonly #returned: TurnBatch<number>;
  /** The tasks that run now, and those that wait until there is none. */
  #running = 0;
  readonly #idleListeners: (() => void)[] = [];
  #stopped: RecipeError | undefined;

  /** @param member one that has joined. */
  constructor(context: Context, queue: OpenQueue, config: WorkerConfig, member: QueueMember) {
    this.#context = context;
    this.#queue = queue;
    this.#config = config;
    this.#member = member;
    const { name } = member.znode;
    const { atEndOfTurn } = context;
    this.#started = new TurnBatch(atEndOfTurn, (tokens) => void member.send('start', { member: name, tokens }));
    this.#returned = new TurnBatch(atEndOfTurn, (tokens) => void member.send('giveBack', { member: name, tokens }));
    this.#succeeded = new TurnBatch(atEndOfTurn, (tokens) => {
      void member.send('succeed', { member: name, tokens }).then((hasForgotten) => hasForgotten === true && queue.log.idsForgotten());
    });
    onAbort(member.ended, (reason) => this.abort(reason));
    member.follow((entry, state) => this.#onStateChange(entry, state));
  }

  /** Starts no further task, and tells those that run. */
  retire(reason: RecipeError): void {
    if (this.#stopped !== undefined) return;
    this.#stopped = reason;
    void this.#member.send('retire', this.#member.znode.name);
    for (const run of this.#runs.values()) {
      if (run.stage === 'assigned') this.#giveBack(run);
      else run.live?.attempt.stop(reason);
    }
  }

  abort(reason: unknown): void {
    for (const run of this.#runs.values()) {
      if (run.stage === 'assigned') this.#close(run);
      else run.live?.task.abort(reason);
    }
  }

  /** Resolves when no task runs. */
  idle(): Promise<void> {
    return new Promise((resolve) => (this.#running === 0 ? resolve() : void this.#idleListeners.push(resolve)));
  }

  /** Reports what has ended, and gives back the rest. Never rejects. */
  leave(reason: RecipeError): Promise<void> {
    this.abort(reason);
    this.#succeeded.flush();
    return this.#member.leave(reason);
  }

  #onStateChange({ runs }: WorkerEntry, { running }: QueueState): void {
    for (const token of this.#runs.keys()) if (!runs.has(token)) this.#runs.delete(token);
    for (const [token, stored] of runs) {
      const task = existing(running, stored.number);
      const run = this.#runs.get(token) ?? this.#receive(token, stored, task);
      if (task.more?.isCancelled === true && !run.isCancelled) this.#cancel(run);
    }
  }

  #receive(token: number, { perMs, isolation }: StoredRun, task: StoredTask): AssignedRun {
    const { key, trace, attempt = 1 } = task.more ?? {};
    const { data } = task;
    const run: AssignedRun = {
      token,
      id: idOf(task),
      data,
      key,
      trace,
      attempt,
      countsForRate: perMs > 0,
      stage: 'assigned',
      isCancelled: false,
    };
    this.#runs.set(token, run);
    if (this.#stopped !== undefined) this.#giveBack(run);
    else this.#context.sessions.clock.defer(() => (isolation === 'none' ? this.#startSoon(run) : void this.#startAlone(run)));
    return run;
  }

  #cancel(run: AssignedRun): void {
    run.isCancelled = true;
    if (run.stage === 'assigned') this.#giveBack(run);
    else run.live?.task.abort(new RecipeError('DISPOSED', `the task ${quoted(run.id)} was cancelled`));
  }

  #startSoon(run: AssignedRun): void {
    this.#member.withLease(() => inRootContext(() => void this.#perform(run)));
  }

  /** Runs a task that may kill the process: after this worker's others, and beside no such task. */
  async #startAlone(run: AssignedRun): Promise<void> {
    const member = this.#member;
    if (run.stage !== 'assigned') return;
    const ended = new Promise<void>((resolve) => (run.onEnd = resolve));
    // Runs that were assigned before it may still wait for the lease.
    await Promise.race([new Promise<void>((resolve) => member.withLease(resolve)), ended]);
    await this.idle();
    await this.#queue.isolated(async () => {
      if (run.stage !== 'assigned') return;
      await member.send('isolate', { member: member.znode.name, token: run.token });
      this.#startSoon(run);
      await ended;
    });
  }

  async #perform(run: AssignedRun): Promise<void> {
    if (run.stage !== 'assigned') return;
    const { sessions, tasks, telemetry } = this.#context;
    const { schema, work, rules } = this.#config;
    const task = tasks.begin(this.#member.znode.client);
    const attempt = new Attempt({ clock: sessions.clock, task, timeoutMs: rules.timeoutMs });
    let isAccepted = false;
    const call = (data: unknown): unknown => {
      isAccepted = true;
      if (run.countsForRate) this.#started.add(run.token);
      return work(argumentOf(run, data, attempt));
    };
    const checkAndCall = (): unknown => {
      const result = validate('its data', schema, JSON.parse(run.data));
      if (!(result instanceof Promise)) return call(outputOf('its data, as JSON,', result));
      return result.then((later) => (task.check() ? call(outputOf('its data, as JSON,', later)) : task.signal.throwIfAborted()));
    };
    run.stage = 'running';
    run.live = { task, attempt };
    this.#running++;
    const result = await attempt.perform((limited) => telemetry.observe('task', this.#queue.name, async () => limited(checkAndCall), run));
    task.end();
    this.#close(run);
    this.#report(run, result, isAccepted);
    if (--this.#running === 0) for (const listener of this.#idleListeners.splice(0)) listener();
  }

  #report(run: AssignedRun, result: AttemptResult, isAccepted: boolean): void {
    const member = this.#member;
    const { log } = this.#queue;
    if (result.outcome === 'succeeded') return this.#succeeded.add(run.token);
    if (result.outcome === 'interrupted') {
      if (!run.isCancelled) log.interrupted(run, textOf(result.reason), result.repeatsReason ? undefined : result.thrown?.err);
      // If the session has ended, this is a death: the task may have blocked the process.
      return member.withLease(() => this.#returned.add(run.token));
    }
    const { err } = result;
    const report = { member: member.znode.name, tokens: [run.token], failure: failureOf(err) };
    if (!isAccepted) {
      log.rejected(run, err);
      return void member.send('reject', report);
    }
    const pauseMs = pauseAfter(this.#config.rules, { attempt: run.attempt, err }, member.znode.client.random);
    log.failed(run, err, pauseMs);
    void member.send('fail', { ...report, pauseMs }).then((dropped) => log.dropped(dropped ?? 0));
  }

  #giveBack(run: AssignedRun): void {
    this.#close(run);
    this.#returned.add(run.token);
  }

  #close(run: AssignedRun): void {
    run.stage = 'ended';
    run.live = undefined;
    run.onEnd?.();
  }
}

function argumentOf({ id, key, attempt, token }: AssignedRun, data: unknown, signals: Attempt): TaskRun<unknown> {
  return {
    data,
    id,
    key,
    attempt,
    fencingToken: token,
    get signal() {
      return signals.signal;
    },
    get stopping() {
      return signals.stopping;
    },
  };
}
