/** The line of a lock, if it changes between two requests of an instance. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { Tasks } from '../../src/coordinator/tasks.js';
import type { HeldLock, LockRequestOptions } from '../../src/index.js';
import { joinByWire } from '../support/wire.js';
import { type Member, World } from '../support/world.js';

const LINE = '/quorate/locks/l';

async function start() {
  const world = await World.start();
  const [member, other] = [await joinByWire(world), await world.join()];

  /** Requests the lock. `end` withdraws the request, or releases the lock. */
  function ask({ coordinator }: Member, options: LockRequestOptions = {}) {
    const ending = new AbortController();
    const request: { lock?: HeldLock | null; error?: unknown; end(): void } = { end: () => ending.abort() };
    const keep = (lock: HeldLock | null): Promise<void> => {
      request.lock = lock;
      return world.sleep(Infinity, ending.signal);
    };
    coordinator.locks.request('l', { ...options, signal: ending.signal }, keep).catch((error) => (request.error = error));
    return request;
  }

  async function enter(...args: Parameters<typeof ask>) {
    const request = ask(...args);
    await world.pass(1);
    return request;
  }
  return { world, member, other, wire: member.wire, ask, enter };
}

test('a lock does not pass over another instance to the next caller of its own', async () => {
  const { world, member, other, enter } = await start();
  const [first, between, last] = [await enter(member), await enter(other), await enter(member)];
  first.end();
  await world.pass(1);
  expect([between.lock?.name, last.lock]).toEqual(['l', undefined]);
});

test.each([
  ['shared', 'exclusive'],
  ['exclusive', 'shared'],
] as const)('a %s holder keeps out a caller that is %s, when a third one gives up', async (held, wanted) => {
  const { world, member, enter } = await start();
  const [, waiter, third] = [await enter(member, { mode: held }), await enter(member, { mode: wanted }), await enter(member)];
  third.end();
  await world.pass(1);
  expect([waiter.lock, waiter.error]).toEqual([undefined, undefined]);
});

test('a waiter gets a lock that is released before its watch is set', async () => {
  const { world, member, other, wire, ask, enter } = await start();
  const holder = await enter(other);
  const waiter = ask(member);
  await wire.requests.holdFrom(/^getData/);
  holder.end();
  await world.pass(1);
  wire.requests.release();
  await world.pass(1);
  expect(waiter.lock?.name).toBe('l');
});

test.each([/^create/, /^getChildren/])('a waiter enters again if the line is deleted before %s', async (request) => {
  const { world, member, other, wire, ask, enter } = await start();
  await enter(other);
  const waiter = ask(member);
  await wire.requests.holdFrom(request);
  await world.pass(1);
  for (const child of await world.children(LINE)) await world.settled(world.operator.delete(`${LINE}/${child}`));
  await world.settled(world.operator.delete(LINE));
  wire.requests.release();
  await world.pass(1);
  expect([waiter.lock?.name, (await world.children(LINE)).length]).toEqual(['l', 1]);
});

test.each([/^create/, /^getChildren/, /^getData/])('a waiter has one entry, although the answer to %s is lost', async (request) => {
  const { world, member, other, wire, ask, enter } = await start();
  const holder = await enter(other);
  const waiter = ask(member);
  await wire.answers.holdFrom(request);
  wire.cut();
  await world.pass(2_000);
  expect([waiter.lock, (await world.children(LINE)).length]).toEqual([undefined, 2]);
  holder.end();
  await world.pass(1);
  expect(waiter.lock?.name).toBe('l');
});

test('a claim that is withdrawn on its way gives nothing to the next caller, and leaves no entry', async () => {
  const { world, member, other, wire, ask, enter } = await start();
  const withdrawn = ask(member);
  await wire.answers.holdFrom(/^multi/);
  withdrawn.end();
  const [first, second] = [await enter(other), await enter(member)];
  wire.answers.release();
  await world.pass(1);
  expect([withdrawn.lock, first.lock?.name, second.lock]).toEqual([undefined, 'l', undefined]);
});

test('a holder whose session has expired keeps no caller of the next session out', async () => {
  const { world, member, enter } = await start();
  const old = await enter(member);
  member.expire();
  await world.settled(world.sleep(Infinity, old.lock?.signal));
  const next = await enter(member, { ifAvailable: true });
  await world.pass(2_000);
  expect([old.lock?.signal.aborted, next.lock?.signal.aborted]).toEqual([true, false]);
  old.end();
  await world.pass(100);
  expect(await world.children(LINE)).toHaveLength(1);
});

