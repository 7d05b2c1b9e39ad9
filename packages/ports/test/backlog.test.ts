import { expect, test, vi } from 'vitest';
import { Backlog, type MemoryUsage, type Pacer, VirtualClock, withRuntime } from '../src/internal.js';
import { OWN_BACKLOG_BYTES } from '../src/platform/backlog.js';

const MIB = 2 ** 20;

function processOf({ heapMib = 1_000, containerMib = Infinity } = {}) {
  const used = { heapBytes: 0, residentBytes: 0, youngBytes: 0 };
  const memoryUsage = vi.fn((): MemoryUsage => used);
  const memoryLimits = () => ({ heapBytes: heapMib * MIB, containerBytes: containerMib * MIB });
  const clock = withRuntime(new VirtualClock(), { pacer: {} as Pacer, memoryLimits, memoryUsage });
  const backlogOf = (bytes: number): Backlog => {
    const backlog = new Backlog(clock);
    backlog.add(bytes);
    return backlog;
  };
  return { used, memoryUsage, backlogOf, clock };
}

test.each([
  { calls: 700, heap: 799, isFull: false },
  { calls: 700, heap: 801, isFull: true },
  { calls: 20, heap: 959, isFull: false },
  { calls: 20, heap: 961, isFull: true },
  { calls: 15, heap: 999, isFull: false },
  { calls: 16, heap: 999, isFull: true },
])('calls of $calls MiB, with $heap of 1,000 MiB in use: full is $isFull', ({ calls, heap, isFull }) => {
  const { used, backlogOf } = processOf();
  used.heapBytes = heap * MIB;
  expect(backlogOf(calls * MIB).isFull()).toBe(isFull);
});

test('a backlog that outlasts its turn leaves a quarter free, even if it has fitted before', () => {
  const { used, backlogOf, clock } = processOf();
  const backlog = backlogOf(500 * MIB);
  const isFullAt = (heapMib: number): boolean => {
    used.heapBytes = heapMib * MIB;
    backlog.add(-10 * MIB);
    backlog.add(5 * MIB);
    return backlog.isFull();
  };
  expect(backlog.isFull()).toBe(false);
  clock.advance(0);
  expect([isFullAt(749), isFullAt(751)]).toEqual([false, true]);
  backlog.add(MIB - backlog.bytes);
  expect(backlog.isFull()).toBe(false);
  backlog.add(400 * MIB);
  expect(isFullAt(899)).toBe(false);
});

test.each([899, 901])('data outside the heap count against the container, of which %i of 1,000 MiB are in use', (mib) => {
  const { used, backlogOf } = processOf({ heapMib: Infinity, containerMib: 1_000 });
  used.residentBytes = mib * MIB;
  expect(backlogOf(200 * MIB).isFull()).toBe(mib > 900);
});

test('owners share the heap, and each may always have a few calls', () => {
  const { used, backlogOf } = processOf();
  used.heapBytes = 999 * MIB;
  const [flood, small, other] = [backlogOf(500 * MIB), backlogOf(OWN_BACKLOG_BYTES - 1), backlogOf(OWN_BACKLOG_BYTES)];
  expect([flood.isFull(), small.isFull(), other.isFull()]).toEqual([true, false, true]);
  flood.add(-500 * MIB);
  expect(other.isFull()).toBe(false);
});

test('garbage refuses no backlog that has fitted before, but lasting data do', () => {
  const { used, backlogOf } = processOf({ containerMib: 2_000 });
  const backlog = backlogOf(500 * MIB);
  const again = (bytes: number): boolean => {
    backlog.add(-backlog.bytes);
    backlog.add(bytes);
    return backlog.isFull();
  };
  expect(backlog.isFull()).toBe(false);
  Object.assign(used, { heapBytes: 850 * MIB, youngBytes: 100 * MIB, residentBytes: 1_999 * MIB });
  expect([again(501 * MIB), again(502 * MIB)]).toEqual([false, true]);
  Object.assign(used, { heapBytes: 899 * MIB, youngBytes: 0 });
  expect(again(500 * MIB)).toBe(false);
  used.heapBytes = 901 * MIB;
  expect(again(500 * MIB)).toBe(true);
});

test('young objects beyond the size of the calls are taken for garbage', () => {
  const { used, backlogOf } = processOf();
  Object.assign(used, { heapBytes: 1_000 * MIB, youngBytes: 190 * MIB });
  expect(backlogOf(20 * MIB).isFull()).toBe(false);
});

test('the memory is measured once for many calls, and never for a small backlog', () => {
  const { memoryUsage, backlogOf } = processOf({ heapMib: 1_024 });
  const backlog = backlogOf(0);
  const fill = (mib: number): number => {
    while (backlog.bytes < mib * MIB && !backlog.isFull()) backlog.add(1_024);
    return memoryUsage.mock.calls.length;
  };
  expect([fill(16), fill(36)]).toEqual([0, 10]);
});

test('a small process measures from 1 MiB of calls on, and then after each 256 KiB', () => {
  const { memoryUsage, backlogOf } = processOf({ heapMib: 32 });
  const backlog = backlogOf(0);
  const countsAfter = [MIB - 1, 1, MIB / 4 - 1, 1].map((bytes) => {
    backlog.add(bytes);
    backlog.isFull();
    return memoryUsage.mock.calls.length;
  });
  expect(countsAfter).toEqual([0, 1, 1, 2]);
});

test('a clock without a runtime has no limit', () => {
  const backlog = new Backlog(new VirtualClock());
  backlog.add(2 ** 40);
  expect(backlog.isFull()).toBe(false);
});

test.each([
  { heap: 749, isFull: false },
  { heap: 751, isFull: true },
])('calls of 100 MiB that may grow by half, with $heap of 1,000 MiB in use: full is $isFull', ({ heap, isFull }) => {
  const { used, clock } = processOf();
  const backlog = new Backlog(clock, 1 / 2);
  for (const mib of [300, -200]) backlog.add(mib * MIB);
  used.heapBytes = heap * MIB;
  expect(backlog.isFull()).toBe(isFull);
});
