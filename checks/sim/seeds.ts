/** Runs many seeds on several processes. Which process runs a seed changes nothing: a seed is a world of its own. */
import type { Level, SimulationOptions, SimulationResult } from '@quorate/testkit';
import { bundle, inTemporaryFolder } from '../harness/bundle.ts';
import { serveChildren } from '../harness/serve-children.ts';

/** How every seed of a run is simulated, as plain data: it goes to other processes. */
export interface SeedOptions {
  readonly level: Level;
  readonly servers: number | undefined;
  readonly runMs: number | undefined;
  readonly clients: number | undefined;
  /** Every disk has the shipped store on it. */
  readonly logDisks: boolean;
  /** The only faults that strike, by number. */
  readonly onlyFaults: readonly number[] | undefined;
}

/** What a child is asked to run. */
export interface SeedOrder {
  readonly seeds: readonly number[];
  /** Those to be run a second time, to see whether they do the same. */
  readonly twice: readonly number[];
  readonly how: SeedOptions;
}

/** What came of a seed. */
export type SeedOutcome = Omit<SimulationResult, 'lastEvents'> & {
  /** False where a second run of it did something else. */
  readonly repeated: boolean;
  readonly ranTwice: boolean;
};

export interface SeedRun {
  readonly from: number;
  readonly count: number;
  readonly jobs: number;
  readonly how: SeedOptions;
  /** Asked before seeds are given out; where it is false, what has begun is the last. */
  readonly goesOn: () => boolean;
  readonly onOutcome: (outcome: SeedOutcome) => void;
}

/** How many seeds a child is given at a time. */
const BATCH = 4;
/** One seed in so many is run twice. */
const TWICE_EVERY = 100;

export function simulationOf(seed: number, { level, servers, runMs, clients, logDisks, onlyFaults }: SeedOptions): SimulationOptions {
  return {
    ...{ seed, level, servers },
    ...(onlyFaults !== undefined && { onlyFaults: new Set(onlyFaults) }),
    knobs: { ...(runMs !== undefined && { runMs }), ...(clients !== undefined && { clients }), ...(logDisks && { logDisks }) },
  };
}

/** Resolves when all seeds have been run; rejects where a child dies. */
export async function runSeeds(run: SeedRun): Promise<void> {
  let next = run.from;
  const end = run.from + run.count;
  const take = (): SeedOrder | undefined => {
    const seeds: number[] = [];
    while (run.goesOn() && seeds.length < BATCH && next < end) seeds.push(next++);
    const twice = seeds.filter((seed) => (seed - run.from) % TWICE_EVERY === 0);
    return seeds.length === 0 ? undefined : { seeds, twice, how: run.how };
  };
  await inTemporaryFolder(async (folder) => {
    const program = await bundle(new URL('./worker.ts', import.meta.url), { folder });
    await serveChildren(program, { jobs: Math.min(run.jobs, run.count), take, onOutcome: run.onOutcome });
  });
}
