/** Tests of replicas in a process with little memory. */
import type { MemoryUsage } from '@quorate/ports/internal';
import { describe, expect, test } from 'vitest';
import { MemoryBudget } from '../src/core/memory-budget.js';
import { defineMachine, observe } from '../src/internal.js';
import { MemoryLog, type OpenOptions, three } from './support/memory-log.js';
import { settled } from './support/virtual-time.js';

const MIB = 2 ** 20;
const TEXT = 'x'.repeat(50_000);

const notes = defineMachine({
  name: 'notes',
  initial: () => ({ all: [] as string[] }),
  commands: { add: ({ all }, text: string) => all.push(text), clear: ({ all }) => all.splice(0).length },
});

function budgetOf(heapMib: number, containerMib = Infinity, hasServer = false): MemoryBudget {
  return new MemoryBudget({ heapBytes: heapMib * MIB, containerBytes: containerMib * MIB, hasServer });
}

function within(budget: MemoryBudget, footprintOf?: (state: { all: string[] }) => number): OpenOptions {
  return { internals: { memory: { budget, footprintOf, hasLongStrings: () => true } } };
}

test('the room is what the manual says', () => {
  const budgets = [budgetOf(256), budgetOf(4_096, 1_024), budgetOf(4_096, 1_024, true)];
  expect(budgets.map(({ roomBytes }) => Math.round(roomBytes / MIB))).toEqual([110, 256, 69]);
});

test.each([256, 512, 1_024, 4_096])('overhead gets more of %d MiB, but what a full room grows to still opens', (containerMib) => {
  const budget = budgetOf(4_096, containerMib, true);
  const roomAt = (share: number, { isStandIn = false, bytes = 4 * budget.roomBytes } = {}): number => {
    budget.use.footprints.set(budget, bytes, isStandIn);
    budget.use.overheads.set(budget, share * bytes, isStandIn);
    return budget.roomFor(isStandIn ? 0 : bytes);
  };
  expect([roomAt(0), roomAt(1, { isStandIn: true })]).toEqual([budget.roomBytes, budget.roomBytes]);
  expect(roomAt(0.9)).toBeGreaterThan(1.9 * budget.roomBytes);
  expect(roomAt(1, { bytes: budget.roomBytes / 2 })).toBe(Math.round(1.5 * budget.roomBytes));
  expect(1.65 * roomAt(1)).toBeLessThan(budget.bytesMax);
});

test('an application that was subtracted from the stated memory is not subtracted again', () => {
  const measure = () => ({ heapBytes: 20 * MIB, residentBytes: 350 * MIB });
  const budget = new MemoryBudget({ heapBytes: 256 * MIB, containerBytes: 512 * MIB, statedBytes: 252 * MIB, hasServer: true, measure });
  expect(budget.measureFree()?.residentBytes).toBeGreaterThan(100 * MIB);
  expect(budget.roomBytes).toBe(budgetOf(256, 252, true).roomBytes);
});

describe('replicas that restore at the same time', () => {
  /** Gives a snapshot of 1 MB to each of so many replicas. Returns how many open. */
  async function restoreAll(count: number, budget: MemoryBudget): Promise<number> {
    const log = new MemoryLog();
    const first = log.open(notes, 'a');
    for (let added = 0; added < 20; added++) await settled(log.clock, first.submit('add', TEXT));
    const pieces = [...log.handlerOf('a').snapshot()];
    const openings = Array.from({ length: count }, (_, at) => {
      const replica = log.open(notes, `r${at}`, within(budget));
      log.handlerOf(`r${at}`).beforeFetch?.(MIB);
      log.handlerOf(`r${at}`).restore(pieces);
      return replica.ready();
    });
    const outcomes = await settled(log.clock, Promise.allSettled(openings));
    await log.pass(100);
    return outcomes.filter(({ status }) => status === 'fulfilled').length;
  }

  test('do not count on the same free memory', async () => {
    const measure = () => ({ heapBytes: 2 * MIB + budget.use.footprints.bytes - budget.use.unbuilt.bytes, residentBytes: 0 });
    const budget: MemoryBudget = new MemoryBudget({ heapBytes: 8 * MIB, containerBytes: Infinity, hasServer: false, measure });
    expect(await restoreAll(6, budget)).toBe(2);
  });

  test('all open if they fit, and leave nothing reserved', async () => {
    const budget = budgetOf(64);
    expect(await restoreAll(6, budget)).toBe(6);
    expect(budget.use.unbuilt.count + budget.use.snapshots.count).toBe(0);
  });

  test('do not fetch more than the container holds', () => {
    const [log, budget] = [new MemoryLog(), budgetOf(4_096, 256)];
    for (const name of ['a', 'b']) log.open(notes, name, within(budget));
    log.handlerOf('a').beforeFetch?.(100 * MIB);
    expect(() => log.handlerOf('b').beforeFetch?.(100 * MIB)).toThrow('needs at least');
  });
});

