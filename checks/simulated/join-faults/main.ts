/**
 * Plays histories of deployments against the shipped core of `joinEnsemble`, in virtual time.
 *
 *     --seeds N, --from N   the number of histories (200), and the first seed (1)
 *     --sick                plays only seeds with a disk that hangs or crawls: every fourth
 *     --jobs N              the number of processes
 *     --seed N              prints one history, and writes its picture
 *     --shrink              with --seed, first makes a failure small
 *     --mutants             injects known faults, each of which must be found within 300 seeds
 */
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { picture } from '@quorate/testkit';
import { command, whole } from '../../harness/command-line.ts';
import { StaleMutants } from '../../harness/patch.ts';
import { CAMPAIGN_OPTIONS, findMutants, playSeeds, type SeedRange, seedRange } from '../../harness/seed-pool.ts';
import { drawHistory, play, SICK_EVERY, shrink } from './history.ts';
import { MUTANTS } from './mutants.ts';
import type { Summary } from './worker.ts';

const WORKER = new URL('./worker.ts', import.meta.url);

/** The seeds within which each mutant must be found. */
const MUTANT_SEEDS = 300;

await command(async () => {
  const { values } = parseArgs({
    options: { ...CAMPAIGN_OPTIONS, sick: { type: 'boolean', default: false }, shrink: { type: 'boolean', default: false } },
  });
  if (values.seed !== undefined) return showSeed(whole('seed', values.seed, 0), values.shrink);
  const range = { ...seedRange(values), stride: values.sick ? SICK_EVERY : 1 };
  if (!values.mutants) return runCampaign(range);
  return findMutants(WORKER, MUTANTS, { ...range, count: MUTANT_SEEDS }, (seed) => play(drawHistory(seed)));
}, StaleMutants);

/** Prints the events of one history, and writes its picture. */
function showSeed(seed: number, shrinks: boolean): boolean {
  const first = play(drawHistory(seed));
  const { history, violation, record } = shrinks && first.violation !== undefined ? shrink(first) : first;
  for (const { atMs, lane = '', text } of record.events) console.log(`${(atMs / 1_000).toFixed(3).padStart(8)} ${lane.padEnd(4)} ${text}`);
  const file = join(tmpdir(), `quorate-deployments-${seed}.html`);
  writeFileSync(file, picture(record));
  console.log(
    `${JSON.stringify(history)}\n${violation === undefined ? 'passed' : `${violation.property}: ${violation.message}`}\npicture: ${file}`,
  );
  return violation === undefined;
}

async function runCampaign(range: SeedRange): Promise<boolean> {
  const summaries = await playSeeds<Summary>(WORKER, range, ({ history, violation }) => {
    if (violation === undefined) return;
    console.log(`seed ${history.seed} (${history.steps.map(([name]) => name).join('; ')}): ${violation.property}: ${violation.message}`);
    console.log(`  npm run check join-faults -- --seed ${history.seed} --shrink`);
  });
  const counts = new Map<string, number>();
  for (const { history } of summaries) for (const [name] of history.steps) counts.set(name, (counts.get(name) ?? 0) + 1);
  for (const [name, count] of [...counts].sort(([, a], [, b]) => b - a)) console.log(`${String(count).padStart(6)} × ${name}`);
  const hours = summaries.reduce((sum, { virtualMs }) => sum + virtualMs, 0) / 3_600_000;
  const writes = summaries.reduce((sum, summary) => sum + summary.writes, 0);
  const failed = summaries.filter(({ violation }) => violation !== undefined).length;
  console.log(
    `${hours.toFixed(1)} virtual hours, ${writes} acknowledged writes checked\n${summaries.length - failed} passed, ${failed} failed`,
  );
  return failed === 0;
}
