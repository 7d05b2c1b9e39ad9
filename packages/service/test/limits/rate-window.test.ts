import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  advance,
  newSteadyClock,
  newWindow,
  type Rate,
  recordStarts,
  reserve,
  timeUntilRoom,
  windowOfRefills,
} from '../../src/coordinator/limits/rate-window.js';

const KEPT = { count: 6, perMs: 20 };

/** Tries every millisecond, and lets those ahead start as soon as they can. */
function slowTimeUntilRoom(startsMs: number[], { count, perMs }: Rate, nowMs: number, ahead: number): number {
  let atMs = nowMs;
  for (let started = 0; started <= ahead; started++) {
    while (startsMs.filter((startMs) => startMs + perMs > atMs).length >= count) atMs++;
    startsMs.push(atMs);
  }
  return atMs - nowMs;
}

test('a window answers every rate that it is kept for as the list of all starts would, and stays small', async () => {
  const rate = fc.record({ count: fc.integer({ min: 1, max: KEPT.count }), perMs: fc.integer({ min: 1, max: KEPT.perMs }) });
  const step = fc.record({ afterMs: fc.nat(12), grants: fc.nat(3), starts: fc.nat(4), ahead: fc.nat(8), rate });
  const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
    const window = newWindow();
    const all: number[] = [];
    let nowMs = 0;
    for (const { afterMs, grants, starts, ahead, rate } of steps) {
      nowMs += afterMs;
      for (let granted = 0; granted < grants; granted++) reserve(window);
      const counted = [...all, ...Array(window.reserved).fill(nowMs)];
      expect(timeUntilRoom(window, rate, nowMs, ahead)).toBe(slowTimeUntilRoom(counted, rate, nowMs, ahead));
      const permits = Math.min(starts, window.reserved);
      recordStarts(window, permits, KEPT, nowMs);
      all.push(...Array(permits).fill(nowMs));
      expect(window.startsMs.length).toBeLessThan(2 * KEPT.count);
    }
  });
  await fc.assert(property);
});

test('a steady clock leaves out the steps back', () => {
  const clock = newSteadyClock();
  expect([100, 110, 20, 25, 5, 205].map((now) => advance(clock, now))).toEqual([100, 110, 110, 115, 115, 315]);
});

test('the timers of version 1 give the times of their starts', () => {
  const refills = [
    { dueMs: 150, delayMs: 60, starts: 2 },
    { dueMs: 1_010, delayMs: 1_000, starts: 1 },
  ];
  expect(windowOfRefills(4, refills, 100)).toEqual({ reserved: 1, startsMs: [10, 90, 90] });
});
