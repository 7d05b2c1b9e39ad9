/** Each request needs exactly its own permission, on exactly its own znode. */
import { expect, onTestFinished, test } from 'vitest';
import { type Acl, type Client, CreateMode, Ensemble, OPEN_ACL_UNSAFE, Permission } from '../src/index.js';

const PERMISSIONS = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] as const;

const granting = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];
const UNREADABLE = granting(Permission.ALL & ~Permission.READ);

async function connected(): Promise<Client> {
  const ensemble = await Ensemble.start({ servers: 1 });
  onTestFinished(() => ensemble.close());
  return await ensemble.connect();
}

test.each<[string, string[], (client: Client, path: string) => Promise<unknown>]>([
  ['getData', ['READ'], (client, path) => client.getData(path)],
  ['exists', ['READ'], (client, path) => client.exists(path)],
  ['getChildren', ['READ'], (client, path) => client.getChildren(path)],
  ['getAllChildrenNumber', ['READ'], (client, path) => client.getAllChildrenNumber(path)],
  ['childrenPages', ['READ'], (client, path) => client.childrenPages(path).next()],
  ['check', ['READ'], (client, path) => client.multi([{ op: 'check', path }])],
  ['getACL', ['READ', 'ADMIN'], (client, path) => client.getACL(path)],
  ['setData', ['WRITE'], (client, path) => client.setData(path, '')],
  ['create', ['CREATE'], (client, path) => client.create(`${path}/new`)],
  ['delete', ['DELETE'], (client, path) => client.delete(`${path}/child`)],
  ['setACL', ['ADMIN'], (client, path) => client.setACL(path, OPEN_ACL_UNSAFE)],
])('%s needs one of %j, right behind the change of the ACL', async (_, needed, call) => {
  const client = await connected();
  for (const name of PERMISSIONS) {
    await client.ensurePath(`/${name}/child`);
    const calls = Promise.all([client.setACL(`/${name}`, granting(Permission[name])), call(client, `/${name}`)]);
    expect(await calls.then(() => 'OK').catch(({ code }) => code), name).toBe(needed.includes(name) ? 'OK' : 'NO_AUTH');
  }
});

test.each(['status', 'history', 'sessions', 'backup'])('the virtual znode %s needs READ on /zookeeper', async (name) => {
  const client = await connected();
  await client.getData(`/zookeeper/quorate/${name}`);
  await client.setACL('/zookeeper', UNREADABLE);
  await expect(client.getData(`/zookeeper/quorate/${name}`)).rejects.toMatchObject({ code: 'NO_AUTH' });
});

test('the list of sessions names no ephemeral whose parent its reader may not list', async () => {
  const client = await connected();
  await client.create('/hidden', '', { acl: UNREADABLE });
  for (const path of ['/shown', '/hidden/secret']) await client.create(path, '', { mode: CreateMode.EPHEMERAL });
  const { sessions } = JSON.parse(String((await client.getData('/zookeeper/quorate/sessions')).data));
  expect(sessions).toMatchObject([{ ephemerals: ['/shown'] }]);
});

test('an event needs READ on the znode that it names, also among the deletions of one txn', async () => {
  const client = await connected();
  const events: string[] = [];
  await client.addWatch('/', { recursive: true, watch: ({ type, path }) => void events.push(`${type} ${path}`) });
  await client.getChildren('/', { watch: ({ type }) => void events.push(type) });
  await client.create('/hidden', '', { acl: UNREADABLE });
  await client.create('/shown');
  await client.transaction().delete('/hidden').delete('/shown').commit();
  await client.transaction().create('/brief').delete('/brief').commit();
  await client.sync();
  expect(events).toEqual([
    'NODE_CHILDREN_CHANGED',
    'NODE_CREATED /shown',
    'NODE_DELETED /shown',
    'NODE_CREATED /brief',
    'NODE_DELETED /brief',
  ]);
});