test('a holder still watches its entry after another round', async () => {
  const { world, member, enter } = await start();
  const holder = await enter(member);
  await world.pass(100);
  const [entry] = await world.children(LINE);
  await enter(member);
  await world.settled(world.operator.delete(`${LINE}/${entry}`));
  await world.pass(1);
  expect(holder.lock?.signal.reason).toMatchObject({ code: 'LOST' });
});

test('a waiter watches the same holder again in its next session', async () => {
  const { world, member, other, enter } = await start();
  const [holder, waiter] = [await enter(other), await enter(member)];
  member.expire();
  await world.pass(2_000);
  holder.end();
  await world.pass(1);
  expect(waiter.lock?.name).toBe('l');
});

test('a round that is throttled is repeated, and a watch that is refused fails the waiter', async () => {
  const { world, member, other, enter } = await start();
  await enter(other);
  vi.spyOn(member.client(), 'getChildren').mockRejectedValueOnce(new ZooKeeperError('THROTTLED_OP', 'not now'));
  vi.spyOn(member.client(), 'getData').mockRejectedValueOnce(new ZooKeeperError('NO_AUTH', 'not you'));
  const waiter = await enter(member);
  await world.pass(1_000);
  expect(waiter.error).toMatchObject({ code: 'NO_AUTH' });
  expect(await world.children(LINE)).toHaveLength(1);
});

test.each([/^getChildren .*\/l$/, /^exists/])('a query leaves out a lock that is released before %s', async (request) => {
  const { world, member, other, wire, enter } = await start();
  const holder = await enter(other);
  const query = member.coordinator.locks.query();
  await wire.requests.holdFrom(request);
  holder.end();
  await world.pass(1);
  wire.requests.release();
  expect(await world.settled(query)).toEqual({ held: [], pending: [] });
});

/** Calls `act` after the next grant, before the caller hears of that. */
function rightAfterGrant(act: () => void): Disposable {
  const { begin } = Tasks.prototype;
  return vi.spyOn(Tasks.prototype, 'begin').mockImplementationOnce(function (this: Tasks, client) {
    queueMicrotask(act);
    return begin.call(this, client);
  });
}

test('a signal that aborts between a grant and its callback does not give the lock away', async () => {
  const { world, member } = await start();
  const waiting = new AbortController();
  using _ = rightAfterGrant(() => waiting.abort());
  void member.coordinator.locks.request('l', { signal: waiting.signal }, () => world.sleep(100));
  await world.pass(10);
  expect(await world.children(LINE)).toHaveLength(1);
});

test('a candidate that is stopped between its grant and its term does not lead', async () => {
  const { world, member } = await start();
  const task = vi.fn();
  using _ = rightAfterGrant(() => void leadership.stop());
  const leadership = member.coordinator.lead('l', task);
  await world.pass(10);
  expect([task.mock.calls, await world.children('/quorate/leaders')]).toEqual([[], []]);
});

test('stop() of a leader resolves when its task has ended', async () => {
  const { world, member } = await start();
  const task = vi.fn(() => world.sleep(100));
  const leadership = member.coordinator.lead('l', task);
  await world.pass(10);
  await world.settled(leadership.stop());
  expect(task).toHaveResolved();
});

test('a waiter behind a shared holder of its own watches that of another instance', async () => {
  const { world, member, other, enter } = await start();
  const [own, foreign, waiter] = [await enter(member, { mode: 'shared' }), await enter(other, { mode: 'shared' }), await enter(member)];
  own.end();
  await world.pass(1);
  expect(waiter.lock).toBeUndefined();
  foreign.end();
  await world.pass(1);
  expect(waiter.lock?.name).toBe('l');
});

test('a claim without an answer spares that of another instance with the same host and pid', async () => {
  const { world, member, other, wire, ask, enter } = await start();
  const holder = await enter(other);
  const waiter = ask(member);
  await wire.answers.holdFrom(/^multi/);
  wire.cut();
  await world.pass(2_000);
  expect([holder.lock?.signal.aborted, waiter.lock]).toEqual([false, undefined]);
});

test('a waiter watches again when the entry before it is touched, and the release aborts that signal', async () => {
  const { world, member, other, enter } = await start();
  const [first, second, waiter] = [await enter(other), await enter(other), await enter(member)];
  first.end();
  await world.pass(100);
  second.end();
  await world.pass(1);
  expect([second.lock?.signal.aborted, waiter.lock?.name]).toEqual([true, 'l']);
});

test.each(['coordinator', 'client'])('a waiter and a later request are refused if their %s closes', async (closer) => {
  const { world, member, other, enter } = await start();
  const [, waiter] = [await enter(other), await enter(member)];
  await world.settled((closer === 'client' ? member.client() : member.coordinator).close());
  const later = await enter(member);
  expect([waiter.error, later.error]).toMatchObject([{ code: 'DISPOSED' }, { code: 'DISPOSED' }]);
});
