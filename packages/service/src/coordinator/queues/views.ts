/** The form in which a queue shows its tasks. */
import type { Failure, TaskCounts, TaskState } from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import type { QueueFigures } from '../context.js';
import type { QueueState, StoredTask } from './machine/state.js';
import { idOf } from './machine/tasks.js';

/** A task as the queue has it. `error`, `cause` and `stack` are those of its last attempt. */
export interface TaskInfo extends Failure {
  readonly id: string;
  readonly state: TaskState;
  /** The data as it was added. No schema has checked it for this release. */
  readonly data: unknown;
  readonly key: string | undefined;
  readonly priority: number;
  /** The number of its present, next or last attempt. */
  readonly attempt: number;
  /** The time since which it is in its state. For a deferred task, the time at which it is due. */
  readonly at: Date;
}

export function countsOf({ waiting, deferred, running, failed, rejected }: QueueState): TaskCounts {
  return { waiting: waiting.size, deferred: deferred.size, running: running.size, failed: failed.size, rejected: rejected.size };
}

export function figuresOf(state: QueueState, nowMs: number): QueueFigures {
  return { ...countsOf(state), isPaused: state.isPaused, oldestMs: Math.max(0, nowMs - (oldestAtMs(state) ?? nowMs)) };
}

/** Returns the time since which the oldest waiting task has waited. */
export function oldestAtMs({ waiting }: QueueState): number | undefined {
  return waiting.values().next().value?.atMs;
}

export function infoOf(task: StoredTask, state: TaskState): TaskInfo {
  const { key, priority = 0, attempt = 1, failure } = task.more ?? {};
  return { id: idOf(task), state, data: JSON.parse(task.data), key, priority, attempt, at: dateOf(task.atMs), ...failure };
}
