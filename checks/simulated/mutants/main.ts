/**
 * `npm run check mutants` puts known bugs back into the source, one at a time. The simulator must
 * catch each of them (docs/internals/mutants.md).
 *
 *     npm run check mutants                        up to 1,000 seeds for each mutant
 *     npm run check mutants -- --all               also the known survivors
 *     npm run check mutants -- --only ZK-4646,E1   only these
 *     npm run check mutants -- --seeds 300 --jobs 1
 *     npm run check mutants -- --list              describes the mutants without running them
 *     npm run check mutants -- --types             type-checks the mutants of all checks
 *
 * Exits with 1 if a mutant survives unexpectedly or the unchanged source fails, and with 2 if the
 * command line is invalid.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import type { Mutant, MutantLevel } from '../../harness/mutant.ts';
import { inParallel } from '../../harness/parallel.ts';
import { checkThatAllFit, StaleMutants } from '../../harness/patch.ts';
import { MUTANTS, mutantOf, SECTIONS } from './catalogue.ts';
import { complaints, isCaught, listing, type MutantOutcome, progressLine, survivors, table, totals } from './report.ts';
import { runSeeds, type SeedsOutcome } from './seeds-run.ts';
import { MUTANTS_OF_ALL_CHECKS, typeErrors } from './stale.ts';

interface Options {
  readonly list: boolean;
  readonly types: boolean;
  readonly seeds: number;
  readonly jobs: number;
  readonly mutants: readonly Mutant[];
}

const CHILD = new URL('./seeds-child.ts', import.meta.url);
const SEEDS = 1_000;
const JOBS_MAX = 2;

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: String(SEEDS) },
      jobs: { type: 'string', default: String(Math.min(JOBS_MAX, availableParallelism())) },
      all: { type: 'boolean', default: false },
      list: { type: 'boolean', default: false },
      types: { type: 'boolean', default: false },
      only: { type: 'string', multiple: true, default: [] },
    },
  });
  const ids = values.only.flatMap((list) => list.split(','));
  const mutants = ids.length > 0 ? ids.map(mutantOf) : MUTANTS.filter(({ survives }) => values.all || survives === undefined);
  const { list, types } = values;
  return { list, types, seeds: whole('seeds', values.seeds, 1), jobs: whole('jobs', values.jobs, 1), mutants };
}

async function run({ seeds, jobs, mutants }: Options, folder: string): Promise<boolean> {
  checkThatAllFit(mutants);
  // Build all bundles first, so that editing the source during the run has no effect.
  const files = new Map<Mutant, string>();
  for (const mutant of mutants) files.set(mutant, await bundle(CHILD, { mutant, folder }));
  const control = await bundle(CHILD, { folder });

  const outcomes: MutantOutcome[] = [];
  const runOne = async (mutant: Mutant): Promise<void> => {
    const outcome = { mutant, ...(await runSeeds(files.get(mutant) as string, { level: mutant.level, to: seeds })) };
    outcomes.push(outcome);
    console.log(progressLine(outcomes.length, mutants.length, outcome));
  };
  await inParallel(
    jobs,
    mutants.map((mutant) => () => runOne(mutant)),
  );

  const controls: (SeedsOutcome & { readonly level: MutantLevel })[] = [];
  const runControl = async (level: MutantLevel): Promise<void> => {
    const to = Math.max(...outcomes.filter(({ mutant }) => mutant.level === level).map((outcome) => outcome.seeds));
    const outcome = { level, ...(await runSeeds(control, { level, to })) };
    controls.push(outcome);
    console.log(
      `without a mutant, level ${level}: ${outcome.property ?? 'all holds'} at seeds 1 to ${outcome.seeds} (${outcome.seconds.toFixed(1)} s)`,
    );
  };
  const levels = [...new Set(mutants.map(({ level }) => level))];
  await inParallel(
    jobs,
    levels.map((level) => () => runControl(level)),
  );

  for (const line of [...table(SECTIONS, outcomes), ...survivors(outcomes), '', totals(outcomes), ...complaints(outcomes, controls)])
    console.log(line);
  const through = outcomes.filter((outcome) => !isCaught(outcome) && outcome.mutant.survives === undefined);
  return through.length === 0 && !controls.some(isCaught);
}

await command(async () => {
  const options = readOptions();
  if (options.list) {
    console.log(listing(SECTIONS).join('\n'));
    return true;
  }
  if (options.types) {
    const errors = typeErrors(MUTANTS_OF_ALL_CHECKS);
    console.log([...errors, `${MUTANTS_OF_ALL_CHECKS.length} mutants, ${errors.length} type errors`].join('\n'));
    return errors.length === 0;
  }
  return inTemporaryFolder((folder) => run(options, folder));
}, StaleMutants);
