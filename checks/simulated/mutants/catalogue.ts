/** All mutants. */

import type { Mutant, Section } from '../../harness/mutant.ts';
import { ACCESS_MUTANTS } from './access-mutants.ts';
import { DOCUMENT_MUTANTS } from './document-mutants.ts';
import { ELECTION_MUTANTS } from './election-mutants.ts';
import { GONE_BACK_MUTANTS } from './gone-back-mutants.ts';
import { JOB_OPTION_MUTANTS } from './job-option-mutants.ts';
import { LOG_MUTANTS } from './log-mutants.ts';
import { MACHINE_MUTANTS } from './machine-mutants.ts';
import { MENDING_MUTANTS } from './mending-mutants.ts';
import { MODE_MUTANTS } from './mode-mutants.ts';
import { RECIPE_MUTANTS } from './recipe-mutants.ts';
import { RECONFIG_MUTANTS } from './reconfig-mutants.ts';
import { SERVER_MUTANTS } from './server-mutants.ts';
import { SERVICE_MUTANTS } from './service-mutants.ts';
import { SICKNESS_MUTANTS } from './sickness-mutants.ts';
import { SUCCESSION_MUTANTS } from './succession-mutants.ts';
import { TASK_MUTANTS } from './task-mutants.ts';

export const SECTIONS: readonly Section[] = [
  { name: 'A. The log, synchronization and broadcast', mutants: LOG_MUTANTS },
  { name: 'B. Election, discovery and epochs', mutants: ELECTION_MUTANTS },
  { name: 'C, D. Sessions, the tree, watches and requests', mutants: [...SERVER_MUTANTS, ...ACCESS_MUTANTS, ...MODE_MUTANTS] },
  { name: 'E. Errors of the protocol’s documents', mutants: DOCUMENT_MUTANTS },
  { name: 'F. Lost stores, epochs without elections, hand-over, bulk and frames', mutants: [...SUCCESSION_MUTANTS, ...MENDING_MUTANTS] },
  { name: 'G. Reconfiguration', mutants: RECONFIG_MUTANTS },
  { name: 'H. Recipes', mutants: RECIPE_MUTANTS },
  { name: 'I. A store that goes back', mutants: GONE_BACK_MUTANTS },
  { name: 'J. The life of a service', mutants: [...SERVICE_MUTANTS, ...JOB_OPTION_MUTANTS] },
  { name: 'K. Replicated state machines', mutants: MACHINE_MUTANTS },
  { name: 'L. Queues and limits', mutants: TASK_MUTANTS },
  { name: 'M. Sick disks', mutants: SICKNESS_MUTANTS },
];

export const MUTANTS: readonly Mutant[] = SECTIONS.flatMap(({ mutants }) => mutants);

/** Returns the mutant with this id. @throws RangeError if there is none. */
export function mutantOf(id: string): Mutant {
  const mutant = MUTANTS.find((one) => one.id === id);
  if (mutant === undefined) throw new RangeError(`there is no mutant "${id}"; --list shows them all`);
  return mutant;
}
