import { expect, test } from 'vitest';
import * as crash from '../crash/mutants.ts';
import * as deployments from '../deployments/mutants.ts';
import * as flood from '../flood/mutants.ts';
import { checkThatAllFit, checkThatItRan, StaleMutants } from '../harness/patch.ts';
import { MUTANTS, mutantOf } from '../mutants/catalogue.ts';
import * as storage from '../storage/mutants.ts';

test('the find text of every mutant occurs exactly once in its file', () => {
  expect(() =>
    checkThatAllFit([MUTANTS, crash.MUTANTS, crash.FLUSH_MUTANTS, flood.MUTANTS, storage.MUTANTS, deployments.MUTANTS].flat()),
  ).not.toThrow();
});

test('a mutant that fails for an unknown name is stale, not caught', () => {
  expect(() => checkThatItRan(mutantOf('E1'), 'the server has ended: behind is not defined')).toThrow(StaleMutants);
  expect(() => checkThatItRan(mutantOf('E1'), 'InvariantError: the log has no holes')).not.toThrow();
});

test('mutant ids are unique', () => {
  expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
});
