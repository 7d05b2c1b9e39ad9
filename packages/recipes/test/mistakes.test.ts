/** Passwords in ACLs, wrapped versions, closed parents and shortened sessions, in virtual time. */
import { createHash } from 'node:crypto';
import { type Acl, Barrier, Counter, digestId, Ensemble, Lock, Permission, Queue, READ_ACL_UNSAFE } from 'quorate';
import { describe, expect, test } from 'vitest';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();
const { settled } = place;

describe('a digest id', () => {
  const aclOf = (id: string): Acl[] => [{ perms: Permission.ALL, id: { scheme: 'digest', id } }];
  const hashOf = (algorithm: string, encoding: 'base64' | 'hex'): string => createHash(algorithm).update('ann:sesame').digest(encoding);
  const ofBytes = (length: number): string => `ann:${Buffer.alloc(length, 'sesame').toString('base64')}`;
  const refusal = { code: 'INVALID_ACL', message: expect.stringMatching(/^(?!.*sesame).*digestId\('user:password'\)/) };

  test('of digestId lets its owner in', async () => {
    await settled(place.client.create('/a', 'x', { acl: aclOf(digestId('ann:ses:amé')) }));
    await expect(settled(place.client.getData('/a'))).rejects.toMatchObject({ code: 'NO_AUTH' });
    await settled(place.client.addAuth('digest', 'ann:ses:amé'));
    expect(String((await settled(place.client.getData('/a'))).data)).toBe('x');
  });

  test.each([
    'ann:sesame',
    'ann:x',
    'ann',
    `ann:${hashOf('sha1', 'hex')}`,
    `ann:${hashOf('sha256', 'hex')}`,
    `${digestId('ann:sesame')}\n`,
    digestId('ann:sesame').slice(0, -1),
    ...[15, 19, 21, 65].map(ofBytes),
  ])('%j is refused by every call', async (id) => {
    const { client } = place;
    const acl = aclOf(id);
    const calls = [
      () => client.create('/a', '', { acl }),
      () => client.create('/a', '', { acl, protected: true }),
      () => client.setACL('/', acl),
      () => client.ensurePath('/zookeeper', { acl }),
      () => client.transaction().create('/a', '', { acl }).commit(),
      () => new Lock(client, '/a', { acl }).acquire(),
    ];
    for (const call of calls) await expect(settled<unknown>(call())).rejects.toMatchObject(refusal);
  });

  test.each(['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512'])('with a hash by %s passes', async (algorithm) => {
    await settled(place.client.create('/a', '', { acl: aclOf(`ann:${hashOf(algorithm, 'base64')}`) }));
  });

  test('that looks like a hash is refused if it is the login of the client', async () => {
    await settled(place.client.addAuth('digest', ofBytes(32)));
    await expect(settled(place.client.create('/a', '', { acl: aclOf(ofBytes(32)) }))).rejects.toMatchObject(refusal);
  });

  test('that a server has returned passes, also for another client, until it is changed', async () => {
    // A client without the permission ADMIN gets `ann:x`.
    await settled(place.client.create('/a', '', { acl: [...aclOf(digestId('ann:sesame')), ...READ_ACL_UNSAFE] }));
    const { acl } = await settled(place.client.getACL('/a'));
    const other = await settled(place.ensemble.connect());
    await settled(
      other
        .transaction()
        .create('/b', '', { acl: acl.map((entry) => ({ ...entry })) })
        .commit(),
    );
    Object.assign(acl[0]?.id as object, { id: 'ann:sesame' });
    await expect(settled(other.setACL('/', acl))).rejects.toMatchObject(refusal);
  });

  test.each(['sesame', hashOf('md5', 'base64'), hashOf('sha256', 'base64')])('of a superuser needs SHA-1, and not %j', async (hash) => {
    const start = async (): Promise<unknown> => Ensemble.start({ servers: 1, clock: place.clock, superDigest: `super:${hash}` });
    await expect(settled(start())).rejects.toThrow(/^superDigest must have a SHA-1 hash(?!.*sesame)/);
  });
});

test('the operations of a transaction that was extended are refused', () => {
  const empty = place.client.transaction();
  expect(empty.create('/a').operations).toHaveLength(1);
  expect(() => empty.operations).toThrow('tx = tx.create(…)');
});

test.each([-(2 ** 31), -2, 2 ** 31 - 1])('the version %i is compared by the server', async (version) => {
  const { client } = place;
  await settled(client.create('/a'));
  const calls = [
    () => client.setData('/a', '', { version }),
    () => client.delete('/a', { version }),
    () => client.setACL('/a', READ_ACL_UNSAFE, { version }),
    () => client.transaction().check('/a', version).commit(),
  ];
  for (const call of calls) await expect(settled<unknown>(call())).rejects.toMatchObject({ code: 'BAD_VERSION' });
});

describe('below a closed parent', () => {
  async function prepare(...paths: string[]): Promise<void> {
    for (const path of paths) await settled(place.client.ensurePath(path));
    await settled(place.client.setACL('/closed', READ_ACL_UNSAFE));
  }

  test('ensurePath resolves for a path that exists, even if the client may not read it', async () => {
    await prepare('/closed/shop', '/closed/hidden');
    await settled(place.client.setACL('/closed/hidden', [{ perms: Permission.CREATE, id: { scheme: 'world', id: 'anyone' } }]));
    await settled(place.client.ensurePath('/closed/shop'));
    await settled(place.client.ensurePath('/closed/hidden'));
    await settled((await settled(place.ensemble.connect({ chroot: '/closed/shop' }))).ensurePath('/'));
  });

  test.each(['/closed/missing', '/closed/missing/deeper'])('%s is refused', async (path) => {
    await prepare('/closed');
    await expect(settled(place.client.ensurePath(path))).rejects.toMatchObject({ code: 'NO_AUTH' });
    await expect(settled(new Lock(place.client, path).acquire())).rejects.toMatchObject({ code: 'NO_AUTH' });
  });

  test('recipes work in their prepared folders', async () => {
    await prepare('/closed/barrier', '/closed/lock', '/closed/queue', '/closed/counter');
    await settled(new Barrier(place.client, '/closed/barrier').set());
    await settled(new Lock(place.client, '/closed/lock').acquire());
    await settled(new Queue(place.client, '/closed/queue').put('x'));
    await settled(new Counter(place.client, '/closed/counter').add(1));
  });
});

describe('a session that the servers shorten', () => {
  const line = /sessionTimeoutMs is 60001, but the servers have granted only 60000 ms: .*maxSessionTimeout/;

  test.each([
    [60_001, [expect.stringMatching(line)]],
    [60_000, []],
    [1, []],
  ])('is logged once, if the client asks for %i ms', async (sessionTimeoutMs, expected) => {
    const lines: string[] = [];
    const logger = { info() {}, warn: (_: object, message: string) => void lines.push(message), error() {} };
    const client = await settled(place.ensemble.connect({ sessionTimeoutMs, logger }));
    await settled(place.stores.putBack(place.ensemble, await settled(place.stores.copy())));
    await settled(client.connected());
    expect(lines.filter((text) => text.includes('granted'))).toEqual(expected);
  });

  test('is a warning of the process if the client has no logger', async () => {
    const warnings = recordWarnings();
    await settled(place.ensemble.connect({ sessionTimeoutMs: 60_001 }));
    expect(warnings).toEqual([expect.stringMatching(line)]);
  });
});
