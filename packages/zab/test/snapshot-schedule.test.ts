import { describe, expect, it } from 'vitest';
import { SnapshotSchedule } from '../src/driver/snapshot-schedule.ts';

const SMALL = new Uint8Array(100);
const MIB = new Uint8Array(1024 * 1024);

function txnsUntilDue(schedule: SnapshotSchedule, payload: Uint8Array): number {
  let txns = 0;
  for (; !schedule.isDue; txns++) schedule.onDelivered([payload]);
  return txns;
}

describe.each([
  { stateMiB: 1, payload: SMALL, every: undefined, txns: 100_000 },
  { stateMiB: 300, payload: SMALL, every: undefined, txns: 300 * 1024 },
  { stateMiB: 300, payload: SMALL, every: 1_000, txns: 1_000 },
  { stateMiB: 1, payload: MIB, every: undefined, txns: 256 },
  { stateMiB: 1, payload: MIB, every: 1_000, txns: 256 },
  { stateMiB: 300, payload: MIB, every: undefined, txns: 300 },
])('with $stateMiB MiB of state, txns of $payload.length B and snapshotEvery $every', ({ stateMiB, payload, every, txns }) => {
  const pieces = new Array<Uint8Array>(stateMiB).fill(MIB);

  it(`a snapshot is due ${txns} txns after the last one began`, () => {
    const schedule = new SnapshotSchedule(every);
    txnsUntilDue(schedule, payload);
    const saving = schedule.begin(pieces);
    schedule.onDelivered([payload]);
    expect([...saving].length).toBe(stateMiB);
    expect(1 + txnsUntilDue(schedule, payload)).toBe(txns);
  });

  it(`a snapshot is due ${txns} txns after each restore`, () => {
    const schedule = new SnapshotSchedule(every);
    for (let round = 0; round < 2; round++) {
      schedule.onRestored(pieces);
      expect(txnsUntilDue(schedule, payload)).toBe(txns);
    }
  });
});
