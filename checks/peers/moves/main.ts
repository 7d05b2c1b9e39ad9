/**
 * `npm run check moves` moves random trees from Apache ZooKeeper 3.8 to Quorate and back: by
 * import, backup and restore, export, and in a mixed ensemble. After each move every znode must
 * have the same data, ACL and Stat, and the session that owns the ephemerals must be alive.
 *
 *     npm run check moves                 one tree
 *     npm run check moves -- --seeds 50   seeds 1 to 50
 *     npm run check moves -- --seed 7     one seed
 *
 * Needs Debian's zookeeper and default-jre-headless. Exits with 1 if anything differs.
 */
import { parseArgs } from 'node:util';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { Run } from './run.ts';

await command(async () => {
  const string = { type: 'string' } as const;
  const { seed, seeds = '1' } = parseArgs({ options: { seed: string, seeds: string } }).values;
  const first = seed === undefined ? 1 : whole('seed', seed, 0);
  const last = seed === undefined ? whole('seeds', seeds, 1) : first;
  let failed = 0;
  for (let at = first; at <= last; at++) {
    const begun = performance.now();
    await inTemporaryFolder(async (folder) => {
      const run = new Run(at, folder);
      try {
        await run.play();
        console.log(`seed ${at}: ${run.znodes} znodes are the same (${((performance.now() - begun) / 1000).toFixed(1)} s)`);
      } catch (error) {
        failed++;
        console.log(`seed ${at}: ${(error as Error).message}\n  npm run check moves -- --seed ${at}`);
        if (seed !== undefined) console.log(error);
      }
    });
  }
  return failed === 0;
});
