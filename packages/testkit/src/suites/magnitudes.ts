import { platformWarning, realClock } from '@quorate/ports/internal';
import { between } from '../world/random-streams.js';
import type { Trial } from './trial.js';

const GROWTH = 4;

/**
 * Runs a test with a count a little above each power of four up to `max`. That crosses the usual
 * limits of pages, batches and counters. If one count takes longer than `timeoutMs` of real time,
 * the larger ones are left out with a warning.
 */
export async function overMagnitudes(trial: Trial, max: number, unit: string, test: (count: number) => Promise<void>): Promise<void> {
  for (let power = 1; power <= max; power *= GROWTH) {
    const count = power + between(trial.random, 1, 1 + (power >> 4));
    const startMs = realClock.now();
    trial.situation = `with ${count} ${unit}`;
    trial.allowFor(count);
    await test(count);
    if (power < max && realClock.now() - startMs > trial.timeoutMs)
      return platformWarning(
        `the suite tried no more than ${count} ${unit}, because those took longer than timeoutMs. Raise it to try more`,
      );
  }
}
