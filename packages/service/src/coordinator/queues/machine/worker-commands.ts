/** The commands by which workers come and go, and report their runs. */
import type { Failure, InstanceId } from '@quorate/recipes/internal';
import { advance } from '../../limits/rate-window.js';
import { existing } from '../../members/chain.js';
import type { LeaveArguments } from '../../members/member-table.js';
import type { RunEnd } from '../../runs/ends.js';
import { assign, onWorkersChanged, usePermits } from './assignment.js';
import { keepId } from './ids.js';
import { enqueue, freeKey } from './lines.js';
import { dropNotice, returnNotices, takeNotices } from './notices.js';
import {
  abandonRuns,
  endRuns,
  endUnfinished,
  endUnstarted,
  type PoisonTask,
  type RunsArguments,
  recordOwnEnd,
  repeatRuns,
} from './runs.js';
import { enter, extrasOf, type JoinSettings, newWorker, type QueueContext, type QueueState, type StoredResult } from './state.js';
import { defer, drop, giveUp, setFailure } from './tasks.js';
import { answerWaiters, isAwaited } from './waiters.js';

export interface LeftWorker extends InstanceId, PoisonTask {
  /** The number of runs that the worker had. */
  readonly runs: number;
  /** The id of a task whose `onFailed` is given up. */
  readonly unnotified?: string | undefined;
}

export interface Successes {
  /** True if ids were forgotten before their time. */
  readonly hasForgottenIds: boolean;
  /** The runs that have not ended, because a caller waits for the result that was left out. */
  readonly awaited: readonly number[];
}

export interface RunArguments {
  readonly member: string;
  readonly token: number;
}

export interface FailArguments extends RunsArguments {
  readonly failure: Failure;
  /** The pause before the next run; undefined if there is none. */
  readonly pauseMs?: number | undefined;
  /** Set if the run uses up no attempt. */
  readonly postpones?: 'task' | 'queue' | undefined;
}

