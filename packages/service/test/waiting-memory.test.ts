/** Whatever waits in a process counts against its memory, with about its real size. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { defineMachine, openMachine } from '@quorate/machine';
import { Backlog, type Runtime, realClock, runtimeOf } from '@quorate/ports/internal';
import { Barrier, Counter, Ensemble, Lock, Permission, Queue } from 'quorate';
import { afterEach, expect, test, vi } from 'vitest';
import { liveBytes } from '../../../checks/harness/garbage.ts';
import { openCoordinator } from '../src/index.js';

// Code that V8 drops would be subtracted from a measurement.
setFlagsFromString('--no-flush-bytecode');

const HEAP_BYTES = 64 * 2 ** 20;
const runtime = runtimeOf(realClock) as Required<Runtime>;
const everything = new Backlog(realClock);

/** The heap that the process seems to use. */
let usedBytes = 0;
runtime.memoryLimits = () => ({ heapBytes: HEAP_BYTES, containerBytes: Infinity });
Object.assign(runtime, { memoryUsage: () => ({ heapBytes: usedBytes, residentBytes: 0 }) });

afterEach(async () => {
  usedBytes = 0;
  await vi.waitFor(() => expect(everything.totalBytes, 'the calls that still count').toBe(0), { timeout: 5_000, interval: 5 });
});

const logger = { error() {}, warn() {}, info() {}, debug() {} };
const nothing = (): void => {};
const machine = defineMachine({ name: 'tally', version: 1, initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
const acl = Array.from({ length: 20 }, (_, i) => ({ perms: Permission.ALL, id: { scheme: 'ip', id: `10.0.0.${i}` } }));
const schemaOf = <T>(answer: (result: { value: unknown }) => T) => ({
  '~standard': { version: 1 as const, vendor: 'test', validate: (value: unknown) => answer({ value }) },
});

async function open() {
  const ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 3_000 });
  const client = await ensemble.connect({ sessionTimeoutMs: 60_000 });
  const coordinator = await openCoordinator(ensemble, { sessionTimeoutMs: 60_000, logger });
  let endChecks = nothing;
  const checks = new Promise<void>((resolve) => (endChecks = resolve));
  const slowSchema = schemaOf((result) => checks.then(() => result));
  const replica = await openMachine(client, '/tally', machine, { logger });
  return {
    ensemble,
    client,
    coordinator,
    replica,
    queue: await coordinator.queue('mails'),
    slowQueue: await coordinator.queue('checked', slowSchema),
    value: await coordinator.value(
      'flag',
      schemaOf((result) => result),
    ),
    limiter: coordinator.limiter('api', { atOnce: 1 }),
    counter: new Counter(client, '/counter'),
    items: new Queue(client, '/items'),
    async [Symbol.asyncDispose]() {
      endChecks();
      await Promise.all([coordinator.close({ timeoutMs: 1 }), replica.close(), client.close()]);
      await ensemble.close();
    },
  };
}

type World = Awaited<ReturnType<typeof open>>;
type Refusal = Error & { readonly code: string };
type Call = (world: World, signal: AbortSignal) => Promise<unknown>;

