/**
 * Puts `LogStorage` through power losses, bit rot, failing disk calls and damage on several servers
 * (docs/decisions/storage.md#torn-writes).
 *
 *     npm run check storage
 *     npm run check storage -- --only power --enough 1000000 [--seed 7] [--jobs 4]
 *     npm run check storage -- --mutants       injects bugs, each of which must be found
 *
 * The exit status is 1 if the store does not start, loses a completed call or overlooks damage. It
 * is 2 for an invalid command line.
 */
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { LOCK_LIVES } from './locks.ts';
import { COMBINATIONS } from './matrix.ts';
import { MUTANTS } from './mutants.ts';
import { LIVES } from './pages.ts';
import { CHILD, type Part, type RunOptions, runPart } from './parts.ts';
import { FLIPS } from './rot.ts';
import { FAILED_CALLS, POWER_LOSSES } from './tally.ts';

/** The default amounts. The bit flips cover 64 KiB. */
const PARTS: readonly Part[] = [
  { name: 'power', counted: POWER_LOSSES, enough: 20_000 },
  { name: 'rot', counted: FLIPS, enough: 524_288 },
  { name: 'faults', counted: FAILED_CALLS, enough: 3_000 },
  { name: 'matrix', counted: COMBINATIONS, enough: 4_096 },
  { name: 'pages', counted: LIVES, enough: 5_000 },
  { name: 'locks', counted: LOCK_LIVES, enough: 3_000 },
];

const FAILURES_SHOWN = 3;

/** Returns true if every part passes. */
async function tryStore(folder: string, parts: readonly Part[], options: RunOptions): Promise<boolean> {
  const program = await bundle(CHILD, { folder });
  let clean = true;
  for (const part of parts) {
    const startedAt = performance.now();
    const { counts, failures } = await runPart(program, part, options);
    const counted = Object.entries(counts).map(([what, times]) => `${times} ${what}`);
    console.log(`${part.name}: ${counted.join(', ')}; ${failures.length} wrong; ${seconds(startedAt)} s`);
    for (const failure of failures.slice(0, FAILURES_SHOWN)) console.log(`  ${failure}`);
    clean &&= failures.length === 0;
  }
  return clean;
}

/** Returns true if every bug was found. */
async function tryMutants(folder: string, parts: readonly Part[], options: RunOptions): Promise<boolean> {
  let survivors = 0;
  for (const part of parts) {
    for (const mutant of MUTANTS.filter((each) => each.part === part.name)) {
      const startedAt = performance.now();
      const { failures } = await runPart(await bundle(CHILD, { folder, mutant }), part, options);
      if (failures.length === 0) survivors++;
      console.log(`${mutant.id}: ${failures.length === 0 ? 'NOT FOUND' : 'found'} by ${part.name}; ${seconds(startedAt)} s`);
    }
  }
  return survivors === 0;
}

function seconds(startedAt: number): string {
  return ((performance.now() - startedAt) / 1000).toFixed(1);
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      seed: { type: 'string', default: '1' },
      jobs: { type: 'string', default: '2' },
      only: { type: 'string' },
      enough: { type: 'string' },
      mutants: { type: 'boolean', default: false },
    },
  });
  const { only, enough } = values;
  if (only !== undefined && !PARTS.some(({ name }) => name === only))
    throw new RangeError(`--only is ${PARTS.map(({ name }) => name).join(', ')}, not "${only}"`);
  const options = { firstSeed: whole('seed', values.seed, 0), jobs: whole('jobs', values.jobs, 1) };
  const parts = PARTS.filter(({ name }) => only === undefined || name === only).map((part) =>
    enough === undefined ? part : { ...part, enough: whole('enough', enough, 1) },
  );
  return inTemporaryFolder((folder) => (values.mutants ? tryMutants(folder, parts, options) : tryStore(folder, parts, options)));
});
