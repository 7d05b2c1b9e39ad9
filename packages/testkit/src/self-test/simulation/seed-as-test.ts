import { literal } from '../../faults/schedule.js';
import type { SimulationOptions } from './simulation.js';

const FUNCTIONS = ['wrapStorage', 'wrapTransport', 'onLiveness'] as const;

/**
 * Returns the source of a test that repeats a simulation. It only names the options that are
 * functions, so the test fails until its reader defines them. If it left them out, it would pass.
 */
export function seedAsTest(options: SimulationOptions): string {
  const { seed, servers, level, knobs = {}, onlyFaults } = options;
  const fields = [`seed: ${seed}`];
  if (servers !== undefined) fields.push(`servers: ${servers}`);
  if (level !== undefined) fields.push(`level: '${level}'`);
  if (Object.keys(knobs).length > 0) fields.push(`knobs: ${formatKnobs(knobs)}`);
  if (onlyFaults !== undefined) fields.push(`onlyFaults: new Set(${literal([...onlyFaults])})`);
  const functions = FUNCTIONS.filter((name) => options[name] !== undefined);
  const reminders = functions.map((name) => `  // Define ${name} here, as it was in the recorded run.\n`);
  return `import assert from 'node:assert';
import { test } from 'node:test';
import { simulate } from 'quorate/testkit';

test('seed ${seed} violates no property', () => {
${reminders.join('')}  const { violation } = simulate({ ${[...fields, ...functions].join(', ')} });
  assert.strictEqual(violation, undefined);
});
`;
}

/** JSON would lose `Infinity`, and `undefined`, which also overrides a drawn knob. */
function formatKnobs(value: unknown): string {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return literal(value);
  const fields = Object.entries(value).map(([name, each]) => `${name}: ${formatKnobs(each)}`);
  return `{ ${fields.join(', ')} }`;
}
