import * as fc from 'fast-check';
import { CREATOR_ALL_ACL, CreateMode } from 'quorate';
import { expect, test } from 'vitest';
import { unicodeText } from '../../../checks/harness/arbitraries.ts';
import { exportSubtree, exportText } from '../src/tree/export-subtree.js';
import { importSubtree } from '../src/tree/import-subtree.js';
import { parseExport } from '../src/tree/parse-export.js';
import { inVirtualTime } from './support/virtual.ts';

const OUT = { znodesMax: 1_000, bytesMax: 1e6, keepsDigests: false };
const IN = { znodesMax: 1_000, overwrite: false, dryRun: false };

test('any subtree comes back byte for byte', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const name = fc.constantFrom('a', 'zookeeper', '__proto__', 'ä ö', '<b>"', '%2F', '日本');
    const text = fc.oneof(unicodeText(), fc.constantFrom('\ufeffmark', 'a\r\nb', ''));
    const data = fc.oneof(
      fc.uint8Array({ size: 'large' }),
      text.map((string) => new TextEncoder().encode(string)),
    );
    const znodes = fc.array(fc.tuple(fc.array(name, { maxLength: 4 }), data));
    const property = fc.property(znodes, async (drawn) => {
      await client.create('/from');
      const wanted = new Map(drawn.map(([names, bytes]) => [names.map((each) => `/${each}`).join(''), bytes]));
      for (const [path, bytes] of wanted) await client.ensurePath(`/from${path}`).then(() => client.setData(`/from${path}`, bytes));
      const file = JSON.parse([...exportText(await exportSubtree(client, '/from', OUT))].join(''));
      const created = 1 + (await client.getAllChildrenNumber('/from'));
      expect(await importSubtree(client, '/to/copy', file, IN)).toEqual({ created, changed: 0, unchanged: 0 });
      expect(await importSubtree(client, '/to/copy', file, IN)).toEqual({ created: 0, changed: 0, unchanged: created });
      for (const [path, bytes] of wanted) expect([...(await client.getData(`/to/copy${path}`)).data]).toEqual([...bytes]);
      await Promise.all([client.deleteSubtree('/from'), client.deleteSubtree('/to')]);
    });
    await fc.assert(property, { numRuns: 10 });
  }));

test('an export says what it leaves out, and protected znodes stay protected', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client }) => {
    const owner = await ensemble.connect();
    await owner.addAuth('digest', 'ann:canary');
    await owner.create('/app/key', 'hidden', { parents: true });
    await owner.setACL('/app/key', CREATOR_ALL_ACL);
    await owner.create('/app/live', '', { mode: CreateMode.EPHEMERAL });
    expect(await exportSubtree(client, '/', OUT)).toEqual({
      format: 1,
      znodes: [{ path: '/' }, { path: '/app' }],
      nullData: [],
      sequences: [{ path: '/app', next: 2 }],
      ephemerals: 1,
      unreadable: ['/app/key'],
    });
    const masked = await exportSubtree(owner, '/app', OUT);
    expect(masked.znodes[1]?.acl).toEqual([{ scheme: 'digest', id: 'ann:x', permissions: 'cdrwa' }]);
    await expect(importSubtree(owner, '/copy', masked, IN)).rejects.toThrow('the ACL of /copy/key lacks the hash');
    expect(await owner.exists('/copy')).toBeUndefined();
    await importSubtree(client, '/copy', await exportSubtree(owner, '/app', { ...OUT, keepsDigests: true }), IN);
    expect(String((await owner.getData('/copy/key')).data)).toBe('hidden');
    await expect(client.getData('/copy/key')).rejects.toMatchObject({ code: 'NO_AUTH' });
    await expect(exportSubtree(owner, '/app', { ...OUT, znodesMax: 2 })).rejects.toThrow('/app has more than 2 znodes');
    await expect(exportSubtree(owner, '/app', { ...OUT, bytesMax: 5 })).rejects.toThrow('/app has more than 5 bytes');
  }));

