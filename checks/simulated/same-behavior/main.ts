/**
 * `npm run check same-behavior` compares the working tree with a commit. In each run, every `Peer`
 * must give the same effects, and every `Replica` must make the same calls, in the same order.
 *
 *     --commit REV   a commit or the version of a release; HEAD if absent
 *     --only NAME    only a campaign such as sim/zab, or all of a check; may be repeated
 *     --seeds N      the number of seeds of each campaign; a few if absent
 *     --from N       the first seed; 1 if absent
 *     --mutant ID    injects a bug of `npm run check mutants` into the working tree's side
 *
 * The campaign `tests` has no seeds and takes minutes. It runs only with --seeds or --only.
 *
 * A campaign stops at its first difference. The exit status is 1 if the sides differ or a run
 * fails, and 2 if a side cannot run.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { StaleMutants } from '../../harness/patch.ts';
import { select } from '../explore/campaign.ts';
import { mutantOf } from '../mutants/catalogue.ts';
import { MATRIX_SEEDS } from '../storage/matrix.ts';
import { compare, runsOfSeeds, runsOfTests } from './comparison.ts';
import { copyCommit, copyWorkingTree } from './copies.ts';
import { Side } from './side.ts';

/** The campaigns that exercise Zab, with their default numbers of seeds. */
const SEEDS = {
  'random-inputs': 100,
  'sim/short-zab': 100,
  'sim/zab': 2,
  'sim/servers': 1,
  'sim/lone': 1,
  'sim/log-disks': 1,
  'sim/sick-zab': 2,
  'sim/sick-servers': 1,
  'graphs/3': 10,
  'graphs/5': 5,
  'storage/matrix': 1,
  'join-faults/all': 1,
  'join-faults/sick': 1,
  'machine-faults/zab': 1,
  'machine-faults/sick-zab': 1,
  'sound-worlds': 1,
  tests: 1,
};

await command(async () => {
  const { values } = parseArgs({
    options: {
      commit: { type: 'string', default: 'HEAD' },
      only: { type: 'string', multiple: true },
      seeds: { type: 'string' },
      from: { type: 'string', default: '1' },
      mutant: { type: 'string' },
    },
  });
  const from = whole('from', values.from, 0);
  const seeds = values.seeds === undefined ? undefined : whole('seeds', values.seeds, 1);
  const mutant = values.mutant === undefined ? undefined : mutantOf(values.mutant);
  const campaigns = select(
    Object.entries(SEEDS).map(([name, count]) => ({
      name,
      from,
      count: Math.min(seeds ?? count, name === 'storage/matrix' ? MATRIX_SEEDS : Infinity),
    })),
    values.only,
  ).filter(({ name }) => name !== 'tests' || (values.only ?? seeds) !== undefined);

  return inTemporaryFolder(async (folder) => {
    const [old, now] = [join(folder, 'commit'), join(folder, 'tree')];
    copyCommit(values.commit, old);
    copyWorkingTree(mutant, now);
    const sides = [new Side({ name: values.commit, copy: old }), new Side({ name: 'the working tree', copy: now })] as const;
    try {
      let isSame = true;
      for (const campaign of campaigns) {
        const startedAt = performance.now();
        const { holds, report } = await compare(campaign.name === 'tests' ? runsOfTests(sides) : runsOfSeeds(sides, campaign));
        console.log(`${campaign.name.padEnd(24)}${((performance.now() - startedAt) / 1000).toFixed(1).padStart(7)} s  ${report}`);
        isSame &&= holds;
      }
      console.log(isSame ? `No difference from ${values.commit}.` : 'FAILED. To replay a seed: --only NAME --from SEED --seeds 1');
      return isSame;
    } finally {
      await Promise.all(sides.map((side) => side.stop()));
    }
  });
}, StaleMutants);