describe.each([
  ['opens if the process has the memory', { heapBytes: MIB, residentBytes: MIB }, undefined],
  ['stops if the heap is nearly full', { heapBytes: 7 * MIB, residentBytes: MIB }, 'STATE_TOO_LARGE'],
  ['stops if the container is nearly full', { heapBytes: MIB, residentBytes: 500 * MIB }, 'STATE_TOO_LARGE'],
  ['stops if the process cannot be measured', undefined, 'STATE_TOO_LARGE'],
])('a stored state that is too large by its estimate %s', (_, usage, code) => {
  test('from a snapshot', async () => expect(await openLarge(usage, 'snapshot')).toBe(code));
  test('from the log', async () => expect(await openLarge(usage, 'log')).toBe(code));
});

test('a snapshot is not restored if that would fill the heap', async () => {
  expect(await openLarge({ heapBytes: 6 * MIB, residentBytes: MIB }, 'snapshot')).toBe('STATE_TOO_LARGE');
});

test.each([
  [3, 'STATE_TOO_LARGE'],
  [1, undefined],
])('a heap that is over half full, with gaps of %d MiB, answers %s', async (gapMib, code) => {
  expect(await openLarge({ heapBytes: 5 * MIB, gapBytes: gapMib * MIB, residentBytes: MIB }, 'log')).toBe(code);
});

test.each([
  { what: 'long strings of a larger process', mib: 150, overheadMib: 0, usedMib: 165, gapMib: 60, opens: false },
  { what: 'long strings beside much garbage', mib: 150, overheadMib: 0, usedMib: 230, gapMib: 10, opens: true },
  { what: 'short strings and free space', mib: 150, overheadMib: 0, usedMib: 165, gapMib: 60, opens: true },
  { what: 'gaps that leave room', mib: 150, overheadMib: 0, usedMib: 165, gapMib: 40, opens: true },
  { what: 'long strings that it would accept', mib: 109, overheadMib: 0, usedMib: 125, gapMib: 105, opens: true },
  { what: 'small tasks that it has accepted', mib: 160, overheadMib: 100, usedMib: 165, gapMib: 60, opens: true },
])('a heap of 256 MiB with $what goes on: $opens', async ({ what, mib, overheadMib, usedMib, gapMib, opens }) => {
  const measure = () => ({ heapBytes: usedMib * MIB, gapBytes: gapMib * MIB, residentBytes: 0 });
  const budget = new MemoryBudget({ heapBytes: 256 * MIB, containerBytes: Infinity, hasServer: false, measure });
  const footprintOf = ({ all }: { all: string[] }): number => (all.length > 0 ? mib : 100) * MIB;
  const log = new MemoryLog();
  const replica = log.open(notes, 'a', {
    internals: { memory: { budget, footprintOf, overheadOf: () => overheadMib * MIB, hasLongStrings: () => !what.startsWith('short') } },
  });
  const outcome = await settled(
    log.clock,
    replica.submit('add', '').then(() => replica.ready()),
  ).catch(({ code }) => code);
  expect(outcome).toBe(opens ? undefined : 'STATE_TOO_LARGE');
});

test.each(['loading', 'observed'])('%s replicas never grow into the memory of one that has failed, and is not yet freed', async (kind) => {
  const [log, budget] = [new MemoryLog(), budgetOf(16)];
  const large = log.open(notes, 'c');
  for (let count = 0; count < 40; count++) await settled(log.clock, large.submit('add', TEXT));
  let peakBytes = 0;
  const footprintOf = ({ all }: { all: string[] }): number => {
    peakBytes = Math.max(peakBytes, replicas.flatMap((replica) => observe(replica).state.all).length * TEXT.length);
    return all.length * TEXT.length;
  };
  const replicas: (typeof large)[] = [];
  for (const name of 'abde') replicas.push(log.open(notes, name, within(budget, footprintOf)));
  if (kind === 'observed') for (const replica of replicas) observe(replica).onChange(() => {});
  const outcomes = await settled(log.clock, Promise.allSettled(replicas.map((replica) => replica.ready())));
  await log.pass(1);
  const opened = outcomes.filter(({ status }) => status === 'fulfilled');
  expect(peakBytes).toBeLessThan(budget.bytesMax + replicas.length * TEXT.length);
  expect(budget.use.footprints.count).toBe(opened.length);
  if (kind === 'loading') expect(opened).toHaveLength(1);
});