const KINDS: readonly (readonly [name: string, code: string, call: Call])[] = [
  ['a write', 'THROTTLED_OP', ({ client }) => client.setData('/a', 'now')],
  ['a large write', 'THROTTLED_OP', ({ client }) => client.setData('/a', new Uint8Array(5_000))],
  ['a write with a signal', 'THROTTLED_OP', ({ client }, signal) => client.setData('/a', 'now', { signal })],
  ['a read with a watch', 'THROTTLED_OP', ({ client }) => client.getData('/a', { watch: () => {} })],
  ['a create with an ACL', 'THROTTLED_OP', ({ client }) => client.create('/a', '', { acl })],
  ['a multi', 'THROTTLED_OP', ({ client }) => client.multi(acl.map(() => ({ op: 'setData', path: '/a', data: 'x' }) as const))],
  ['credentials', 'THROTTLED_OP', ({ client }) => client.addAuth('digest', 'a:b')],
  ['connected', 'THROTTLED_OP', ({ client }) => client.connected()],
  ['a command', 'BUSY', ({ replica }) => replica.submit('add')],
  ['a read of a machine', 'BUSY', ({ replica }) => replica.read(({ n }) => n)],
  ['add', 'FULL', ({ queue }) => queue.add('x'.repeat(500))],
  ['add with a slow schema', 'FULL', ({ slowQueue }) => slowQueue.add(1)],
  ['run', 'FULL', ({ queue }) => queue.run(1)],
  ['run with a signal', 'FULL', ({ queue }, signal) => queue.run(1, { signal })],
  ['counts', 'FULL', ({ queue }) => queue.counts()],
  ['a write of a value', 'FULL', ({ value }) => value.set(1)],
  ['a read of a value', 'FULL', ({ value }) => value.get()],
  ['a call of a job', 'FULL', ({ coordinator }) => coordinator.job('report').isPaused()],
  ['a request for a lock', 'FULL', ({ coordinator }) => coordinator.locks.request('a', nothing)],
  ['a call of a limiter', 'FULL', ({ limiter }, signal) => limiter.run(nothing, { signal })],
  ['a Lock', 'FULL', ({ client }) => new Lock(client, '/lock').run(nothing)],
  ['a Lock with a timeout', 'FULL', ({ client }) => new Lock(client, '/lock').run(nothing, { timeoutMs: 100_000 })],
  ['a Barrier', 'FULL', ({ client }) => new Barrier(client, '/barrier').wait()],
  ['a Counter', 'FULL', ({ counter }, signal) => counter.add(1, { signal })],
  ['put', 'FULL', ({ items }) => items.put('x')],
  ['take', 'FULL', ({ items }, signal) => items.take({ signal })],
];

/** Makes calls, and returns the list to which their errors are added. */
function flood(world: World, call: Call, signals: readonly AbortSignal[]): Refusal[] {
  const errors: Refusal[] = [];
  const note = (error: Refusal): void => void errors.push(error);
  for (const signal of signals) call(world, signal).catch(note);
  return errors;
}

/** Returns true if the event loop turns while a refused call is repeated without a pause. */
async function turnsWhileRepeated(call: () => Promise<unknown>): Promise<boolean> {
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));
  for (let tries = 0; tries < 5_000 && !hasTurned; tries++) await call().catch(nothing);
  return hasTurned;
}

function signalsOf(length: number): AbortSignal[] {
  return Array.from({ length }, () => new AbortController().signal);
}

test('each kind of call counts with about its real size, and is refused only if the memory is full', async () => {
  await using world = await open();
  world.ensemble.crash(1);
  await nextTurn();
  // The first calls compile code, and use up the few that are never refused.
  for (const [, , call] of KINDS) flood(world, call, signalsOf(80));
  // A measurement is exact to about 250 kB, so each kind takes over 1 MB.
  const signals = KINDS.map(([, code, call]) => {
    const count = code === 'FULL' ? 400 : 1_200;
    return call.length > 1 ? signalsOf(count) : Array(count).fill(undefined);
  });
  await nextTurn();
  let before = { real: liveBytes(), counted: everything.totalBytes };
  for (const [index, [name, , call]] of KINDS.entries()) {
    const errors = flood(world, call, signals[index] as AbortSignal[]);
    await nextTurn();
    const after = { real: liveBytes(), counted: everything.totalBytes };
    const ratio = (after.real - before.real) / (after.counted - before.counted);
    before = after;
    expect.soft(errors, name).toEqual([]);
    // Some estimates cover a later stage of their call, or serve several kinds.
    expect.soft(ratio > 1 / 5 && ratio < 2.2, `${name} takes ${ratio.toFixed(2)} times its estimate`).toBe(true);
  }
  usedBytes = HEAP_BYTES;
  const filler = new Backlog(realClock);
  filler.add(HEAP_BYTES);
  const refusals = KINDS.map(([, , call]) => flood(world, call, signalsOf(1)));
  for (const [name, , call] of KINDS)
    expect.soft(await turnsWhileRepeated(() => call(world, new AbortController().signal)), `${name}, tried again at once`).toBe(true);
  filler.add(-HEAP_BYTES);
  const codes = () =>
    KINDS.map(([name], index) => [name, refusals[index]?.find(({ message }) => message.includes('memory of this process'))?.code]);
  await vi.waitFor(() => expect(codes()).toEqual(KINDS.map(([name, code]) => [name, code])), { timeout: 10_000 });
}, 60_000);

