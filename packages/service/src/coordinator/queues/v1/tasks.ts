/** The way of a task into a queue and out of it, and the ids by which it is known. */
import { TASK_STATES, type TaskState } from '@quorate/recipes/internal';
import { take } from '../../take.js';
import { freeKey } from './lines.js';
import type { QueueContext, QueueState, StoredTask, TaskOptions } from './state.js';

/** The beginning of the id of a task that was given none. Its number follows. */
export const OWN_ID_PREFIX = 'quorate#';

/** The number of ids that are kept after their tasks have succeeded. */
export const USED_IDS_MAX = 1_000_000;

/** The number of entries that one command moves or drops in passing. */
export const STEP_ENTRIES = 1_000;

/** The least time between two looks for ids whose lifetime is over. */
const FORGET_MS = 60_000;

/** The size of a task in a snapshot, besides its texts. */
const TASK_BYTES = 64;

export function idOf({ number, more }: StoredTask): string {
  return more?.id ?? OWN_ID_PREFIX + number;
}

export function sizeOf(data: string, options: TaskOptions | null): number {
  return TASK_BYTES + data.length + (options?.id?.length ?? 0) + (options?.key?.length ?? 0) + (options?.trace?.length ?? 0);
}

export function countOf(state: QueueState): number {
  return state.waiting.size + state.deferred.size + state.running.size + state.failed.size + state.rejected.size;
}

export function find(state: QueueState, id: string): { readonly task: StoredTask; readonly at: TaskState } | undefined {
  const number = state.ids.get(id) ?? Number(id.slice(OWN_ID_PREFIX.length));
  for (const at of TASK_STATES) {
    const task = state[at].get(number);
    if (task !== undefined) return idOf(task) === id ? { task, at } : undefined;
  }
  return undefined;
}

export function isIdTaken({ ids, usedIds }: QueueState, id: string, now: number): boolean {
  return ids.has(id) || (usedIds.get(id) ?? now) > now;
}

export function defer(
  state: QueueState,
  task: StoredTask,
  time: { delayMs: number; atMs?: number | undefined },
  { now, after }: QueueContext,
): void {
  const { number } = task;
  const { delayMs, atMs } = time;
  task.atMs = now + delayMs;
  state.deferred.set(number, task);
  after(delayMs, 'due', atMs === undefined ? { number } : { number, atMs }, { key: number });
}

/** Forgets a task that is in no state any more. */
export function drop(state: QueueState, task: StoredTask): void {
  freeKey(state, task);
  state.bytes -= sizeOf(task.data, task.more);
  if (task.more?.id !== undefined) state.ids.delete(task.more.id);
}

/** Keeps a task as failed. Returns the number of older ones that are dropped for it. */
export function keepFailed(state: QueueState, task: StoredTask, failedMax: number, now: number): number {
  const { failed } = state;
  freeKey(state, task);
  task.atMs = now;
  failed.set(task.number, task);
  const excess = Math.max(0, Math.min(failed.size - failedMax, STEP_ENTRIES));
  for (const oldest of take(failed.values(), excess)) {
    failed.delete(oldest.number);
    drop(state, oldest);
  }
  return excess;
}

/** Keeps the id of a task that has succeeded. Returns true if others are forgotten early for it. */
export function keepId({ usedIds }: QueueState, { more }: StoredTask, { now, after }: QueueContext): boolean {
  const { id, idLifetimeMs = 0 } = more ?? {};
  if (id === undefined || idLifetimeMs === 0) return false;
  if (usedIds.size === 0) after(Math.max(idLifetimeMs, FORGET_MS), 'forget', undefined, { key: 'forget' });
  usedIds.delete(id);
  usedIds.set(id, now + idLifetimeMs);
  // Finding the first entry of a Map passes over the deleted ones, so many are dropped at once.
  if (usedIds.size < USED_IDS_MAX + STEP_ENTRIES) return false;
  const oldest = take(usedIds.entries(), STEP_ENTRIES);
  for (const [each] of oldest) usedIds.delete(each);
  return oldest.some(([, untilMs]) => untilMs > now);
}

/** Drops the oldest ids whose lifetime is over, and plans the next look. */
export function forgetIds({ usedIds }: QueueState, { now, after }: QueueContext): void {
  let dropped = 0;
  for (const [id, untilMs] of usedIds) {
    const delayMs = untilMs > now ? Math.max(untilMs - now, FORGET_MS) : 0;
    if (delayMs > 0 || dropped++ === STEP_ENTRIES) return after(delayMs, 'forget', undefined, { key: 'forget' });
    usedIds.delete(id);
  }
}
