import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listen } from '@quorate/node';
import { Ensemble } from 'quorate';
import { expect, test } from 'vitest';
import { openPlace, type Where } from '../src/embedded/places/open-place.js';
import { parseWhere } from '../src/embedded/places/where.js';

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
  [{ join: {}, secret: 'hunter2' }, /secret is not an option beside join/],
  [{ connect: 'zk', ssl: {} }, /write { connect, tls, auth, sasl, preferLeader }/],
  [{ connect: 'zk', preferLeader: 'no' }, /preferLeader must be/],
  [{ connect: 'zk', auth: 'hunter2' }, /'user:password'/],
  [{ connect: undefined }, /connect must be a connect string/],
])('%j is refused', async (where, message) => {
  const error = await openPlace(where as Where, {}).catch((reason) => reason);
  expect(error).toBeInstanceOf(TypeError);
  expect(error.message).toMatch(message);
  expect(error.message).not.toContain('hunter2');
});

test('memory is a fresh ensemble, which ends with the place', async () => {
  const [one, other] = await Promise.all([openPlace('memory', {}), openPlace(' memory ', {})]);
  const client = await one.connect({});
  await client.create('/a');
  expect(await (await other.connect({})).exists('/a')).toBeUndefined();
  await Promise.all([one.close(), other.close()]);
  expect(client.state).toBe('CLOSED');
});

test('a given ensemble gets the options of the session, and outlives the place', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const place = await openPlace(ensemble, {});
  const client = await place.connect({ sessionTimeoutMs: 1234 });
  await place.close();
  expect(client.sessionTimeoutMs).toBe(1234);
  expect(await client.exists('/')).toBeDefined();
});

test('a session that comes after the abort is closed', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const late = ensemble.connect();
  const place = await openPlace({ connect: () => late }, {});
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
  await expect((await openPlace(connect, {})).connect({})).rejects.toMatchObject({ code: 'NO_AUTH' });
  await using client = await (await openPlace({ connect, auth: 'shop:secret' }, {})).connect({});
  await client.create('/a');
  expect(await owner.exists('/apps/shop/eu/a')).toBeDefined();
});
