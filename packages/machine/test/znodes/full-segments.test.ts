/** The weight of a segment at which commands wait for a snapshot. */
import { expect, test } from 'vitest';
import { isSegmentFull, isSnapshotDue } from '../../src/core/znode-rules.js';

const headWith = (bytes: number) => ({ id: 'a', generation: 1, snapshot: { name: 's', pieces: 1, bytes, entries: 1, version: 1 } });

function weightMax({ replicas = 1, snapshotBytes = 100, stateBytes = 100, peakBytes = 100 }): number {
  let weight = 0;
  while (!isSegmentFull(headWith(snapshotBytes), { weight: weight + 1, segmentBytes: 4, stateBytes, peakBytes, replicas })) weight++;
  return weight;
}

test('the limit follows the number of replicas', () => {
  expect([1, 2, 3, 4, 9].map((replicas) => weightMax({ replicas }))).toEqual([200, 300, 400, 500, 500]);
});

test('a small state keeps five segments', () => {
  expect(weightMax({ snapshotBytes: 1, stateBytes: 1, peakBytes: 1 })).toBe(20);
});

test('a backlog that drains during its first snapshot does not wait', () => {
  expect(weightMax({ snapshotBytes: 0, stateBytes: 25 })).toBeGreaterThan(100);
});

// Earlier releases have the same rule for their turn.
test.each([2, 3, 4, 9])('the last of %i replicas has its turn long before commands wait', (replicas) => {
  const weight = weightMax({ replicas }) - 99;
  const progress = { weight, storedBytes: 100 + weight, segmentBytes: 4, stateBytes: 100, rank: replicas - 1, version: 1 };
  expect(isSnapshotDue(headWith(100), progress)).toBe(true);
});
