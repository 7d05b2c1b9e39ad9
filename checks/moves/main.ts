/**
 * `npm run test:moves`: trees of every kind go from Apache ZooKeeper 3.8 to ours and back: by import, by
 * backup and restore, by export, and to a server of ours in a mixed ensemble. After each move every
 * znode has the same data, ACL and Stat, and the session that owns some of them goes on.
 *
 *     npm run test:moves                  one tree: the short form, for CI
 *     npm run test:moves -- --seeds 50    the seeds 1 to 50
 *     npm run test:moves -- --seed 7      this one
 *
 * It needs Debian's zookeeper and default-jre-headless. Exit status 1 if something is not the same.
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../harness/command-line.ts';
import { withFolder } from '../harness/mixed-ensemble.ts';
import { Run } from './run.ts';

await command(async () => {
  const string = { type: 'string' } as const;
  const { seed, seeds = '1' } = parseArgs({ options: { seed: string, seeds: string } }).values;
  const first = seed === undefined ? 1 : whole('seed', seed, 0);
  const last = seed === undefined ? whole('seeds', seeds, 1) : first;
  let failed = 0;
  for (let at = first; at <= last; at++) {
    const begun = performance.now();
    await withFolder(async (folder) => {
      const run = new Run(at, folder);
      try {
        await run.play();
        console.log(`seed ${at}: ${run.znodes} znodes are the same (${((performance.now() - begun) / 1000).toFixed(1)} s)`);
      } catch (error) {
        failed++;
        console.log(`seed ${at}: ${(error as Error).message}\n  npm run test:moves -- --seed ${at}`);
        if (seed !== undefined) console.log(error);
      }
    });
  }
  return failed === 0;
});