/** Gives a state of 2 MB to a process with a heap of 8 MiB. Returns the code of its error. */
async function openLarge(usage: MemoryUsage | undefined, from: 'snapshot' | 'log'): Promise<unknown> {
  const log = new MemoryLog();
  const budget = new MemoryBudget({ heapBytes: 8 * MIB, containerBytes: 512 * MIB, hasServer: false, measure: usage && (() => usage) });
  const large = log.open(notes, 'c');
  for (let count = 0; count < 40; count++) await settled(log.clock, large.submit('add', TEXT));
  const small = log.open(
    notes,
    'small',
    within(budget, ({ all }) => all.length * TEXT.length),
  );
  if (from === 'snapshot') log.handlerOf('small').restore([...log.handlerOf('c').snapshot()]);
  return settled(log.clock, small.ready()).catch(({ code }) => code);
}

test('a state is refused while it still opens with the same memory, and a smaller process learns what it needs', async () => {
  const log = new MemoryLog();
  const run = <T>(promise: Promise<T>) => settled(log.clock, promise).catch((error) => error);
  const restored = (name: string, heapMib: number, options = {}) => {
    const replica = log.open(notes, name, { ...within(budgetOf(heapMib)), ...options });
    log.handlerOf(name).restore([...log.handlerOf('a').snapshot()]);
    return replica;
  };
  const a = log.open(notes, 'a', within(budgetOf(16)));
  let outcome = 0;
  while (outcome < 50) outcome = await run(a.submit('add', TEXT));
  expect(outcome).toMatchObject({ code: 'STATE_TOO_LARGE', mayHaveBeenApplied: false });
  const { code, message } = await run(restored('small', 8).ready());
  expect(code).toBe('STATE_TOO_LARGE');
  expect(await run(restored('advised', Number(/size=(\d+)/.exec(message)?.[1])).ready())).toBeUndefined();
  const count = await run(restored('same', 16, { stateBytesMax: 9 * MIB }).submit('add', TEXT));
  expect(count).toBeGreaterThan(25);
  expect(await run(a.submit('clear', undefined, { shrinks: true }))).toBe(count);
});

test('the container that an error advises has room for the state beside a server', () => {
  const { message } = budgetOf(64, 256, true).shortage({ bytes: 70 * MIB, othersBytes: 0 });
  expect(budgetOf(4_096, Number(/container (\d+)/.exec(message)?.[1]), true).roomBytes).toBe(70 * MIB);
});

test('a snapshot that is larger than the container is not fetched', () => {
  const log = new MemoryLog();
  log.open(notes, 'a', within(budgetOf(4_096, 256)));
  expect(() => log.handlerOf('a').beforeFetch?.(200 * MIB)).toThrow('needs at least 400 MiB');
});

test('a trusted machine has one copy, also of a large state, and migrates that very copy once', async () => {
  const seen = { runs: 0, migrated: [] as unknown[] };
  const migrate = (state: { all: string[] }) => seen.migrated[seen.migrated.push(state) - 1] as typeof state;
  const commands = { ...notes.commands, count: () => void seen.runs++ };
  const next = defineMachine({ name: 'notes', version: 2, previous: notes, initial: () => notes.initial(), commands, migrate });
  const options = within(new MemoryBudget(), () => 1);
  const { log, a: old, b, run } = three((name) => (name === 'a' ? (notes as typeof next) : next), options);
  for (let count = 0; count < 10; count++) await run(b.submit('add', TEXT));
  const before = observe(b).state;
  await run(old.close());
  await run(log.open(next, 'a', options).ready());
  await run(b.submit('count'));
  await log.pass(10);
  log.reconnect('c', 'b');
  await log.pass(60_000);
  expect(observe(b).state).toBe(before);
  expect([seen.runs, seen.migrated.length, log.warnings]).toEqual([3, 3, []]);
});

test.each([
  { footprintMib: 20, overheadMib: 18, logMib: 20 },
  { footprintMib: 100, overheadMib: 90, logMib: 32 },
  { footprintMib: 100, overheadMib: 10, logMib: 90 },
])(
  'in a room of 32 MiB, $footprintMib with $overheadMib of overhead tolerate a log of $logMib',
  async ({ footprintMib, overheadMib, logMib }) => {
    const log = new MemoryLog();
    const memory = { budget: budgetOf(256, 576, true), footprintOf: () => footprintMib * MIB, overheadOf: () => overheadMib * MIB };
    await settled(log.clock, log.open(notes, 'a', { internals: { memory } }).ready());
    expect(log.handlerOf('a').toleratedLogBytes).toBe(logMib * MIB);
  },
);

test('a trusted machine frees its state when it closes, whoever still refers to the replica', async () => {
  const log = new MemoryLog();
  const options = within(new MemoryBudget(), () => 1);
  const replica = log.open(notes, 'a', options);
  await settled(log.clock, replica.submit('add', TEXT));
  await settled(log.clock, replica.close());
  await log.pass(1);
  expect(observe(replica).state.all).toHaveLength(0);
});
