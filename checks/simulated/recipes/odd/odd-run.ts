/**
 * Odd uses of the recipes: odd values, names and numbers of participants, tasks that throw, calls
 * that are given up, and servers that crash.
 */
import { holdingGames } from './holding-games.ts';
import { valueGames } from './value-games.ts';
import { type Game, playOdd } from './world.ts';

const games: readonly Game[] = [...holdingGames, ...valueGames];

/** Returns the game of a seed. The games take turns. */
export function gameOf(seed: number): Game {
  return games[seed % games.length] as Game;
}

/** The number of games. This many consecutive seeds play each game once. */
export const GAMES = games.length;

/** Plays one seed, and prints any violation. Returns true if there is none. */
export async function playSeed(seed: number): Promise<boolean> {
  const game = gameOf(seed);
  const wrong = await playOdd(game, seed);
  if (wrong !== undefined) console.log(`${game.name}, ${wrong}\n  see it: npm run check recipes -- --odd-seed ${seed}`);
  return wrong === undefined;
}

/** Plays seeds until the time is up. Returns true if there was no violation. */
export async function playForMinutes(minutes: number, from: number): Promise<boolean> {
  const endsAt = performance.now() + minutes * 60_000;
  let seed = from;
  let failed = 0;
  for (; performance.now() < endsAt; seed++) if (!(await playSeed(seed))) failed++;
  console.log(`odd use: ${seed - from} plays of ${GAMES} games in ${minutes} min, ${failed} failed`);
  return failed === 0;
}
