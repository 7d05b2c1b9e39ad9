import type { SimulationOptions } from './simulation.js';

/** Returns the source of a test that repeats a simulation. It omits options that are functions. */
export function seedAsTest({ seed, servers, level, knobs = {}, onlyFaults }: SimulationOptions): string {
  const options = [`seed: ${seed}`];
  if (servers !== undefined) options.push(`servers: ${servers}`);
  if (level !== undefined) options.push(`level: '${level}'`);
  // A knob that is undefined still overrides the drawn one, so it must not be dropped.
  const fields = Object.entries(knobs).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  if (fields.length > 0) options.push(`knobs: { ${fields.join(', ')} }`);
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
