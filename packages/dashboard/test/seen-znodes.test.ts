/** A change applies to the znodes that its caller has seen. */
import { type Client, CREATOR_ALL_ACL } from 'quorate';
import { expect, test, vi } from 'vitest';
import { countNow, createChild, deleteSubtree, writeData } from '../src/tree/changes.js';
import { importSubtree } from '../src/tree/import-subtree.js';
import { inVirtualTime } from './support/virtual.ts';

const MINE = Buffer.from('mine');

const read = async (client: Client, path: string): Promise<string> => String((await client.getData(path)).data);

function replace(client: Client, path: string): Promise<unknown> {
  return client.multi([
    { op: 'delete', path },
    { op: 'create', path, data: 'theirs' },
  ]);
}

test('a write tells a znode from its successor of the same version', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.create('/a', 'old');
    const { stat } = await client.getData('/a');
    await replace(client, '/a');
    await expect(writeData(client, '/a', MINE, stat)).rejects.toThrow('/a was deleted and created again');
    expect(await read(client, '/a')).toBe('theirs');
    await client.create('/a/child');
    await writeData(client, '/a', MINE, (await client.getData('/a')).stat);
    await writeData(client, '/a', MINE, { version: 1 });
    expect(await read(client, '/a')).toBe('mine');
  }));

test('a write says so if the successor comes between its read and itself', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.create('/a', 'old');
    const { stat } = await client.getData('/a');
    vi.spyOn(client, 'exists').mockImplementationOnce(() => replace(client, '/a').then(() => stat));
    await expect(writeData(client, '/a', MINE, stat)).rejects.toThrow('/a was created anew during this write');
  }));

test.each<[string, (client: Client) => Promise<unknown>, string | undefined]>([
  ['a replaced leaf', (client) => replace(client, '/top/a/b'), '/top/a/b was created or changed'],
  ['a changed value', (client) => client.setData('/top/a', 'new'), '/top/a was created or changed'],
  ['a deleted leaf', (client) => client.delete('/top/a/b'), undefined],
  ['a change elsewhere', (client) => client.create('/other'), undefined],
])('a deletion after %s', (_, change, refusal) =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client }) => {
    await client.create('/top/a/b', '', { parents: true });
    const { znodes, zxid } = await countNow(client, '/top', {});
    await change(await ensemble.connect());
    const outcome = await deleteSubtree(client, '/top', { znodesMax: znodes, zxid: Number(zxid) as never }).catch(({ message }) => message);
    expect(outcome).toEqual(refusal === undefined ? { deleted: expect.any(Number) } : expect.stringContaining(refusal));
    expect((await client.exists('/top/a')) !== undefined).toBe(refusal !== undefined);
  }),
);

test.each<[string, (client: Client) => Promise<unknown>, boolean]>([
  ['a znode to overwrite is replaced', (client) => replace(client, '/app/differs'), false],
  ['a znode to overwrite is changed', (client) => client.setData('/app/differs', 'theirs'), false],
  ['an equal znode is changed', (client) => client.setData('/app/equal', 'theirs'), false],
  ['a missing znode is created', (client) => client.create('/app/missing', 'theirs'), false],
  ['an equal znode is written again', (client) => client.setData('/app/equal', 'mine'), true],
  ['another znode is created', (client) => client.create('/app/other'), true],
])('an import after its comparison, if %s', (_, change, isImported) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.create('/app/equal', 'mine', { parents: true });
    await client.create('/app/differs', 'old');
    const file = { format: 1, znodes: [{ path: '/' }, ...['/equal', '/differs', '/missing'].map((path) => ({ path, text: 'mine' }))] };
    const options = { znodesMax: 10, overwrite: true };
    const { plan } = await importSubtree(client, '/app', file, { ...options, dryRun: true });
    await change(client);
    const outcome = await importSubtree(client, '/app', file, { ...options, dryRun: false, plan }).catch(({ message }) => message);
    expect(outcome).toEqual(isImported ? { created: 1, changed: 1, unchanged: 2 } : expect.stringContaining('nothing was imported'));
    expect((await read(client, '/app/differs')) === 'mine').toBe(isImported);
  }),
);

test('a new child is no more open than its parent', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client }) => {
    await client.addAuth('digest', 'ann:canary');
    await client.create('/secrets', '', { acl: CREATOR_ALL_ACL });
    await createChild(client, '/secrets/key', MINE);
    await createChild(client, '/open', MINE);
    const stranger = await ensemble.connect();
    expect([await read(client, '/secrets/key'), await read(stranger, '/open')]).toEqual(['mine', 'mine']);
    await expect(stranger.getData('/secrets/key')).rejects.toMatchObject({ code: 'NO_AUTH' });
  }));
