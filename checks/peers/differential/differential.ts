/**
 * Runs many histories against two servers or ensembles, and shrinks the first that differs.
 *
 * On a busy machine an answer can be late, so a history that differs after one is run again. An
 * intermittent bug can be missed in such a history.
 */
import * as fc from 'fast-check';
import type { Way } from '../../harness/way.ts';
import { histories } from './arbitrary.ts';
import { describeStep } from './columns.ts';
import { isForOneServer, type Step } from './history.ts';
import type { KnownDifference } from './known-differences.ts';
import { quotaHistories } from './quota-histories.ts';
import { type Outcome, runHistory } from './run-history.ts';
import { Side } from './side.ts';
import { Tally } from './tally.ts';

/** The most runs of a history that differs after a late answer. */
const ATTEMPTS_MAX = 5;

export interface DifferentialOptions {
  /** The servers of each side, leader first. Both lists have the same length. */
  readonly theirs: readonly Way[];
  readonly ours: readonly Way[];
  /** The differences that are allowed. */
  readonly known: readonly KnownDifference[];
  readonly runs: number;
  readonly stepsMax: number;
  readonly seed?: number | undefined;
  /** The path to a counter-example that fast-check found earlier. */
  readonly path?: string | undefined;
  /** The most histories to run while shrinking. */
  readonly shrinksMax: number;
  readonly onHistory?: ((tally: Tally) => void) | undefined;
}

export interface Result {
  readonly seed: number;
  /** The counts up to the first difference. Shrinking is not counted. */
  readonly tally: Tally;
  /** The smallest history that differs, if any, with its outcome and that of one more run. */
  readonly found:
    | { readonly steps: readonly Step[]; readonly path: string; readonly outcome: Outcome; readonly again: Outcome }
    | undefined;
}

export async function differential(options: DifferentialOptions): Promise<Result> {
  const { theirs, ours, known, runs, stepsMax, seed, path, shrinksMax, onHistory } = options;
  const tally = new Tally();
  /** The outcome of the last history that differed. */
  let outcome: Outcome | undefined;
  /** The error that stops the run. It is not a difference, so nothing is shrunk. */
  let broken = undefined as Error | undefined;
  let shrinks = 0;
  let count = 0;
  const run = async (steps: readonly Step[], attempt = 1): Promise<Outcome> => {
    // Each folder gets its own parent, so that the number of a sequential znode next to the folder
    // does not depend on earlier histories.
    const folder = `/h${String(++count).padStart(6, '0')}/t`;
    const sides = { theirs: await Side.open(theirs, folder), ours: await Side.open(ours, folder) };
    const result = await runHistory(steps, sides, { known, tally: outcome === undefined && attempt === 1 ? tally : new Tally() });
    const wasLate = sides.theirs.wasLate || sides.ours.wasLate;
    await Promise.all([sides.theirs.close(), sides.ours.close()]);
    // A busy machine may have caused the difference. Without a late answer, it counts at once.
    if (result.differs && wasLate && attempt < ATTEMPTS_MAX) return run(steps, attempt + 1);
    if (!result.differs && attempt > 1 && outcome === undefined) tally.lateHistories++;
    return result;
  };
  const mixed = fc.oneof({ weight: 7, arbitrary: histories(stepsMax) }, { weight: 1, arbitrary: quotaHistories(stepsMax) });
  const arbitrary = new Set(theirs).size === 1 ? mixed : mixed.map((steps) => steps.filter((step) => !isForOneServer(step)));
  const property = fc.property(arbitrary, async (steps) => {
    if (outcome !== undefined && shrinks++ >= shrinksMax) return true;
    if (broken !== undefined) return true;
    const result = await run(steps).catch((error: unknown) => {
      const why = error instanceof Error ? error.message : String(error);
      broken = new Error(`${why}, in the history\n${steps.map(describeStep).join('\n')}`, { cause: error });
    });
    if (result?.differs === true) outcome = result;
    if (outcome === undefined) onHistory?.(tally);
    return result?.differs !== true;
  });
  const details = await detailsOf(property, { numRuns: runs, ...(seed !== undefined && { seed }), ...(path !== undefined && { path }) });
  const { counterexample, counterexamplePath } = details;
  if (counterexample !== null && outcome !== undefined) {
    const [steps] = counterexample;
    return { seed: details.seed, tally, found: { steps, path: counterexamplePath ?? '', outcome, again: await run(steps) } };
  }
  if (broken !== undefined) throw broken;
  return { seed: details.seed, tally, found: undefined };
}

/** Returns the result of a property. Without the default plugins, a failure does not throw. */
async function detailsOf<T>(property: fc.Property<T>, parameters: fc.Parameters<T>): Promise<fc.RunDetails<T>> {
  const results: fc.RunDetails<T>[] = [];
  const keep: fc.Plugin<T> = () => ({ onAllRunsComplete: (details) => void results.push(details) });
  await fc.assert(property, { ...parameters, noDefaultPlugins: true, plugins: [keep] });
  return results[0] as fc.RunDetails<T>;
}
