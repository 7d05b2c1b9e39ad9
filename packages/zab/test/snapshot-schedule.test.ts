import { describe, expect, it } from 'vitest';
import { SnapshotSchedule } from '../src/driver/snapshot-schedule.ts';

const SMALL = new Uint8Array(100);
const MIB = new Uint8Array(1024 * 1024);

function scheduleOf(snapshotEvery?: number, extraChanges = (): number => 0): SnapshotSchedule {
  return new SnapshotSchedule({ snapshotEvery, extraChanges });
}

function deliver(schedule: SnapshotSchedule, txns: number, payload = SMALL): void {
  schedule.onDelivered(new Array<Uint8Array>(txns).fill(payload));
}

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
    const schedule = scheduleOf(every);
    txnsUntilDue(schedule, payload);
    const saving = schedule.begin(pieces);
    schedule.onDelivered([payload]);
    expect([...saving].length).toBe(stateMiB);
    expect(1 + txnsUntilDue(schedule, payload)).toBe(txns);
  });

  it(`a snapshot is due ${txns} txns after each restore`, () => {
    const schedule = scheduleOf(every);
    for (let round = 0; round < 2; round++) {
      schedule.onRestored(pieces);
      expect(txnsUntilDue(schedule, payload)).toBe(txns);
    }
  });
});

it.each([
  { stateMiB: 1, memoryMiB: 16, txns: 16 },
  { stateMiB: 100, memoryMiB: 16, txns: 25 },
  { stateMiB: 1, memoryMiB: 1_000, txns: 256 },
])('with $stateMiB MiB of state and $memoryMiB MiB for the log, a snapshot is due after $txns MiB', ({ stateMiB, memoryMiB, txns }) => {
  const schedule = new SnapshotSchedule({ memoryBytes: 32 * memoryMiB * MIB.length, extraChanges: () => 0 });
  schedule.onRestored(new Array<Uint8Array>(stateMiB).fill(MIB));
  expect(txnsUntilDue(schedule, MIB)).toBe(txns);
});

it('the changes within txns count, unless snapshotEvery is set', () => {
  let extra = 0;
  const [byCost, byCount] = [scheduleOf(undefined, () => extra), scheduleOf(1_000, () => extra)];
  for (const schedule of [byCost, byCount]) deliver(schedule, 100);
  extra = 100 * 999;
  expect([byCost.isDue, byCount.isDue]).toEqual([true, false]);
  byCost.begin([]);
  expect(byCost.isDue).toBe(false);
});

it.each([
  { stateMiB: 1, txns: 9_990, payload: SMALL, idle: false, stop: false },
  { stateMiB: 1, txns: 10_000, payload: SMALL, idle: true, stop: true },
  { stateMiB: 1, txns: 26, payload: MIB, idle: true, stop: true },
  { stateMiB: 300, txns: 30_000, payload: SMALL, idle: false, stop: false },
  { stateMiB: 600, txns: 70_000, payload: SMALL, idle: true, stop: false },
])(
  '$txns txns over $stateMiB MiB are worth a snapshot when idle: $idle, before a stop: $stop',
  ({ stateMiB, txns, payload, idle, stop }) => {
    const schedule = scheduleOf();
    schedule.onRestored(new Array<Uint8Array>(stateMiB).fill(MIB));
    schedule.onTick(0);
    deliver(schedule, txns, payload);
    expect(schedule.isDueBeforeStop).toBe(stop);
    expect([1_000, 1_999].map((nowMs) => schedule.onTick(nowMs))).toEqual([false, false]);
    deliver(schedule, 2);
    expect(schedule.onTick(2_000)).toBe(idle);
  },
);