test('a full memory refuses neither the release of a lock, nor the end of a task, nor another client', async () => {
  await using world = await open();
  const { ensemble, client, coordinator, queue, replica } = world;
  const other = await ensemble.connect();
  const held = await new Lock(client, '/lock').acquire();
  usedBytes = HEAP_BYTES;
  const sent = vi.spyOn(client, 'delete');
  const refusals = flood(world, () => client.sync(), signalsOf(2_000));
  await Promise.all([held.release(), other.sync(), replica.submit('add')]);
  expect(refusals.length).toBeGreaterThan(0);
  expect(sent).toHaveBeenCalledTimes(1);

  const filler = new Backlog(realClock);
  filler.add(HEAP_BYTES);
  queue.work(() => 'done');
  expect(await queue.run('x'.repeat(100_000))).toBe('done');
  await Promise.all([1, 2, 3].map(() => world.value.set('x'.repeat(100_000))).concat(coordinator.locks.request('a', nothing)));
  filler.add(-HEAP_BYTES);
});

test('calls of run are refused by their estimate too, because they grow after their add', async () => {
  await using world = await open();
  const other = await world.coordinator.queue('others');
  world.ensemble.crash(1);
  const errors = flood(world, ({ queue }) => queue.run(1), Array(5_500).fill(undefined));
  await vi.waitFor(() => expect(errors.length).toBeGreaterThan(0), { timeout: 10_000 });
  expect(errors.length).toBeLessThan(1_500);
  expect(errors[0]).toMatchObject({ code: 'FULL', message: expect.stringContaining('calls of run that wait') });
  const beside = flood(world, (_, signal) => other.run(1, { signal }), signalsOf(30));
  await vi.waitFor(() => expect(beside).toHaveLength(8));
});

test('the end of a client fails a long backlog in order, and lets the first callers go on meanwhile', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  ensemble.crash(1);
  await nextTurn();
  const ends: { index: number; bytes: number }[] = [];
  const calls = Array.from({ length: 9_000 }, (_, index) => client.sync().catch(() => ends.push({ index, bytes: everything.totalBytes })));
  await client.close();
  expect(everything.totalBytes).toBe(0);
  await Promise.all(calls);
  expect(ends.every(({ index }, at) => index === at)).toBe(true);
  expect(ends[0]?.bytes).toBeGreaterThan(0);
});

test('the callers of recipes are refused early enough to grow', async () => {
  await using world = await open();
  world.ensemble.crash(1);
  await nextTurn();
  // Without growth, a quarter of the heap would be enough.
  usedBytes = 0.7 * HEAP_BYTES;
  const refusals = flood(world, ({ client }) => new Lock(client, '/lock').run(nothing), signalsOf(4_000));
  await vi.waitFor(() => expect(refusals[0]).toMatchObject({ code: 'FULL' }), { timeout: 10_000 });
});

test('a caller whom the budget of limiters refuses does not hold the event loop by trying again', async () => {
  await using world = await open();
  world.ensemble.crash(1);
  const refusals = flood(world, ({ limiter }) => limiter.run(nothing), Array(20_000).fill(undefined));
  await vi.waitFor(() => expect(refusals[0]?.message).toContain('calls of limiters'), { timeout: 10_000 });
  expect(await turnsWhileRepeated(() => world.limiter.run(nothing))).toBe(true);
});
