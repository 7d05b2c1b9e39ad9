import { beforeEach, expect, test, vi } from 'vitest';
import { FLUSH_MS_MAX, FlushScheduler } from '../src/server/clients/flush-scheduler.js';

let nowMs = 0;
beforeEach(() => {
  const now = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  return () => now.mockRestore();
});

/** Advances the mocked clock, as real work would. */
function work(ms: number): void {
  nowMs += ms;
}

test('a few flushes run in order at the end of the turn', async () => {
  const order: number[] = [];
  const { schedule } = new FlushScheduler();
  for (let i = 0; i < 5; i++) schedule(() => order.push(i));
  expect(order).toEqual([]);
  await new Promise<void>((resolve) => process.nextTick(resolve));
  expect(order).toEqual([0, 1, 2, 3, 4]);
});

test('many flushes run in order over several turns, each close to the budget', async () => {
  const { schedule } = new FlushScheduler();
  const order: number[] = [];
  let turn = 0;
  let turnMs = 0;
  let longest = 0;
  const perFlushMs = 0.2;
  for (let i = 0; i < 100; i++) {
    schedule(() => {
      order.push(i);
      work(perFlushMs);
      turnMs += perFlushMs;
      longest = Math.max(longest, turnMs);
      if (i === 50) schedule(() => order.push(100));
    });
  }
  while (order.length < 101) {
    await new Promise<void>((resolve) => setImmediate(resolve));
    turn++;
    turnMs = 0;
  }
  expect(order).toEqual(Array.from({ length: 101 }, (_, i) => i));
  expect(turn).toBeGreaterThan(2);
  expect(longest).toBeLessThan(FLUSH_MS_MAX + 17 * perFlushMs);
});
