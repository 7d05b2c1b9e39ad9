/** The failures that a coordinator repeats with pauses, and those at which it stops. */
import { LoginError } from '@quorate/client/internal';
import { MachineError, MachineReplica, ZnodeCaller } from '@quorate/machine/internal';
import { ZooKeeperError } from 'quorate';
import { afterEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { FencingTokens } from '../../src/coordinator/fencing-tokens.js';
import { openCoordinator } from '../../src/index.js';
import { World } from '../support/world.js';

afterEach(() => void vi.restoreAllMocks());

const SILENT = { info() {}, warn() {}, error() {} };

test('a claim that gets no token does not stop the job', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  vi.spyOn(FencingTokens.prototype, 'of').mockImplementationOnce(() => {
    throw new ZooKeeperError('NO_AUTH', '/zookeeper/fencing');
  });
  const work = vi.fn();
  coordinator.job('j', '* * * * *', work);
  await world.pass(150_000);
  expect(log).not.toEqual([]);
  expect(work).toHaveBeenCalled();
});

test("a lock's round is repeated only after a pause, if it fails on a sound connection", async () => {
  const world = await World.start();
  const [holder, waiter] = [await world.join(), await world.join()];
  void holder.coordinator.locks.request('a', () => world.sleep(1_000));
  await world.pass(10);
  const times: number[] = [];
  const listing = vi.spyOn(waiter.client(), 'getChildren').mockImplementation(() => {
    if (times.push(world.clock.now()) === 4) listing.mockRestore();
    return Promise.reject(new ZooKeeperError('CONNECTION_LOSS', 'for the test'));
  });
  await world.settled(waiter.coordinator.locks.request('a', () => {}));
  expect(new Set(times).size).toBe(4);
});

test('a coordinator waits for a ticket with long pauses, and says why', async () => {
  const world = await World.start();
  const connect = vi.fn(() => world.ensemble.connect());
  const coordinator = await world.settled(openCoordinator({ connect }, { logger: SILENT }));
  const cause = new LoginError('run kinit', { isCurable: true });
  connect.mockClear().mockRejectedValue(new ZooKeeperError('AUTH_FAILED', cause.message, { cause }));
  world.ensemble.expireSession(coordinator);
  await world.pass(29_000);
  expect([connect.mock.calls.length, coordinator.health.reason]).toEqual([10, expect.stringContaining('run kinit')]);
  connect.mockReset();
  await world.pass(4_000);
  expect(coordinator.health).toEqual({ isReady: true });
  await world.settled(coordinator.close());
});

test.each([
  ['AUTH_FAILED', true],
  ['CLOSED', true],
  ['ECONNREFUSED', false],
])('if its next session is refused with %s, a coordinator stops: %s', async (code, stops) => {
  const world = await World.start();
  const connect = vi.fn(() => world.ensemble.connect());
  const coordinator = await world.settled(openCoordinator({ connect }, { logger: SILENT }));
  connect.mockRejectedValueOnce(Object.assign(new Error('refused'), { code }));
  world.ensemble.expireSession(coordinator);
  await world.pass(10_000);
  expect(coordinator.health).toEqual(stops ? { isReady: false, reason: expect.stringContaining('stopped for good') } : { isReady: true });
  if (stops) expect(() => coordinator.job('j', '* * * * *', () => {})).toThrow('stopped for good');
  await world.settled(coordinator.close());
});

test.each([
  ['FAILED', true, 'LOST'],
  ['FAILED', false, 'FAILED'],
  ['COMMAND_FAILED', true, 'COMMAND_FAILED'],
] as const)("a queue's command that ends with %s, and may have been applied (%s), rejects with %s", async (cause, isInDoubt, code) => {
  const world = await World.start();
  const queue = await world.settled((await world.join()).coordinator.queue('q'));
  const error = Object.defineProperty(new MachineError(cause, 'for the test'), 'mayHaveBeenApplied', { value: isInDoubt });
  vi.spyOn(ZnodeCaller.prototype, 'submit').mockRejectedValueOnce(error);
  expect(await world.failure(queue.add(1))).toMatchObject({ code });
});

test('a value that could not be opened is opened anew by the next call', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const schema = z.number();
  await world.settled(world.operator.create('/quorate/values/v', '"text"'));
  expect(await world.failure(coordinator.value('v', schema, { initial: 0 }))).toMatchObject({ code: 'INVALID_DATA' });
  await world.settled(world.operator.setData('/quorate/values/v', '7'));
  expect((await world.settled(coordinator.value('v', schema, { initial: 0 }))).current).toBe(7);
});

test('close ends the replicas, and then the session, before it resolves', async () => {
  const world = await World.start();
  const { coordinator, client } = await world.join();
  await world.settled(coordinator.queue('q'));
  const closeReplica = vi.spyOn(MachineReplica.prototype, 'close');
  const seen = coordinator.close().then(() => [closeReplica.mock.settledResults[0]?.type, client().state]);
  expect(await world.settled(seen)).toEqual(['fulfilled', 'CLOSED']);
});
