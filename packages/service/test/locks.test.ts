import { AsyncLocalStorage } from 'node:async_hooks';
import { Socket } from 'node:net';
import { hostname } from 'node:os';
import { checkedController, type OperationResult } from '@quorate/client/internal';
import { TextMap } from '@quorate/protocol/internal';
import { listen } from '@quorate/system';
import * as fc from 'fast-check';
import { type Connector, CreateMode, Ensemble, READ_ACL_UNSAFE, ZooKeeperError } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { Task } from '../src/coordinator/tasks.js';
import { type HeldLock, type LockRequestOptions, openCoordinator } from '../src/index.js';
import { type Member, World } from './support/world.js';

/** Requests a lock, and keeps it until `release` is called. */
function hold({ coordinator }: Member, name: string, options: LockRequestOptions = {}) {
  const state = { lock: undefined as HeldLock | null | undefined, release: () => {}, done: Promise.resolve() };
  const released = new Promise<void>((resolve) => (state.release = resolve));
  state.done = coordinator.locks.request(name, options, (lock) => {
    state.lock = lock;
    return released;
  });
  state.done.catch(() => {});
  return state;
}

/** Returns a list that gets the name of each call that the member's client makes from now on. */
function recordCalls(member: Member): string[] {
  const calls: string[] = [];
  const client = member.client();
  for (const name of ['create', 'delete', 'getChildren', 'getData', 'exists', 'multi'] as const) {
    const call = client[name].bind(client) as (...args: unknown[]) => never;
    vi.spyOn(client, name).mockImplementation((...args: unknown[]) => {
      calls.push(name);
      return call(...args);
    });
  }
  return calls;
}

/** Returns a connector whose requests take 10 ms to reach the server. */
function distant(world: World): Connector {
  const inner = world.ensemble.connector();
  return {
    servers: inner.servers,
    connect(index, handler) {
      const connection = inner.connect(index, handler);
      return new Proxy(connection, {
        get: (target, key) => {
          const member = Reflect.get(target, key, target);
          if (typeof member !== 'function') return member;
          return (...args: unknown[]) =>
            key === 'close' ? member.apply(target, args) : void world.clock.setTimer(10, () => member.apply(target, args));
        },
      });
    },
  };
}

