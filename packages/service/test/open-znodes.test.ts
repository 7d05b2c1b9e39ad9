/** The option `acl`, if znodes were created without it. */
import { defineMachine } from '@quorate/machine';
import { type Acl, CREATOR_ALL_ACL, OPEN_ACL_UNSAFE, Permission, READ_ACL_UNSAFE } from 'quorate';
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
  test.each([
    ['closed', CREATOR_ALL_ACL],
    ['readable', READABLE],
  ])('is refused in a %s service, which goes on starting', async (_, acl) => {
    const world = await World.start();
    const addTask = async (it: Coordinator) => (await it.queue('a')).add(1);
    await world.settled(runWith(world, acl));
    const message = expect.stringContaining('Give it the acl and the login of the service');
    expect(await world.failure(runWith(world, undefined, addTask))).toMatchObject({ code: 'CONFLICT', message });
    await world.settled(runWith(world, acl, addTask));
    await world.settled(runWith(world, acl));
  });

  test('opens with OPEN_ACL_UNSAFE below a folder that an operator has created with an ACL', async () => {
    const world = await World.start();
    await world.settled(world.operator.addAuth('digest', 'shop:secret'));
    await world.settled(world.operator.ensurePath('/quorate/locks', { acl: CREATOR_ALL_ACL }));
    expect(await world.failure(runWith(world, undefined))).toMatchObject({ code: 'CONFLICT' });
    await world.settled(runWith(world, OPEN_ACL_UNSAFE));
  });

  test('goes on starting if an operator has closed its folders since its first start', async () => {
    const world = await World.start();
    await world.settled(runWith(world, undefined));
    await world.settled(world.operator.addAuth('digest', 'shop:secret'));
    for (const path of ['/quorate', '/quorate/locks']) await world.settled(world.operator.setACL(path, CREATOR_ALL_ACL));
    expect(await world.settled(runWith(world, undefined))).toBeUndefined();
  });
});
