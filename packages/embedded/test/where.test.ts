import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listen } from '@quorate/system';
import { Ensemble } from 'quorate';
import { expect, test } from 'vitest';
import { openPlace } from '../src/places/open-place.js';
import { parseWhere, type Where } from '../src/places/where.js';

const open = async (where: Where) => openPlace(parseWhere(where), {});

test.each<[Where, string]>([
  ['file:./x', resolve('x')],
  ['file:x', resolve('x')],
  [' file: ./x/ \n', resolve('x')],
  ['FILE:../x', resolve('../x')],
  ['file://./x', resolve('x')],
  ['file:/a/100%20', '/a/100%20'],
  ['file:///a/b%20c', '/a/b c'],
  ['file://localhost/a', '/a'],
  [pathToFileURL('/a/b#c'), '/a/b#c'],
])('%j names the directory %s', (where, directory) => {
  expect(parseWhere(where)).toEqual({ kind: 'file', directory });
});

test.each<[unknown, RegExp]>([
  [undefined, /must be 'memory', 'file:DIRECTORY'.* not undefined/],
  ['undefined', /not the string 'undefined'/],
  [' ', /not an empty string/],
  ['"memory"', /quotation mark/],
  ['memory:', /must be 'memory'/],
  ['file:', /write 'file:\.\/coordination'/],
  ['file://data', /write 'file:\.\/coordination'/],
  ['file:///a?b', /write the plain path/],
  ['file:~/x', /only a shell/],
  ['./data', /write 'file:\.\/data'/],
  ['redis://me:hunter2@cache:6379', /not a URL that begins with redis:\/\/$/],
  ['me:hunter2@zk:2181', /auth: 'user:password'/],
  ['zk:port', /a port is a number/],
  [['zk:2181'], /not an array/],
  [Promise.resolve(), /await it first/],
  [{ jion: {} }, /not { jion }/],
  [{ join: 'zk:2181' }, /the options of joinEnsemble/],
  [{ join: {}, secret: 'hunter2' }, /secret is not an option of { join }/],
  [{ connect: 'zk', ssl: {} }, /these are connect, tls, auth, sasl, preferLeader/],
  [{ connect: 'zk', preferLeader: 'no' }, /preferLeader must be/],
  [{ connect: 'zk', auth: 'hunter2' }, /'user:password'/],
  [{ connect: undefined }, /connect must be a connect string/],
])('%j is refused', async (where, message) => {
  const error = await open(where as Where).catch((reason) => reason);
  expect(error).toBeInstanceOf(TypeError);
  expect(error.message).toMatch(message);
  expect(error.message).not.toContain('hunter2');
});

test('memory is a fresh ensemble, which ends with the place', async () => {
  const [one, other] = await Promise.all([open('memory'), open(' memory ')]);
  const [writer, reader] = [await one.connect({}), await other.connect({})];
  await writer.create('/a');
  expect(await reader.exists('/a')).toBeUndefined();
  await Promise.all([writer.close(), reader.close()]);
  await Promise.all([one.close(), other.close()]);
  await expect(one.ensemble?.connect()).rejects.toMatchObject({ code: 'CLOSED' });
});

test('a given ensemble gets the options of the session, and outlives the place', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const place = await open(ensemble);
  const client = await place.connect({ sessionTimeoutMs: 1234 });
  await place.close();
  expect(client.sessionTimeoutMs).toBe(1234);
  expect(await client.exists('/')).toBeDefined();
});

test('a session that comes after the abort is closed', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const late = ensemble.connect();
  const place = await open({ connect: () => late });
  const controller = new AbortController();
  const connecting = place.connect({ signal: controller.signal });
  controller.abort(new Error('enough'));
  await expect(connecting).rejects.toThrow('enough');
  const client = await late;
  await expect.poll(() => client.state).toBe('CLOSED');
});

test('a missing chroot is created with the credentials', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  await using listener = await listen(ensemble, { port: 0 });
  const owner = await ensemble.connect();
  await owner.addAuth('digest', 'shop:secret');
  await owner.create('/apps', '', { acl: [{ perms: 31, id: { scheme: 'auth', id: '' } }] });
  const connect = `${listener.address}/apps/shop/eu`;
  await expect((await open(connect)).connect({})).rejects.toMatchObject({ code: 'NO_AUTH' });
  await using client = await (await open({ connect, auth: 'shop:secret' })).connect({});
  await client.create('/a');
  expect(await owner.exists('/apps/shop/eu/a')).toBeDefined();
});
