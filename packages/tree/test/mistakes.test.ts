// The mistakes of a program that uses the tree without a server.
import { runInNewContext } from 'node:vm';
import { type Acl, decodeTxn, encodeTxn, OPEN_ACL_UNSAFE, OpCode, READ_ACL_UNSAFE, type Txn, type TxnHeader } from '@quorate/protocol';
import { beforeEach, describe, expect, test } from 'vitest';
import { type ChangeListener, DataTree, type NodeHandle, type Zxid } from '../src/index.js';

let tree: DataTree;
beforeEach(() => {
  tree = new DataTree();
});

const headerOf = ({ type }: Txn): TxnHeader => ({ type, clientId: 7n, cxid: 1, zxid: (tree.lastZxid + 1) as Zxid, time: 0 });
const apply = (txn: Txn, listener?: ChangeListener) => tree.apply(headerOf(txn), txn, listener);
const nodeAt = (path: string) => tree.find(path) as NodeHandle;
const multi = (...txns: Txn[]): Txn => ({ type: OpCode.multi, txns });

function create(path: string, parentCVersion: number, fields: object = {}): Txn {
  return { type: OpCode.create, path, data: null, acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion, ...fields };
}

function expectRefusal(call: () => unknown, message: string): void {
  const before = tree.serialize();
  expect(call).toThrow(message);
  expect(tree.serialize()).toEqual(before);
}

describe.each<[string, (header: TxnHeader, txn: Txn) => unknown]>([
  ['apply', (header, txn) => tree.apply(header, txn, () => {})],
  ['replay', (header, txn) => tree.replay(header, txn, () => {})],
  ['encodeTxn', encodeTxn],
])('%s', (_, call) => {
  test.each([
    ['clientId', 7],
    ['clientId', '7'],
    ['clientId', 2n ** 63n],
    ['zxid', '1'],
    ['zxid', 1n],
    ['time', Number.NaN],
    ['time', '5'],
    ['type', undefined],
  ])('refuses a header whose %s is %o', (field, value) => {
    const txn = create('/a', 1);
    expectRefusal(() => call({ ...headerOf(txn), [field]: value }, txn), `header.${field} must`);
  });

  test.each<[string, object]>([
    ['txn.type', { type: 'create' }],
    ['txn.path', { path: undefined }],
    ['txn.data', { data: 'text' }],
    ['txn.data', { data: new ArrayBuffer(1) }],
    ['txn.data', { type: OpCode.setData, path: '/', data: Uint16Array.of(300), version: 1 }],
    ['txn.acl', { acl: undefined }],
    ['id.scheme in txn.acl', { acl: [{ perms: 1, scheme: 'world', id: 'anyone' }] }],
    ['txn.parentCVersion', { parentCVersion: undefined }],
    ['txn.version', { type: OpCode.setData }],
    ['txn.ttl', { type: OpCode.createTTL }],
    ['txn.timeOut', { type: OpCode.createSession, timeout: 4_000 }],
    ['txn.paths', { type: OpCode.closeSession, paths: '/a' }],
    ['txn.err', { type: OpCode.error, err: 'NO_NODE' }],
    ['txn.txns', { type: OpCode.multi }],
    ['txn.data', multi(create('/a', 1), create('/b', 2, { data: 'text' }))],
    ['a multi', multi({ type: OpCode.setACL, path: '/', acl: READ_ACL_UNSAFE, version: 1 })],
  ])('names the mistake in %s (%#)', (name, fields) => {
    const txn = create('/a', 1, fields);
    expectRefusal(() => call(headerOf(txn), txn), `${name} must`);
  });
});

test('a payload carries the bytes of another realm', () => {
  const made = create('/a', 1, { data: runInNewContext('Uint8Array.of(42)') });
  const { header, txn } = decodeTxn(encodeTxn(headerOf(made), made));
  tree.apply(header, txn);
  expect(tree.data(nodeAt('/a'))).toEqual(Uint8Array.of(42));
});

