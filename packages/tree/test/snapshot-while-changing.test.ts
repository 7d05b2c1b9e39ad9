import { finish, OPEN_ACL_UNSAFE, OpCode, READ_ACL_UNSAFE, type Zxid } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runs } from '../../../checks/harness/runs.ts';
import { DataTree } from '../src/index.js';
import { PieceReader } from '../src/internal.js';
import { TIGHT } from './layout.js';
import { TreeModel } from './tree-model.js';
import { type At, apply, attempt, SESSIONS, type Step, steps } from './txn-generator.js';

/** A tree that applies the generator's single-txn steps. */
class Machine {
  readonly tree = new DataTree(TIGHT);
  private readonly model = new TreeModel();
  private count = 0;

  take(step: Step): void {
    if (step.kind !== 'one') return;
    const zxid = ++this.count;
    const at: At = { zxid, time: zxid, session: SESSIONS[step.attempt.session] as bigint };
    const expected = attempt(this.model, step.attempt, at);
    if (expected === undefined) return;
    const { txn } = expected;
    this.tree.apply({ clientId: at.session, cxid: 1, zxid: zxid as Zxid, time: zxid, type: txn.type }, txn, () => {});
  }
}

test('a snapshot shows the tree as of its start, although txns are applied between its pieces', async () => {
  const pace = fc.array(fc.nat(3), { minLength: 1, maxLength: 8 });
  const pieceBytes = fc.integer({ min: 1, max: 300 });
  await fc.assert(
    fc.property(steps, steps, fc.array(fc.record({ pace, pieceBytes }), { minLength: 1, maxLength: 3 }), (before, during, snapshots) => {
      const machine = new Machine();
      for (const step of before) machine.take(step);
      // The snapshots start a third of the run apart, so that they overlap.
      const begun: { expected: Uint8Array; pieces: Generator<Uint8Array>; got: number[]; pace: number[]; max: number }[] = [];
      during.forEach((step, index) => {
        const next = snapshots[begun.length];
        if (next !== undefined && index % Math.ceil(during.length / 3) === 0) {
          const { tree } = machine;
          begun.push({
            expected: tree.serialize(),
            pieces: tree.snapshot(next.pieceBytes),
            got: [],
            pace: next.pace,
            max: next.pieceBytes,
          });
        }
        for (const one of begun) for (let taken = one.pace[index % one.pace.length] as number; taken > 0; taken--) takePiece(one);
        machine.take(step);
      });
      for (const one of begun) {
        while (takePiece(one)) continue;
        expect(Uint8Array.from(one.got)).toEqual(one.expected);
      }
    }),
    { numRuns: runs(100) },
  );
}, 30_000);

test('pages show the tree as of their start, although txns are applied between their pieces', async () => {
  await fc.assert(
    fc.property(steps, steps, fc.integer({ min: 1, max: 9 }), (before, during, txnsPerPiece) => {
      const machine = new Machine();
      for (const step of before) machine.take(step);
      const expected = machine.tree.serialize();
      const pages = machine.tree.pages();
      const got: Uint8Array[] = [];
      for (const [index, step] of during.entries()) {
        machine.take(step);
        const piece = index % txnsPerPiece === txnsPerPiece - 1 ? pages.next() : undefined;
        if (piece?.done === false) got.push(piece.value);
      }
      expect(finish(DataTree.readPages(new PieceReader([...got, ...pages]))).serialize()).toEqual(expected);
    }),
    { numRuns: runs(100) },
  );
});

// Only the first change after the start finds a page shared, so each kind of change must be first.
describe.each<[string, Parameters<typeof apply>[1]]>([
  ['a create in a freed row', { type: OpCode.create, path: '/new', data: null, acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion: 3 }],
  ['a first child', { type: OpCode.create, path: '/leaf/new', data: null, acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion: 1 }],
  ['a delete', { type: OpCode.delete, path: '/leaf' }],
  ['a setData', { type: OpCode.setData, path: '/leaf', data: Uint8Array.of(9), version: 1 }],
  ['a setACL', { type: OpCode.setACL, path: '/leaf', acl: READ_ACL_UNSAFE, version: 1 }],
])('if the first change is %s', (_, change) => {
  test('a snapshot of either form has the bytes that it would have had without it', () => {
    for (const start of [(tree: DataTree) => tree.pages(), (tree: DataTree) => tree.snapshot(100)]) {
      const tree = new DataTree();
      for (const [path, parentCVersion] of Object.entries({ '/gone': 1, '/gone/child': 1, '/leaf': 2 }))
        apply(tree, { type: OpCode.create, path, data: Uint8Array.of(1), acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion });
      for (const path of ['/gone/child', '/gone']) apply(tree, { type: OpCode.delete, path });
      const [expected, pieces] = [[...start(tree)], start(tree)];
      apply(tree, change);
      expect([...pieces]).toEqual(expected);
    }
  });
});

function takePiece({ pieces, got, max }: { pieces: Generator<Uint8Array>; got: number[]; max: number }): boolean {
  const { done, value } = pieces.next();
  if (done === true) return false;
  if (value.length === 0 || value.length > max) throw new Error(`a piece of ${value.length} bytes, where ${max} are allowed`);
  got.push(...value);
  return true;
}

test('returned data stay unchanged through setData, delete and the compaction of their chunk', () => {
  const tree = new DataTree(TIGHT);
  const create = (path: string, cversion: number, data: Uint8Array): void =>
    apply(tree, { type: OpCode.create, path, data, acl: READ_ACL_UNSAFE, ephemeral: false, parentCVersion: cversion });
  const views: { readonly view: Uint8Array; readonly copy: Uint8Array }[] = [];
  for (let round = 1; round <= 100; round++) {
    const path = `/n${round}`;
    create(path, round, Uint8Array.of(round, 1, 2, 3));
    if (round > 5) apply(tree, { type: OpCode.setData, path: `/n${round - 5}`, data: new Uint8Array(round).fill(round), version: 1 });
    if (round > 9) apply(tree, { type: OpCode.delete, path: `/n${round - 9}` });
    for (const back of [0, 5]) {
      const node = tree.find(`/n${round - back}`);
      const view = node === undefined ? null : tree.data(node);
      if (view !== null) views.push({ view, copy: view.slice() });
    }
  }
  for (const { view, copy } of views) expect(view).toEqual(copy);
});

test('a snapshot keeps the ephemerals and ACL lists that are removed while it is written', () => {
  const tree = new DataTree();
  const ephemerals = Array.from({ length: 50 }, (_, index) => `/e${index}`);
  ephemerals.forEach((path, index) => {
    const acl = [{ perms: 31, id: { scheme: 'digest', id: `user${index}:x` } }];
    apply(tree, { type: OpCode.create, path, data: null, acl, ephemeral: true, parentCVersion: index + 1 });
  });
  const expected = tree.serialize();
  const pieces = tree.snapshot(100);
  const got = [...(pieces.next().value as Uint8Array)];
  apply(tree, { type: OpCode.closeSession, paths: ephemerals });
  apply(tree, { type: OpCode.create, path: '/e7', data: null, acl: OPEN_ACL_UNSAFE, ephemeral: true, parentCVersion: 51 });
  for (const piece of pieces) got.push(...piece);
  expect(Uint8Array.from(got)).toEqual(expected);
});
