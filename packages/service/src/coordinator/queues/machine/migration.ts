/** Converts a queue of version 1, with its timers. */
import type { Pending, PendingTimer } from '@quorate/machine';
import { TASK_STATES } from '@quorate/recipes/internal';
import { newSteadyClock, windowOfRefills } from '../../limits/rate-window.js';
import type * as V1 from '../v1/state.js';
import { bytesOfContents, bytesOfFailure, bytesOfId } from './footprint.js';
import { addNotice } from './notices.js';
import { emptyQueue, enter, type JoinSettings, newWorker, type QueueState, type StoredTask, type WorkerEntry } from './state.js';
import { enterDeferred, withdraw } from './tasks.js';

/** Empties the old state while it fills the new one, so that the two need little more than one. */
export function migrate(old: V1.QueueState, pending: Pending): QueueState {
  const { joins, lines, priorities, ids, usedIds, lastToken, bytes, isPaused } = old;
  const refills = pending.timers.filter(({ command }) => command === 'refill').map((timer) => ({ ...timer, starts: timer.args }));
  const state: QueueState = {
    ...emptyQueue(),
    ...{ joins, lines, priorities, ids, usedIds, lastToken, bytes, isPaused },
    members: new Map([...old.members].map(([name, worker]) => [name, workerOf(worker)])),
    readyByPriority: old.turns,
    lastSequence: old.lastNumber,
    limit: old.bounds,
    startsInWindow: windowOfRefills(old.spent, refills, pending.now),
    clock: newSteadyClock(pending.now),
  };
  moveTasks(old, state);
  for (const id of usedIds.keys()) state.usedIdBytes += bytesOfId(id);
  // Version 1 has called no `onFailed`, although some workers had one.
  const sinceMs = Math.min(...Array.from(old.members.values(), (worker: JoinSettings) => worker.onFailedSinceMs ?? Infinity));
  for (const task of state.failed.values()) if (task.atMs >= sinceMs) addNotice(state, task);
  pending.timers = [...pending.timers.flatMap(timersOf), { command: 'wake', args: 'rate', key: 'rate', dueMs: pending.now }];
  return state;
}

export function taskOf({ number, data, atMs, previous, next, more }: V1.StoredTask): StoredTask {
  const { isCancelled, ...kept } = more ?? {};
  const extras = more && (isCancelled ? { ...kept, withdrawn: 'cancelled' as const } : kept);
  return { sequence: number, data, ordinal: 0, atMs, previous, next, extras };
}

export function workerOf(old: V1.WorkerEntry): WorkerEntry {
  const worker = { ...newWorker(old), isReserved: old.isReserved };
  for (const [token, { number: sequence, perMs, isolation }] of old.runs)
    worker.runs.set(token, {
      sequence,
      hasPermit: perMs > 0,
      isUnannounced: isolation === 'due',
      isAlone: isolation !== 'none',
      hasClosed: false,
    });
  return worker;
}

function moveTasks(old: V1.QueueState, state: QueueState): void {
  for (const taskState of TASK_STATES)
    for (const [sequence, stored] of old[taskState]) {
      const task = taskOf(stored);
      old[taskState].delete(sequence);
      if (taskState === 'deferred') enterDeferred(state, task, task.atMs);
      else enter(state, taskState, task, task.atMs);
      if (taskState === 'rejected') state.lastRejected = task.ordinal;
      if (stored.more?.isCancelled) withdraw(state, task, 'cancelled');
      state.heapBytes += bytesOfContents(task.data, task.extras) + bytesOfFailure(task.extras?.failure);
    }
}

/** The window has the starts of `refill`, and workers look for rejected tasks without `reoffer`. */
function timersOf(timer: PendingTimer): PendingTimer[] {
  if (timer.command !== 'due') return timer.command === 'forget' ? [timer] : [];
  const { number: sequence, ...time }: V1.DueArguments = timer.args;
  timer.args = { sequence, ...time };
  return [timer];
}
