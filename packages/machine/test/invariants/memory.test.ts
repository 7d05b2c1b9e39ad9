/** Checks the numbered invariants of `MemoryBudget` and `StateMemory` after each random step. */
import { oneIn, pick, type Random, randomBelow, SeededRandom } from '@quorate/ports/internal';
import { concatBytes, finish } from '@quorate/protocol/internal';
import { expect, test } from 'vitest';
import { MemoryBudget } from '../../src/core/memory-budget.js';
import { SMALL_BYTES_MAX } from '../../src/core/replica/dormant-copy.js';
import { StateMemory } from '../../src/core/replica/state-memory.js';
import { newLedger } from '../../src/core/state/ledger.js';
import { Type } from '../../src/core/state/records.js';
import type { Contents } from '../../src/core/state/snapshot-contents.js';
import { pack } from '../../src/core/values/tokens.js';
import { defineMachine, isMachineError } from '../../src/index.js';
import { copiesOf } from '../support/replica-parts.js';

const MIB = 2 ** 20;
const GROWTH_MAX = 1.6;

/** Returns a size below 2 ** `bits`, of any magnitude. */
function sizeOf(random: Random, bits: number): number {
  return randomBelow(random, 2 ** (1 + randomBelow(random, bits)));
}

test.each([false, true])('a budget of any size keeps its invariants (with a server: %s)', (hasServer) => {
  const random = new SeededRandom(1);
  for (let round = 0; round < 60; round++) {
    const [heapBytes, containerBytes] = [(16 + sizeOf(random, 15)) * MIB, (16 + sizeOf(random, 15)) * MIB];
    const measure = () => ({ heapBytes, gapBytes: heapBytes, residentBytes: containerBytes });
    const memory = { heapBytes, containerBytes, hasServer, measure };
    const [budget, withoutStandIns] = [new MemoryBudget(memory), new MemoryBudget(memory)];
    const { footprints, reserves } = budget.use;
    const owners = [false, false, true].map((isStandIn) => ({ isStandIn }));
    for (let step = 0; step < 6; step++) {
      const owner = pick(random, owners);
      const bytes = Math.round(pick(random, [0, 0.001, 0.1, 0.5, 1, 3]) * budget.roomBytes);
      const shares = { footprints: 1, longStrings: 1, overheads: pick(random, [0, 0.5, 1]), reserves: pick(random, [0, 1]) };
      for (const name of ['footprints', 'longStrings', 'overheads', 'reserves'] as const) {
        budget.use[name].set(owner, shares[name] * bytes, owner.isStandIn);
        withoutStandIns.use[name].set(owner, owner.isStandIn ? 0 : shares[name] * bytes);
      }
      const claimedBytes = footprints.bytes + reserves.bytes;
      const roomBytes = budget.roomForStandIn(claimedBytes);
      // The room is rounded to whole bytes.
      const grownBytes = GROWTH_MAX * (roomBytes - 1);
      const leastBytes = Math.round(budget.roomBytes / 8 / footprints.count);
      expect(grownBytes, 'invariant 1').toBeLessThanOrEqual(budget.bytesMax);
      expect(budget.roomForStandIn(0), 'invariant 2').toBe(Math.max(leastBytes, roomBytes - claimedBytes));
      expect(budget.roomFor(0), 'invariant 3').toBe(withoutStandIns.roomFor(0));
      expect(budget.isFilledByGaps(roomBytes - 1), 'invariant 4').toBe(false);
    }
  }
});

function snapshotOf(length: number): Uint8Array[] {
  const { copies } = copiesOf(defineMachine({ name: 'm', initial: () => ({ text: 'x'.repeat(length) }), commands: {} }));
  copies.deliver(concatBytes([pack([1, 1, 0, 0]), pack([Type.HELLO, 'm', 1, 'a', 0])]), 0);
  return [...copies.snapshot(() => {})];
}

/** The footprint of a trusted state is the state itself. */
function contentsOf(bytes: number): Contents {
  return { state: bytes, ledger: newLedger(0, 0) } as Contents;
}

function isRefused(action: () => void): boolean {
  try {
    action();
    return false;
  } catch (error) {
    if (!isMachineError(error, 'STATE_TOO_LARGE')) throw error;
    return true;
  }
}

test('replicas that grow, restore and stop keep the invariants of their account', () => {
  const random = new SeededRandom(1);
  const snapshots = [10, 10_000, 300_000].map(snapshotOf);
  let isFull = false;
  const measure = () => ({ heapBytes: isFull ? Infinity : 0, residentBytes: 0 });
  const budget = new MemoryBudget({ heapBytes: 4 * MIB, containerBytes: Infinity, hasServer: false, measure });
  const { use } = budget;
  const trusted = { footprintOf: (bytes: number) => bytes, hasLongStrings: () => true };
  const open = () => new StateMemory({ budget, ...(oneIn(random, 2) && trusted) });
  const replicas = new Set([open(), open(), open()]);
  const stop = (replica: StateMemory): void => {
    replica.release();
    replica.beforeFetch(1);
    replica.onChanged(contentsOf(1));
    replicas.delete(replica);
  };
  let refusals = 0;
  for (let step = 0; step < 600; step++) {
    const replica = pick(random, [...replicas]);
    const [before, restores] = [replica.bytes, oneIn(random, 5)];
    const bytes = pick(random, [before, sizeOf(random, 24), randomBelow(random, MIB)]);
    const isChecked = restores || replica.copies === 1;
    isFull = oneIn(random, 2);
    const hasFailed = isRefused(() => {
      if (replica.copies === 2) replica.onMeasured({ digest: 0, bytes, heapBytes: bytes }, 0);
      if (!restores) return replica.onChanged(contentsOf(bytes), sizeOf(random, 16));
      replica.beforeFetch(bytes);
      finish(replica.beforeRestore(pick(random, snapshots)));
      for (let left = replica.copies; left > 0; left--) replica.onRestored({ isLast: left === 1 });
    });
    if (isChecked && isFull && replica.bytes > Math.max(before, SMALL_BYTES_MAX))
      expect(use.footprints.bytes, 'invariant 2').toBeLessThanOrEqual(budget.bytesMax);
    if (hasFailed) {
      refusals++;
      expect(replica.bytes, 'invariant 2').toBe(before);
      expect(restores || (isChecked && bytes > before), 'invariant 3').toBe(true);
    }
    if (hasFailed || oneIn(random, 20)) {
      stop(replica);
      replicas.add(open());
    }
    expect(use.footprints.bytes, 'invariant 1').toBe([...replicas].reduce((sum, each) => sum + each.bytes, 0));
    expect(use.snapshots.count + use.unbuilt.count, 'invariant 4').toBe(0);
  }
  for (const replica of replicas) stop(replica);
  expect(use.footprints.count + use.overheads.count + use.longStrings.count, 'invariant 5').toBe(0);
  expect(refusals).toBeGreaterThan(0);
});
