/** The pauses of callers that have lost a race for a znode. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { Rivals } from '../src/waiting/rivals.js';

/** Lets callers pause at once, and returns how many have come back after each of the times. */
async function comeBack(rivals: Rivals, clock: VirtualClock, paths: string[], times: number[]) {
  let back = 0;
  for (const path of paths) void rivals.giveWay(path, 100, undefined).then(() => back++);
  const counts = [];
  for (const ms of times) {
    clock.advance(ms);
    await nextTurn();
    counts.push(back);
  }
  return counts;
}

test('spreads a thousand callers over two seconds, and keeps one that is alone under 50 ms', async () => {
  const clock = new VirtualClock();
  const rivals = new Rivals({ clock, random: new SeededRandom(1) });
  const [early, all] = await comeBack(rivals, clock, Array(1_000).fill('/a'), [50, 2_000]);
  expect(early).toBeLessThan(150);
  expect(all).toBe(1_000);
  const alone = ['/a', ...Array.from({ length: 999 }, (_, i) => `/n${i}`)];
  expect(await comeBack(rivals, clock, alone, [50])).toEqual([1_000]);
});
