import {
  concatBytes,
  finish,
  isProtocolError,
  OPEN_ACL_UNSAFE,
  OpCode,
  READ_ACL_UNSAFE,
  type Txn,
  type Zxid,
} from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesCopiedBy } from '../../../checks/harness/copied-bytes.ts';
import { DataTree, type DataTreeOptions, PieceReader } from '../src/internal.js';
import { type NameHash, nameHash } from '../src/name-hash.js';

function apply(tree: DataTree, txn: Txn, { time = 1, gap = 1 } = {}): void {
  tree.apply({ clientId: 9n, cxid: 1, zxid: (tree.lastZxid + gap) as Zxid, time, type: txn.type }, txn, () => {});
}

function creation(tree: DataTree, path: string, { data = Uint8Array.of(1, 2, 3), ephemeral = false, acl = OPEN_ACL_UNSAFE } = {}): Txn {
  const parent = tree.find(path.slice(0, path.lastIndexOf('/')) || '/');
  return { type: OpCode.create, path, data, acl, ephemeral, parentCVersion: parent === undefined ? 0 : tree.cversion(parent) + 1 };
}

/** Returns a tree with every kind of record, a free row and unused blobs. */
function sample(options?: DataTreeOptions): DataTree {
  const tree = new DataTree(options);
  for (const path of ['/a', '/gone', '/a/b', '/a/c', '/\u00e4']) apply(tree, creation(tree, path));
  apply(tree, creation(tree, '/e', { ephemeral: true, acl: READ_ACL_UNSAFE }), { time: 1e12 });
  apply(tree, { type: OpCode.setData, path: '/a', data: Uint8Array.of(7), version: 1 });
  apply(tree, { type: OpCode.delete, path: '/gone' });
  return tree;
}

function wide(count: number, data?: Uint8Array<ArrayBuffer>): DataTree {
  const tree = new DataTree();
  for (let index = 0; index < count; index++)
    apply(tree, creation(tree, `/n${index}`, { ephemeral: index % 2 === 0, ...(data && { data }) }));
  return tree;
}

function read(pieces: Iterable<Uint8Array>, options?: DataTreeOptions, trustsDigests = true): DataTree {
  return finish(DataTree.readPages(new PieceReader([...pieces]), options, trustsDigests));
}

function bytesOf(tree: DataTree): Buffer {
  return Buffer.from(concatBytes([...tree.pages()]));
}

test('pages may be split anywhere, and given as Buffers', () => {
  const tree = sample();
  const bytes = bytesOf(tree);
  for (let length = 1; length <= bytes.length; length += 23) {
    const pieces = Array.from({ length: Math.ceil(bytes.length / length) }, (_, i) => bytes.subarray(i * length, (i + 1) * length));
    const copy = read(pieces);
    expect(copy.serialize()).toEqual(tree.serialize());
    expect(copy.data(copy.find('/a') as never)?.constructor).toBe(Uint8Array);
  }
});

test('zxids and times survive, whatever their differences', async () => {
  const edge = fc.oneof(fc.integer({ min: 2045, max: 2051 }), fc.integer({ min: 1, max: 5000 }), fc.constant(2 ** 32));
  await fc.assert(
    fc.property(fc.array(fc.tuple(edge, edge, fc.constantFrom(1, -1, 0))), (rows) => {
      const tree = new DataTree();
      let time = 0;
      // The first row is freed and taken again, so that a czxid also falls.
      apply(tree, creation(tree, '/first'));
      for (const [index, [gap, step, sign]] of rows.entries()) {
        time += sign * step;
        if (index === rows.length - 1) apply(tree, { type: OpCode.delete, path: '/first' });
        apply(tree, creation(tree, `/n${index}`), { time, gap });
      }
      expect(read(tree.pages()).serialize()).toEqual(tree.serialize());
    }),
  );
});

test('a large tree is read in many steps, and uses its blobs where they lie', () => {
  const tree = wide(10_000);
  const pieces = [...tree.pages()];
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThanOrEqual(64 * 1024);
  expect([...DataTree.readPages(new PieceReader(pieces), {}, true)].length).toBeGreaterThan(40);
  expect([...DataTree.deserializeInSteps(new PieceReader([tree.serialize()]))].length).toBeGreaterThan(40);
  const copy = read(pieces);
  expect(Buffer.compare(copy.serialize(), tree.serialize())).toBe(0);
  expect(pieces.map(({ buffer }) => buffer).includes(copy.data(copy.find('/n5000') as never)?.buffer as ArrayBuffer)).toBe(true);
});