test('grants in the order of the requests, shared ones together, with growing tokens', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const requests: ReturnType<typeof hold>[] = [];
  for (const [member, mode] of [
    [a, 'exclusive'],
    [b, 'shared'],
    [a, 'shared'],
    [b, 'exclusive'],
    [a, 'shared'],
  ] as const) {
    requests.push(hold(member, 'x', { mode }));
    await world.pass(1);
  }
  const holding: number[][] = [];
  for (const request of requests) {
    holding.push(requests.flatMap(({ lock }, index) => (lock?.signal.aborted === false ? [index] : [])));
    request.release();
    await world.pass(1);
  }
  expect(holding).toEqual([[0], [1, 2], [2], [3], [4]]);
  const tokens = requests.map(({ lock }) => lock?.fencingToken as number);
  expect(tokens).toEqual([...new Set(tokens)].sort((x, y) => x - y));
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('a copy of a held lock has its signal', async () => {
  const world = await World.start();
  const { locks } = (await world.join()).coordinator;
  const copy = await world.settled(locks.request('x', (lock) => ({ ...lock })));
  expect(copy).toEqual({ name: 'x', mode: 'exclusive', fencingToken: expect.any(Number), signal: expect.any(AbortSignal) });
});

test('takes one round trip to acquire, and none to release', async () => {
  const world = await World.start();
  const { coordinator } = await world.join({ client: { connector: distant(world) } });
  const beganAtMs = world.clock.now();
  for (const name of ['new', 'new', 'other']) await world.settled(coordinator.locks.request(name, () => {}));
  expect(world.clock.now() - beganAtMs).toBe(30);
});

test('has sent the release when the caller goes on, because the caller may block', async () => {
  expectWarnings('fencing tokens begin anew');
  await using ensemble = await Ensemble.start({ servers: 1 });
  await using port = await listen(ensemble, { port: 0 });
  await using coordinator = await openCoordinator(`127.0.0.1:${port.port}`);
  using writes = vi.spyOn(Socket.prototype, 'write');
  await coordinator.locks.request('customer', () => void writes.mockClear());
  expect(writes.mock.calls.map(([bytes]) => Buffer.from(bytes).toString()).join()).toContain('/quorate/locks/customer/');
});

test('takes a free lock by one multi, and many locks by few', async () => {
  const world = await World.start();
  const member = await world.join();
  const calls = recordCalls(member);
  const held = Array.from({ length: 64 }, (_, index) => hold(member, `customer/${index}`));
  await world.pass(1);
  expect([held.every(({ lock }) => lock), calls]).toEqual([true, ['multi', 'multi']]);
  for (const each of held) each.release();
  await world.pass(1);
  expect(calls).toEqual(Array(6).fill('multi'));
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test.each(['one name', 'new names'])('a loop makes one write for each cycle with %s, and its tokens grow', async (names) => {
  const world = await World.start();
  const member = await world.join();
  const tokens: number[] = [];
  const loop = async (): Promise<void> => {
    for (let cycle = 0; cycle < 20; cycle++)
      await member.coordinator.locks.request(names === 'one name' ? 'x' : `x${cycle}`, (lock) => tokens.push(lock.fencingToken));
  };
  await world.settled(loop());
  await world.settled(loop());
  expect(tokens.slice(10, 20)).toEqual(tokens.slice(9, 19).map((token) => token + 1));
  expect(tokens).toEqual([...new Set(tokens)].sort((x, y) => x - y));
  await world.pass(1);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('loops of two instances take turns with two writes for each cycle, and leave nothing', async () => {
  const world = await World.start();
  const members = [
    await world.join({ client: { connector: distant(world) } }),
    await world.join({ client: { connector: distant(world) } }),
  ];
  const grants: { readonly member: Member; readonly token: number }[] = [];
  const loop = async (member: Member): Promise<void> => {
    for (let cycle = 0; cycle < 30; cycle++)
      await member.coordinator.locks.request('x', ({ fencingToken: token }) => grants.push({ member, token }));
  };
  await world.settled(Promise.all(members.map(loop)));
  const [before, steady] = [grants.slice(30, 50), grants.slice(31, 51)];
  expect(steady.map(({ token }) => token)).toEqual(before.map(({ token }) => token + 2));
  expect(steady.every(({ member }, index) => member !== before[index]?.member)).toBe(true);
  await world.pass(100);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('a loop that has competed removes the directory if it is the last to leave', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const reader = hold(b, 'x', { mode: 'shared' });
  await world.pass(1);
  const loop = async (): Promise<void> => {
    for (let cycle = 0; cycle < 20; cycle++) await a.coordinator.locks.request('x', { mode: 'shared' }, () => {});
    await a.coordinator.locks.request('x', { mode: 'shared' }, () => {
      reader.release();
      return world.sleep(5);
    });
  };
  await world.settled(loop());
  await world.pass(1);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('a release needs no second attempt if another instance has begun to wait', async () => {
  const world = await World.start();
  const [a, b] = [await world.join({ client: { connector: distant(world) } }), await world.join()];
  const holder = hold(a, 'x');
  await world.pass(15);
  const waiter = hold(b, 'x');
  await world.pass(1);
  holder.release();
  await world.pass(15);
  expect(waiter.lock?.name).toBe('x');
  waiter.release();
});

test('a lock that is taken fails no other lock of its multi, and the next request expects it', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join({ client: { connector: distant(world) } })];
  const reader = hold(a, 'taken', { mode: 'shared' });
  await world.pass(1);
  const timeOf = async (...names: string[]): Promise<number> => {
    const beganAtMs = world.clock.now();
    await world.settled(Promise.all(names.map((name) => b.coordinator.locks.request(name, { mode: 'shared' }, () => {}))));
    return world.clock.now() - beganAtMs;
  };
  expect([await timeOf('before', 'taken', 'after'), await timeOf('before', 'taken', 'after')]).toEqual([20, 10]);
  reader.release();
  await world.pass(100);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test.each([
  ['shows', (results: OperationResult[]) => results],
  ['does not show', (results: OperationResult[]) => [...results]],
])('the token of a free lock is the czxid of its only entry, if the answer to the claim %s it', async (_, answerOf) => {
  const world = await World.start();
  const member = await world.join();
  const multi = member.client().multi.bind(member.client());
  vi.spyOn(member.client(), 'multi').mockImplementation(async (operations) => answerOf(await multi(operations)));
  const holder = hold(member, 'x');
  await world.pass(10);
  const entries = await world.children('/quorate/locks/x');
  const stats = await world.settled(Promise.all(entries.map((entry) => world.operator.exists(`/quorate/locks/x/${entry}`))));
  expect(stats).toMatchObject([{ czxid: holder.lock?.fencingToken }]);
  holder.release();
});

test('takes a lock, and leaves nothing, if the answer to its first multi is lost', async () => {
  const world = await World.start();
  const member = await world.join();
  const multi = member.client().multi.bind(member.client());
  vi.spyOn(member.client(), 'multi').mockImplementationOnce(async (operations) => {
    await multi(operations);
    throw new ZooKeeperError('CONNECTION_LOSS', 'the answer was lost');
  });
  const holder = hold(member, 'x');
  await world.pass(100);
  expect([holder.lock?.name, (await world.children('/quorate/locks/x')).length]).toEqual(['x', 1]);
  holder.release();
  await world.pass(1);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('does not wait for its own entry while the release is repeated', async () => {
  const world = await World.start();
  const member = await world.join();
  const holder = hold(member, 'x');
  await world.pass(100);
  vi.spyOn(member.client(), 'delete').mockRejectedValueOnce(new ZooKeeperError('THROTTLED_OP', 'the server is busy'));
  holder.release();
  const again = holder.done.then(() => member.coordinator.locks.request('x', { ifAvailable: true }, (lock) => lock?.name));
  expect(await world.settled(again)).toBe('x');
});

test('passes a lock between the callers of one instance without a round trip', async () => {
  const world = await World.start();
  const { locks } = (await world.join({ client: { connector: distant(world) } })).coordinator;
  const beganAtMs = world.clock.now();
  const tokens = await world.settled(Promise.all(Array.from({ length: 10 }, () => locks.request('x', (lock) => lock.fencingToken))));
  expect(world.clock.now() - beganAtMs).toBe(10);
  expect(tokens).toEqual([...new Set(tokens)].sort((x, y) => x - y));
});

test('does not pass a lock on by an old listing, because the entry may be gone', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const [first, second] = [hold(a, 'x'), hold(a, 'x')];
  await world.pass(100);
  const entry = (await world.children('/quorate/locks/x')).find((name) => name.endsWith('2'));
  await world.settled(world.operator.delete(`/quorate/locks/x/${entry}`));
  const other = hold(b, 'x');
  await world.pass(1);
  first.release();
  await world.pass(1);
  expect([second.lock?.name, other.lock?.name]).toEqual([undefined, 'x']);
  other.release();
  second.release();
});

test('a close right after the last release leaves no directory', async () => {
  const world = await World.start();
  const member = await world.join();
  await world.settled(member.coordinator.locks.request('x', () => void member.coordinator.close()));
  await world.pass(1);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('returns the result or the error of the callback, and releases', async () => {
  const world = await World.start();
  const { locks } = (await world.join()).coordinator;
  const error = new Error('mine');
  expect(await world.failure(locks.request('x', () => Promise.reject(error)))).toBe(error);
  expect(await world.settled(locks.request('x', ({ name, mode }) => [name, mode]))).toEqual(['x', 'exclusive']);
});

test('gives null to ifAvailable if another instance or this one is in the way', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const reader = hold(a, 'x', { mode: 'shared' });
  await world.pass(1);
  const modeOf = ({ coordinator }: Member, mode: 'shared' | 'exclusive') =>
    world.settled(coordinator.locks.request('x', { mode, ifAvailable: true }, (lock) => lock?.mode));
  for (const member of [a, b]) expect([await modeOf(member, 'exclusive'), await modeOf(member, 'shared')]).toEqual([undefined, 'shared']);
  reader.release();
  await world.pass(1);
  expect(await modeOf(b, 'exclusive')).toBe('exclusive');
  await world.pass(1);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('any string is a name of its own, which query returns', async () => {
  const world = await World.start();
  const member = await world.join();
  const odd = [
    '',
    '.',
    '..',
    '/',
    'a',
    'a/',
    'a/b',
    'a%2Fb',
    '\0',
    '\ud800',
    '\ud801',
    '\ufffd',
    '😀',
    '-x',
    '#',
    'zookeeper',
    'é'.repeat(5_000),
  ];
  const names = [
    ...new Set([
      ...odd,
      ...(await fc.sample(fc.string({ unit: fc.nat(0xffff).map((code) => String.fromCharCode(code)), size: 'medium' }), { numRuns: 100 })),
    ]),
  ];
  const held = names.map((name) => hold(member, name));
  await world.pass(1);
  expect(held.every(({ lock }) => lock)).toBe(true);
  expect((await world.settled(member.coordinator.locks.query())).held.map(({ name }) => name).sort()).toEqual(names.sort());
  for (const each of held) each.release();
  expect(await world.settled(member.coordinator.locks.request('x'.repeat(5_000_000), () => 'held'))).toBe('held');
  await world.pass(1);
  expect(await world.children('/quorate/locks')).toEqual([]);
});

test('tells who holds and who waits, and since when', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const fromMs = world.nowMs;
  const first = hold(a, 'x');
  await world.pass(1_000);
  const second = hold(b, 'x', { mode: 'shared' });
  await world.pass(1_000);
  const me = { name: 'x', host: hostname(), pid: process.pid, clientId: expect.stringMatching(/^0x/) };
  expect(await world.settled(b.coordinator.locks.query())).toEqual({
    held: [{ ...me, mode: 'exclusive', since: new Date(fromMs) }],
    pending: [{ ...me, mode: 'shared', since: new Date(fromMs + 1_000) }],
  });
  first.release();
  await world.pass(1_000);
  expect(await world.settled(a.coordinator.locks.query({ name: 'x' }))).toMatchObject({
    held: [{ since: new Date(fromMs + 2_050) }],
    pending: [],
  });
  second.release();
});

test.each([undefined, 'x'])('a query of %s shows the requests that were just made, each once and in its place', async (name) => {
  const world = await World.start();
  const [a, b] = [await world.join({ client: { connector: distant(world) } }), await world.join()];
  const modes = fc.array(fc.constantFrom('exclusive' as const, 'shared' as const), { maxLength: 4 });
  const property = fc.property(modes, modes, fc.nat(40), async (theirs, ours, delayMs) => {
    const requests = theirs.map((mode) => hold(b, 'x', { mode }));
    await world.pass(100);
    requests.push(...ours.map((mode) => hold(a, 'x', { mode })));
    if (delayMs > 0) await world.pass(delayMs);
    const { held, pending } = await world.settled(a.coordinator.locks.query({ name }));
    await world.pass(100);
    const holders = requests.filter(({ lock }) => lock).length;
    for (const request of requests) request.release();
    await world.settled(Promise.all(requests.map(({ done }) => done)));
    await world.pass(100);
    expect([held.length, [...held, ...pending].map(({ mode }) => mode)]).toEqual([holders, [...theirs, ...ours]]);
  });
  await fc.assert(property, { numRuns: 50 });
});

test('a query waits for a request whose entry takes longer than the reads', async () => {
  const world = await World.start();
  const member = await world.join();
  const client = member.client();
  const multi = client.multi.bind(client);
  vi.spyOn(client, 'multi').mockImplementationOnce((operations) => world.sleep(10).then(() => multi(operations)));
  const request = hold(member, 'x');
  expect(await world.settled(member.coordinator.locks.query())).toMatchObject({ held: [{ name: 'x' }], pending: [] });
  request.release();
});

test('a query shows the requests that get their entries while it reads', async () => {
  const world = await World.start();
  const member = await world.join();
  const first = hold(member, 'x');
  const others = Array.from({ length: 150 }, () => hold(member, 'x', { mode: 'shared' }));
  const client = member.client();
  const exists = client.exists.bind(client);
  const spy = vi.spyOn(client, 'exists').mockImplementation(async (path) => {
    const stat = await exists(path);
    first.release();
    await world.sleep(10);
    return stat;
  });
  const { held, pending } = await world.settled(member.coordinator.locks.query());
  spy.mockRestore();
  expect(others.every(({ lock }) => lock)).toBe(true);
  expect([...held, ...pending].filter(({ mode }) => mode === 'shared')).toHaveLength(150);
  for (const other of others) other.release();
});

test('a query does not wait for a request that is withdrawn', async () => {
  const world = await World.start();
  const member = await world.join();
  const controller = new AbortController();
  hold(member, 'x', { signal: controller.signal });
  const answer = member.coordinator.locks.query();
  await new Promise(setImmediate);
  controller.abort();
  expect(await world.settled(answer)).toEqual({ held: [], pending: [] });
});

test('the repeated release of a lock spares the next claim of it', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const first = hold(a, 'x');
  await world.pass(1);
  const client = a.client();
  const multi = client.multi.bind(client);
  // The release is performed, but its answer is lost, and the client learns that late.
  vi.spyOn(client, 'multi').mockImplementationOnce(async (operations) => {
    await multi(operations);
    await world.sleep(10);
    throw new ZooKeeperError('CONNECTION_LOSS', 'the answer is lost');
  });
  first.release();
  await world.pass(1);
  const second = hold(a, 'x');
  await world.pass(20);
  const rival = hold(b, 'x', { ifAvailable: true });
  await world.pass(1);
  expect([second.lock?.signal.aborted, rival.lock]).toEqual([false, null]);
  second.release();
  rival.release();
});

test('a signal that aborts by being read leaves no request behind', async () => {
  const world = await World.start();
  const member = await world.join();
  for (const readsBefore of [0, 1, 2]) {
    let reads = 0;
    const controller = checkedController(() => reads++ === readsBefore && controller.abort());
    hold(member, 'x', { signal: controller.signal }).release();
    await world.pass(100);
    expect(await world.children('/quorate/locks')).toEqual([]);
  }
});

test('serves many more waiters than have znodes, in order', async () => {
  const world = await World.start();
  const member = await world.join();
  const first = hold(member, 'x');
  const order: number[] = [];
  const all = Array.from({ length: 350 }, (_, index) => member.coordinator.locks.request('x', () => order.push(index)));
  await world.pass(1);
  expect(await world.children('/quorate/locks/x')).toHaveLength(101);
  expect((await world.settled(member.coordinator.locks.query())).pending).toHaveLength(350);
  first.release();
  await world.settled(Promise.all(all));
  expect(order).toEqual(all.map((_, index) => index));
});

test('keeps the order of the requests if one of them has to enter again', async () => {
  const world = await World.start();
  const member = await world.join();
  const order: string[] = [];
  const all = ['a', 'b', 'c'].map((name) => member.coordinator.locks.request('x', () => order.push(name)));
  vi.spyOn(member.client(), 'create').mockRejectedValueOnce(new ZooKeeperError('NO_NODE', 'the directory was missing'));
  await world.settled(Promise.all(all));
  expect(order).toEqual(['a', 'b', 'c']);
});

test('a holder that has stalled finds its signal aborted, before any timer has run', async () => {
  const world = await World.start();
  const member = await world.join();
  const stall = (lock: HeldLock): boolean[] => {
    const before = lock.signal.aborted;
    using _ = vi.spyOn(member.client().clock, 'now').mockReturnValue(world.clock.now() + 3_000);
    return [before, lock.signal.aborted];
  };
  expect(await world.settled(member.coordinator.locks.request('x', stall))).toEqual([false, true]);
});

test('an abandoned wait leaves no znode and no watch, at whatever moment it ends', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join({ client: { connector: distant(world) } })];
  const holder = hold(a, 'taken');
  for (const name of ['taken', 'free']) {
    for (const ms of [0, 5, 15, 25, 100]) {
      const controller = new AbortController();
      const waiter = hold(b, name, { signal: controller.signal });
      await world.pass(ms);
      controller.abort('enough');
      waiter.release();
      expect(await world.failure(waiter.done)).toBe(waiter.lock ? 'no failure' : 'enough');
      await world.pass(100);
      const entries = await world.children('/quorate/locks/taken');
      expect([await world.children('/quorate/locks'), entries.length]).toEqual([['taken'], 1]);
      expect(await world.settled(b.client().checkWatches(`/quorate/locks/taken/${entries[0]}`))).toBe(false);
    }
  }
  holder.release();
});

test('a timeout says who holds the lock, or that no server can be reached', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const holder = hold(a, 'x');
  await world.pass(1);
  expect(await world.failure(hold(b, 'x', { timeoutMs: 100 }).done)).toMatchObject({
    code: 'TIMEOUT',
    reason: 'HELD',
    message: expect.stringContaining(`pid ${process.pid} on ${hostname()}`),
  });
  world.ensemble.crash(1);
  expect(await world.failure(hold(b, 'x', { timeoutMs: 100 }).done)).toMatchObject({ code: 'TIMEOUT', reason: 'NO_CONNECTION' });
  holder.release();
  const atMs = world.clock.now();
  await world.settled(holder.done);
  expect(world.clock.now()).toBe(atMs);
});

test('an expiry aborts the holder, and waiters go on in the next session', async () => {
  const world = await World.start();
  const a = await world.join();
  const [holder, waiter] = [hold(a, 'x'), hold(a, 'x')];
  await world.pass(1);
  const signal = holder.lock?.signal;
  a.expire();
  await world.pass(2_000);
  expect(signal?.reason).toMatchObject({ code: 'SESSION_EXPIRED' });
  expect(waiter.lock?.signal.aborted).toBe(false);
  holder.release();
  await world.pass(1);
  expect(await world.children('/quorate/locks/x')).toHaveLength(1);
  waiter.release();
});

test('an operator who deletes the znodes aborts the holder, and the waiter enters again', async () => {
  const world = await World.start();
  const [a, b] = [await world.join(), await world.join()];
  const [holder, waiter] = [hold(a, 'x'), hold(b, 'x')];
  await world.pass(100);
  const entries = (await world.children('/quorate/locks/x')).map((name) => ({ op: 'delete' as const, path: `/quorate/locks/x/${name}` }));
  await world.settled(
    world.operator.multi([...entries, { op: 'delete', path: '/quorate/locks/x' }, { op: 'delete', path: '/quorate/locks' }]),
  );
  await world.pass(500);
  expect(holder.lock?.signal.reason).toMatchObject({ code: 'LOST' });
  expect(waiter.lock?.signal.aborted).toBe(false);
  holder.release();
  waiter.release();
});

test('waits for an entry of another process, and not for other znodes', async () => {
  const world = await World.start();
  const member = await world.join();
  await world.settled(world.operator.create('/quorate/locks/x/block-0000000000', '', { parents: true }));
  const { path } = await world.settled(
    world.operator.create('/quorate/locks/x/exclusive@far@7@', '', { mode: CreateMode.EPHEMERAL_SEQUENTIAL }),
  );
  const waiter = hold(member, 'x');
  await world.pass(100);
  expect(waiter.lock).toBeUndefined();
  await world.settled(world.operator.delete(path));
  waiter.release();
  await world.settled(waiter.done);
  expect(waiter.lock?.name).toBe('x');
});

test('a refusal of the servers rejects the request', async () => {
  const world = await World.start();
  const member = await world.join();
  await world.settled(world.operator.setACL('/quorate/locks', READ_ACL_UNSAFE));
  expect(await world.failure(hold(member, 'x').done)).toMatchObject({ code: 'NO_AUTH' });
});

test('a callback and the listeners of its signal run in the context of the request', async () => {
  const world = await World.start();
  const member = await world.join();
  const tenants = new AsyncLocalStorage<string>();
  onTestFinished(() => tenants.disable());
  const seen: unknown[] = [];
  const work = async ({ signal }: HeldLock): Promise<void> => {
    seen.push(tenants.getStore());
    signal.addEventListener('abort', () => seen.push(tenants.getStore()));
    await world.sleep(100, signal);
  };
  const all = ['a', 'b'].map((tenant) => tenants.run(tenant, () => member.coordinator.locks.request('x', work)));
  await world.pass(1);
  tenants.run('operator', member.expire);
  await world.settled(Promise.all(all));
  expect(seen).toEqual(['a', 'a', 'b', 'b']);
});

test.each<[unknown[], RegExp]>([
  [[7, () => {}], /name of a lock must be a string/],
  [['x'], /must be a function/],
  [['x', () => {}, {}], /last argument/],
  [['x', null, () => {}], /must be an object/],
  [['x', { steal: true }, () => {}], /steal cannot be safe/],
  [['x', { mode: 'read' }, () => {}], /'exclusive' or 'shared'/],
  [['x', { timeout: 5 }, () => {}], /timeout is not an option.*timeoutMs/],
  [['x', { timeoutMs: Number.NaN }, () => {}], /timeoutMs must be/],
  [['x', { signal: new AbortController() }, () => {}], /must be an AbortSignal/],
])('refuses the arguments %o', async (args, message) => {
  const world = await World.start();
  const request = (await world.join()).coordinator.locks.request as (...args: unknown[]) => Promise<unknown>;
  expect(await world.failure(request(...args))).toMatchObject({ name: 'TypeError', message: expect.stringMatching(message) });
});

test('begins a new line before the numbers of the old one overflow', async () => {
  const world = await World.start();
  const member = await world.join();
  const client = member.client();
  const create = client.create.bind(client);
  await world.settled(world.operator.create('/quorate/locks/x'));
  // While the first directory exists, its counter is at the end.
  const atEnd = vi.spyOn(client, 'create').mockImplementation((path) => create(`${path}2147483647`, '', { mode: CreateMode.EPHEMERAL }));
  await world.settled(world.operator.exists('/quorate/locks/x', { watch: () => atEnd.mockRestore() }));
  const entries = await world.settled(member.coordinator.locks.request('x', () => client.getChildren('/quorate/locks/x')));
  expect(entries.children).toEqual([expect.stringMatching(/@000000000\d$/)]);
});

test('a request or a query does not look at the holders that cannot concern it', async () => {
  const world = await World.start();
  const member = await world.join();
  const { locks } = member.coordinator;
  const holds = Array.from({ length: 20 }, (_, at) => [hold(member, `n${at}`), hold(member, 'shared', { mode: 'shared' })]).flat();
  await world.pass(100);
  const [checks, walks] = [vi.spyOn(Task.prototype, 'check'), vi.spyOn(TextMap.prototype, Symbol.iterator as unknown as 'keys')];
  const listings = vi.spyOn(TextMap.prototype, 'keys');
  onTestFinished(() => void vi.restoreAllMocks());
  const isGranted = (mode: 'shared' | 'exclusive') => world.settled(locks.request('shared', { mode, ifAvailable: true }, Boolean));
  expect([await isGranted('shared'), await isGranted('exclusive')]).toEqual([true, false]);
  expect(checks.mock.calls.length).toBeLessThan(5);
  expect((await world.settled(locks.query({ name: 'n7' }))).held).toHaveLength(1);
  expect(walks.mock.calls.length + listings.mock.calls.length).toBe(0);
  for (const { release } of holds) release();
});
