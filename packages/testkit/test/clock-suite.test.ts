import { type Clock, realClock, VirtualClock } from '@quorate/ports';
import { clockSuite } from '@quorate/testkit';
import { describe, expect, test } from 'vitest';
import { firstFailure, override } from '../../../checks/harness/run-suite.ts';

describe('realClock', () => clockSuite({ describe, test, world: () => ({ clock: realClock }) }));
describe('VirtualClock', () => clockSuite({ describe, test, world: () => ({ clock: new VirtualClock() }) }));

const broken: Record<string, (inner: Clock) => Partial<Clock>> = {
  'now never goes back': (inner) => ({ now: () => inner.now() % 3 }),
  'wallNow is an integer': (inner) => ({ wallNow: () => inner.now() }),
  'a timer fires once, and not before its delay': (inner) => ({ setTimer: (ms, task) => inner.setTimer(ms - 1, task) }),
  'a delay may exceed 32 bits': (inner) => ({ setTimer: (ms, task) => inner.setTimer(ms | 0, task) }),
  'cancel stops its own timer and no other': (inner) => ({ setTimer: (ms, task) => override(inner.setTimer(ms, task), { cancel() {} }) }),
  'deferred tasks run later, once each, in order': () => ({ defer: (task) => task() }),
  'a deferred task runs before a timer that is not yet due': (inner) => ({ defer: (task) => inner.setTimer(10, task) }),
};

test.each(Object.entries(broken))('finds a clock that breaks the rule: %s', async (rule, change) => {
  const world = (clock = new VirtualClock()) => ({ clock: override(clock, change(clock)) });
  expect((await firstFailure((options) => clockSuite({ ...options, world })))?.rule).toBe(rule);
});
