/**
 * The inputs of Apache's advisories that need no socket (docs/operating/security.md#threat-model).
 */
import {
  decodeClientMessage,
  encodeClientMessage,
  NO_ZXID,
  OPEN_ACL_UNSAFE,
  OpCode,
  Permission,
  QUOTA_PATH,
} from '@quorate/protocol/internal';
import { DataTree } from '@quorate/tree';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { ServerOptions } from '../src/index.ts';
import { TestEnsemble } from './support/test-ensemble.ts';

const only = (perms: number) => [{ perms, id: { scheme: 'world', id: 'anyone' } }];

function started(size = 1, options: Partial<ServerOptions> = {}) {
  const ensemble = new TestEnsemble(size, options).ready();
  return { ensemble, client: ensemble.client(ensemble.leader) };
}

function restart(ensemble: TestEnsemble): void {
  const sids = [...ensemble.servers.keys()];
  for (const sid of sids) ensemble.crash(sid);
  for (const sid of sids) ensemble.start(sid);
  ensemble.ready();
}

const multiRead = (length: number, type: typeof OpCode.getData | typeof OpCode.getChildren) =>
  ({ type: OpCode.multiRead, ops: Array.from({ length }, () => ({ type, path: '/a', watch: false })) }) as const;

test('a multiRead does no read beyond the first that does not fit (CVE-2026-100302)', () => {
  const { ensemble, client } = started();
  client.create('/a', { data: 'x'.repeat(2 ** 20) });
  ensemble.settle();
  const reads = vi.spyOn(ensemble.leader.tree, 'data');
  client.send(multiRead(1_000, OpCode.getData));
  expect(reads.mock.calls.length).toBe(61);
});

test.each([{ multiReadOpsMax: 3 }, { multiReadBytesMax: 12 }])('%j refuses a whole multiRead above it', (limit) => {
  const { ensemble, client } = started(1, limit);
  client.create('/a', { data: 'four' });
  client.create('/a/four');
  for (const reader of [client, ensemble.client(ensemble.leader, {}, { onlyEncodes: true })])
    for (const type of [OpCode.getData, OpCode.getChildren])
      expect([3, 4].map((length) => reader.err(reader.send(multiRead(length, type))))).toEqual(['OK', 'BAD_ARGUMENTS']);
});

test('a write that follows a pending setACL meets the new ACL (CVE-2026-100235)', () => {
  const { ensemble, client } = started(3);
  client.create('/a');
  const other = ensemble.client(ensemble.leader);
  client.send({ type: OpCode.setACL, path: '/a', acl: only(Permission.READ), version: -1 });
  const xids = [
    other.setData('/a', 'x'),
    other.create('/a/b'),
    other.send({ type: OpCode.setACL, path: '/a', acl: OPEN_ACL_UNSAFE, version: -1 }),
  ];
  ensemble.settle();
  expect(xids.map((xid) => other.err(xid))).toEqual(['NO_AUTH', 'NO_AUTH', 'NO_AUTH']);
});

test('restored watches report no znode that the client may not read (CVE-2026-59739)', () => {
  const { ensemble, client } = started();
  client.create('/secret', { acl: only(Permission.WRITE) });
  client.create('/open');
  const paths = ['/secret', '/open'];
  client.send({ type: OpCode.setWatches, relativeZxid: NO_ZXID, dataWatches: paths, existWatches: paths, childWatches: paths });
  ensemble.settle();
  expect(client.events).toEqual(['3 /open', '1 /open', '4 /open']);
});

test('a client cannot send deleteContainer (CVE-2026-79993)', () => {
  const { ensemble, client } = started();
  client.create('/a');
  const header = encodeClientMessage({ kind: 'request', xid: 9, request: { type: OpCode.ping } }).subarray(4);
  client.deliver(decodeClientMessage(Uint8Array.of(...header.with(-1, OpCode.deleteContainer), ...new TextEncoder().encode('/a'))));
  ensemble.settle();
  expect(client.err(9)).toBe('UNIMPLEMENTED');
  expect(ensemble.leader.tree.find('/a')).toBeDefined();
});

test('a very deep tree survives snapshots and a restart (CVE-2026-115448)', () => {
  const { ensemble, client } = started(1, { snapshotEvery: 1_000 });
  for (let depth = 1; depth <= 3_000; depth++) client.create('/a'.repeat(depth));
  ensemble.settle();
  restart(ensemble);
  expect(DataTree.deserialize(ensemble.leader.tree.serialize()).find('/a'.repeat(3_000))).toBeDefined();
});

test('any znodes below /zookeeper/quota leave the servers alive and equal (CVE-2026-100300)', async () => {
  const quotas = ['', '/a', '/zookeeper', QUOTA_PATH].flatMap((top) =>
    ['', '/zookeeper_limits', '/zookeeper_stats'].map((name) => QUOTA_PATH + top + name),
  );
  const paths = ['/a', '/a/b', ...quotas];
  const data = fc.oneof(fc.string(), fc.constantFrom('', 'count', 'count=x', '=;=', 'count=1,bytes=1', `count=${'9'.repeat(30)}`));
  const writes = fc.array(fc.tuple(fc.constantFrom('create', 'setData', 'delete'), fc.constantFrom(...paths), data), { minLength: 40 });
  const property = fc.property(writes, (drawn) => {
    const { ensemble, client } = started(3, { enforceQuota: true });
    for (const path of paths) client.create(path);
    for (const [op, path, text] of drawn)
      if (op === 'create') client.create(path, { data: text, flags: text.length % 2 });
      else if (op === 'setData') client.setData(path, text);
      else client.delete(path);
    client.send({ type: OpCode.closeSession });
    ensemble.settle();
    restart(ensemble);
    expect(new Set([...ensemble.servers.values()].map(({ tree }) => tree.serialize().join())).size).toBe(1);
  });
  await fc.assert(property, { numRuns: 30 });
});

test.each(['limits', 'stats'])('the %s of a quota have at most 256 bytes', (name) => {
  const { ensemble, client } = started();
  const [path, data] = [`${QUOTA_PATH}/a/zookeeper_${name}`, 'x'.repeat(257)];
  client.create(`${QUOTA_PATH}/a`, { data });
  const xids = [client.create(path, { data }), client.create(path, { data: data.slice(1) }), client.setData(path, data)];
  ensemble.settle();
  expect(xids.map((xid) => client.err(xid))).toEqual(['BAD_ARGUMENTS', 'OK', 'BAD_ARGUMENTS']);
});
