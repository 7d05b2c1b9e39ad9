import { type Clock, VirtualClock } from '@quorate/ports';
import type { Steps } from '@quorate/protocol/internal';
import { expect, test } from 'vitest';
import { WorkQueue } from '../src/core/replica/work-queue.js';

/** A queue of an open replica, under a clock that also advances while a step works. */
function setUp() {
  const timers = new VirtualClock();
  let workedMs = 0;
  const clock: Clock = {
    now: () => timers.now() + workedMs,
    wallNow: () => timers.wallNow(),
    setTimer: (delayMs, task) => timers.setTimer(delayMs, task),
    defer: (task) => timers.defer(task),
  };
  const failures: unknown[] = [];
  const queue = new WorkQueue(clock, { onTurnEnd() {}, onFailure: (error) => failures.push(error) });
  queue.pauses = true;
  function* work(steps: number, stepMs: number): Steps {
    for (let step = 0; step < steps; step++) {
      workedMs += stepMs;
      yield;
    }
  }
  const runUntil = (isDone: () => boolean): void => {
    while (!isDone()) expect(timers.step(Number.POSITIVE_INFINITY)).toBe(true);
    expect(failures).toEqual([]);
  };
  return { clock, queue, work, runUntil };
}

test('a call that needs several turns waits for one slow step of the trailing copy, not for one in each turn', () => {
  const { clock, queue, work, runUntil } = setUp();
  queue.trailing.add(work(100, 30));
  let turnsLeft = 8;
  const takeTurn = (): void => void (--turnsLeft > 0 && clock.setTimer(1, () => queue.live.addTask(takeTurn)));
  queue.live.addTask(takeTurn);
  runUntil(() => turnsLeft === 0);
  expect(clock.now()).toBeLessThan(2 * 30);
  runUntil(() => queue.trailing.isIdle);
});

test('whoever waits for the trailing copy needs no time to pass: a live job, or the reader of a snapshot', () => {
  const { clock, queue, work, runUntil } = setUp();
  queue.trailing.add(work(3, 30));
  for (let pull = 0; pull < 4; pull++) queue.work();
  expect(queue.trailing.isIdle).toBe(true);

  function* untilTrailingIsIdle(): Steps {
    for (let steps = 0; !queue.trailing.isIdle; steps++) yield expect(steps).toBeLessThan(100);
  }
  queue.trailing.add(work(3, 30));
  queue.live.add(untilTrailingIsIdle());
  runUntil(() => queue.live.isIdle);
  expect(clock.now()).toBe(6 * 30);
});

test.each([0.1, 3, 7, 30, 200])('the trailing copy keeps up with a live one that never rests, at %d ms a step', (stepMs) => {
  const { queue, work, runUntil } = setUp();
  const steps = { live: 0, trailing: 0 };
  function* counted(lane: keyof typeof steps): Steps {
    for (; ; steps[lane]++) yield* work(1, stepMs);
  }
  queue.live.add(counted('live'));
  queue.trailing.add(counted('trailing'));
  runUntil(() => steps.live >= 1_000);
  expect(steps.trailing).toBeGreaterThanOrEqual(steps.live);
});
