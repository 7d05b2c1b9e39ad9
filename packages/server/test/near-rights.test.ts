/** An id or a permission that is almost the right one grants nothing. */
import { type Acl, ErrorCode, encodeUtf8, type Id, NO_ZXID, OpCode, Permission } from '@quorate/protocol/internal';
import { expect, test } from 'vitest';
import { permits, resolveAcl } from '../src/access/acl.js';
import { authenticate, withSuperX509 } from '../src/access/authentication.js';
import { digestId } from '../src/access/digest-auth.js';
import { isIpId } from '../src/access/ip-auth.js';
import { SaslIds } from '../src/access/sasl-ids.js';
import { AUTH_IDS_BYTES_MAX, TXN_BYTES_MAX } from '../src/messages/sizes.js';
import { BACKUP_PATH, BACKUP_SILENCE_MS_MAX } from '../src/requests/backup-reads.js';
import { mayHandOver, STATUS_PATH } from '../src/requests/virtual-znodes.js';
import { TestEnsemble } from './support/test-ensemble.ts';

function idOf(text: string): Id {
  const [scheme = '', id = ''] = text.split(' ');
  return { scheme, id };
}

const entryOf = (text: string, perms: number = Permission.ALL): Acl => ({ perms, id: idOf(text) });
const addAuth = (ids: Id[], scheme: string, auth = '') => authenticate(ids, { scheme, auth: encodeUtf8(auth), superDigest: undefined });

test.each([
  ['sasl ann', 'world nobody'],
  ['sasl ann', 'sasl anyone'],
  ['x509 CN=ann', 'sasl CN=ann'],
  ['any-sasl CN=ann', 'x509 CN=ann'],
  ['any-sasl ann', 'sasl bob'],
  ['x509 super', 'x509 CN=ann'],
  ['sasl super', 'x509 CN=ann'],
  ['sasl 10.0.0.1', 'sasl 10.0.0.0/8'],
  ['digest ann:one', 'digest ann:two'],
])('%s is not %s', (own, named) => {
  expect(permits([entryOf(named)], Permission.READ, [idOf(own)])).toBe(false);
});

test.each([[['sasl anyone']], [['sasl CN=ann', 'x509 CN=ann', 'x509 CN=bob']]])('the ACL %j is stored as it is', (ids) => {
  const acl = ids.map((id) => entryOf(id));
  expect(resolveAcl(acl, [], true)).toEqual(acl);
});

test('auth stands for a certificate, but not for an address', () => {
  expect(resolveAcl([entryOf('auth')], ['ip 10.0.0.1', 'x509 CN=ann'].map(idOf))).toEqual([entryOf('x509 CN=ann')]);
});

test('an id in one scheme proves nothing in another', () => {
  const ids = [idOf('sasl CN=root')];
  expect([addAuth(ids, 'ip'), addAuth(ids, 'x509'), withSuperX509(ids, 'CN=root')]).toEqual([undefined, undefined, ids]);
  expect(addAuth([{ scheme: 'sasl', id: digestId('ann:one') }], 'digest', 'ann:one')).toHaveLength(2);
});

test('a login fails if its id would not fit into a forwarded write', () => {
  expect(addAuth([], 'digest', `${'a'.repeat(AUTH_IDS_BYTES_MAX)}:one`)).toBeUndefined();
});

test('an ACL is refused if auth would make it too large for a txn', () => {
  const acl = Array.from({ length: TXN_BYTES_MAX / 1_000 }, (_, perms) => entryOf('auth', perms));
  expect(resolveAcl(acl, [idOf(`digest ${'a'.repeat(1_000)}:one`)])).toBe(ErrorCode.BAD_ARGUMENTS);
});

test('an IPv6 address has a valid IPv4 form only at its end', () => {
  expect(['1:2:3:4:5:6:1.2.3.4', '1:2:3:4:5:6::8', '::1.2.3.4:5', '::1.2.3.256'].map(isIpId)).toEqual([true, true, false, false]);
});

test.each([
  ['ann@HERE', true, ['sasl ann', 'super']],
  ['ann@HERE', false, ['sasl ann@HERE']],
  ['ann/host@HERE', true, ['sasl ann', 'super']],
  ['ann/host@HERE', false, ['sasl ann/host@HERE']],
  ['ann@THERE', true, ['sasl ann@THERE']],
])('%s, with the removal of host and realm %s, gets the ids %j', (name, removes, expected) => {
  const ids = new SaslIds({
    defaultRealm: 'HERE',
    superUsers: ['ann'],
    removeHostFromPrincipal: removes,
    removeRealmFromPrincipal: removes,
  });
  expect(ids.of(name)).toEqual(expected.map(idOf));
});

function started() {
  const ensemble = new TestEnsemble(1).ready();
  return { ensemble, client: ensemble.client(ensemble.leader) };
}

test('watches that are set again report no missed change of a znode without READ', () => {
  const { ensemble, client } = started();
  client.create('/hidden', { acl: [entryOf('world anyone', Permission.ALL & ~Permission.READ)] });
  client.create('/shown');
  ensemble.settle();
  const paths = ['/hidden', '/shown'];
  client.send({ type: OpCode.setWatches, relativeZxid: NO_ZXID, dataWatches: paths, existWatches: paths, childWatches: paths });
  ensemble.settle();
  expect(client.events).toEqual(Array(3).fill(expect.stringContaining('/shown')));
});

test('a leader hands over for a superuser of an earlier release, but not for an owner of the root', () => {
  const { ensemble, client } = started();
  client.send({ type: OpCode.setACL, path: '/', acl: [entryOf('digest ann:one')], version: -1 });
  ensemble.settle();
  expect(['super', 'digest ann:one'].map((id) => mayHandOver(ensemble.leader.tree, [idOf(id)]))).toEqual([true, false]);
});

test('only getData reads a virtual znode, and a backup gives each piece once to a reader that keeps asking', () => {
  const { ensemble, client } = started();
  const xids = [client.exists(STATUS_PATH), client.exists(BACKUP_PATH), client.getData(BACKUP_PATH), client.getData(`${BACKUP_PATH}/1`)];
  ensemble.settle();
  expect(xids.map((xid) => client.err(xid))).toEqual(['NO_NODE', 'NO_NODE', 'OK', 'NO_NODE']);
  for (let piece = 0; piece * 500 < 1.2 * BACKUP_SILENCE_MS_MAX; piece++) {
    const xid = client.getData(`${BACKUP_PATH}/${piece}`);
    ensemble.run(500);
    expect(client.err(xid)).toBe('OK');
  }
});

test('a backup that is refused ends the one before it', () => {
  const { ensemble, client } = started();
  client.getData(BACKUP_PATH);
  client.create('/hidden', { acl: [entryOf('digest ann:one')] });
  const xids = [client.getData(BACKUP_PATH), client.getData(`${BACKUP_PATH}/0`)];
  ensemble.settle();
  expect(xids.map((xid) => client.err(xid))).toEqual(['NO_AUTH', 'NO_NODE']);
});
