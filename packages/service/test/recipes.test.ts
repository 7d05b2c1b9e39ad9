/** Recipes on the sessions that a coordinator gives. */
import { Client, CREATOR_ALL_ACL, DoubleBarrier, Membership, Partitioner, Semaphore } from 'quorate';
import { expect, test } from 'vitest';
import { LOOPS_MAX } from '../src/coordinator/session-loop.js';
import { openCoordinator, type Session, sharedCoordinator } from '../src/index.js';
import { World } from './support/world.js';

/** Returns the ids of the members of the group `web`. */
async function idsIn(world: World, root = '/quorate', client = world.operator): Promise<string[]> {
  const { children } = await world.settled(client.getChildren(`${root}/recipes/web`));
  return children.map((child) => child.replace(/^_c_\w+-/, ''));
}

function joinAs(id: string) {
  return async ({ client, pathOf, acl }: Session): Promise<Client> => {
    await new Membership(client, pathOf('web'), { acl }).join(id);
    return client;
  };
}

test('a member stays when its task has returned, is back after an expiry, and leaves at stop()', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const signals: AbortSignal[] = [];
  const loop = coordinator.forEachSession((session) => {
    signals.push(session.signal);
    return joinAs('ann')(session);
  });
  const first = await world.settled(loop.current());
  await world.pass(60_000);
  expect(await idsIn(world)).toEqual(['ann']);
  expect(await loop.current()).toEqual(first);
  world.ensemble.expireSession(first);
  await world.pass(1_000);
  expect(await idsIn(world)).toEqual(['ann']);
  expect((await loop.current()).state).toBe('CONNECTED');
  expect(signals.map(({ reason }) => reason?.code)).toEqual(['SESSION_EXPIRED', undefined]);
  await world.settled(loop.stop());
  expect(await idsIn(world)).toEqual([]);
  expect(signals[1]?.reason.code).toBe('DISPOSED');
  expect(log).toEqual([]);
  await expect(loop.current()).rejects.toMatchObject({ code: 'DISPOSED' });
});

test('each partition has one owner through expiries, and passes on at close()', async () => {
  const world = await World.start();
  const owners = new Map<string, string>();
  const members = [await world.join(), await world.join()];
  const partitions = ['p0', 'p1', 'p2', 'p3'];
  for (const [index, { coordinator }] of members.entries()) {
    const id = `m${index}`;
    const work = async ({ partition, signal }: { partition: string; signal: AbortSignal }): Promise<void> => {
      owners.set(partition, id);
      await world.sleep(Infinity, signal);
      if (owners.get(partition) === id) owners.delete(partition);
    };
    coordinator.forEachSession(({ client, signal, pathOf }) =>
      new Partitioner(client, pathOf('orders'), { id, partitions, work }).run({ signal }),
    );
  }
  for (const member of [...members, ...members]) {
    await world.pass(5_000);
    expect([...owners.values()].sort()).toEqual(['m0', 'm0', 'm1', 'm1']);
    member.expire();
  }
  await world.pass(5_000);
  await world.settled(Promise.resolve(members[0]?.coordinator.close()));
  await world.pass(500);
  expect([[...owners.values()], members.flatMap(({ log }) => log)]).toEqual([['m1', 'm1', 'm1', 'm1'], []]);
});

test('instances meet at a barrier, although one loses its session while it waits', async () => {
  const world = await World.start();
  const meet = ({ client, signal, pathOf }: Session) => new DoubleBarrier(client, pathOf('start'), { members: 2 }).enter({ signal });
  const [early, late] = [await world.join(), await world.join()];
  const entered = early.coordinator.forEachSession(meet).current();
  await world.pass(1_000);
  early.expire();
  await world.pass(1_000);
  await world.settled(Promise.all([entered, late.coordinator.forEachSession(meet).current()]));
  expect(early.log).toEqual([]);
});

test('a job that finishes during close() can use a semaphore, whose permits then pass on', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const seats = coordinator.forEachSession(({ client, pathOf }) => new Semaphore(client, pathOf('seats'), { permits: 1 }));
  const other = new Semaphore(world.operator, '/quorate/recipes/seats', { permits: 1 });
  const seen: unknown[] = [];
  const job = coordinator.job('late', '@yearly', async ({ stopping }) => {
    await world.sleep(Infinity, stopping);
    await world.sleep(1_000);
    seen.push((await (await seats.current()).acquire()).signal.aborted, await other.tryAcquire());
  });
  await world.settled(job.runNow());
  await world.pass(100);
  await world.settled(coordinator.close());
  expect([seen, log, await world.settled(other.tryAcquire())]).toEqual([[false, undefined], [], expect.anything()]);
  expect(() => coordinator.forEachSession(() => {})).toThrow(expect.objectContaining({ code: 'DISPOSED' }));
});

test('a task that throws gives up what it holds, and begins again after growing pauses', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const starts: number[] = [];
  const loop = coordinator.forEachSession(
    async (session) => {
      await joinAs(`try-${starts.push(world.nowMs)}`)(session);
      if (starts.length < 4) throw new Error('no disk');
    },
    { name: 'web' },
  );
  expect(await world.failure(loop.current())).toEqual(new Error('no disk'));
  await world.pass(10_000);
  expect(starts.slice(1).map((ms, index) => ms - (starts[index] as number))).toEqual([500, 1_000, 2_000]);
  expect(await idsIn(world)).toEqual(['try-4']);
  expect(log).toEqual(Array(3).fill('the task "web" of forEachSession has failed, and begins again with a new session'));
});

