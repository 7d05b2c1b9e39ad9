/** A function whose result is only awaited may resolve with an object. The compiler checks this. */
import { expectTypeOf, test } from 'vitest';
import type { ConnectionSuiteWorld, Program, Scenario, SuiteOptions, TransportSuiteWorld } from '../src/index.js';

test('a world or a scenario may return the promise of Promise.all', () => {
  const all = expectTypeOf(() => Promise.all([Promise.resolve()]));
  all.toExtend<TransportSuiteWorld['close'] & TransportSuiteWorld['until'] & TransportSuiteWorld['settle']>();
  all.toExtend<TransportSuiteWorld['breakMedium'] & TransportSuiteWorld['mendMedium'] & TransportSuiteWorld['ready']>();
  all.toExtend<ConnectionSuiteWorld['stop'] & ConnectionSuiteWorld['startAgain']>();
  all.toExtend<SuiteOptions<object>['onFailure'] & Scenario['play'] & Program>();
});

test('or a new promise whose resolve gets no argument, which unknown as a result would refuse', () => {
  const close: TransportSuiteWorld['close'] = () => new Promise((resolve) => resolve());
  const program: Program = () => new Promise((resolve) => resolve());
  expectTypeOf([close, program]).toBeArray();
});
