import { expect, test } from 'vitest';
import { checkThatAllFit } from '../harness/patch.ts';
import { MUTANTS } from '../mutants/catalogue.ts';

test('every mutant fits the source: what it changes stands there exactly once', () => {
  expect(() => checkThatAllFit(MUTANTS)).not.toThrow();
});

test('mutants have names of their own', () => {
  expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
});
