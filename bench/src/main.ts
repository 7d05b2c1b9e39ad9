/**
 * `npm run bench` runs the benchmarks named after `--`, or all except the slow `scale`. That name
 * selects `scale:server`, `scale:client` and so on, and `machines` has `:rates` and `:waits`.
 *
 *     --quick       a short run
 *     --json FILE   saves the figures
 *     --times N     the factor for the sizes of `scale`; 1 by default
 *     --rounds N    the rounds of `scale`; 3 by default
 *     --mb LIST     the sizes of the state for `machines:waits`; 10,100,250 by default
 *     --beside REV  the release or commit for `machines:rates`; the newest release by default
 *     --peers       also measures other consensus libraries (bench/peers/README.md)
 */
import { parseArgs } from 'node:util';
import { NEWEST_RELEASE } from '../../checks/harness/release-table.ts';
import { benchCodec } from './codec.js';
import { buildOf, isCommit } from './compare/builds.js';
import { benchDashboard } from './dashboard.js';
import { benchBoot, benchEnsemble } from './ensemble.js';
import { benchLog } from './log.js';
import { benchWaits } from './machines/waits.js';
import { benchMachines } from './machines.js';
import { benchRecipes } from './recipes.js';
import { Report } from './report.js';
import { workloads } from './scale/workloads.js';
import { benchScale } from './scale.js';
import { benchSessions } from './sessions.js';
import { benchTree } from './tree.js';
import { benchWatches } from './watches.js';
import { benchZab } from './zab.js';

const { values, positionals } = parseArgs({
  options: {
    quick: { type: 'boolean', default: false },
    peers: { type: 'boolean', default: false },
    times: { type: 'string' },
    rounds: { type: 'string' },
    mb: { type: 'string' },
    beside: { type: 'string' },
    json: { type: 'string' },
  },
  allowPositionals: true,
});
const timeMs = values.quick ? 300 : 3_000;
const [times = 1] = numbersOf('times', values.times, values.quick ? '0.1' : '1');
const [rounds = 1] = numbersOf('rounds', values.rounds, values.quick ? '1' : '3');
const sizesMb = numbersOf('mb', values.mb, values.quick ? '10' : '10,100,250');
if (values.beside !== undefined && !isCommit(values.beside)) refuse(`--beside must be a release or a commit, not '${values.beside}'`);
const report = new Report();
const parts: Record<string, () => Promise<void>> = {
  boot: () => benchBoot(values.quick ? 5 : 50),
  zab: () => benchZab({ timeMs, rounds: values.quick ? 3 : 9, peers: values.peers }, report),
  'machines:rates'() {
    // A copy without the history has no release.
    const commit = values.beside ?? (isCommit(NEWEST_RELEASE) ? NEWEST_RELEASE : undefined);
    const beside = commit === undefined ? undefined : { commit, build: buildOf(commit) };
    return benchMachines({ timeMs: 3 * timeMs, rounds: values.quick ? 3 : 9, peers: values.peers, beside }, report);
  },
  'machines:waits:1': () => benchWaits(1, sizesMb, report),
  'machines:waits:3': () => benchWaits(3, sizesMb, report),
  ensemble: () => benchEnsemble(timeMs, report),
  tree: () => benchTree({ timeMs, directories: values.quick ? 100 : 1_000 }, report),
  log: () => benchLog({ timeMs, txns: values.quick ? 100_000 : 1_000_000 }, report),
  recipes: () =>
    benchRecipes(
      { timeMs, items: 200, ...(values.quick ? { members: [10, 20], barriers: 5 } : { members: [50, 100, 200], barriers: 200 }) },
      report,
    ),
  dashboard: () => benchDashboard({ timeMs: 4 * timeMs, rounds: values.quick ? 1 : 5 }, report),
  codec: () => benchCodec(timeMs / 3, report),
  sessions: () => benchSessions(timeMs / 3, report),
  watches: () =>
    benchWatches({ rounds: 3, ...(values.quick ? { count: 100_000, sessions: 1_000 } : { count: 1_000_000, sessions: 10_000 }) }, report),
};
for (const [name, workload] of Object.entries(workloads)) parts[`scale:${name}`] = () => benchScale(workload, { times, rounds }, report);

const selects = (word: string, name: string): boolean => name === word || name.startsWith(`${word}:`);
const unknown = positionals.find((word) => !Object.keys(parts).some((name) => selects(word, name)));
if (unknown !== undefined) refuse(`unknown benchmark '${unknown}'; choose from ${Object.keys(parts).join(', ')}`);
console.log(`Node ${process.versions.node}. Rates are medians; compare them only within one run.`);
for (const [name, part] of Object.entries(parts))
  if (positionals.length === 0 ? !selects('scale', name) : positionals.some((word) => selects(word, name))) await part();
if (values.json !== undefined) report.save(values.json);

function numbersOf(option: string, given: string | undefined, usual: string): number[] {
  const numbers = (given ?? usual).split(',').map(Number);
  return numbers.every((number) => number > 0) ? numbers : refuse(`--${option} must be positive numbers like ${usual}, not '${given}'`);
}

function refuse(message: string): never {
  console.error(message);
  process.exit(1);
}
