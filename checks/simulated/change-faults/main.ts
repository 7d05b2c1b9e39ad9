/**
 * `npm run check change-faults`: consumers of `client.changes` under faults, in virtual time. Each
 * item must be what the servers' trees have reported.
 *
 *     --seeds N, --from N   the number of runs (200), and the first seed (1)
 *     --jobs N              the number of processes
 *     --seed N              plays one seed twice, and prints its events
 *     --mutants             injects known faults, each of which must be found within 1,000 seeds
 *
 * A campaign of 2,000 seeds or more also fails if one of the rare events has never happened.
 *
 * A listing must be the subtree at its cursor. After a restore, a loop must truly continue or end
 * with an error. No refusal may come without its cause, and no data without a grant. Neither a
 * listing nor NOW may be older than its call. No server may stop by itself, and after the faults
 * every consumer must catch up.
 *
 * Servers crash, stall, are wiped, split, replaced and restored. Their stores are in memory, or on
 * disks with small segments. Their messages to each other take no time.
 */
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { command, whole } from '../../harness/command-line.ts';
import { StaleMutants } from '../../harness/patch.ts';
import { CAMPAIGN_OPTIONS, findMutants, playSeeds, type SeedRange, seedRange } from '../../harness/seed-pool.ts';
import { MUTANTS } from './mutants.ts';
import { SITUATIONS } from './situations.ts';
import { playChanges } from './trial.ts';
import type { Summary } from './worker.ts';

const WORKER = new URL('./worker.ts', import.meta.url);

/** The seeds within which each mutant must be found. */
const MUTANT_SEEDS = 1_000;

/** The number of seeds from which every rare event is expected. */
const SEEDS_FOR_COVERAGE = 2_000;

await command(async () => {
  const { values } = parseArgs({ options: CAMPAIGN_OPTIONS });
  if (values.seed !== undefined) return showSeed(whole('seed', values.seed, 0));
  const range = seedRange(values);
  return values.mutants ? findMutants(WORKER, MUTANTS, { ...range, count: MUTANT_SEEDS }, playChanges) : runCampaign(range);
}, StaleMutants);

async function showSeed(seed: number): Promise<boolean> {
  const { plan, events, violation } = await playChanges(seed);
  console.log([...events, JSON.stringify(plan), violation ? `${violation.property}: ${violation.message}` : 'passed'].join('\n'));
  const repeats = isDeepStrictEqual((await playChanges(seed)).events, events);
  if (!repeats) console.log('Determinism: a second run has other events');
  return violation === undefined && repeats;
}

async function runCampaign(range: SeedRange): Promise<boolean> {
  const summaries = await playSeeds<Summary>(WORKER, range, ({ seed, violation }) => {
    if (violation === undefined) return;
    console.log(`seed ${seed}: ${violation.property}: ${violation.message}\n  npm run check change-faults -- --seed ${seed}`);
  });
  const met = Map.groupBy(
    summaries.flatMap(({ situations }) => situations),
    ([situation]) => situation,
  );
  console.log('    runs     times');
  for (const situation of SITUATIONS) {
    const counts = met.get(situation) ?? [];
    const times = counts.reduce((sum, [, count]) => sum + count, 0);
    console.log(`${String(counts.length).padStart(8)}${String(times).padStart(10)}  ${situation}`);
  }
  const unmet = range.count < SEEDS_FOR_COVERAGE ? [] : SITUATIONS.filter((situation) => !met.has(situation));
  for (const situation of unmet) console.log(`It has never happened that ${situation}`);
  const failed = summaries.filter(({ violation }) => violation !== undefined).length;
  console.log(`${summaries.length - failed} passed, ${failed} failed`);
  return failed === 0 && unmet.length === 0;
}
