/**
 * The machine of a queue (docs/decisions/services.md#queues). It assigns tasks by itself,
 * so a task starts with the entry that adds it, or with the one that frees a slot. A command that
 * version 1 has takes its arguments too, because it may be on its way when version 2 begins.
 *
 * Frozen: stored logs of version 2 are replayed, so nothing in this folder may change what it does.
 */
import { defineMachine } from '@quorate/machine';
import type { TaskState } from '@quorate/recipes/internal';
import { setRoom } from '../../memory/room.js';
import { take } from '../../take.js';
import { queueMachine as previous } from '../v1/queue-machine.js';
import { type AddResult, admit, type Capacity, type NewTask } from './admission.js';
import { assign } from './assignment.js';
import { type FoundTask, find, forgetIds } from './ids.js';
import { enqueue } from './lines.js';
import { migrate } from './migration.js';
import { placeAfterPause } from './runs.js';
import { type DueArguments, emptyQueue, type QueueContext, type QueueState, STEP_ENTRIES, type Wake } from './state.js';
import { defer, remove, retry, takeOut, withdraw } from './tasks.js';
import { answerWaiters, removeWaiter } from './waiters.js';
import { workerCommands } from './worker-commands.js';

export type Sweep =
  { readonly action: 'retry'; readonly of: 'failed' } | { readonly action: 'remove'; readonly of: Exclude<TaskState, 'running'> };

export const queueMachine = defineMachine({
  name: 'queue',
  version: 2,
  previous,
  migrate,
  initial: emptyQueue,
  commands: {
    ...workerCommands,
    setRoom,

    add(state, { tasks, ...capacity }: Capacity & { tasks: readonly NewTask[] }, context: QueueContext): AddResult[] {
      const results = tasks.map((task) => admit(state, task, capacity, context));
      assign(state, context);
      return results;
    },

    /** Cancels the task with an id, and then a running one that it was to follow. */
    cancel(state, id: string, context: QueueContext): boolean {
      const hasCancelled = cancelOne(state, id, context);
      cancelOne(state, id, context);
      assign(state, context);
      return hasCancelled;
    },

    retry(state, id: string, context: QueueContext): boolean {
      const found = find(state, id);
      if (found === undefined || !isSetAside(found)) return false;
      retry(state, found, context);
      assign(state, context);
      return true;
    },

    remove(state, id: string, context: QueueContext): boolean {
      const found = find(state, id);
      if (found === undefined || !isSetAside(found)) return false;
      remove(state, found, context);
      return true;
    },

    /** Takes a step through the tasks that have entered a state up to the ordinal `through`. */
    sweep(state, { action, of, through = state.lastOrdinal }: Sweep & { through: number | undefined }, context: QueueContext) {
      const tasks = take(state[of].values(), STEP_ENTRIES).filter(({ ordinal }) => ordinal <= through);
      for (const task of tasks) (action === 'retry' ? retry : remove)(state, { task, state: of }, context);
      assign(state, context);
      return { count: tasks.length, through, isDone: tasks.length < STEP_ENTRIES };
    },

    pause(state, isPaused: boolean, context: QueueContext) {
      state.isPaused = isPaused;
      if (!isPaused) state.postponedUntilMs = null;
      assign(state, context);
    },

    stopWaiting(state, waiters: readonly string[], context: QueueContext) {
      for (const waiter of waiters) removeWaiter(state, waiter, context);
    },

    due(state, { sequence, atMs }: DueArguments, context: QueueContext) {
      const { now, after } = context;
      const task = state.deferred.get(sequence);
      if (task === undefined) return;
      const place = placeAfterPause(task);
      const mayBeOvertaken = state.deferred.size > 1 && (state.deferredWithPriority > 0 || place === 'front');
      takeOut(state, { task, state: 'deferred' }, context);
      // A timer is early if the machine's time was taken back, by a clock that was behind.
      if (atMs !== undefined && atMs > now) return defer(state, task, { delayMs: atMs - now, atMs }, context);
      enqueue(state, task, now, place);
      // This timer fires after all that are due by now. It costs a write.
      if (mayBeOvertaken && !state.isGathering) after(0, 'wake', 'gathered', { key: 'gathered' });
      state.isGathering ||= mayBeOvertaken;
      assign(state, context);
    },

    wake(state, reason: Wake, context: QueueContext) {
      if (reason === 'gathered') state.isGathering = false;
      if (reason === 'postponed') state.postponedUntilMs = null;
      assign(state, context);
    },

    forget(state, _: undefined, context: QueueContext) {
      forgetIds(state, context);
    },
  },
});

export type QueueCommands = typeof queueMachine.commands;

function isSetAside({ state }: FoundTask): boolean {
  return state === 'failed' || state === 'rejected';
}

function cancelOne(state: QueueState, id: string, context: QueueContext): boolean {
  const found = find(state, id);
  if (found === undefined || isSetAside(found) || found.task.extras?.withdrawn === 'cancelled') return false;
  answerWaiters(state, found.task, { type: 'dropped' }, context);
  if (found.state === 'running') withdraw(state, found.task, 'cancelled');
  else remove(state, found, context);
  return true;
}
