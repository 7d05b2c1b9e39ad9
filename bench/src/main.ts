/**
 * `npm run bench` runs the benchmarks named after `--`, or all except the slow `scale`. That name
 * selects `scale:znodes`, `scale:sessions` and so on.
 *
 *     --quick       a short run
 *     --json FILE   saves the figures
 *     --sizes LIST  the sizes for `scale`, as fractions of the full size; 0.1,0.3,1 by default
 *     --peers       also measures other consensus libraries (bench/peers/README.md)
 */
import { parseArgs } from 'node:util';
import { benchCodec } from './codec.js';
import { benchDashboard } from './dashboard.js';
import { benchBoot, benchEnsemble } from './ensemble.js';
import { benchLog } from './log.js';
import { benchMachines } from './machines.js';
import { benchRecipes } from './recipes.js';
import { Report } from './report.js';
import { benchScale } from './scale.js';
import { workloads } from './scale-workloads.js';
import { benchTree } from './tree.js';
import { benchWatches } from './watches.js';
import { benchZab } from './zab.js';

const { values, positionals } = parseArgs({
  options: {
    quick: { type: 'boolean', default: false },
    peers: { type: 'boolean', default: false },
    sizes: { type: 'string' },
    json: { type: 'string' },
  },
  allowPositionals: true,
});
const timeMs = values.quick ? 300 : 3_000;
const fractions = (values.sizes ?? (values.quick ? '0.01,0.03' : '0.1,0.3,1')).split(',').map(Number);
if (!fractions.every((fraction) => fraction > 0)) {
  console.error(`--sizes must be positive numbers like 0.1,0.3,1, not '${values.sizes}'`);
  process.exit(1);
}
const report = new Report();
const parts: Record<string, () => Promise<void>> = {
  boot: () => benchBoot(values.quick ? 5 : 50),
  zab: () => benchZab({ timeMs, rounds: values.quick ? 3 : 9, peers: values.peers }, report),
  machines: () => benchMachines({ timeMs: 3 * timeMs, rounds: values.quick ? 3 : 9, peers: values.peers }, report),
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
  watches: () =>
    benchWatches({ rounds: 3, ...(values.quick ? { count: 100_000, sessions: 1_000 } : { count: 1_000_000, sessions: 10_000 }) }, report),
};
for (const [name, workload] of Object.entries(workloads)) parts[`scale:${name}`] = () => benchScale(workload, fractions, report);

const selects = (word: string, name: string): boolean => name === word || name.startsWith(`${word}:`);
const unknown = positionals.find((word) => !Object.keys(parts).some((name) => selects(word, name)));
if (unknown !== undefined) {
  console.error(`unknown benchmark '${unknown}'; choose from ${Object.keys(parts).join(', ')}`);
  process.exit(1);
}
console.log(`Node ${process.versions.node}. Rates are medians; compare them only within one run.`);
for (const [name, part] of Object.entries(parts))
  if (positionals.length === 0 ? !selects('scale', name) : positionals.some((word) => selects(word, name))) await part();
if (values.json !== undefined) report.save(values.json);
