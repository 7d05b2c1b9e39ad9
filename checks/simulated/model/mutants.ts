/** Injects known bugs one at a time, and searches for each breadth-first in ever wider scopes. */
import type { Scope } from '../../../packages/testkit/src/self-test/model/scope.ts';
import { bundle } from '../../harness/bundle.ts';
import type { Mutant } from '../../harness/mutant.ts';
import { inParallel } from '../../harness/parallel.ts';
import { StaleMutants } from '../../harness/patch.ts';
import { mutantOf, REMIX_MUTANTS } from '../mutants/catalogue.ts';
import { scopeName } from './report.ts';
import { CHILD, type ModelOutcome, runModel } from './run.ts';

const BASE: Scope = {
  servers: 3,
  txns: 1,
  crashes: 1,
  timeouts: 0,
  cuts: 0,
  elections: 2,
  from: 'elected',
  orders: 'one',
  wipes: 0,
  beats: 0,
  handOvers: 0,
};

/** The scopes to try, smallest first. */
const LADDER: readonly Scope[] = [
  { ...BASE, servers: 2, txns: 2, elections: 4, orders: 'all' },
  { ...BASE, txns: 2, crashes: 0 },
  BASE,
  { ...BASE, txns: 2 },
];
const STATES_MAX = 1_000_000;

/** Returns true if every mutant was found. @param ids empty for the default list. */
export async function checkMutants(ids: readonly string[], { folder, jobs }: { folder: string; jobs: number }): Promise<boolean> {
  const mutants = ids.length === 0 ? REMIX_MUTANTS : ids.map(mutantOf);
  let allFound = true;
  console.log('mutant | property | depth | states | time | scope');
  const look = async (mutant: Mutant): Promise<void> => {
    try {
      if (!(await lookFor(mutant, { folder, printsTrace: mutants.length === 1 }))) allFound = false;
    } catch (error) {
      if (!(error instanceof StaleMutants)) throw error;
      console.log(error.message);
      allFound = false;
    }
  };
  await inParallel(
    jobs,
    mutants.map((mutant) => () => look(mutant)),
  );
  return allFound;
}

/** Searches for one mutant. @param printsTrace true to print the steps that lead to the bug. */
async function lookFor(
  mutant: Mutant,
  { folder, printsTrace }: { readonly folder: string; readonly printsTrace: boolean },
): Promise<boolean> {
  const program = await bundle(CHILD, { folder, mutant });
  let states = 0;
  let seconds = 0;
  for (const scope of LADDER) {
    const outcome: ModelOutcome = await runModel(program, { scope, order: 'breadth', statesMax: STATES_MAX });
    states += outcome.states;
    seconds += outcome.seconds;
    const { violation } = outcome;
    if (violation === undefined) continue;
    const found = [mutant.id, violation.property, violation.depth, states, `${seconds.toFixed(1)} s`, scopeName(scope)];
    console.log(found.join(' | '));
    if (printsTrace) for (const step of violation.trace) console.log(`    ${step}`);
    return true;
  }
  console.log(`${mutant.id} | NOT FOUND | | ${states} | ${seconds.toFixed(1)} s |`);
  return false;
}
