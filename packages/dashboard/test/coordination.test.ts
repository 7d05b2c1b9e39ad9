import { defineMachine, openMachine } from '@quorate/machine';
import {
  AckQueue,
  type Client,
  CREATOR_ALL_ACL,
  CreateMode,
  formatSessionId,
  LeaderLatch,
  Lock,
  Partitioner,
  Queue,
  ReadWriteLock,
} from 'quorate';
import { expect, test } from 'vitest';
import { Inspector } from '../src/inspector.js';
import { inVirtualTime } from './support/virtual.ts';

const instancesOf = (contenders: readonly { instance: string }[] = []): string[] => contenders.map(({ instance }) => instance);

async function createMany(client: Client, parent: string, count: number): Promise<void> {
  await client.ensurePath(parent);
  for (let from = 0; from < count; from += 500)
    await client.multi(Array.from({ length: Math.min(500, count - from) }, (_, at) => ({ op: 'create', path: `${parent}/n${from + at}` })));
}

test('the recipes are found and shown in their own words', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass }) => {
    const other = await ensemble.connect();
    const shared = (data: string) => new ReadWriteLock(client, '/a/b/doc', { data });
    await Promise.all([shared('reader 1').read.acquire(), shared('reader 2').read.acquire()]);
    for (const data of ['writer', ...'1234567']) new ReadWriteLock(other, '/a/b/doc', { data }).write.acquire().catch(() => {});
    await new LeaderLatch(other, '/election', { id: 'node-1' }).start().leadership();
    const [mail, drained] = [new AckQueue(client, '/mail'), new Queue(client, '/drained')];
    await Promise.all([mail.put('a'), mail.put('b'), drained.put('c')]);
    await Promise.all([mail.take(), drained.take()]);
    await client.create('/shop/items/shoe', '', { parents: true });
    await client.create('/old/lock-0000000001', 'no ephemeral', { parents: true });
    await pass(100);
    const { locks, elections, queues, sessions, gaps } = await inspector.lists.coordination();
    expect(locks).toMatchObject([{ name: '/a/b/doc', holderCount: 2, waiterCount: 8 }]);
    expect(instancesOf(locks[0]?.holders)).toEqual(['reader 1', 'reader 2']);
    expect(instancesOf(locks[0]?.waiters)).toEqual(['writer', '1', '2', '3', '4']);
    expect(elections).toMatchObject([{ name: '/election', holders: [{ instance: 'node-1' }], waiters: [] }]);
    expect(queues).toEqual([
      { path: '/drained', length: 0 },
      { path: '/mail', length: 2, claimed: 1 },
    ]);
    const session = sessions.find(({ id }) => id === formatSessionId(other.sessionId));
    expect(session).toMatchObject({ ownedCount: 9, owns: expect.arrayContaining([expect.objectContaining({ role: 'leads /election' })]) });
    expect(gaps).toEqual([]);
  }));

test('a group of partitions shows its owners and what has none, and is not among the locks', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass }) => {
    for (const folder of ['locks', 'leaders', 'jobs', 'values']) await client.ensurePath(`/quorate/${folder}`);
    const work = ({ partition }: { partition: string }) => (partition === 'bad' ? Promise.reject(new Error('a bad record')) : undefined);
    const join = async (group: string, partitions: string[], data: unknown): Promise<void> => {
      const own = await ensemble.connect({ logger: { info() {}, warn() {}, error() {} } });
      new Partitioner(own, `/quorate/partitions/${group}`, { partitions, data, work }).run().catch(() => {});
    };
    await join('orders', ['eu', 'bad'], 'http://a');
    await join('orders', ['us'], { host: 'b', pid: 7 });
    const many = Array.from({ length: 257 }, (_, index) => String(index));
    await join('users', many, { port: 80 });
    await pass(500);
    const { partitions, locks, sessions } = await inspector.lists.coordination();
    const owners = [
      { instance: 'http://a', partitions: ['eu'] },
      { instance: 'b:7', partitions: ['us'] },
    ];
    expect(partitions).toMatchObject([
      { name: 'orders', count: 3, readCount: 3, hasEqualLists: false, owners, unowned: ['bad'] },
      { name: 'users', count: 257, readCount: 256, hasEqualLists: true, owners: [{ instance: '{"port":80}' }], unowned: [] },
    ]);
    expect(locks).toEqual([]);
    expect(sessions.find(({ instance }) => instance === 'b:7')?.owns[0]?.role).toBe('owns partitions of orders');
  }));

