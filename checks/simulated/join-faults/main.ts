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
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { picture } from '@quorate/testkit';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import type { Mutant } from '../../harness/mutant.ts';
import { StaleMutants } from '../../harness/patch.ts';
import { serveChildren } from '../../harness/serve-children.ts';
import { drawHistory, play, SICK_EVERY, shrink } from './history.ts';
import { MUTANTS } from './mutants.ts';
import type { Summary } from './worker.ts';

/** The seeds within which each mutant must be found. */
const MUTANT_SEEDS = 300;

await command(async () => {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '200' },
      from: { type: 'string', default: '1' },
      jobs: { type: 'string', default: String(availableParallelism()) },
      seed: { type: 'string' },
      sick: { type: 'boolean', default: false },
      shrink: { type: 'boolean', default: false },
      mutants: { type: 'boolean', default: false },
    },
  });
  if (values.seed !== undefined) return showSeed(whole('seed', values.seed, 0), values.shrink);
  const range = {
    from: whole('from', values.from, 0),
    count: whole('seeds', values.seeds, 1),
    jobs: whole('jobs', values.jobs, 1),
    stride: values.sick ? SICK_EVERY : 1,
  };
  return values.mutants ? findMutants(range) : runCampaign(range);
}, StaleMutants);

interface Range {
  readonly from: number;
  readonly count: number;
  readonly jobs: number;
  /** Only the multiples of this number are played. */
  readonly stride: number;
}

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

async function runCampaign(range: Range): Promise<boolean> {
  const summaries = await playSeeds(range, undefined, ({ history, violation }) => {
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

async function findMutants(range: Range): Promise<boolean> {
  let survivors = 0;
  for (const mutant of MUTANTS) {
    const summaries = await playSeeds({ ...range, count: MUTANT_SEEDS }, mutant, () => {});
    const found = summaries.find(({ violation }) => violation !== undefined);
    // A seed that fails without the mutant proves nothing.
    const isFound = found !== undefined && play(found.history).violation === undefined;
    if (!isFound) survivors++;
    const verdict = isFound ? `${found.violation?.property} at seed ${found.history.seed}` : `NOT FOUND in ${MUTANT_SEEDS} seeds`;
    console.log(`${mutant.id}: ${verdict}`);
  }
  return survivors === 0;
}

/** Plays seeds in child processes. With a mutant, it stops at the first violation. */
function playSeeds(
  { from, count, jobs, stride }: Range,
  mutant: Mutant | undefined,
  onSummary: (summary: Summary) => void,
): Promise<Summary[]> {
  return inTemporaryFolder(async (folder) => {
    const summaries: Summary[] = [];
    let next = Math.ceil(from / stride);
    let end = next + count;
    await serveChildren<number, Summary>(await bundle(new URL('./worker.ts', import.meta.url), { folder, mutant }), {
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
