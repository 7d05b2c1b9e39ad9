/** Injects bugs into server processes, to verify that a check finds each of them. */
import { bundle } from './bundle.ts';
import type { Mutant } from './mutant.ts';
import { PROGRAM } from './quorate.ts';

/** The result of a run: a description of each fault found. */
export interface Faulty {
  readonly faults: readonly string[];
}

/** Runs the check once per mutant. Returns true if it found every bug. */
export async function tryMutants(folder: string, mutants: readonly Mutant[], run: (program: string) => Promise<Faulty>): Promise<boolean> {
  let found = 0;
  for (const mutant of mutants) {
    const { faults } = await run(await bundle(PROGRAM, { folder, mutant }));
    if (faults.length > 0) found++;
    console.log(`${mutant.id}: ${faults.length === 0 ? 'NOT FOUND' : `found: ${faults[0]}`}`);
  }
  console.log(`${found} of ${mutants.length} bugs found`);
  return found === mutants.length;
}