test('each replica of a machine reports its progress, and an idle one writes nothing', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass }) => {
    const first = defineMachine({ name: 'count', initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
    const second = defineMachine({ ...first, version: 2, previous: first, migrate: (state: { n: number }) => state });
    const old = await openMachine(client, '/count', first, { label: 'old' });
    await openMachine(await ensemble.connect(), '/count', second, { label: 'young' });
    await pass(5_000);
    for (let count = 0; count < 3; count++) await old.submit('add', undefined);
    const [busy] = (await inspector.lists.coordination()).machines;
    expect(busy?.replicas.map(({ entries = 0 }) => busy.entries - entries)).toEqual([3, 3]);
    await pass(10_000);
    const [machine] = (await inspector.lists.coordination()).machines;
    const caughtUp = { segment: 0, entries: machine?.entries };
    expect(machine).toMatchObject({
      version: 1,
      replicas: [
        { version: 1, ...caughtUp },
        { version: 2, ...caughtUp },
      ],
    });
    const zxid = ensemble.reportingServer?.lastZxid;
    await pass(10_000);
    expect(ensemble.reportingServer?.lastZxid).toBe(zxid);
    await old.close();
    await pass(10_000);
    expect((await inspector.lists.coordination()).machines).toMatchObject([{ version: 2, replicas: [{ version: 2 }] }]);
    // The fourth replica reports only that it keeps up.
    for (let count = 0; count < 3; count++) await openMachine(await ensemble.connect(), '/count', second, { label: 'zealous' });
    await pass(10_000);
    const [crowded] = (await inspector.lists.coordination()).machines;
    expect(crowded?.replicas.map(({ entries }) => entries)).toEqual(Array(4).fill(crowded?.entries));
  }));

test('the ACLs and the chroot of the client bound everything', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, inspector }) => {
    const owner = await ensemble.connect();
    await owner.addAuth('digest', 'ann:canary');
    await new Lock(owner, '/app/secret-name/lock', { acl: CREATOR_ALL_ACL, data: 'secret-holder' }).acquire();
    await owner.create('/elsewhere', '', { mode: CreateMode.EPHEMERAL });
    await owner.setACL('/app', [...CREATOR_ALL_ACL, { perms: 0, id: { scheme: 'world', id: 'anyone' } }]);
    const blind = await inspector.lists.coordination();
    expect(JSON.stringify(blind)).not.toContain('secret');
    expect(blind.gaps).toEqual([{ text: expect.stringContaining('ACLs hide') }]);
    const sighted = await new Inspector(() => ({ ...owner.blueprint, chroot: '/app' })).lists.coordination();
    expect(sighted.locks).toMatchObject([{ path: '/secret-name/lock', holders: [{ instance: 'secret-holder' }] }]);
    expect(JSON.stringify(sighted)).not.toMatch(/elsewhere|canary|\/app/);
  }));

test('whatever the size of the tree and the number of pages, the servers get few requests and no watch', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass, received }) => {
    await createMany(client, '/large', 20_000);
    for (let folder = 0; folder < 15; folder++) await createMany(client, `/wide/${folder}`, 200);
    await client.ensurePath('/large/n19999/locks');
    for (let index = 0; index < 300; index++)
      await new Lock(await (index % 20 === 0 ? ensemble.connect() : client), `/large/n19999/locks/${index}`).acquire();
    await pass(1_000);
    const atRest = received();
    await pass(10_000);
    const renewalsPerSecond = (received() - atRest) / 10;
    const [before, watches] = [received(), ensemble.reportingServer?.watchCount];
    const seconds = 300;
    for (let second = 0; second < seconds; second++)
      await Promise.all([pass(1_000), inspector.lists.coordination(), inspector.lists.coordination()]);
    // About 18 of them find out at which of the 300 locks somebody waits.
    expect((received() - before) / seconds - renewalsPerSecond).toBeLessThan(75);
    expect(ensemble.reportingServer?.watchCount).toBe(watches);
    // The sessions lead to locks that the search does not reach.
    const { locks, gaps } = await inspector.lists.coordination();
    expect(locks).toHaveLength(200);
    expect(gaps).toMatchObject([{ topic: 'locks' }, { text: expect.stringContaining('The tree is large') }]);
  }));

test('a session is ended, and the leadership handed over, from any server', () =>
  inVirtualTime({ servers: 3 }, async ({ ensemble, client, inspector, pass }) => {
    for (const server of [1, 2, 3]) {
      const victim = await ensemble.connect({ server });
      await victim.create('/mine', '', { mode: CreateMode.EPHEMERAL });
      await inspector.endSession(victim.sessionId);
      await expect(inspector.endSession(victim.sessionId)).rejects.toMatchObject({ code: 'NOT_FOUND' });
      const { leader } = ensemble;
      await inspector.handOver();
      await pass(1_000);
      expect([victim.state, await client.exists('/mine'), client.state]).toEqual(['EXPIRED', undefined, 'CONNECTED']);
      expect([leader, undefined]).not.toContain(ensemble.leader);
    }
  }));

test('if no server serves, the failure has the last answer', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass }) => {
    await new Lock(client, '/lock').acquire();
    const lastKnown = await inspector.lists.coordination();
    ensemble.crash();
    await pass(60_000);
    await expect(inspector.lists.coordination()).rejects.toMatchObject({ code: 'UNAVAILABLE', lastKnown });
  }));

test('a lone server refuses a hand-over', () =>
  inVirtualTime({ servers: 1 }, async ({ inspector }) => {
    await expect(inspector.handOver()).rejects.toMatchObject({ code: 'CONFLICT', message: expect.stringContaining('no other server') });
  }));
