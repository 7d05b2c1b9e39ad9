import { expect, test } from 'vitest';
import { regressions } from './judge.ts';
import { StoredFigures } from './stored-figures.ts';
import type { Outcome } from './world.ts';

function waiting(value: number, violations = {}): Outcome {
  return { plan: {}, events: [], violations, figures: { wait: { value, noise: 0 } } };
}

function storing(outcome: Outcome): StoredFigures {
  const figures = new StoredFigures();
  figures.set('upload', 1, new Map([['0.5.0', outcome]]));
  return figures;
}

test.for([
  ['a figure', waiting(100), 1],
  ['a figure that was not measured', waiting(Number.NaN), 0],
  ['a failed run', waiting(1, { Progress: 'none' }), 0],
] as const)('%s sets the same standard after it was stored', ([, outcome, faults]) => {
  const stored = storing(outcome).outcomes('upload', 1, ['0.5.0']).get('0.5.0') as Outcome;
  for (const old of [outcome, stored]) expect(regressions(waiting(200), '0.5.0', old)).toHaveLength(faults);
});

test('a missing seed or release is refused, with the command that stores it', () => {
  expect(() => storing(waiting(1)).outcomes('upload', 2, ['0.5.0'])).toThrow('sound-worlds -- --store');
  expect(() => storing(waiting(1)).outcomes('upload', 1, ['0.6.0', '0.5.0'])).toThrow('sound-worlds -- --store');
});

test('a release that plays must give its stored figures', () => {
  const differences = (value: number): string[] => storing(waiting(100)).differences('upload', 1, new Map([['0.5.0', waiting(value)]]));
  expect(differences(100)).toEqual([]);
  expect(differences(101)).toEqual([expect.stringContaining('0.5.0 gives {"wait":101}, but figures.json has {"wait":100}')]);
});
