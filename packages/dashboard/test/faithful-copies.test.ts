/** A copy by export and import behaves like its original, or the import refuses. */
import { defineMachine, openMachine } from '@quorate/machine';
import { type Client, CreateMode, Lock, Permission, VersionedConfig, ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { exportSubtree, exportText } from '../src/tree/export-subtree.js';
import { importSubtree } from '../src/tree/import-subtree.js';
import { SEQUENCE_STEPS_MAX } from '../src/tree/sequences.js';
import { inVirtualTime } from './support/virtual.ts';

const OUT = { znodesMax: 1_000, bytesMax: 1e6, keepsDigests: false };
const IN = { znodesMax: 1_000, overwrite: false, dryRun: false };

async function fileOf(client: Client, path: string, outer?: Client) {
  return JSON.parse([...exportText(await exportSubtree(client, path, { ...OUT, outer }))].join(''));
}

async function add(client: Client, parent: string, mode: CreateMode = CreateMode.PERSISTENT_SEQUENTIAL): Promise<string> {
  return (await client.create(`${parent}/n-`, '', { mode })).path;
}

test.each([
  [10, 0],
  [10, 7],
  [10, 10],
  [2_500, 2_499],
])('after %i items of which %i are consumed, a copy gives the next number', (added, consumed) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.ensurePath('/from/orders');
    const paths = await Promise.all(Array.from({ length: added }, () => add(client, '/from/orders')));
    await Promise.all(paths.slice(0, consumed).map((path) => client.delete(path)));
    const file = await fileOf(client, '/from');
    for (let round = 0; round < 2; round++) await importSubtree(client, '/to', file, IN);
    expect(await fileOf(client, '/to')).toEqual(file);
    expect(await add(client, '/to/orders')).toBe((await add(client, '/from/orders')).replace('/from', '/to'));
  }),
);

test.each([
  [['n-0000000007', 'n-0000000009', 'n-0000000008'], undefined, 10],
  [['0000000001'], undefined, 2],
  [['n-0000000007'], [], 1],
  [['phone-0100000000', 'day-1700012345678'], undefined, 2],
])('with the children %j and the sequences %j, the next number is %i', (names, sequences, next) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const znodes = ['', ...names].map((name) => ({ path: `/${name}` }));
    await importSubtree(client, '/to', { format: 1, znodes, sequences }, IN);
    expect(Number((await add(client, '/to')).slice(-10))).toBe(next);
  }),
);

test('a file without sequences is refused only if its names show a gap that cannot be closed', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const acl = [{ scheme: 'world', id: 'anyone', permissions: 'cr' }];
    const withChild = (path: string) => ({ format: 1, znodes: [{ path: '/', acl }, { path }] });
    for (const path of ['/n-0000000001', '/n-0099999999'])
      await expect(importSubtree(client, '/to', withChild(path), IN)).rejects.toThrow('add "sequences": []');
    expect(await importSubtree(client, '/to', withChild('/n-0000000000'), IN)).toMatchObject({ created: 2 });
  }));

test('the numbers of ephemerals count, and a live counter never goes back', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.ensurePath('/from');
    await add(client, '/from', CreateMode.EPHEMERAL_SEQUENTIAL);
    const file = await fileOf(client, '/from');
    await add(client, '/from');
    for (const path of ['/from', '/to']) await importSubtree(client, path, file, IN);
    expect([await add(client, '/from'), await add(client, '/to')]).toEqual(['/from/n-0000000002', '/to/n-0000000001']);
  }));

test('a lock that is held makes no difference', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.ensurePath('/app');
    const lock = new Lock(client, '/app/lock');
    await lock.run(() => {});
    const quiet = await fileOf(client, '/app');
    expect(await lock.run(() => fileOf(client, '/app'))).toEqual({ ...quiet, ephemerals: 1 });
    expect(quiet.sequences).toEqual([]);
  }));

test('an import refuses a counter that is too far, or that it may not raise, and takes the file without it', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const open = { format: 1, znodes: [{ path: '/' }] };
    const acl = [{ scheme: 'world', id: 'anyone', permissions: 'cr' }];
    const closed = { format: 1, znodes: [{ path: '/', acl }] };
    const counted = (file: object, next: number) => ({ ...file, sequences: [{ path: '/', next }] });
    await importSubtree(client, '/to', counted(open, SEQUENCE_STEPS_MAX), { ...IN, dryRun: true });
    await expect(importSubtree(client, '/to', counted(open, SEQUENCE_STEPS_MAX + 1), IN)).rejects.toThrow(/below \/to would go back by/);
    await expect(importSubtree(client, '/to', counted(closed, 1), IN)).rejects.toThrow(/may create and delete children/);
    expect(await client.exists('/to')).toBeUndefined();
    await importSubtree(client, '/to', closed, IN);
    await expect(importSubtree(client, '/to', counted(closed, 1), IN)).rejects.toThrow(/may create and delete children/);
  }));

