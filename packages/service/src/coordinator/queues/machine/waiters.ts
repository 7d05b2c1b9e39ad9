/** The calls of `run`. A result stays until its caller has fetched it, or seems to have died. */
import { bytesOfResult, isOverfull } from './footprint.js';
import { locate } from './ids.js';
import { extrasOf, type QueueContext, type QueueState, type StoredResult, type StoredTask } from './state.js';

/** The time for which a result waits for its caller. */
export const RESULT_LIFETIME_MS = 600_000;

const NOT_KEPT: StoredResult = {
  type: 'invalid',
  failure: { error: 'the queue had no memory left for the result: return less, or give the instances more memory' },
};

export function addWaiter(state: QueueState, task: StoredTask, waiter: string): void {
  const extras = extrasOf(task);
  extras.waiters ??= new Set();
  extras.waiters.add(waiter);
  state.waiters.set(waiter, task.sequence);
}

export function isAwaited({ extras }: StoredTask): boolean {
  return (extras?.waiters?.size ?? 0) > 0;
}

export function moveWaiters(state: QueueState, from: StoredTask, to: StoredTask): void {
  for (const waiter of from.extras?.waiters ?? []) addWaiter(state, to, waiter);
  from.extras?.waiters?.clear();
}

export function answerWaiters(state: QueueState, { extras }: StoredTask, result: StoredResult, context: QueueContext): void {
  if (extras?.waiters === undefined) return;
  for (const waiter of extras.waiters) answer(state, waiter, result, context);
  extras.waiters.clear();
}

export function answer(state: QueueState, waiter: string, given: StoredResult, { after }: QueueContext): void {
  const result = given.type === 'returned' && bytesOfResult(given) > bytesOfResult(NOT_KEPT) && isOverfull(state) ? NOT_KEPT : given;
  state.waiters.set(waiter, result);
  state.heapBytes += bytesOfResult(result);
  after(RESULT_LIFETIME_MS, 'stopWaiting', [waiter], { key: timerKeyOf(waiter) });
}

export function removeWaiter(state: QueueState, waiter: string, { cancel }: QueueContext): void {
  const awaited = state.waiters.get(waiter);
  state.waiters.delete(waiter);
  if (typeof awaited === 'number') locate(state, awaited)?.task.extras?.waiters?.delete(waiter);
  else if (awaited !== undefined) {
    state.heapBytes -= bytesOfResult(awaited);
    cancel(timerKeyOf(waiter));
  }
}

function timerKeyOf(waiter: string): string {
  return `waiter ${waiter}`;
}
