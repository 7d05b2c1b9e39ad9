import { expect, test } from 'vitest';
import { checkThatAllFit } from '../harness/patch.ts';
import { MUTANTS } from '../mutants/catalogue.ts';

test('the find text of every mutant occurs exactly once in its file', () => {
  expect(() => checkThatAllFit(MUTANTS)).not.toThrow();
});

test('mutant ids are unique', () => {
  expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
});
