/** Runs seeds in worker processes. The workers' bundle must not import this file. */
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { serveChildren } from '../../harness/serve-children.ts';
import type { SeedOrder, SeedRun } from './seeds.ts';

/** The number of seeds in a batch. */
const BATCH = 4;
/** The interval between the seeds that are run twice. */
const TWICE_EVERY = 100;

/** Resolves when all seeds have run. Rejects if a child dies. */
export async function runSeeds(run: SeedRun): Promise<void> {
  let next = run.from;
  const end = run.from + run.count;
  const take = (): SeedOrder | undefined => {
    const seeds: number[] = [];
    while (run.shouldContinue() && seeds.length < BATCH && next < end) seeds.push(next++);
    const twice = seeds.filter((seed) => (seed - run.from) % TWICE_EVERY === 0);
    return seeds.length === 0 ? undefined : { seeds, twice, how: run.how };
  };
  await inTemporaryFolder(async (folder) => {
    const program = await bundle(new URL('./worker.ts', import.meta.url), { folder });
    await serveChildren(program, { jobs: Math.min(run.jobs, run.count), take, onOutcome: run.onOutcome });
  });
}
