/** The ids that a queue keeps after their tasks have succeeded. */
import { expect, test } from 'vitest';
import { forgetIds, hasSucceeded, keepId, USED_IDS_MAX } from '../src/coordinator/queues/machine/ids.js';
import { emptyQueue, type QueueContext, STEP_ENTRIES, type StoredTask } from '../src/coordinator/queues/machine/state.js';

const DAY_MS = 86_400_000;

function start() {
  const state = emptyQueue();
  const delays: number[] = [];
  const at = (now: number) => ({ now, after: (delayMs: number) => void delays.push(delayMs) }) as unknown as QueueContext;
  const succeed = (id: number, now: number): boolean =>
    keepId(state, { extras: { id: String(id), idLifetimeMs: DAY_MS } } as StoredTask, at(now));
  return { state, delays, at, succeed };
}

test('ids whose time is over are dropped in steps, until none is left', () => {
  const { state, delays, at, succeed } = start();
  for (let id = 0; id < 2.5 * STEP_ENTRIES; id++) succeed(id, 0);
  succeed(-1, DAY_MS / 2);
  const sizes = [DAY_MS, DAY_MS, DAY_MS, 1.5 * DAY_MS].map((now) => {
    forgetIds(state, at(now));
    return state.usedIds.size;
  });
  expect(sizes).toEqual([1_501, 501, 1, 0]);
  expect(delays).toEqual([DAY_MS, 0, 0, DAY_MS / 2]);
});

test('the newest million are kept, and an early loss of older ones is reported', () => {
  const { state, succeed } = start();
  const reports: number[] = [];
  for (let id = 1; id <= USED_IDS_MAX + STEP_ENTRIES; id++) if (succeed(id, 0)) reports.push(id);
  expect([reports, state.usedIds.size]).toEqual([[USED_IDS_MAX + STEP_ENTRIES], USED_IDS_MAX]);
  expect([STEP_ENTRIES, STEP_ENTRIES + 1].map((id) => hasSucceeded(state, String(id), 1))).toEqual([false, true]);
});
