/** The child process of `runSeeds`: runs batches of seeds and reports each result. */
import { simulate } from '@quorate/testkit';
import { type SeedOrder, type SeedOutcome, simulationOf } from './seeds.ts';

process.on('message', ({ seeds, twice, how }: SeedOrder) => {
  for (const seed of seeds) {
    const simulation = { ...simulationOf(seed, how), eventsKept: 1 };
    const result = simulate(simulation);
    const ranTwice = twice.includes(seed);
    const again = ranTwice ? simulate(simulation).traceHash : result.traceHash;
    // The channel carries JSON, which drops the function `lastEvents`.
    const outcome: SeedOutcome = { ...result, ranTwice, repeated: again === result.traceHash };
    process.send?.(outcome);
  }
  process.send?.('done');
});
