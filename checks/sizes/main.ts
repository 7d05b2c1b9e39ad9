/**
 * `npm run test:sizes`: values of every magnitude on three durable servers, which are restarted and replaced meanwhile.
 *
 *     npm run test:sizes -- --seeds 200                the seeds 1 to 200; 20 when absent
 *     npm run test:sizes -- --seeds 100 --first 101    the seeds 101 to 200
 *     npm run test:sizes -- --seed 7                   this one, with all that was done
 *
 * Exit status 1 if a server ends or has another value than was acknowledged, 2 for a command line that makes no sense.
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../harness/command-line.ts';
import { Run } from './run.ts';

await command(async () => {
  const string = { type: 'string' } as const;
  const { seed, first: from = '1', seeds = '20' } = parseArgs({ options: { seed: string, first: string, seeds: string } }).values;
  const first = seed === undefined ? whole('first', from, 0) : whole('seed', seed, 0);
  const last = seed === undefined ? first + whole('seeds', seeds, 1) - 1 : first;
  let failed = 0;
  for (let at = first; at <= last; at++) {
    const run = new Run(at);
    try {
      run.play();
    } catch (error) {
      failed++;
      console.log(`seed ${at}: ${(error as Error).message}`);
      console.log(`  npm run test:sizes -- --seed ${at}`);
      if (seed !== undefined) console.log((error as Error).cause ?? error);
    }
    if (seed !== undefined) console.log(run.steps.join('\n'));
  }
  console.log(`${last - first + 1} seeds, ${failed} failed`);
  return failed === 0;
});
