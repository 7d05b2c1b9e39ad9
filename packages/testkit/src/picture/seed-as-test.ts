import type { SimulationOptions } from '../simulation/simulation.js';

/** Returns the source of a test that repeats a simulation. It omits options that are functions. */
export function seedAsTest({ seed, servers, level, knobs = {}, onlyFaults }: SimulationOptions): string {
  const options = [`seed: ${seed}`];
  if (servers !== undefined) options.push(`servers: ${servers}`);
  if (level !== undefined) options.push(`level: '${level}'`);
  if (Object.keys(knobs).length > 0) options.push(`knobs: ${JSON.stringify(knobs)}`);
  if (onlyFaults !== undefined) options.push(`onlyFaults: new Set([${[...onlyFaults].join(', ')}])`);
  return `import assert from 'node:assert';
import { test } from 'node:test';
import { simulate } from '@quorate/testkit';

test('seed ${seed} violates no property', () => {
  const { violation } = simulate({ ${options.join(', ')} });
  assert.strictEqual(violation, undefined);
});
`;
}