export const workerCommands = {
  join(
    state: QueueState,
    { member, fencingToken, ...settings }: JoinSettings & { member: string; fencingToken: number },
    context: QueueContext,
  ) {
    if (state.members.has(member)) return;
    state.joins++;
    state.members.set(member, newWorker(settings));
    // The machine's own count would begin anew if its data were lost.
    state.lastToken = Math.max(state.lastToken, fencingToken);
    onWorkersChanged(state, context);
  },

  /** Lets later runs have tokens above the first one of a new epoch. */
  raiseTokens(state: QueueState, floor: number) {
    state.lastToken = Math.max(state.lastToken, floor);
  },

  /** Gives a worker no task while its replica is behind. */
  lag(state: QueueState, { member, isLagging }: { member: string; isLagging: boolean }, context: QueueContext) {
    const worker = state.members.get(member);
    if (worker !== undefined) worker.isLagging = isLagging;
    assign(state, context);
  },

  /** Begins the shutdown of a worker. It gets no further task, and its end is no death. */
  retire(state: QueueState, member: string) {
    const worker = state.members.get(member);
    if (worker !== undefined) worker.slots = 0;
  },

  /** Notes that a task has caused the shutdown of its instance. */
  blame(state: QueueState, { member, token }: RunArguments) {
    const run = state.members.get(member)?.runs.get(token);
    if (run !== undefined) run.hasClosed = true;
  },

  leave(state: QueueState, { member, isOrderly }: LeaveArguments, context: QueueContext): LeftWorker | undefined {
    const worker = state.members.get(member);
    if (worker === undefined) return undefined;
    const { host, pid, slots } = worker;
    const runs = worker.runs.size;
    const isShutdown = isOrderly || slots === 0;
    const poisonTask = abandonRuns(state, member, isShutdown, context);
    const unnotified = returnNotices(state, worker, !isShutdown);
    state.members.delete(member);
    onWorkersChanged(state, context);
    return { host, pid, runs, unnotified, ...poisonTask };
  },

  /** Announces that a task which has seen a death is about to start, so that another counts. */
  isolate(state: QueueState, { member, token }: RunArguments) {
    const run = state.members.get(member)?.runs.get(token);
    if (run !== undefined) run.isUnannounced = false;
  },

  /** Reports that runs with a permit of the rate have started. */
  start(state: QueueState, { member, tokens }: RunsArguments, context: QueueContext) {
    const worker = state.members.get(member);
    if (worker !== undefined) usePermits(state, worker, tokens, context.now);
    assign(state, context);
  },

  /** Version 1 returns only `hasForgottenIds`. */
  succeed(
    state: QueueState,
    { member, tokens, result }: RunsArguments & { result?: StoredResult },
    context: QueueContext,
  ): Successes | boolean {
    const needsResult = (token: number): boolean => {
      const run = state.members.get(member)?.runs.get(token);
      return run !== undefined && isAwaited(existing(state.running, run.sequence));
    };
    const awaited = result === undefined && state.waiters.size > 0 ? tokens.filter(needsResult) : [];
    const complete = awaited.length === 0 ? tokens : tokens.filter((token) => !needsResult(token));
    let hasForgottenIds = false;
    for (const { task } of endRuns(state, { member, tokens: complete }, context.now)) {
      if (result !== undefined) answerWaiters(state, task, result, context);
      drop(state, task, context);
      hasForgottenIds = keepId(state, task, context) || hasForgottenIds;
    }
    assign(state, context);
    return { hasForgottenIds, awaited };
  },

  /** Returns the number of failed tasks that were dropped. */
  fail(state: QueueState, { failure, pauseMs, postpones, ...runs }: FailArguments, context: QueueContext): number {
    // This timer fires before that of the task, so a task that always postpones lets others pass.
    if (postpones === 'queue' && pauseMs !== undefined) postponeQueue(state, pauseMs, context);
    let dropped = 0;
    for (const { worker, task } of endUnfinished(state, runs, context)) {
      const extras = extrasOf(task);
      recordOwnEnd(state, task, failure);
      if (pauseMs === undefined) {
        dropped += giveUp(state, task, worker, context);
        continue;
      }
      if (postpones === undefined) extras.attempt = (extras.attempt ?? 1) + 1;
      else extras.postponements = (extras.postponements ?? 0) + 1;
      defer(state, task, { delayMs: pauseMs }, context);
    }
    assign(state, context);
    return dropped;
  },

  /** Ends runs that cost an interruption or a death, although their worker is alive. */
  interrupt(state: QueueState, { end, cost, ...runs }: RunsArguments & RunEnd, context: QueueContext): PoisonTask {
    const poisonTask = repeatRuns(state, runs, () => ({ end, cost }), context);
    assign(state, context);
    return poisonTask;
  },

  /** Ends runs that have not started. Their tasks go first, in their order. */
  giveBack(state: QueueState, runs: RunsArguments, context: QueueContext) {
    for (const { task } of endUnstarted(state, runs, context).reverse()) enqueue(state, task, context.now, 'front');
    assign(state, context);
  },

  /** Sets tasks aside whose data the schema of a worker does not accept. */
  reject(state: QueueState, { failure, ...runs }: RunsArguments & { failure: Failure }, context: QueueContext) {
    for (const { task } of endUnstarted(state, runs, context)) {
      freeKey(state, task);
      setFailure(state, task, failure);
      extrasOf(task).rejectedBy = runs.member;
      enter(state, 'rejected', task, context.now);
      state.lastRejected = task.ordinal;
    }
    assign(state, context);
  },

  /** Asks for rejected tasks that the schema of a worker accepts. */
  claim(state: QueueState, { member, sequences }: { member: string; sequences: readonly number[] }, context: QueueContext) {
    for (const sequence of sequences) if (state.rejected.has(sequence)) state.members.get(member)?.claims.add(sequence);
    assign(state, context);
  },

  /** Drops the notices for which `onFailed` has run, and takes further ones. */
  takeNotices(state: QueueState, { member, done }: { member: string; done: readonly number[] }, context: QueueContext) {
    const worker = state.members.get(member);
    if (worker === undefined) return;
    for (const ordinal of done) dropNotice(state, worker, ordinal);
    takeNotices(state, worker);
    assign(state, context);
  },
};

function postponeQueue(state: QueueState, delayMs: number, { now, after }: QueueContext): void {
  const nowMs = advance(state.clock, now);
  if (nowMs + delayMs <= (state.postponedUntilMs ?? nowMs)) return;
  state.postponedUntilMs = nowMs + delayMs;
  after(delayMs, 'wake', 'postponed', { key: 'postponed' });
}
