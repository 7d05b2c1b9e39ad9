/**
 * `npm run check sizes` writes values of every magnitude to three durable servers, while it
 * restarts and replaces them.
 *
 *     npm run check sizes -- --seeds 200               seeds 1 to 200; the default is 20
 *     npm run check sizes -- --seeds 100 --first 101   seeds 101 to 200
 *     npm run check sizes -- --seed 7                  one seed, with its steps
 *
 * Exits with 1 if a server fails or differs from the acknowledged writes, and with 2 if the command
 * line is invalid.
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../../harness/command-line.ts';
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
      console.log(`  npm run check sizes -- --seed ${at}`);
      if (seed !== undefined) console.log((error as Error).cause ?? error);
    }
    if (seed !== undefined) console.log(run.steps.join('\n'));
  }
  console.log(`${last - first + 1} seeds, ${failed} failed`);
  return failed === 0;
});