test('znodes with a TTL and containers end in a copy too, also from below a chroot', () =>
  inVirtualTime({ servers: 1 }, async ({ client, ensemble, pass }) => {
    await client.ensurePath('/shop/from/plain');
    await client.create('/shop/from/lease', 'a', { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 30_000 });
    await client.create('/shop/from/box', '', { mode: CreateMode.CONTAINER });
    await client.create('/shop/from/box/item');
    await importSubtree(client, '/to', await fileOf(await ensemble.connect({ chroot: '/shop' }), '/from', client), IN);
    expect((await client.getChildren('/to')).children.sort()).toEqual(['box', 'lease', 'plain']);
    await client.delete('/to/box/item');
    await pass(180_000);
    expect((await client.getChildren('/to')).children).toEqual(['plain']);
  }));

test('only a reader of a znode learns its lifetime', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.create('/closed', '', { acl: [{ perms: Permission.WRITE, id: { scheme: 'world', id: 'anyone' } }] });
    await expect(client.getData('/zookeeper/quorate/lifetime/closed')).rejects.toMatchObject({ code: 'NO_AUTH' });
  }));

test('an import refuses the export of servers that hide TTLs, until they are listed', () =>
  inVirtualTime({ servers: 1 }, async ({ client, ensemble }) => {
    await client.ensurePath('/from/lease');
    const older = await ensemble.connect();
    vi.spyOn(older, 'getData').mockRejectedValue(new ZooKeeperError('NO_NODE', 'no virtual znodes'));
    const file = await fileOf(client, '/from', older);
    await expect(importSubtree(client, '/to', file, IN)).rejects.toThrow('remove "hidesTtls"');
    const lifetimes = [{ path: '/lease', ttlMs: 60_000 }];
    await importSubtree(client, '/to', { ...file, hidesTtls: undefined, lifetimes }, IN);
    expect(await fileOf(client, '/to')).toMatchObject({ lifetimes });
  }));

test('an export that moves to a server that hides TTLs says so', () =>
  inVirtualTime({ servers: 1 }, async ({ client, ensemble }) => {
    await client.ensurePath('/from/lease');
    const moving = await ensemble.connect();
    const older = () => Promise.reject(new ZooKeeperError('NO_NODE', 'no virtual znodes'));
    vi.spyOn(moving, 'getData').mockImplementation((path) => (path.endsWith('/lease') ? older() : client.getData(path)));
    expect((await fileOf(client, '/from', moving)).hidesTtls).toBe(true);
    expect((await fileOf(client, '/from')).hidesTtls).toBeUndefined();
  }));

test('an import refuses a machine, and takes the file without it', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.ensurePath('/from');
    await (await openMachine(client, '/from/bank', defineMachine({ name: 'bank', initial: () => [], commands: {} }))).close();
    const file = await fileOf(client, '/from');
    await expect(importSubtree(client, '/to', file, IN)).rejects.toThrow('/bank in the file is a queue, a limiter or a machine');
    const znodes = file.znodes.filter(({ path }: { path: string }) => !path.startsWith('/bank'));
    expect(await importSubtree(client, '/to', { ...file, znodes }, IN)).toMatchObject({ created: 1 });
  }));

test('an import refuses the history of a VersionedConfig, and takes its value', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    for (const value of ['a', 'b']) await new VersionedConfig(client, '/from/config').publish(value);
    const file = await fileOf(client, '/from');
    await expect(importSubtree(client, '/to', file, IN)).rejects.toThrow('remove /config/history from the file');
    await importSubtree(
      client,
      '/to',
      { ...file, znodes: file.znodes.filter(({ path }: { path: string }) => !path.includes('/history')) },
      IN,
    );
    expect(await new VersionedConfig(client, '/to/config').get()).toMatchObject({ value: 'b' });
  }));

test('plain data with such names passes', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const paths = ['/', '/head', '/log', '/snapshots', '/history', '/history/0000000001', '/phone-4155550123'];
    const znodes = paths.map((path) => ({ path, text: path }));
    expect(await importSubtree(client, '/to', { format: 1, znodes }, IN)).toMatchObject({ created: paths.length });
  }));

test.each([{ sequences: {} }, { sequences: [{ path: '/', next: -1 }] }, { lifetimes: [{ path: '/' }] }, { lifetimes: [{ ttlMs: 1 }] }])(
  'the field %j is refused',
  (field) =>
    inVirtualTime({ servers: 1 }, async ({ client }) => {
      await expect(importSubtree(client, '/to', { format: 1, znodes: [{ path: '/' }], ...field }, IN)).rejects.toThrow(
        'must be a list like',
      );
    }),
);
