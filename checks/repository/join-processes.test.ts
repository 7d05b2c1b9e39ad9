import { expect, test } from 'vitest';
import { judgeHolds } from '../real/join-processes/holds.ts';

/** Judges notes that are given as `[pid, token, time]`. Each process holds the lock once. */
const judge = (...notes: readonly (readonly [number, number, number])[]) =>
  judgeHolds(notes.map(([pid, token, atMs]) => ({ type: 'holds', name: 'lock', serial: 1, pid, token, atMs, seenMs: atMs })));

test('the verdict of check join-processes finds two holders, and a token that does not rise', () => {
  expect(judge([1, 7, 10], [2, 8, 30], [1, 7, 20])).toMatchObject([{ fromMs: 10, toMs: 20 }, { fromMs: 30 }]);
  expect(() => judge([1, 7, 10], [2, 8, 20], [1, 7, 30])).toThrow(/at the same time/);
  expect(() => judge([1, 7, 10], [2, 7, 20])).toThrow(/has fallen/);
  expect(() => judge([1, 2 ** 53, 10])).toThrow(/no safe integer/);
});
