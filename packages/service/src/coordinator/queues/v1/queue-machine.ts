/**
 * Version 1 of a queue. It only replays stored logs before their conversion. Those hold digests of
 * the state, so nothing in this folder may change what it does.
 */
import { defineMachine } from '@quorate/machine';
import type { Failure } from '@quorate/recipes/internal';
import type { LeaveArguments } from '../../members/member-table.js';
import { take } from '../../take.js';
import { dequeue, enqueue, freeKey } from './lines.js';
import { assign, endRuns, giveBack, noteStarts, onWorkersChanged, recordDeath } from './runs.js';
import {
  type DueArguments,
  emptyQueue,
  extrasOf,
  type QueueContext,
  type QueueState,
  type TaskOptions,
  type WorkerSettings,
} from './state.js';
import { countOf, defer, drop, find, forgetIds, idOf, isIdTaken, keepFailed, keepId, STEP_ENTRIES, sizeOf } from './tasks.js';

/**
 * A task to add. One without options is only the JSON of its data. Beside `atMs`, the delay counts
 * only if the machine's time has passed that.
 */
export type NewTask = string | (TaskOptions & { readonly data: string; readonly atMs?: number; readonly delayMs?: number });

export interface Capacity {
  readonly tasksMax: number;
  readonly bytesMax: number;
}

/** The number of a new task, or the reason why there is none. */
export type AddResult = number | 'KNOWN' | keyof Capacity;

export interface LeftWorker {
  readonly host: string;
  readonly pid: number;
  /** The number of runs that the worker had. */
  readonly runs: number;
  /** The id of a task that has failed by this death. */
  readonly failed: string | undefined;
  /** The number of failed tasks that were dropped for it. */
  readonly dropped: number;
}

interface RunsArguments {
  readonly member: string;
  readonly tokens: readonly number[];
}

interface FailArguments extends RunsArguments {
  readonly failure: Failure;
  /** The pause before the next attempt; undefined if there is none. */
  readonly pauseMs?: number | undefined;
}

