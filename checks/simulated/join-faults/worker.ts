/** The child process of `npm run check join-faults`: plays each seed that it is sent. */
import { drawHistory, type Outcome, play } from './history.ts';

export type Summary = Omit<Outcome, 'record'> & { readonly seed: number };

process.on('message', (seed: number) => {
  const { history, violation, virtualMs, writes } = play(drawHistory(seed));
  process.send?.({ seed, history, violation, virtualMs, writes } satisfies Summary);
  process.send?.('done');
});
