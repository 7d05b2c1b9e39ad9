/**
 * The failures for which `onFailed` is still to run. A worker takes them by a command of its own,
 * so one that is dead already is given none.
 */
import { take } from '../../take.js';
import { bytesOfNotice } from './footprint.js';
import { idOf } from './ids.js';
import { type FailureNotice, type QueueState, STEP_ENTRIES, type StoredTask, type WorkerEntry } from './state.js';

/** The number of deaths during its `onFailed` after which a notice is given up. */
export const NOTICE_DEATHS_MAX = 4;

export function addNotice(state: QueueState, task: StoredTask): void {
  const { key, attempt = 1, failure } = task.extras ?? {};
  const notice = { id: idOf(task), data: task.data, key, attempt, failure: { ...failure }, deaths: 0 };
  state.notices.set(++state.lastOrdinal, notice);
  state.heapBytes += bytesOfNotice(notice);
}

/** Returns the name of the worker that should take the next notice, if there is one. */
export function nextNotified({ notices, members }: QueueState): string | undefined {
  const [notice] = notices.values();
  return notice && [...members].find(([, worker]) => mayTake(worker, notice))?.[0];
}

export function takeNotices(state: QueueState, worker: WorkerEntry): void {
  for (const [ordinal, notice] of take(state.notices, Math.min(worker.slots, STEP_ENTRIES))) {
    if (!mayTake(worker, notice)) return;
    state.notices.delete(ordinal);
    worker.notices.set(ordinal, notice);
  }
}

export function dropNotice(state: QueueState, { notices }: WorkerEntry, ordinal: number): void {
  const notice = notices.get(ordinal);
  if (notice !== undefined) state.heapBytes -= bytesOfNotice(notice);
  notices.delete(ordinal);
}

/** Takes back the notices of a worker that leaves. Returns the id of one that is given up. */
export function returnNotices(state: QueueState, worker: WorkerEntry, hasDied: boolean): string | undefined {
  let givenUp: string | undefined;
  for (const [ordinal, notice] of worker.notices) {
    if (hasDied) notice.deaths++;
    if (notice.deaths < NOTICE_DEATHS_MAX) state.notices.set(ordinal, notice);
    else {
      givenUp = notice.id;
      dropNotice(state, worker, ordinal);
    }
  }
  return givenUp;
}

/** A notice that has seen a death is alone at its worker, so that no other is given up with it. */
function mayTake({ hasOnFailed, isLagging, slots, notices }: WorkerEntry, notice: FailureNotice): boolean {
  const [first] = notices.values();
  return hasOnFailed && !isLagging && notices.size < slots && (first === undefined || first.deaths + notice.deaths === 0);
}