export const queueMachine = defineMachine({
  name: 'queue',
  initial: emptyQueue,
  commands: {
    add(state, { tasks, ...capacity }: Capacity & { tasks: readonly NewTask[] }, context: QueueContext): AddResult[] {
      const results = tasks.map((task) => admit(state, task, capacity, context));
      assign(state, context.now);
      return results;
    },

    /** A task that runs keeps its key until its worker has ended the run. */
    cancel(state, id: string, context: QueueContext): boolean {
      const found = find(state, id);
      if (found === undefined || found.at === 'failed' || found.at === 'rejected' || found.task.more?.isCancelled === true) return false;
      const { task, at } = found;
      if (at === 'running') extrasOf(task).isCancelled = true;
      else {
        if (at === 'waiting') dequeue(state, task);
        else if (state.deferred.delete(task.number)) context.cancel(task.number);
        drop(state, task);
        assign(state, context.now);
      }
      return true;
    },

    retry(state, id: string, { now }): boolean {
      const found = find(state, id);
      if (found === undefined || (found.at !== 'failed' && found.at !== 'rejected')) return false;
      state[found.at].delete(found.task.number);
      Object.assign(extrasOf(found.task), { attempt: 1, deaths: 0 });
      enqueue(state, found.task, now);
      assign(state, now);
      return true;
    },

    remove(state, id: string): boolean {
      const found = find(state, id);
      if (found === undefined || (found.at !== 'failed' && found.at !== 'rejected')) return false;
      state[found.at].delete(found.task.number);
      drop(state, found.task);
      return true;
    },

    pause(state, isPaused: boolean, { now }) {
      state.isPaused = isPaused;
      assign(state, now);
    },

    join(state, { member, fencingToken, ...settings }: WorkerSettings & { member: string; fencingToken: number }, context: QueueContext) {
      if (state.members.has(member)) return;
      state.joins++;
      state.members.set(member, { ...settings, runs: new Map(), isReserved: false });
      // The machine's own count would begin anew if its data were lost.
      state.lastToken = Math.max(state.lastToken, fencingToken);
      onWorkersChanged(state, context);
    },

    /** Gives a worker no further task. */
    retire(state, member: string) {
      const worker = state.members.get(member);
      if (worker !== undefined) worker.slots = 0;
    },

    leave(state, { member, isOrderly }: LeaveArguments, context: QueueContext): LeftWorker | undefined {
      const worker = state.members.get(member);
      if (worker === undefined) return undefined;
      const { host, pid, runs } = worker;
      const { size } = runs;
      state.members.delete(member);
      if (isOrderly) giveBack(state, endRuns(state, worker, [...runs.keys()], context), context.now);
      const { failed, dropped } = recordDeath(state, worker, context);
      onWorkersChanged(state, context);
      return { host, pid, runs: size, failed: failed && idOf(failed), dropped };
    },

    /** Reports that runs which count for the rate have started. */
    start(state, { member, tokens }: RunsArguments, context: QueueContext) {
      noteStarts(state.members.get(member), tokens, context);
    },

    /** Announces that a run is about to start alone, so that a death is its fault. */
    isolate(state, { member, token }: { member: string; token: number }) {
      const run = state.members.get(member)?.runs.get(token);
      if (run?.isolation === 'due') run.isolation = 'begun';
    },

    /** Returns true if ids were forgotten before their time. */
    succeed(state, { member, tokens }: RunsArguments, context: QueueContext): boolean {
      let hasForgotten = false;
      for (const task of endRuns(state, state.members.get(member), tokens, context)) {
        drop(state, task);
        hasForgotten = keepId(state, task, context) || hasForgotten;
      }
      assign(state, context.now);
      return hasForgotten;
    },

    /** Returns the number of failed tasks that were dropped. */
    fail(state, { member, tokens, failure, pauseMs }: FailArguments, context: QueueContext): number {
      const worker = state.members.get(member);
      let dropped = 0;
      for (const task of endRuns(state, worker, tokens, context)) {
        const more = Object.assign(extrasOf(task), { failure: { ...failure }, deaths: 0 });
        if (pauseMs === undefined) dropped += keepFailed(state, task, worker?.failedMax as number, context.now);
        else {
          more.attempt = (more.attempt ?? 1) + 1;
          defer(state, task, { delayMs: pauseMs }, context);
        }
      }
      assign(state, context.now);
      return dropped;
    },

    /** Sets tasks aside whose data the schema of a worker does not accept. */
    reject(state, { member, tokens, failure }: Omit<FailArguments, 'pauseMs'>, context: QueueContext) {
      for (const task of endRuns(state, state.members.get(member), tokens, context)) {
        freeKey(state, task);
        extrasOf(task).failure = { ...failure };
        task.atMs = context.now;
        state.rejected.set(task.number, task);
      }
      assign(state, context.now);
    },

    /** Ends runs that were interrupted, or have not started. They use up no attempt. */
    giveBack(state, { member, tokens }: RunsArguments, context: QueueContext) {
      giveBack(state, endRuns(state, state.members.get(member), tokens, context), context.now);
      assign(state, context.now);
    },

    due(state, { number, atMs }: DueArguments, context: QueueContext) {
      const { now } = context;
      const task = state.deferred.get(number);
      if (task === undefined) return;
      // A timer is early if the machine's time was taken back, by a clock that was behind.
      if (atMs !== undefined && atMs > now) return defer(state, task, { delayMs: atMs - now, atMs }, context);
      state.deferred.delete(number);
      enqueue(state, task, now);
      assign(state, now);
    },

    refill(state, count: number, { now }) {
      state.spent -= count;
      assign(state, now);
    },

    /** Lets the oldest rejected tasks wait again. */
    reoffer(state, count: number, { now, after }: QueueContext) {
      for (const task of take(state.rejected.values(), Math.min(count, STEP_ENTRIES))) {
        state.rejected.delete(task.number);
        enqueue(state, task, now);
      }
      if (count > STEP_ENTRIES) after(0, 'reoffer', count - STEP_ENTRIES, { key: 'reoffer' });
      assign(state, now);
    },

    forget(state, _: undefined, context: QueueContext) {
      forgetIds(state, context);
    },
  },
});

function admit(state: QueueState, given: NewTask, { tasksMax, bytesMax }: Capacity, context: QueueContext): AddResult {
  const { now } = context;
  const { data, atMs, delayMs = 0, ...options }: Exclude<NewTask, string> = typeof given === 'string' ? { data: given } : given;
  const more = Object.keys(options).length > 0 ? options : null;
  if (more?.id !== undefined && isIdTaken(state, more.id, now)) return 'KNOWN';
  if (countOf(state) >= tasksMax) return 'tasksMax';
  if (state.bytes + sizeOf(data, more) > bytesMax) return 'bytesMax';
  const task = { number: ++state.lastNumber, data, atMs: now, previous: null, next: null, more };
  state.bytes += sizeOf(data, more);
  if (more?.id !== undefined) state.ids.set(more.id, task.number);
  const waitMs = atMs !== undefined && atMs > now ? atMs - now : delayMs;
  if (waitMs > 0) defer(state, task, { delayMs: waitMs, atMs }, context);
  else enqueue(state, task, now);
  return task.number;
}
