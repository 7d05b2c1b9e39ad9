/** Checks the numbered invariants of `WorkQueue` after each random step. */
import { type Clock, oneIn, pick, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports/internal';
import type { Steps } from '@quorate/protocol/internal';
import { expect, test } from 'vitest';
import { WorkQueue } from '../../src/core/replica/work-queue.js';

test.each([1, 2, 3, 4])('a work queue keeps its invariants (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const timers = new VirtualClock();
  let workedMs = 0;
  const clock: Clock = {
    now: () => timers.now() + workedMs,
    wallNow: () => timers.wallNow(),
    setTimer: (delayMs, task) => timers.setTimer(delayMs, task),
    defer: (task) => timers.defer(task),
  };
  const queue: WorkQueue = new WorkQueue(clock, {
    onTurnEnd: () => endTurn({ isThrottled: queue.pauses && queue.live.isIdle }),
    onFailure(error) {
      throw error;
    },
  });
  queue.pauses = seed > 1;
  const models = [queue.live, queue.trailing].map((lane) => ({ lane, jobs: [] as { bytes: number }[], stepsInTurn: 0 }));

  function endTurn({ isThrottled }: { isThrottled: boolean }): void {
    for (const model of models) {
      const mayRest = model.jobs.length === 0 || (isThrottled && model.lane === queue.trailing);
      if (!mayRest) expect(model.stepsInTurn, 'invariant 4').toBeGreaterThan(0);
      model.stepsInTurn = 0;
    }
  }

  function add(model = pick(random, models)): void {
    const job = { bytes: pick(random, [0, 100, 10_000, 2 ** 20, 2 ** 24]) };
    function* steps(): Steps {
      for (let left = randomBelow(random, 6); left >= 0; left--) {
        expect(model.jobs[0], 'invariant 1').toBe(job);
        if (model.stepsInTurn++ > 0) expect(queue.overrunMs, 'invariant 5').toBeLessThan(0);
        workedMs += pick(random, [0, 0.1, 3, 9, 200]);
        if (left > 0) yield;
      }
      model.jobs.shift();
    }
    model.jobs.push(job);
    model.lane.add(steps(), job.bytes);
  }

  for (let step = 0; step < 250; step++) {
    if (oneIn(random, 3)) add();
    else if (oneIn(random, 5)) {
      queue.work();
      endTurn({ isThrottled: false });
    } else timers.step();
    for (const { lane, jobs } of models) {
      expect(lane.backlogBytes, 'invariant 2').toBe(jobs.reduce((sum, { bytes }) => sum + bytes, 0));
      if (jobs.length > 0) expect(timers.nextDue(), 'invariant 3').toBeDefined();
    }
  }
  for (const model of models) add(model);
  queue.stop();
  for (const model of models) add(model);
  queue.work();
  timers.advance(1_000);
  for (const { stepsInTurn } of models) expect(stepsInTurn, 'invariant 6').toBe(0);
});