test.each<[string, Txn, object?]>([
  ['delete of "/a" breaks the rule that a removed znode has no children', { type: OpCode.delete, path: '/a' }],
  ['create of "/b" breaks the rule that parentCVersion is cversion(parent) + 1', multi(create('/b', 1))],
  ['begins with /', create('b', 2)],
  ['has a name', create('/a/', 2)],
  ['once and in order, but 0x1 comes after 0x1', create('/b', 2), { zxid: 1 }],
])('a refused txn changes nothing: %s', (message, txn, fields = {}) => {
  apply(multi(create('/a', 1), create('/a/x', 1)));
  expectRefusal(() => tree.apply({ ...headerOf(txn), ...fields }, txn), message);
  expect(apply(create('/b', 2)).err).toBe(0);
});

test('half of a multi reaches neither a snapshot nor the next txn', () => {
  const earlier = tree.snapshot();
  expect(() => apply(multi(create('/a', 1), create('/b', 1)))).toThrow('create of "/b"');
  for (const call of [() => tree.snapshot(), () => tree.pages(), () => apply(create('/c', 2))])
    expect(call).toThrow(/half of a txn.*create of "\/b"/);
  tree = DataTree.deserialize(Buffer.concat([...earlier]));
  expect(apply(create('/a', 1)).err).toBe(0);
});

test.each<[string, (path: string) => unknown]>([
  ['failed at /a', (path) => expect.fail(`failed at ${path}`)],
  ['a listener must not call apply', () => apply(create('/a/x', 1))],
  ['a listener must not call snapshot', () => tree.serialize()],
])('a txn is applied whole despite its listener: %s', (message, act) => {
  const txn = multi(create('/a', 1), create('/b', 2));
  const other = new DataTree();
  other.apply(headerOf(txn), txn);
  const told: string[] = [];
  const listener: ChangeListener = (_, path) => {
    told.push(path);
    act(path);
  };
  expect(() => apply(txn, listener)).toThrow(message);
  expect(told).toEqual(['/a', '/b']);
  expect(tree.serialize()).toEqual(other.serialize());
  expect(apply(create('/c', 3)).err).toBe(0);
});

test.each<[string, () => unknown]>([
  ['node', () => tree.data('/' as never)],
  ['node', () => tree.stat(nodeAt('/none'))],
  ['node', () => tree.children(null as never)],
  ['session', () => tree.ephemeralsOf(7 as never)],
  ['the listener', () => apply(create('/a', 1), {} as never)],
  ['pieceBytesMax', () => tree.snapshot(0)],
  ['bytes', () => DataTree.deserialize([...tree.snapshot()] as never)],
])('a wrong argument is named: %s (%#)', (name, call) => expectRefusal(call, `${name} must be`));

test('the lists that a read returns cannot change the tree', () => {
  apply(create('/a', 1, { acl: READ_ACL_UNSAFE }));
  (tree.children(nodeAt('/')) as string[]).sort().shift();
  expect(tree.children(nodeAt('/'))).toEqual(['zookeeper', 'a']);
  expect(() => (tree.acl(nodeAt('/a')) as Acl[]).push(...OPEN_ACL_UNSAFE)).toThrow(TypeError);
});

test('a loop over the ephemerals may close their sessions, also after a restore and an abandoned snapshot', () => {
  apply(multi(create('/a', 1, { ephemeral: true }), create('/b', 2, { ephemeral: true })));
  tree = DataTree.deserialize(tree.serialize());
  tree.snapshot(16).next();
  const seen: string[] = [];
  for (const [, path] of tree.ephemerals()) {
    seen.push(path);
    apply({ type: OpCode.closeSession, paths: null });
  }
  expect(seen).toEqual(['/a']);
  expect(tree.ephemeralCount).toBe(0);
});

test('a time with a fraction gives the snapshot that its payload gives', () => {
  const made = create('/a', 1);
  const stamped = { ...headerOf(made), time: 1_000.75 };
  const { header, txn } = decodeTxn(encodeTxn(stamped, made));
  const other = new DataTree();
  other.apply(header, txn);
  tree.apply(stamped, made);
  expect(tree.serialize()).toEqual(other.serialize());
});
