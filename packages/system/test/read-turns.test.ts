import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { READ_MS_MAX, ReadTurns } from '../src/server/clients/read-turns.js';

const nextTurn = () => new Promise<void>((resolve) => setImmediate(resolve));

let nowMs = 0;
beforeEach(() => {
  const now = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  return () => now.mockRestore();
});

/** Advances the mocked clock, as real work would. */
function work(ms: number): void {
  nowMs += ms;
}

test('an early client is served immediately, and a late one waits for the next turn', async () => {
  const turns = new ReadTurns();
  expect(turns.isOver).toBe(false);
  work(READ_MS_MAX + 1);
  expect(turns.isOver).toBe(true);
  const order: string[] = [];
  turns.wait(() => order.push('first'));
  turns.wait(() => order.push('second'));
  expect(order).toEqual([]);
  await nextTurn();
  expect(order).toEqual(['first', 'second']);
  expect(turns.isOver).toBe(false);
});

test('waiting clients keep their order, and a busy client lets others in', async () => {
  const turns = new ReadTurns();
  const order: string[] = [];
  const greedy = (): void => {
    order.push('greedy');
    work(READ_MS_MAX / 2);
    if (!order.includes('modest')) turns.wait(greedy);
  };
  turns.wait(greedy);
  expect(turns.isOver).toBe(true);
  await nextTurn();
  const before = order.length;
  turns.wait(() => order.push('modest'));
  expect(turns.isOver).toBe(true);
  while (!order.includes('modest')) await nextTurn();
  expect(order.indexOf('modest')).toBe(before + 1);
});

test('a turn keeps to its budget, and is shorter after a new connection', async () => {
  const turns = new ReadTurns();
  let taken = 0;
  let isDone = false;
  onTestFinished(() => {
    isDone = true;
  });
  const busy = (): void => {
    taken++;
    work(READ_MS_MAX / 4);
    if (!isDone) turns.wait(busy);
  };
  turns.wait(busy);
  for (let turn = 0; turn < 10; turn++) {
    const before = taken;
    await nextTurn();
    expect(taken - before).toBeLessThanOrEqual(5);
  }
  expect(taken).toBeGreaterThan(10);
  const before = taken;
  turns.onNewcomer();
  await nextTurn();
  expect(taken - before).toBe(1);
});
