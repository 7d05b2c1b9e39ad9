/**
 * The runs that together try every mutant of the repository.
 *
 * A mutant of the catalogue runs under `rules` if it has a `rule` or a `test`, and under `mutants`
 * if it has a `level`. Those beside another check run by its option `--mutants`. After a new random
 * draw in the code, a mutant can need many more seeds.
 */
import type { Mutant } from '../../harness/mutant.ts';
import * as crash from '../../real/crash/mutants.ts';
import * as flood from '../../real/flood/mutants.ts';
import * as changes from '../change-faults/mutants.ts';
import * as deployments from '../join-faults/mutants.ts';
import * as storage from '../storage/mutants.ts';
import { isSimulated, isTested, MUTANTS, REMIX_MUTANTS } from './catalogue.ts';

/** The mutants that each check must catch, by the check's name and options. */
export const RUNS: Readonly<Record<string, readonly Mutant[]>> = {
  rules: MUTANTS.filter(isTested),
  mutants: MUTANTS.filter(isSimulated),
  'model --mutants': REMIX_MUTANTS,
  'join-faults --mutants': deployments.MUTANTS,
  'change-faults --mutants': changes.MUTANTS,
  'storage --mutants': storage.MUTANTS,
  'crash --mutants --rounds 100': crash.MUTANTS,
  'crash --mutants --trace': crash.FLUSH_MUTANTS,
  'flood --mutants --connections 2000': flood.MUTANTS,
};

export const MUTANTS_OF_ALL_CHECKS: readonly Mutant[] = [...new Set(Object.values(RUNS).flat())];
