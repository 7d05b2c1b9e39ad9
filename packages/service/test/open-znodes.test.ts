/** The option `acl`, if znodes were created without it. */
import { defineMachine } from '@quorate/machine';
import { type Acl, type Client, CREATOR_ALL_ACL, digestId, OPEN_ACL_UNSAFE, Permission, READ_ACL_UNSAFE } from 'quorate';
import { describe, expect, test } from 'vitest';
import { type Coordinator, openCoordinator } from '../src/index.js';
import { World } from './support/world.js';

const ANY = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const;
const READABLE = [...CREATOR_ALL_ACL, ...READ_ACL_UNSAFE];

/** Opens a coordinator with a login, lets it do some work, and closes it. */
async function runWith(
  world: World,
  acl: readonly Acl[] | undefined,
  work: (coordinator: Coordinator) => unknown = () => {},
): Promise<string[]> {
  const warnings: string[] = [];
  const connect = async () => {
    const client = await world.ensemble.connect();
    await client.addAuth('digest', 'shop:secret');
    return client;
  };
  await using coordinator = await openCoordinator(
    { connect },
    { acl, logger: { info() {}, warn: (_, line) => warnings.push(line), error() {} } },
  );
  await work(coordinator);
  return warnings;
}

const USES: Record<string, (coordinator: Coordinator, world: World) => unknown> = {
  values: (it) => it.value('a', ANY, { initial: 1 }),
  queues: async (it) => (await it.queue('a')).add(1),
  limiters: (it) => it.limiter('a', { atOnce: 1 }).run(() => {}),
  jobs: (it, world) => it.job('a', '@yearly', () => {}) && world.sleep(100),
  machines: (it) => it.machine(defineMachine({ name: 'a', initial: () => ({}), commands: {} })),
  leaders: (it, world) => new Promise((resolve) => it.lead('a', ({ signal }) => (resolve(0), world.sleep(1_000, signal)))),
  locks: (it, world) => new Promise((resolve) => void it.locks.request('a', () => (resolve(0), world.sleep(1_000)))),
};

test.each(Object.entries(USES))('an open znode in %s is refused', async (folder, use) => {
  const world = await World.start();
  await world.settled(Promise.resolve(use((await world.join()).coordinator, world)));
  const message = expect.stringMatching(new RegExp(`^/quorate/${folder}/a gives .* cdrwa.* setAcl -R /quorate auth::cdrwa$`));
  expect(await world.failure(runWith(world, CREATOR_ALL_ACL))).toMatchObject({ code: 'CONFLICT', message });
});

test.each([
  ['closed', CREATOR_ALL_ACL],
  ['readable', READABLE],
  ['open', OPEN_ACL_UNSAFE],
])('znodes that were always %s pass, also in open folders', async (_, acl) => {
  const world = await World.start();
  await world.join();
  await world.settled(runWith(world, acl, (it) => Promise.all(Object.values(USES).map((use) => use(it, world)))));
  await world.settled(runWith(world, acl));
});

test('a right that a later acl takes away is refused, and one that it adds passes', async () => {
  const world = await World.start();
  await world.settled(runWith(world, READABLE, (it) => it.value('a', ANY, { initial: 1 })));
  expect(String(await world.failure(runWith(world, CREATOR_ALL_ACL)))).toContain('the rights r,');
  await world.settled(runWith(world, [...READABLE, { perms: Permission.WRITE, id: { scheme: 'world', id: 'anyone' } }]));
});

test('one open znode is found among many, and one of another login passes', async () => {
  const world = await World.start();
  await world.join();
  const { operator } = world;
  await world.settled(operator.addAuth('digest', 'other:secret'));
  const create = (index: number) => operator.create(`/quorate/values/${index}`, '1', { acl: CREATOR_ALL_ACL });
  await world.settled(Promise.all(Array.from({ length: 1_200 }, (_, index) => create(index))));
  await world.settled(runWith(world, CREATOR_ALL_ACL));
  await world.settled(operator.create('/quorate/values/z', '1'));
  expect(String(await world.failure(runWith(world, CREATOR_ALL_ACL)))).toContain('/quorate/values/z gives');
});

