/** Plays the seeds of a campaign in child processes, on the source as it is or with a mutant. */
import { availableParallelism } from 'node:os';
import type { ParseArgsOptionsConfig } from 'node:util';
import type { Violation } from '@quorate/testkit';
import { bundle, inTemporaryFolder } from './bundle.ts';
import { whole } from './command-line.ts';
import type { Mutant } from './mutant.ts';
import { serveChildren } from './serve-children.ts';

export interface SeedRange {
  readonly from: number;
  readonly count: number;
  /** The number of processes. */
  readonly jobs: number;
  /** Only the multiples of this number are played; 1 when absent. */
  readonly stride?: number;
}

/** The options that every campaign takes, for `parseArgs`. */
export const CAMPAIGN_OPTIONS = {
  seeds: { type: 'string', default: '200' },
  from: { type: 'string', default: '1' },
  jobs: { type: 'string', default: String(availableParallelism()) },
  seed: { type: 'string' },
  mutants: { type: 'boolean', default: false },
} as const satisfies ParseArgsOptionsConfig;

/** Parses the values of those options. @throws RangeError if one is not a fitting number. */
export function seedRange({ from, seeds, jobs }: Record<'from' | 'seeds' | 'jobs', string>): SeedRange {
  return { from: whole('from', from, 0), count: whole('seeds', seeds, 1), jobs: whole('jobs', jobs, 1) };
}

interface Played {
  readonly seed: number;
  readonly violation: Violation | undefined;
}

/**
 * Returns the summary of each seed. With a mutant, it stops at the first violation.
 * @param worker the child, which answers each seed with its summary and then `'done'`.
 */
export function playSeeds<Summary extends Played>(
  worker: URL,
  { from, count, jobs, stride = 1 }: SeedRange,
  onSummary: (summary: Summary) => void,
  mutant?: Mutant,
): Promise<Summary[]> {
  return inTemporaryFolder(async (folder) => {
    const summaries: Summary[] = [];
    let next = Math.ceil(from / stride);
    let end = next + count;
    await serveChildren<number, Summary>(await bundle(worker, { folder, mutant }), {
      jobs,
      take: () => (next < end ? stride * next++ : undefined),
      onOutcome(summary) {
        summaries.push(summary);
        onSummary(summary);
        if (mutant !== undefined && summary.violation !== undefined) end = next;
      },
    });
    return summaries;
  });
}

/**
 * Prints the seed that finds each mutant. Returns false if one survives.
 * @param play plays a seed on the unchanged source.
 */
export async function findMutants(
  worker: URL,
  mutants: readonly Mutant[],
  range: SeedRange,
  play: (seed: number) => Pick<Played, 'violation'> | Promise<Pick<Played, 'violation'>>,
): Promise<boolean> {
  let survivors = 0;
  for (const mutant of mutants) {
    const found = (await playSeeds(worker, range, () => {}, mutant)).find(({ violation }) => violation !== undefined);
    // A seed that fails without the mutant proves nothing.
    const isFound = found !== undefined && (await play(found.seed)).violation === undefined;
    if (!isFound) survivors++;
    console.log(`${mutant.id}: ${isFound ? `${found.violation?.property} at seed ${found.seed}` : `NOT FOUND in ${range.count} seeds`}`);
  }
  return survivors === 0;
}
