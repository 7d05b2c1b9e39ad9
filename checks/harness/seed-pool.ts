/** Plays the seeds of a campaign in child processes, on the source as it is or with a mutant. */
import type { Violation } from '@quorate/testkit';
import { bundle, inTemporaryFolder } from './bundle.ts';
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