test('null data stays null, and differs from empty data', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const dataAt = (top: string) => Promise.all([top, `${top}/empty`].map(async (path) => (await client.getDataOrNull(path)).data?.length));
    await client.createNull('/app');
    await client.create('/app/empty');
    const file = await exportSubtree(client, '/app', OUT);
    expect(file).toEqual({ format: 1, znodes: [{ path: '/' }, { path: '/empty' }], nullData: ['/'], sequences: [] });
    await importSubtree(client, '/copy', file, IN);
    expect(await dataAt('/copy')).toEqual([undefined, 0]);
    expect(await importSubtree(client, '/copy', file, IN)).toMatchObject({ unchanged: 2 });

    const swapped = { ...file, nullData: ['/empty', '/removed'] };
    await expect(importSubtree(client, '/copy', swapped, IN)).rejects.toThrow('2 znodes have other data');
    await importSubtree(client, '/copy', swapped, { ...IN, overwrite: true });
    expect(await dataAt('/copy')).toEqual([0, undefined]);
    await expect(importSubtree(client, '/copy', { ...file, nullData: '/' }, IN)).rejects.toThrow('must be a list of paths');
    await importSubtree(client, '/edited', { ...file, znodes: [{ path: '/', text: 'new' }, { path: '/empty' }] }, IN);
    expect(await dataAt('/edited')).toEqual([3, 0]);

    // An export of 0.3.0 has no list.
    const old = { format: 1, znodes: file.znodes };
    expect(await importSubtree(client, '/app', old, IN)).toMatchObject({ unchanged: 2 });
    await importSubtree(client, '/old', old, IN);
    expect(await dataAt('/old')).toEqual([0, 0]);
  }));

test('other data is replaced only on request, and a dry run writes nothing', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await client.create('/app', 'old');
    const file = { format: 1, znodes: [{ path: '/', text: 'new' }, { path: '/more' }] };
    const counts = { created: 1, changed: 1, unchanged: 0 };
    await expect(importSubtree(client, '/app', file, IN)).rejects.toThrow('first /app: nothing was imported');
    expect(await importSubtree(client, '/app', file, { ...IN, overwrite: true, dryRun: true })).toMatchObject(counts);
    expect(await client.exists('/app')).toMatchObject({ version: 0, numChildren: 0 });
    expect(await importSubtree(client, '/app', file, { ...IN, overwrite: true })).toEqual(counts);
    expect(String((await client.getData('/app')).data)).toBe('new');
  }));

test.each<[unknown, string]>([
  [null, 'must have a "path"'],
  [{ path: 'a' }, 'must have a "path"'],
  [{ path: '/../a' }, 'must have a "path"'],
  [{ path: '/' }, 'repeats the path /'],
  [{ path: '/a/b' }, 'so /a must come before it'],
  [{ path: '/a', data: 'x' }, 'has the field "data"'],
  [{ path: '/a', text: 5 }, 'either "text"'],
  [{ path: '/a', text: '\ud800' }, 'either "text"'],
  [{ path: '/a', base64: 'not base64!' }, 'either "text"'],
  [{ path: '/a', text: '', base64: '' }, 'either "text"'],
  [{ path: '/a', text: 'x'.repeat(2 ** 20) }, 'less than 1 MiB'],
  [{ path: '/a', acl: [{ scheme: 'world', id: 'anyone', permissions: 'all' }] }, 'the "acl" of znodes[1]'],
  [{ path: '/zookeeper' }, 'belongs to the servers'],
])('wrong entry %# refuses the whole import', (entry, reason) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const file = { format: 1, znodes: [{ path: '/', text: 'new' }, entry] };
    await expect(importSubtree(client, '/', file, { ...IN, overwrite: true })).rejects.toThrow(reason);
    expect(await client.exists('/')).toMatchObject({ version: 0, numChildren: 1 });
  }),
);

test('the text of a large export comes in pieces', () => {
  const znodes = Array.from({ length: 5 }, (_, index) => ({ path: `/${index}`, text: '😀'.repeat(20_000) }));
  const subtree = { format: 1, nullData: ['/a', '/b'], znodes, ephemerals: 1 } as const;
  const pieces = [...exportText(subtree)];
  expect([pieces.length, JSON.parse(pieces.join(''))]).toEqual([3, subtree]);
});

test('a file may have a byte order mark or be UTF-16, but Latin-1 is not guessed', () => {
  const wide = Buffer.from('\ufeff["ä"]\r\n', 'utf16le');
  for (const bytes of [Buffer.from('\ufeff["ä"]'), wide, Buffer.from(wide).swap16()]) expect(parseExport(bytes, 'a.json')).toEqual(['ä']);
  expect(() => parseExport(Buffer.from('["ä"]', 'latin1'), 'a.json')).toThrow('a.json, line 1: this line is not UTF-8');
  expect(() => parseExport(Buffer.from('[\n"ä"]', 'latin1'), 'a.json')).toThrow('a.json, line 2: this line is not UTF-8');
  expect(() => parseExport(Buffer.from('["a"]', 'utf16le'), 'a.json')).toThrow('a.json, line 1: this line is not UTF-8');
  expect(parseExport(Buffer.from('["\ufffd"]'), 'a.json')).toEqual(['\ufffd']);
});
