/**
 * Runs each recipe once with unusual values, names and numbers of participants, and with tasks that
 * throw. `npm run check recipes -- --odd 60` runs for an hour.
 */
import { expect, it } from 'vitest';
import { GAMES, gameOf } from '../simulated/recipes/odd/odd-run.ts';
import { playOdd } from '../simulated/recipes/odd/world.ts';

it.each(Array.from({ length: GAMES }, (_, seed) => [gameOf(seed).name, seed] as const))('%s', async (_name, seed) => {
  expect(await playOdd(gameOf(seed), seed)).toBeUndefined();
});
