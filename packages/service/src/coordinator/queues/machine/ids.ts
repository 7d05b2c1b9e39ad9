/** The ids by which tasks are known, also after they have succeeded. */
import { TASK_STATES, type TaskState } from '@quorate/recipes/internal';
import { roomOf } from '../../memory/room.js';
import { take } from '../../take.js';
import { bytesOfId } from './footprint.js';
import { type QueueContext, type QueueState, STEP_ENTRIES, type StoredTask } from './state.js';

/** The beginning of the id of a task that was given none. Its sequence number follows. */
export const OWN_ID_PREFIX = 'quorate#';

/** The number of ids that are kept after their tasks have succeeded. */
export const USED_IDS_MAX = 1_000_000;

/** The share of the room that they may take. Otherwise an empty queue could be full for a day. */
const USED_IDS_SHARE = 0.6;

/** The least time between two looks for ids whose lifetime is over. */
const FORGET_MS = 60_000;

export interface FoundTask {
  readonly task: StoredTask;
  readonly state: TaskState;
}

type Tasks = Readonly<Record<TaskState, Pick<Map<number, StoredTask>, 'get'>>>;

export function idOf({ sequence, extras }: StoredTask): string {
  return extras?.id ?? OWN_ID_PREFIX + sequence;
}

/** Returns the task with an id. One that is withdrawn counts only if there is no other. */
export function find(queue: Tasks & Pick<QueueState, 'ids' | 'withdrawnIds'>, id: string): FoundTask | undefined {
  const found = locate(queue, queue.ids.get(id) ?? queue.withdrawnIds.get(id) ?? Number(id.slice(OWN_ID_PREFIX.length)));
  return found !== undefined && idOf(found.task) === id ? found : undefined;
}

/** Returns the task that has an id which a user has given, and is not withdrawn. */
export function ownerOf(state: QueueState, id: string | undefined): FoundTask | undefined {
  return id !== undefined && state.ids.has(id) ? find(state, id) : undefined;
}

export function locate(queue: Tasks, sequence: number): FoundTask | undefined {
  for (const state of TASK_STATES) {
    const task = queue[state].get(sequence);
    if (task !== undefined) return { task, state };
  }
  return undefined;
}

export function hasSucceeded({ usedIds }: QueueState, id: string, now: number): boolean {
  return (usedIds.get(id) ?? now) > now;
}

/** Keeps the id of a task that has succeeded. Returns true if others are forgotten early for it. */
export function keepId(state: QueueState, { extras }: StoredTask, { now, after }: QueueContext): boolean {
  const { usedIds } = state;
  const { id, idLifetimeMs = 0, withdrawn } = extras ?? {};
  if (id === undefined || idLifetimeMs === 0 || withdrawn !== undefined) return false;
  if (usedIds.size === 0) after(Math.max(idLifetimeMs, FORGET_MS), 'forget', undefined, { key: 'forget' });
  forgetId(state, id);
  usedIds.set(id, now + idLifetimeMs);
  state.usedIdBytes += bytesOfId(id);
  // Finding the first entry of a Map passes over the deleted ones, so many are dropped at once.
  const step = Math.min(STEP_ENTRIES, Math.ceil(usedIds.size / 100));
  const isCrowded = state.usedIdBytes > USED_IDS_SHARE * Math.max(roomOf(state), state.room?.fairBytes ?? 0);
  if (usedIds.size < USED_IDS_MAX + STEP_ENTRIES && !isCrowded) return false;
  const oldest = take(usedIds.entries(), step);
  for (const [each] of oldest) forgetId(state, each);
  return oldest.some(([, untilMs]) => untilMs > now);
}

export function forgetId(state: QueueState, id: string): void {
  if (state.usedIds.delete(id)) state.usedIdBytes -= bytesOfId(id);
}

/** Drops the oldest ids whose lifetime is over, and plans the next look. */
export function forgetIds(state: QueueState, { now, after }: QueueContext): void {
  let dropped = 0;
  for (const [id, untilMs] of state.usedIds) {
    const delayMs = untilMs > now ? Math.max(untilMs - now, FORGET_MS) : 0;
    if (delayMs > 0 || dropped++ === STEP_ENTRIES) return after(delayMs, 'forget', undefined, { key: 'forget' });
    forgetId(state, id);
  }
}