describe('a program without acl, below closed folders', () => {
  const OTHER = { perms: Permission.ALL, id: { scheme: 'digest', id: digestId('other:secret') } };

  /** Returns a world in which the service has always had `acl`, and an operator with a login. */
  async function closedWorld(acl: readonly Acl[] = CREATOR_ALL_ACL): Promise<World> {
    const world = await World.start();
    await world.settled(runWith(world, acl));
    await world.settled(world.operator.addAuth('digest', 'shop:secret'));
    return world;
  }

  test('has its queue closed by the next start, with all that is below', async () => {
    const world = await closedWorld();
    await world.settled(runWith(world, undefined, async (it) => (await it.queue('b')).add(1)));
    const below = async (path: string): Promise<string[]> => {
      const { children } = await world.operator.getChildren(path);
      return [path, ...(await Promise.all(children.map((name) => below(`${path}/${name}`)))).flat()];
    };
    const stranger = await world.settled(world.ensemble.connect());
    const readable = async (): Promise<number> => {
      const reads = await Promise.allSettled((await below('/quorate/queues/b')).map((path) => stranger.getData(path)));
      return reads.filter(({ status }) => status === 'fulfilled').length;
    };
    expect(await world.settled(readable())).toBeGreaterThan(2);
    expect(await world.settled(runWith(world, CREATOR_ALL_ACL))).toEqual([expect.stringContaining('/quorate/queues/b was open')]);
    expect(await world.settled(readable())).toBe(0);
    const count = async (it: Coordinator) => expect(await (await it.queue('b')).counts()).toMatchObject({ waiting: 1 });
    expect(await world.settled(runWith(world, CREATOR_ALL_ACL, count))).toEqual([]);
  });

  test('keeps its lock while the service starts, and can release it', async () => {
    const world = await closedWorld();
    const isTaken = (it: Coordinator) => it.locks.request('b', { ifAvailable: true }, (lock) => lock === null);
    const start = (expected: boolean) => runWith(world, CREATOR_ALL_ACL, async (it) => expect(await isTaken(it)).toBe(expected));
    const script = async (it: Coordinator): Promise<void> => {
      await it.locks.request('b', () => start(true));
      await start(false);
    };
    await world.settled(runWith(world, undefined, script));
  });

  test('keeps its rights if it has another login than the service', async () => {
    const world = await closedWorld([...CREATOR_ALL_ACL, OTHER]);
    const other = await world.settled(world.ensemble.connect());
    await world.settled(other.addAuth('digest', 'other:secret'));
    await world.settled(other.create('/quorate/values/b', '1'));
    await world.settled(runWith(world, CREATOR_ALL_ACL));
    expect((await world.settled(other.setData('/quorate/values/b', '2'))).version).toBe(1);
  });

  const B = '/quorate/values/b';
  test.each<[string, (client: Client) => Promise<unknown>]>([
    ['somebody has chosen its ACL', (it) => it.setACL(B, OPEN_ACL_UNSAFE)],
    ['it was created as readable', (it) => it.delete(B).then(() => it.create(B, '1', { acl: READABLE }))],
    ['its folder is readable', (it) => it.setACL('/quorate/values', READABLE)],
    ['a login would lose rights', (it) => it.setACL('/quorate/values', [...CREATOR_ALL_ACL, { ...OTHER, perms: Permission.CREATE }])],
  ])('is still refused if %s', async (_, change) => {
    const world = await closedWorld();
    await world.settled(world.operator.create(B, '1').then(() => change(world.operator)));
    expect(await world.failure(runWith(world, CREATOR_ALL_ACL))).toMatchObject({ code: 'CONFLICT' });
  });

  test('is still refused if the service does not see the digests of the folder', async () => {
    const world = await closedWorld();
    await world.settled(world.operator.create(B, '1'));
    await world.settled(world.operator.setACL('/quorate/values', [OTHER, ...READ_ACL_UNSAFE]));
    expect(await world.failure(runWith(world, READABLE))).toMatchObject({ code: 'CONFLICT' });
  });
});

test('a service opens although it may not create the folders that it does not use', async () => {
  const world = await World.start();
  await world.join();
  await world.settled(world.operator.setACL('/quorate', READ_ACL_UNSAFE));
  expect(await world.settled(runWith(world, CREATOR_ALL_ACL))).toEqual([]);
});
