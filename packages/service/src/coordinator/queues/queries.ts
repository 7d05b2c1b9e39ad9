/** The questions that a replica answers about a queue, also for another process. */
import type { TaskCounts, TaskState } from '@quorate/recipes/internal';
import type { TaskInfo } from './listing.js';
import { bytesOfFailure, sizeOf } from './machine/footprint.js';
import { find, idOf } from './machine/ids.js';
import type { StoredResult, StoredTask } from './machine/state.js';
import { type AnyQueue, isVersion2, type QueueView, viewOf } from './view.js';

/** The size of the tasks in one answer, unless it has only one. */
const PAGE_BYTES = 96 * 1024;

export type TaskRecord = Omit<TaskInfo, 'data' | 'at'> & { readonly json: string; readonly atMs: number };

/** The tasks that have entered a state within a range of ordinals. */
export interface TaskRange {
  readonly state: TaskState;
  readonly after?: number;
  readonly through?: number;
}

export const queries = {
  counts: (queue: AnyQueue): TaskCounts => countsOf(viewOf(queue)),

  isPaused: ({ isPaused }: AnyQueue): boolean => isPaused,

  find(queue: AnyQueue, id: string): TaskRecord | undefined {
    const found = find(viewOf(queue), id);
    return found && recordOf(found.task, found.state);
  },

  /** Returns the first tasks of a range: their sequence numbers, a page of them, and the rest. */
  list(queue: AnyQueue, { limit, ...range }: TaskRange & { limit: number }) {
    const view = viewOf(queue);
    const { sequences, rest } = indexOf(view, range, limit);
    return { sequences, rest, page: pageOf(view, rest.state, sequences) };
  },

  page: (queue: AnyQueue, { state, sequences }: { state: TaskState; sequences: readonly number[] }) =>
    pageOf(viewOf(queue), state, sequences),

  /** Returns undefined until the task for which a call waits has ended. */
  result(queue: AnyQueue, waiter: string): StoredResult | undefined {
    const awaited = isVersion2(queue) ? queue.waiters.get(waiter) : undefined;
    return typeof awaited === 'number' ? undefined : (awaited ?? { type: 'forgotten' });
  },
};

export function countsOf({ waiting, deferred, running, failed, rejected }: QueueView): TaskCounts {
  return { waiting: waiting.size, deferred: deferred.size, running: running.size, failed: failed.size, rejected: rejected.size };
}

/** Returns the time since which the oldest waiting task has waited. */
export function oldestAtMs({ waiting }: QueueView): number | undefined {
  const [oldest] = waiting.values();
  return oldest?.atMs;
}

/** Finds the first tasks of a range. It passes over those before it, so ask for many at once. */
export function indexOf(view: QueueView, { state, after = -1, through = view.lastOrdinal }: TaskRange, limit: number) {
  const sequences: number[] = [];
  for (const { sequence, ordinal } of view[state].values()) {
    if (ordinal > through) break;
    if (ordinal > after && sequences.push(sequence) === limit) return { sequences, rest: { state, after: ordinal, through } };
  }
  return { sequences, rest: { state, after: through, through } };
}

/** Returns the first of some tasks. One that has left the state is null. */
function pageOf(view: QueueView, state: TaskState, sequences: readonly number[]): (TaskRecord | null)[] {
  const page: (TaskRecord | null)[] = [];
  let bytes = 0;
  for (const sequence of sequences) {
    const task = view[state].get(sequence);
    if (task !== undefined) bytes += sizeOf(task.data, task.extras) + bytesOfFailure(task.extras?.failure);
    if (bytes > PAGE_BYTES && page.length > 0) break;
    page.push(task === undefined ? null : recordOf(task, state));
  }
  return page;
}

function recordOf(task: StoredTask, state: TaskState): TaskRecord {
  const { key, priority = 0, attempt = 1, deaths, interruptions, postponements, failure } = task.extras ?? {};
  const repetitions = { ...(deaths && { deaths }), ...(interruptions && { interruptions }), ...(postponements && { postponements }) };
  return { id: idOf(task), state, json: task.data, key, priority, attempt, atMs: task.atMs, ...repetitions, ...failure };
}
