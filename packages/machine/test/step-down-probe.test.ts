import { randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import type { Answer } from '../src/core/callers/messages.js';
import { StepDownProbe } from '../src/core/callers/step-down-probe.js';

const GRACE_MS = 100;

test.each([1, 2, 3, 4, 5])('the invariants hold after each step of a random history (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const clock = new VirtualClock();
  const scene = { others: ['a', 'b'], serial: 0, passes: 0 };
  const probe: StepDownProbe = new StepDownProbe({
    clock,
    random,
    others: () => scene.others,
    probe: (replica, onAppended) => {
      const answer = { replica, serial: ++scene.serial } as Answer;
      const isLate = randomBelow(random, replica === 'a' ? 50 : 2) === 0;
      // A prompt answer may overtake the news that its probe was appended.
      clock.setTimer(randomBelow(random, GRACE_MS), () => onAppended(GRACE_MS));
      clock.setTimer(isLate ? 10 * GRACE_MS : GRACE_MS / 2, () => probe.onAnswer(answer));
      return answer.serial;
    },
    onPassed: () => scene.passes++,
  });
  const events = [
    () => probe.end(),
    () => probe.suspend(),
    () => probe.resume(),
    () => {
      probe.end();
      if (randomBelow(random, 8) === 0) clock.advance(3_600_000);
      probe.begin();
    },
    () => {
      scene.others = ['a', 'b'].filter(() => randomBelow(random, 4) > 0);
      probe.resume();
    },
  ];
  for (let step = 0; step < 10_000; step++) {
    if (randomBelow(random, 50) === 0 || !clock.step()) events[randomBelow(random, events.length)]?.();
    probe.invariants();
  }
  expect(scene.passes).toBeGreaterThan(0);
});
