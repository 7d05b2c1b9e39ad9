import { expect, test } from 'vitest';
import { checkThatAllFit } from '../harness/patch.ts';
import { MUTANTS, mutantOf } from '../simulated/mutants/catalogue.ts';
import { MUTANTS_OF_ALL_CHECKS, typeErrors } from '../simulated/mutants/stale.ts';

test('the find text of every mutant occurs exactly once in its file', () => {
  expect(() => checkThatAllFit(MUTANTS_OF_ALL_CHECKS)).not.toThrow();
});

test('a mutant that uses a name that is gone has a type error', () => {
  const sound = mutantOf('recursive-not-set-again');
  const stale = { ...sound, id: 'stale', edits: sound.edits.map((edit) => ({ ...edit, replace: 'gone();' })) };
  expect(typeErrors([sound, stale])).toEqual(["stale: Cannot find name 'gone'."]);
});

test('mutant ids are unique', () => {
  expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
});
