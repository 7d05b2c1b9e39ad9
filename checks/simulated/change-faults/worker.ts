/** The child process of `npm run check change-faults`: plays each seed that it is sent. */
import { type Outcome, playChanges } from './trial.ts';

export type Summary = Pick<Outcome, 'seed' | 'violation' | 'situations'>;

async function answer(seed: number): Promise<void> {
  const { violation, situations } = await playChanges(seed);
  process.send?.({ seed, violation, situations } satisfies Summary);
  process.send?.('done');
}

process.on('message', (seed: number) => void answer(seed));
