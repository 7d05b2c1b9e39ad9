/** Each mutant removes one defence, which `npm run check flood -- --mutants` must detect. */
import type { Mutant } from '../../harness/mutant.ts';

export const MUTANTS: readonly Mutant[] = [
  {
    id: 'all-files',
    title: 'connections may use up all file descriptors',
    origin: 'this code: malicious clients',
    edits: [{ file: 'packages/system/src/server/clients/listen.ts', find: 'isOutOfFiles || ', replace: '' }],
  },
];