test('neither tree shares changing bytes with the pieces', () => {
  const tree = sample();
  const [expected, pieces] = [tree.serialize(), [...tree.pages()]];
  const copy = read(pieces);
  for (let version = 2; version < 200; version++)
    apply(copy, { type: OpCode.setData, path: '/a', data: new Uint8Array(99).fill(5), version });
  expect(read(pieces).serialize()).toEqual(expected);
  for (const piece of pieces) piece.fill(0);
  expect(tree.serialize()).toEqual(expected);
});

test('pages hold neither the key of the hash nor deleted data', () => {
  expect(bytesOf(sample({ hashSeed: 12_345 }))).toEqual(bytesOf(sample({ hashSeed: 54_321 })));
  expect(bytesOf(sample()).includes('gone')).toBe(false);
});

test('the reader hashes every name under its own key', () => {
  const hashed = new Set<string>();
  const hash: NameHash = (parent, text, start, end) => {
    hashed.add(typeof text === 'string' ? text.slice(start, end) : String.fromCharCode(...text.subarray(start, end)));
    return nameHash(7)(parent, text, start, end);
  };
  const tree = read(sample().pages(), { hash } as DataTreeOptions);
  expect([...hashed].sort()).toEqual(['a', 'b', 'c', 'config', 'e', 'quota', 'zookeeper', '\u00e4']);
  for (const path of ['/a/b', '/a/c', '/e', '/\u00e4']) expect(tree.find(path)).toBeDefined();
});

test('the digest may be switched on or off at a start', () => {
  const [on, off] = [sample(), sample({ digest: false })];
  expect(read(off.pages()).serialize()).toEqual(on.serialize());
  expect(bytesOf(read(on.pages(), { digest: false }))).toEqual(bytesOf(off));
});

test('a reader that does not trust the digests notices changed data', () => {
  const bytes = bytesOf(wide(1, new TextEncoder().encode('balance')));
  bytes.write('B', bytes.indexOf('balance'));
  expect(() => read([bytes], {}, false)).toThrow('the snapshot says that its tree has the digest');
});

test('pages that are cut, extended or in the other byte order are refused', () => {
  const bytes = bytesOf(sample());
  const padded = Buffer.concat([bytes, Buffer.alloc(4 - (bytes.length % 4))]);
  const spoiled = [...Array.from(bytes.keys(), (length) => bytes.subarray(0, length)), padded, Buffer.from(padded).swap32()];
  for (const each of spoiled) expect(() => read([each])).toThrow(expect.toSatisfy(isProtocolError));
});

test('any changed byte gives an error or a well-formed tree', () => {
  const bytes = bytesOf(sample());
  const outcomes = new Set<string>();
  for (const at of bytes.keys())
    for (const value of [0, 1, 2, 4, 6, 7, 8, 0x2f, 0x62, 0x80, 0xff]) {
      const changed = Buffer.from(bytes).fill(value, at, at + 1);
      let tree: DataTree;
      try {
        tree = read([changed], { digest: false });
      } catch (error) {
        if (!isProtocolError(error)) throw error;
        outcomes.add(error.message.replace(/.*: /, ''));
        continue;
      }
      // The portable reader checks every rule of a tree.
      expect(DataTree.deserialize(tree.serialize(), { digest: false }).nodeCount).toBe(tree.nodeCount);
    }
  const rules = ['a child is a znode with one parent', 'every znode lies below the root', 'a path occurs once', 'a free row has no blob'];
  expect([...outcomes]).toEqual(expect.arrayContaining(rules));
});

test('a tree is sparse once most of many rows are free', () => {
  const tree = wide(20_000);
  expect(tree.isSparse).toBe(false);
  for (let index = 0; index < 16_000; index++) apply(tree, { type: OpCode.delete, path: `/n${index}` });
  expect(tree.isSparse).toBe(true);
  expect(DataTree.deserialize(tree.serialize()).isSparse).toBe(false);
});

test('pages copy no large value, and keep it although its znode changes', () => {
  const tree = wide(1, new Uint8Array(100_000).fill(1));
  const before = bytesOf(tree);
  const pieces: Uint8Array[] = [];
  expect(bytesCopiedBy(() => pieces.push(...tree.pages()))).toBeLessThan(10_000);
  apply(tree, { type: OpCode.setData, path: '/n0', data: new Uint8Array(100_000).fill(2), version: 1 });
  expect(before.equals(concatBytes(pieces))).toBe(true);
});
