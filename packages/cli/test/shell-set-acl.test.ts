import { parseAcl } from '@quorate/protocol/internal';
import { Ensemble, READ_ACL_UNSAFE } from 'quorate';
import { expect, test, vi } from 'vitest';
import { commands } from '../src/shell-commands.js';

test.each([true, false])('setAcl reaches the children only with -R (%s), and passes over one that is deleted', async (recursive) => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  for (const path of ['/a/b/c', '/a/gone']) await client.ensurePath(path);
  vi.spyOn(client, 'setACL').mockImplementationOnce((path, acl) => client.delete('/a/gone').then(() => client.setACL(path, acl)));
  await commands.get('setAcl')?.run({ client, values: { recursive }, args: ['/a', 'world:anyone:r'], onEvent: () => {} });
  expect((await client.getACL('/a')).acl).toEqual(READ_ACL_UNSAFE);
  expect((await client.getACL('/a/b/c')).acl[0]?.perms).toBe(recursive ? 1 : 31);
});

test('setAcl -R changes a znode only after its children, in case it is interrupted', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  await client.ensurePath('/a/b/c');
  const setACL = vi.spyOn(client, 'setACL');
  const guarded = commands
    .get('setAcl')
    ?.run({ client, values: { recursive: true, version: '0' }, args: ['/a', 'world:anyone:r'], onEvent: () => {} });
  await expect(guarded).rejects.toThrow('leave it out with -R');
  await commands.get('setAcl')?.run({ client, values: { recursive: true }, args: ['/a', 'world:anyone:r'], onEvent: () => {} });
  expect(setACL.mock.calls.map(([path]) => path)).toEqual(['/a/b/c', '/a/b', '/a']);
});

test('a comma ends an entry of an ACL, unless it is within a distinguished name', () => {
  expect(parseAcl('x509:CN=a,O=b:r,ip:10.0.0.1:w')).toMatchObject([{ id: { id: 'CN=a,O=b' } }, { id: { id: '10.0.0.1' } }]);
  expect(parseAcl('sasl:ann:rx,sasl:bob:r')).toContain('must be scheme:id:permissions');
});
