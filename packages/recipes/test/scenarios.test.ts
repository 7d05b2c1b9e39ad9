/** The scenario of every recipe, for a few seeds. `npm run check recipes` makes the long runs. */
import { recipeScenarios, runSimulated, runWithInterruptions } from '@quorate/testkit';
import { describe, expect, it } from 'vitest';
import { runs, stride } from '../../../checks/harness/runs.ts';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe.each(recipeScenarios)('$name', (scenario) => {
  it('keeps its promises under simulated faults', async () => {
    for (let seed = 1; seed <= runs(2); seed++) {
      const { violation } = await runSimulated(scenario, { seed, turn });
      expect({ seed, violation }).toEqual({ seed, violation: undefined });
    }
  });

  it('keeps them whichever request is interrupted', async () => {
    for await (const { interruption, violation } of runWithInterruptions(scenario, { seed: 1, turn, every: stride(61) }))
      expect({ interruption, violation }).toEqual({ interruption, violation: undefined });
  });
});
