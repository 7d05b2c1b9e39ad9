/**
 * The sizes of what a queue holds. `bytesOf…` is the heap that a thing takes after a restore, when
 * it shares no string, together with what a snapshot needs to walk it.
 *
 * Frozen: commands decide by these figures, so they are part of the stored format of version 2.
 * With another figure, a replay would refuse tasks that were acknowledged. To fit a process better,
 * change the room that it offers (`MemoryBudget`).
 */

import type { Failure, TaskState } from '@quorate/recipes/internal';
import { roomOf } from '../../memory/room.js';
import { bytesOfText } from '../../memory/text-size.js';
import type { FailureNotice, QueueState, StoredResult, TaskOptions } from './state.js';

/** The size of a task in a snapshot, besides its texts. */
const STORED_TASK_BYTES = 64;

const OBJECT_BYTES = 120;
const ENTRY_BYTES = 50;
const STRING_BYTES = 24;
const TASK_BYTES = 210;
const LINE_BYTES = 210;
const TIMER_BYTES = 640;
/** A start that counts for the rate. */
const START_BYTES = 28;
/** A call of `run`: its name twice, and a `Set`. */
const WAITER_BYTES = 520;

/** The size of the text of an error in a full queue. */
const BRIEF_ERROR_BYTES = 100;
const BRIEF_FAILURE_BYTES = 2 * OBJECT_BYTES + STRING_BYTES + BRIEF_ERROR_BYTES;
/** The share of the room up to which errors are kept whole. So a full queue still keeps some. */
const WHOLE_ERRORS_SHARE = 1.05;

/** The multiple of its room to which a queue may grow by what it has accepted. */
const STRETCH = 1.5;

/** The room that an empty task claims, by `withReserve`. */
export const TASK_LOAD_MIN = Math.ceil((TASK_BYTES + STRING_BYTES + TIMER_BYTES + BRIEF_FAILURE_BYTES) / STRETCH);

type Sizes<Name extends string> = Readonly<Record<Name, { readonly size: number }>>;

/** Returns the size of a task, as `bytesMax` counts it. */
export function sizeOf(data: string, options: TaskOptions | null): number {
  return STORED_TASK_BYTES + data.length + (options?.id?.length ?? 0) + (options?.key?.length ?? 0) + (options?.trace?.length ?? 0);
}

export function countOf(state: Sizes<TaskState>): number {
  return state.waiting.size + state.deferred.size + state.running.size + state.failed.size + state.rejected.size;
}

export function footprintOf(state: QueueState): number {
  const { heapBytes, usedIdBytes, waiters, startsInWindow } = state;
  return bytesOfStructure(state) + heapBytes + usedIdBytes + waiters.size * WAITER_BYTES + startsInWindow.startsMs.length * START_BYTES;
}

/** Counts the tasks without their contents, their timers and their lines. */
export function bytesOfStructure(state: Sizes<TaskState | 'lines'>): number {
  return countOf(state) * TASK_BYTES + state.deferred.size * TIMER_BYTES + state.lines.size * LINE_BYTES;
}

/** Returns the share of the room that a queue claims. */
export function loadOf(state: QueueState): number {
  return withReserve(state, footprintOf(state));
}

/** Raises a footprint so far that the queue fits even if every task fails. */
export function withReserve(state: Sizes<TaskState>, footprint: number): number {
  const growth = countOf(state) * (TIMER_BYTES + BRIEF_FAILURE_BYTES) - state.deferred.size * TIMER_BYTES;
  return Math.max(footprint, Math.ceil((footprint + growth) / STRETCH));
}

/** Returns true if the queue must not grow in any way. */
export function isOverfull(state: QueueState): boolean {
  return footprintOf(state) > STRETCH * roomOf(state);
}

/** Returns the copy of a failure that a queue has room for. */
export function keptFailure(state: QueueState, failure: Failure): Failure {
  if (loadOf(state) <= WHOLE_ERRORS_SHARE * roomOf(state)) return { ...failure };
  const { error = '' } = failure;
  // A mere slice would keep the whole text alive.
  return { error: [...error.slice(0, BRIEF_ERROR_BYTES / (bytesOfText(error) > error.length ? 2 : 1))].join('') };
}

/** Counts the id also in `ids`, and the key also in its line and in two neighbours of that. */
export function bytesOfContents(data: string, options: TaskOptions | null): number {
  if (options === null) return bytesOfString(data);
  const { id, key, trace, priority, attempts, backoff } = options;
  const objects = Number((id ?? key ?? trace ?? priority ?? attempts ?? backoff) !== undefined) + Number(backoff !== undefined);
  const names = (id === undefined ? 0 : ENTRY_BYTES + 2 * bytesOfString(id)) + 4 * bytesOfString(key);
  return bytesOfString(data) + objects * OBJECT_BYTES + names + bytesOfString(trace);
}

/** Counts an id that has succeeded, and its time. */
export function bytesOfId(id: string): number {
  return ENTRY_BYTES + 16 + bytesOfString(id);
}

/** Counts also the extras that a task may have only for this. */
export function bytesOfFailure(failure: Failure | undefined): number {
  if (failure === undefined) return 0;
  return 2 * OBJECT_BYTES + bytesOfString(failure.error) + bytesOfString(failure.cause) + bytesOfString(failure.stack);
}

export function bytesOfResult(result: StoredResult): number {
  if (result.type === 'returned') return TIMER_BYTES + bytesOfString(result.json);
  return TIMER_BYTES + ('failure' in result ? bytesOfFailure(result.failure) : 0);
}

export function bytesOfNotice({ id, data, key, failure }: FailureNotice): number {
  return OBJECT_BYTES + bytesOfString(id) + bytesOfString(data) + bytesOfString(key) + bytesOfFailure(failure);
}

function bytesOfString(text: string | undefined): number {
  return text === undefined ? 0 : STRING_BYTES + bytesOfText(text);
}
