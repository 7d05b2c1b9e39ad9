import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runs } from '../../../checks/harness/runs.ts';
import { ACTIONS, type Action, Operators } from './support/operators.js';

/** The number of random sequences. Set `OPERATOR_RUNS=20000` for a longer run. */
const RUNS = Number(process.env.OPERATOR_RUNS ?? runs(300));

const action: fc.Arbitrary<Action> = fc.record({
  type: fc.constantFrom(...ACTIONS),
  sid: fc.integer({ min: 1, max: 3 }),
  ticks: fc.constantFrom(0, 1, 3, 10, 40),
});

const at = (type: Action['type'], sid: number): Action => ({ type, sid, ticks: 3 });

/**
 * Cases that random sequences rarely reach: two empty servers, while the third has acknowledged
 * writes.
 */
const EXAMPLES: [Action[], boolean, number][] = [
  // Each disk is replaced as soon as the previous server has regained its vote.
  [[3, 2, 1].map((sid) => ({ type: 'replace', sid, ticks: 40 })), true, 1],
  [[at('stop', 3), at('stop', 1), at('replace', 2), at('start', 3)], false, 1],
  [[at('stop', 3), at('stop', 1), at('replace', 2), at('format', 2), at('format', 3)], false, 1],
  // A restored disk joins the existing ensemble. Its server knows that the ensemble has had writes.
  [
    [
      { type: 'start', sid: 1, ticks: 0 },
      { type: 'restore', sid: 3, ticks: 0 },
      { type: 'replace', sid: 2, ticks: 0 },
    ],
    false,
    0,
  ],
];

describe('whatever operators do, with one lost disk at a time', () => {
  test.each([
    ['three servers', [1, 2, 3]],
    ['one server that becomes three', [1]],
  ])(
    '%s lose no acknowledged write, and serve in the end',
    async (_name, voters) => {
      await fc.assert(
        fc.property(fc.array(action, { minLength: 1, maxLength: 6 }), fc.boolean(), fc.nat(), async (actions, hasData, seed) => {
          const operators = new Operators(voters, seed);
          await (hasData ? operators.settle() : operators.begin());
          for (const each of actions) await operators.do(each);
          await operators.settle();
          expect(await operators.lost()).toEqual([]);
          expect(operators.isServing).toBe(true);
        }),
        { numRuns: RUNS, examples: EXAMPLES },
      );
    },
    60_000 + 200 * RUNS,
  );
});
