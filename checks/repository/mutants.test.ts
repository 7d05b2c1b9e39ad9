import { expect, test } from 'vitest';
import * as crash from '../crash/mutants.ts';
import * as deployments from '../deployments/mutants.ts';
import * as flood from '../flood/mutants.ts';
import { checkThatAllFit } from '../harness/patch.ts';
import { MUTANTS } from '../mutants/catalogue.ts';
import * as storage from '../storage/mutants.ts';

test('the find text of every mutant occurs exactly once in its file', () => {
  expect(() =>
    checkThatAllFit([MUTANTS, crash.MUTANTS, crash.FLUSH_MUTANTS, flood.MUTANTS, storage.MUTANTS, deployments.MUTANTS].flat()),
  ).not.toThrow();
});

test('mutant ids are unique', () => {
  expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
});