test('a task that closes its client gets another, and harms no lock of the coordinator', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const loop = coordinator.forEachSession(joinAs('ann'));
  const held = coordinator.locks.request('a', async ({ signal }) => {
    await (await loop.current()).close();
    return [(await loop.current()).state, signal.aborted];
  });
  expect([await world.settled(held), log]).toEqual([['CONNECTED', false], [expect.stringMatching(/has closed its client.*stop\(\)/)]]);
});

test('a task can stop itself, and keeps what it holds until it has ended', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const loop = coordinator.forEachSession(async (session): Promise<void> => {
    await joinAs('ann')(session);
    await loop.stop();
    await world.sleep(2_000);
  });
  await world.pass(1_000);
  expect(await idsIn(world)).toEqual(['ann']);
  await world.pass(1_100);
  expect([await idsIn(world), log]).toEqual([[], []]);
});

test.each([
  ['stop', 5_000, /still runs 5000 ms after its signal has aborted/],
  ['close', 100, /tasks were still running 100 ms after close/],
  ['close', 20_000, /tasks were still running 20000 ms after close/],
])('%s() ends the session of a task that ignores its signal after %i ms', async (how, timeoutMs, line) => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const loop = coordinator.forEachSession((session) => joinAs('ann')(session).then(() => new Promise(() => {})));
  await world.pass(100);
  const ended = how === 'stop' ? loop.stop() : coordinator.close({ timeoutMs });
  await world.pass(timeoutMs - 1);
  expect(await idsIn(world)).toEqual(['ann']);
  await world.pass(100);
  expect([await idsIn(world), log]).toEqual([[], [expect.stringMatching(line)]]);
  await ended;
});

test('a session that cannot be opened is logged once, and tried again', async () => {
  const world = await World.start();
  const log: string[] = [];
  const note = (fields: { err?: Error }, message: string): void => void log.push(`${message}: ${fields.err?.message}`);
  const own = await world.settled(world.ensemble.connect());
  let calls = 0;
  const connect = async (): Promise<Client> => (calls++ < 4 ? own : world.ensemble.connect());
  const coordinator = await world.settled(openCoordinator({ connect }, { logger: { info() {}, warn: note, error: note } }));
  const loop = coordinator.forEachSession(({ client }) => client);
  await expect(loop.current({ signal: AbortSignal.abort('enough') })).rejects.toBe('enough');
  expect(await world.settled(loop.current())).not.toBe(own);
  expect(log).toEqual([expect.stringMatching(/has got no session, and keeps trying: .*a new Client at each call/)]);
  await world.settled(coordinator.close());
});

test('recipes get the chroot, the credentials, the root and the ACL of the coordinator', async () => {
  const world = await World.start();
  await world.settled(world.operator.create('/tenant'));
  const connect = async (): Promise<Client> => {
    const client = await Client.connect({ connector: world.ensemble.connector(), clock: world.clock, chroot: '/tenant' });
    return client.addAuth('digest', 'shop:secret').then(() => client);
  };
  const coordinator = await world.settled(openCoordinator({ connect }, { root: '/shop', acl: CREATOR_ALL_ACL }));
  const client = await world.settled(coordinator.forEachSession(joinAs('ann')).current());
  expect(await idsIn(world, '/shop', client)).toEqual(['ann']);
  expect(await world.failure(world.children('/tenant/shop/recipes/web'))).toMatchObject({ code: 'NO_AUTH' });
  await world.settled(coordinator.close());
});

test('a module that is loaded again replaces its task by name, and those without one reach a limit', async () => {
  const world = await World.start();
  const load = async (id: string) => (await sharedCoordinator(world.ensemble)).forEachSession(joinAs(id), { name: 'web' });
  await world.settled((await world.settled(load('first'))).current());
  await load('second');
  await world.settled((await load('third')).current());
  expect(await idsIn(world)).toEqual(['third']);
  const coordinator = await sharedCoordinator(world.ensemble);
  const [one] = Array.from({ length: LOOPS_MAX - 1 }, () => coordinator.forEachSession(() => {}));
  expect(() => coordinator.forEachSession(() => {})).toThrow(expect.objectContaining({ code: 'FULL' }));
  await load('fourth');
  await world.settled(Promise.resolve(one?.stop()));
  coordinator.forEachSession(() => {});
  await world.settled(coordinator.close());
});

test('the tasks end with their ensemble, and blame nobody', async () => {
  const world = await World.start();
  const log: string[] = [];
  const note = (_: object, message: string): void => void log.push(message);
  const coordinator = await world.settled(openCoordinator(world.ensemble, { logger: { info() {}, warn: note, error: note } }));
  const loop = coordinator.forEachSession(({ signal }) => signal);
  const signal = await world.settled(loop.current());
  await world.settled(world.ensemble.close());
  await world.pass(1_000);
  expect([signal.aborted, log.filter((line) => line.includes('forEachSession'))]).toEqual([true, []]);
  await expect(loop.current()).rejects.toMatchObject({ code: 'DISPOSED' });
});
