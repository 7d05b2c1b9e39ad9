/** The ways of a task from one state to another, and out of the queue. */
import { assert } from '@quorate/protocol/internal';
import type { Failure } from '@quorate/recipes/internal';
import { take } from '../../take.js';
import { bytesOfContents, bytesOfFailure, keptFailure, sizeOf } from './footprint.js';
import { type FoundTask, ownerOf } from './ids.js';
import { dequeue, enqueue, freeKey } from './lines.js';
import { addNotice } from './notices.js';
import { enter, extrasOf, type QueueContext, type QueueState, STEP_ENTRIES, type StoredTask, type WorkerEntry } from './state.js';
import { answerWaiters, moveWaiters } from './waiters.js';

export interface Delay {
  readonly delayMs: number;
  /** The time that the user has named. */
  readonly atMs?: number | undefined;
}

/** Lets a task that is in no state wait for a time. It keeps its key, if it has that. */
export function defer(state: QueueState, task: StoredTask, { delayMs, atMs }: Delay, { now, after }: QueueContext): void {
  const { sequence } = task;
  enterDeferred(state, task, now + delayMs);
  after(delayMs, 'due', atMs === undefined ? { sequence } : { sequence, atMs }, { key: sequence });
}

export function enterDeferred(state: QueueState, task: StoredTask, dueMs: number): void {
  enter(state, 'deferred', task, dueMs);
  if (task.extras?.priority !== undefined) state.deferredWithPriority++;
}

/** Takes a task that is not running out of its state. It keeps its key, if it has that. */
export function takeOut(state: QueueState, found: FoundTask, { cancel }: QueueContext): void {
  const { task } = found;
  assert(found.state !== 'running', 'only its worker ends a run');
  if (found.state === 'waiting') return dequeue(state, task);
  state[found.state].delete(task.sequence);
  if (found.state === 'rejected') for (const { claims } of state.members.values()) claims.delete(task.sequence);
  if (found.state !== 'deferred') return;
  cancel(task.sequence);
  if (task.extras?.priority !== undefined) state.deferredWithPriority--;
}

/** Drops a task that is not running. */
export function remove(state: QueueState, found: FoundTask, context: QueueContext): void {
  takeOut(state, found, context);
  drop(state, found.task, context);
}

/** Lets a failed or rejected task begin anew. */
export function retry(state: QueueState, found: FoundTask, context: QueueContext): void {
  takeOut(state, found, context);
  Object.assign(extrasOf(found.task), { attempt: 1, deaths: 0, interruptions: 0 });
  enqueue(state, found.task, context.now);
}

/** Frees the id of a running task, which is dropped when its run ends. It keeps its key. */
export function withdraw(state: QueueState, task: StoredTask, reason: 'cancelled' | 'replaced'): void {
  const extras = extrasOf(task);
  if (extras.id !== undefined && state.ids.get(extras.id) === task.sequence) {
    assert(!state.withdrawnIds.has(extras.id), 'two tasks with one id never run together');
    state.ids.delete(extras.id);
    state.withdrawnIds.set(extras.id, task.sequence);
  }
  extras.withdrawn = reason;
}

/** Forgets a task that is in no state any more. */
export function drop(state: QueueState, task: StoredTask, context: QueueContext): void {
  const { data, extras } = task;
  state.bytes -= sizeOf(data, extras);
  state.heapBytes -= bytesOfContents(data, extras) + bytesOfFailure(extras?.failure);
  if (extras === null) return;
  freeKey(state, task);
  if (extras.id !== undefined) (extras.withdrawn === undefined ? state.ids : state.withdrawnIds).delete(extras.id);
  if (extras.withdrawn !== undefined) handOver(state, task, context);
  answerWaiters(state, task, { type: 'dropped' }, context);
}

export function setFailure(state: QueueState, task: StoredTask, failure: Failure): void {
  const extras = extrasOf(task);
  state.heapBytes -= bytesOfFailure(extras.failure);
  extras.failure = keptFailure(state, failure);
  state.heapBytes += bytesOfFailure(extras.failure);
}

/** Ends a task after its last attempt. Returns the number of older ones that are dropped for it. */
export function giveUp(state: QueueState, task: StoredTask, { failedMax }: WorkerEntry, context: QueueContext): number {
  const { failed, members } = state;
  freeKey(state, task);
  enter(state, 'failed', task, context.now);
  answerWaiters(state, task, { type: 'failed', failure: { ...task.extras?.failure } }, context);
  if ([...members.values()].some(({ hasOnFailed }) => hasOnFailed)) addNotice(state, task);
  const excess = take(failed.values(), Math.min(failed.size - failedMax, STEP_ENTRIES));
  for (const oldest of excess) remove(state, { task: oldest, state: 'failed' }, context);
  return excess.length;
}

/** Lets the task go on that has taken the id of a withdrawn one. */
function handOver(state: QueueState, withdrawn: StoredTask, context: QueueContext): void {
  const heir = ownerOf(state, withdrawn.extras?.id);
  if (heir === undefined) return;
  const extras = extrasOf(heir.task);
  moveWaiters(state, withdrawn, heir.task);
  if (extras.isBehindNamesake !== true) return;
  extras.isBehindNamesake = false;
  takeOut(state, heir, context);
  enqueue(state, heir.task, context.now, 'front');
}
