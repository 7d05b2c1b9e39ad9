/** A dry run passes exactly if the import does, and a refused import writes nothing. */
import { type Client, CreateMode, READ_ACL_UNSAFE } from 'quorate';
import { expect, test } from 'vitest';
import { importSubtree } from '../src/tree/import-subtree.js';
import { inVirtualTime } from './support/virtual.ts';

const acl = (scheme: string, id: string, permissions = 'cdrwa') => [{ scheme, id, permissions }];
const READ_ONLY = acl('world', 'anyone', 'r');

/** The data with which the request to create /app/a has 0xfffff bytes. */
const FULL = 'x'.repeat(0xfffff - 53);

interface Case {
  readonly top?: string;
  readonly znodes?: readonly object[];
  prepare?(client: Client): Promise<unknown>;
}

const quota = (path: string, limits: string) => async (client: Client) => {
  await client.ensurePath(path);
  await client.create(`/zookeeper/quota${path}/zookeeper_limits`, `count=-1,bytes=-1=;${limits}`, { parents: true });
  await client.create(`/zookeeper/quota${path}/zookeeper_stats`, 'count=0,bytes=0');
};
const existing = (options: object) => async (client: Client) => {
  await client.create('/app');
  await client.create('/app/a', '', options);
};
const FAMILY = [{ path: '/a' }, { path: '/a/b', text: 'four' }];
const OWN_FAMILY = [{ path: '/a', acl: acl('auth', '') }, { path: '/a/b' }];

function run(client: Client, { top = '/app', znodes = [] }: Case, dryRun: boolean) {
  const file = { format: 1, znodes: [{ path: '/' }, { path: '/first' }, ...znodes] };
  return importSubtree(client, top, file, { znodesMax: 10, overwrite: true, dryRun });
}

test.each<[string, Case, string]>([
  ['a misspelt scheme', { znodes: [{ path: '/a', acl: acl('WORLD', 'anyone') }] }, '/app/a with INVALID_ACL'],
  ['a wrong id', { znodes: [{ path: '/a', acl: acl('ip', '10.0.0.0/33') }] }, '/app/a with INVALID_ACL'],
  ['auth without a login', { znodes: OWN_FAMILY }, '/app/a with INVALID_ACL'],
  ['a new parent that is closed', { znodes: [{ path: '/a', acl: READ_ONLY }, { path: '/a/b' }] }, 'create /app/a/b'],
  ['an old parent that is closed', { znodes: FAMILY, prepare: existing({ acl: READ_ACL_UNSAFE }) }, '/app/a/b with NO_AUTH'],
  ['a closed znode above', { top: '/app/a/b/c', prepare: existing({ acl: READ_ACL_UNSAFE }) }, '/app/a/b with NO_AUTH'],
  ['closed data', { znodes: [{ path: '/a', text: 'new' }], prepare: existing({ acl: READ_ACL_UNSAFE }) }, '/app/a with NO_AUTH'],
  ['an ephemeral parent', { znodes: FAMILY, prepare: existing({ mode: CreateMode.EPHEMERAL }) }, 'its parent is an ephemeral'],
  ['one byte too many', { znodes: [{ path: '/a', text: `${FULL}x` }] }, 'jute.maxbuffer'],
  ['a quota above', { top: '/app/x/y/z', prepare: quota('/app', 'countHardLimit=4') }, 'adds 4 znodes'],
  ['a quota below', { znodes: FAMILY, prepare: quota('/app/a', 'byteHardLimit=3') }, 'of /app/a has room for 3'],
])('%s refuses both', (_, given, reason) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await given.prepare?.(client);
    const before = await client.getAllChildrenNumber('/');
    for (const dryRun of [true, false]) await expect(run(client, given, dryRun)).rejects.toThrow(reason);
    expect(await client.getAllChildrenNumber('/')).toBe(before);
  }),
);

test.each<[string, Case]>([
  ['a closed leaf', { znodes: [{ path: '/a', acl: READ_ONLY }] }],
  ['auth with a login', { top: '/x/y/z', znodes: OWN_FAMILY, prepare: (client) => client.addAuth('digest', 'ann:secret') }],
  ['the longest request', { znodes: [{ path: '/a', text: FULL }] }],
  ['a quota that is just enough', { znodes: FAMILY, prepare: quota('/app/a', 'byteHardLimit=4;countHardLimit=2') }],
])('%s passes both', (_, given) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await given.prepare?.(client);
    expect(await run(client, given, true)).toMatchObject(await run(client, given, false));
  }),
);
