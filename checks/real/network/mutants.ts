/** The simulator's mutants that `npm run check network -- --mutants` must also find. */

import type { Mutant } from '../../harness/mutant.ts';
import { mutantOf } from '../../simulated/mutants/catalogue.ts';

export const MUTANTS: readonly Mutant[] = ['commit-by-one', 'no-step-down', 'silent-leader', 'silent-learners', 'sync-local'].map(mutantOf);
