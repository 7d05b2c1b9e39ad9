/** The size of a connection's window, and the order in which loads pass it. */
import { expect, test, vi } from 'vitest';
import { resizedWindow, TURN_READS } from '../../src/core/window-size.js';
import { carry } from '../../src/znodes/window.js';
import { atSite } from '../support/znode-site.js';

const MIB = 1024 * 1024;

test.each([
  [1, 1, 0, 2],
  [3, 3, 10, 4],
  [2, 0.001, 10, 2],
  [1, 1, 800, 1.25],
  [4, 4, 2_000, 2],
  [4, 1, 9_000, 0.5],
])('a window of %d MiB that has carried %d in %i ms gets %d', (before, carried, ms, after) => {
  expect(resizedWindow(before * MIB, { bytes: carried * MIB, ms }, 10_000)).toBe(after * MIB);
});

test('a small load overtakes those of other machines, but not its own, and a failure frees its room', () =>
  atSite(async ({ access }) => {
    const sent: string[] = [];
    const load = (name: string, bytes: number) => ({ bytes, send: () => Promise.reject(new Error(`${sent.push(name)}`)) });
    const own = [load('large', MIB), load('second', MIB), load('own', 1)].map((each) => carry(access, each));
    const other = carry({ ...access }, load('other', 1));
    expect(sent).toEqual(['large']);
    await Promise.allSettled([...own, other]);
    expect(sent).toEqual(['large', 'other', 'second', 'own']);
  }));

test('the event loop gets a turn between loads of many reads', () =>
  atSite(async ({ access }) => {
    let sent = 0;
    const loads = [1, 2, 3].map(() => carry(access, { bytes: 1, reads: TURN_READS, send: async () => sent++ }));
    expect([sent, await Promise.all(loads)]).toEqual([1, [0, 1, 2]]);
  }));

test.each([
  [0, 1],
  [40, 10],
  [160, 40],
  [5_000, 64],
])('after the rest of the process has taken %d ms, a turn sends %d loads of reads', (busyMs, expected) =>
  atSite(async ({ access }) => {
    const { clock } = access.client;
    let sent = 0;
    const loads = Array.from({ length: 100 }, () => carry(access, { bytes: 1, reads: TURN_READS, send: async () => sent++ }));
    const now = vi.spyOn(clock, 'now').mockReturnValue(clock.now() + busyMs);
    const sentInTwoTurns = await new Promise((resolve) => clock.defer(() => resolve(sent)));
    now.mockRestore();
    await Promise.all(loads);
    expect(sentInTwoTurns).toBe(1 + expected);
  }),
);
