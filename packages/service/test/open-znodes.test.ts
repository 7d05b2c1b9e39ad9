/** The option `acl`, if znodes were created without it. */
import { defineMachine } from '@quorate/machine';
import { type Acl, CREATOR_ALL_ACL, digestId, OPEN_ACL_UNSAFE, Permission, READ_ACL_UNSAFE } from 'quorate';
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
): Promise<void> {
  const connect = async () => {
    const client = await world.ensemble.connect();
    await client.addAuth('digest', 'shop:secret');
    return client;
  };
  await using coordinator = await openCoordinator({ connect }, { acl, logger: { info() {}, warn() {}, error() {} } });
  await work(coordinator);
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

describe('a script with the login and without acl', () => {
  const entry = (perms: number, login = 'shop:secret'): Acl => ({ perms, id: { scheme: 'digest', id: digestId(login) } });
  const ADMIN = entry(Permission.ALL, 'admin:secret');

  /** Returns a world whose service has created the folders with `acl`. */
  async function worldWith(acl: readonly Acl[] | undefined): Promise<World> {
    const world = await World.start();
    await world.settled(runWith(world, acl));
    await world.settled(world.operator.addAuth('digest', 'admin:secret'));
    return world;
  }

  test.each([
    ['closed', [...CREATOR_ALL_ACL, ADMIN]],
    ['readable', [...READABLE, ADMIN]],
  ])('gives all its znodes the ACL of a %s service, which goes on starting', async (_, acl) => {
    const world = await worldWith(acl);
    const aclsBelow = async (path: string): Promise<string[]> => {
      const [own, { children }] = await Promise.all([world.operator.getACL(path), world.operator.getChildren(path)]);
      return [JSON.stringify(own.acl), ...(await Promise.all(children.map((name) => aclsBelow(`${path}/${name}`)))).flat()];
    };
    const script = async (it: Coordinator): Promise<void> => {
      await Promise.all(Object.values(USES).map((use) => use(it, world)));
      (await it.queue('a')).work(() => {});
      await world.sleep(100);
      const acls = await aclsBelow('/quorate');
      expect(acls.length).toBeGreaterThan(20);
      expect(new Set(acls).size).toBe(1);
      await runWith(world, acl);
    };
    await world.settled(runWith(world, undefined, script));
  });

  test.each<[string, readonly Acl[] | undefined, (readonly Acl[])?]>([
    ['the service has no acl', undefined],
    ['it asks for that', [...CREATOR_ALL_ACL, ADMIN], OPEN_ACL_UNSAFE],
    ['it sees only masked digests', [entry(Permission.ALL & ~Permission.ADMIN), ADMIN]],
    ['the ACL of the folders lets it create, but not write', [entry(Permission.ALL & ~Permission.WRITE), ADMIN]],
  ])('creates an open value if %s', async (_, ofService, ofScript) => {
    const world = await worldWith(ofService);
    await world.settled(runWith(world, ofScript, async (it) => (await it.value('a', ANY, { initial: 1 })).set(2)));
    expect((await world.settled(world.operator.getACL('/quorate/values/a'))).acl).toEqual(OPEN_ACL_UNSAFE);
  });
});
