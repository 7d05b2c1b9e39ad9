import { atEndOfTurn, pace, paced, realClock, VirtualClock } from '@quorate/ports/internal';
import { expect, test } from 'vitest';

test('the event loop turns after each busy continuation, however many promises lie before it', async () => {
  const order: unknown[] = [];
  const resume = async (depth: number): Promise<void> => {
    await paced(realClock, depth % 2 === 0 ? Promise.resolve() : Promise.reject(new Error('refused'))).catch(() => {});
    for (let left = depth; left > 0; left--) await Promise.resolve();
    for (const endMs = realClock.now() + 20; realClock.now() < endMs;);
    order.push(depth);
    await new Promise((resolve) => setImmediate(() => resolve(order.push('loop'))));
  };
  await Promise.all([50, 1, 0, 21].map(resume));
  expect(order.filter((step) => step !== 'loop')).toEqual([50, 1, 0, 21]);
  expect(order.join()).not.toMatch(/\d,\d+,\d/);
});

test.each([
  ['atEndOfTurn', atEndOfTurn],
  ['defer', realClock.defer],
])('short tasks share the batch that %s ends', async (_, later) => {
  let [batches, size] = [0, 0];
  const send = (): void => {
    batches++;
    size = 0;
  };
  await Promise.all(Array.from({ length: 1_000 }, () => paced(realClock, Promise.resolve()).then(() => ++size === 1 && later(send))));
  await new Promise<void>(later);
  expect(size).toBe(0);
  expect(batches).toBeLessThan(200);
});

test('the error of a task is an uncaught exception, and the next task still runs', async () => {
  const caught: string[] = [];
  process.setUncaughtExceptionCaptureCallback((error) => caught.push((error as Error).message));
  try {
    pace(realClock, () => {
      throw new Error('broken');
    });
    await paced(realClock, Promise.resolve());
    expect(caught).toEqual(['broken']);
  } finally {
    process.setUncaughtExceptionCaptureCallback(null);
  }
});

test('nothing waits for a virtual clock', async () => {
  expect(await paced(new VirtualClock(), Promise.resolve(1))).toBe(1);
});
