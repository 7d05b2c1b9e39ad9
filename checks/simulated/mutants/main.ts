/**
 * `npm run check mutants` puts known bugs back into the source, one at a time. A simulator must
 * catch each of them (docs/internals/mutants.md).
 *
 *     --section sickness   only the mutants of this section; may be repeated
 *     --only ZK-4646,E1    only these
 *     --seeds 1000         the most seeds for each mutant; twenty times as many short ones
 *     --jobs 2             the number of processes
 *
 * These options concern the mutants of all checks:
 *
 *     --list               describes them
 *     --types              type-checks them
 *     --all                type-checks them, and runs each by its check; needs Linux and strace
 *
 * Exits with 1 if a mutant survives or the unchanged source fails, and with 2 if the command line
 * is invalid.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { chosen, command, whole } from '../../harness/command-line.ts';
import type { MutantLevel } from '../../harness/mutant.ts';
import { inParallel } from '../../harness/parallel.ts';
import { checkThatAllFit, StaleMutants } from '../../harness/patch.ts';
import { isSimulated, mutantOf, SECTIONS, type SimulatedMutant } from './catalogue.ts';
import { MUTANTS_OF_ALL_CHECKS, RUNS } from './runs.ts';
import { childOf, runSeeds, type SeedsOutcome } from './seeds-run.ts';

const CHECK = resolve(import.meta.dirname, '../../../scripts/check.mjs');
const JOBS_MAX = 2;
const MESSAGE_CHARS = 160;
/** The number of short runs that take as long as an ordinary one. */
const SHORT_RUNS_PER_SEED = 20;

await command(async () => {
  const { values } = parseArgs({
    options: {
      section: { type: 'string', multiple: true },
      only: { type: 'string', multiple: true },
      seeds: { type: 'string', default: '1000' },
      jobs: { type: 'string', default: String(Math.min(JOBS_MAX, availableParallelism())) },
      list: { type: 'boolean', default: false },
      types: { type: 'boolean', default: false },
      all: { type: 'boolean', default: false },
    },
  });
  if (values.list) return list();
  if (values.types) return checkTypes();
  if (values.all) return runChecks(['mutants --types', ...Object.keys(RUNS)]);
  const ofSections = chosen('section', values.section, Object.keys(SECTIONS)).flatMap((name) => SECTIONS[name] ?? []);
  const mutants = values.only?.flatMap((ids) => ids.split(',')).map(simulatedMutantOf) ?? ofSections.filter(isSimulated);
  const limits = { seeds: whole('seeds', values.seeds, 1), jobs: whole('jobs', values.jobs, 1) };
  return inTemporaryFolder((folder) => simulate(mutants, { ...limits, folder }));
}, StaleMutants);

function list(): boolean {
  for (const [check, mutants] of Object.entries(RUNS)) {
    console.log(`\ncheck ${check}`);
    for (const { id, title, origin } of mutants) console.log(`  ${id}: ${title} (${origin})`);
  }
  return true;
}

async function checkTypes(): Promise<boolean> {
  // The compiler takes long to load.
  const { typeErrors } = await import('./stale.ts');
  const errors = typeErrors(MUTANTS_OF_ALL_CHECKS);
  console.log([...errors, `${MUTANTS_OF_ALL_CHECKS.length} mutants, ${errors.length} type errors`].join('\n'));
  return errors.length === 0;
}

/** Runs the checks in turn, also after a failure. Returns true if all pass. */
async function runChecks(checks: readonly string[]): Promise<boolean> {
  const failed: string[] = [];
  for (const check of checks) {
    console.log(`\ncheck ${check}`);
    const child = spawn(process.execPath, [CHECK, ...check.split(' ')], { stdio: 'inherit' });
    const stop = (): boolean => child.kill();
    process.on('exit', stop);
    await once(child, 'exit');
    process.off('exit', stop);
    if (child.exitCode !== 0) failed.push(check);
  }
  for (const check of failed) console.log(`FAILED: check ${check}`);
  return failed.length === 0;
}

function simulatedMutantOf(id: string): SimulatedMutant {
  const mutant = mutantOf(id);
  if (!isSimulated(mutant)) throw new RangeError(`no simulator runs "${id}"; try npm run check rules -- --only ${id}`);
  return mutant;
}

/** Returns true if each mutant fails at a seed that the unchanged source passes. */
async function simulate(
  mutants: readonly SimulatedMutant[],
  { seeds, jobs, folder }: { readonly seeds: number; readonly jobs: number; readonly folder: string },
): Promise<boolean> {
  checkThatAllFit(mutants);
  const catchingSeeds = new Map<MutantLevel, Set<number>>();
  const faults: string[] = [];
  await inParallel(
    jobs,
    mutants.map((mutant) => async () => {
      const { id, level, title } = mutant;
      const length = level === 'zab short' ? SHORT_RUNS_PER_SEED * seeds : seeds;
      const allSeeds = Array.from({ length }, (_, index) => index + 1);
      const outcome = await runSeeds(await bundle(childOf(level), { mutant, folder }), level, allSeeds);
      console.log(`${id}: ${describe(outcome)}`);
      if (outcome.failure === undefined) faults.push(`${id} is not caught in ${length} seeds: ${title}`);
      else catchingSeeds.set(level, (catchingSeeds.get(level) ?? new Set<number>()).add(outcome.failure.seed));
    }),
  );

  for (const [level, catching] of catchingSeeds) {
    const outcome = await runSeeds(await bundle(childOf(level), { folder }), level, [...catching]);
    if (outcome.failure !== undefined) faults.push(`without a mutant, level ${level} fails: ${describe(outcome)}`);
  }
  console.log([...faults, `${mutants.length} mutants, ${faults.length} faults`].join('\n'));
  return faults.length === 0;
}

function describe({ failure, seconds }: SeedsOutcome): string {
  const time = `(${seconds.toFixed(1)} s)`;
  if (failure === undefined) return `SURVIVES ${time}`;
  return `${failure.property} at seed ${failure.seed}: ${failure.message.split('\n')[0]?.slice(0, MESSAGE_CHARS)} ${time}`;
}
