/**
 * Reads a tree that page-snapshot.ts has written. It trusts no number: any bytes give a well-formed
 * tree or a `ProtocolError`, in linear time. Computing the links that were left out also proves
 * that the rows form a tree.
 */
import { type Acl, JuteReader, readAclList, type Steps } from '@quorate/protocol/internal';
import { BUILT_IN_PATHS } from './built-in-znodes.js';
import { DIFFERENCE_BITS, FLAG_BITS, Has } from './page-snapshot.js';
import type { PieceReader } from './piece-reader.js';
import { endsStep } from './steps.js';
import { TreeDigest } from './tree-digest.js';
import { check, type DecodedTree, ownChecked, PATH_LENGTH_MAX, readDigest } from './tree-snapshot.js';
import { Int, Long, NO_NODE, type NodeHandle, ROOT, type StoredRow, type ZnodePages } from './znode-pages.js';
import { type StoreLayout, ZnodeStore } from './znode-store.js';

/** A tree whose rows have the digests that were stored. */
export interface LoadedTree extends DecodedTree {
  /** The sum of these digests. */
  readonly sum: TreeDigest;
}

/** A list of the snapshot, and its number in the new store once a znode uses it. */
interface List {
  readonly acl: readonly Acl[];
  number: number | undefined;
}

/** A znode whose children are not all linked yet. The path of the root counts as empty. */
interface Parent {
  readonly node: NodeHandle;
  readonly pathLength: number;
  /** The last child that is linked, and the number of such children. */
  last: NodeHandle;
  count: number;
}

export class PageLoader {
  private readonly input: PieceReader;
  private readonly store: ZnodeStore;
  private readonly rows: ZnodePages;
  /** The bits of a stored digest that are kept: none if the tree keeps no digest. */
  private readonly digestMask: number;
  private readonly sum = new TreeDigest();
  private readonly lists = new Map<number, List>();
  private readonly freeRows: NodeHandle[] = [];
  private block = new JuteReader(new Uint8Array(0));
  /** The last znode that was read. */
  private readonly row: StoredRow = { czxid: 0, ctime: 0, nextSibling: NO_NODE, content: 0, digest: 0 };

  constructor(input: PieceReader, options: StoreLayout & { readonly digest?: boolean }) {
    this.input = input;
    this.store = new ZnodeStore(undefined, options);
    this.rows = this.store.rows;
    this.digestMask = options.digest === false ? 0 : -1;
  }

  /** @throws ProtocolError if the bytes do not encode a tree. */
  *load(): Steps<LoadedTree> {
    const { store } = this;
    const head = this.record();
    const lastZxid = head.zxid();
    check(lastZxid >= 0, 'the zxid of a snapshot is not negative');
    const digest = readDigest(head);
    const counts = { lists: head.int(), rows: head.int(), owned: head.int(), arrays: head.int() };
    check(Math.min(...Object.values(counts)) >= 0, 'a count is not negative');
    const owned: { readonly owner: bigint; readonly node: NodeHandle }[] = [];
    const lengths: number[] = [];
    yield* this.readRecords(counts.lists, (reader) => this.lists.set(reader.int(), { acl: readAclList(reader), number: undefined }));
    yield* this.readRecords(counts.rows, (reader) => this.readRow(reader));
    yield* this.readRecords(counts.owned, (reader) => owned.push({ owner: reader.long(), node: reader.int() as NodeHandle }));
    yield* this.readRecords(counts.arrays, (reader) => lengths.push(reader.int()));
    this.block.finish();
    for (const length of lengths) {
      check(this.rows.blobs.adopt(this.input.bytes(length)), 'an array has whole blobs, and a znode has one blob');
      yield;
    }
    check(this.input.remaining === 0, 'nothing follows the blobs');
    yield* this.releaseFreeRows();
    yield* this.linkAll();
    check(yield* store.index.build(), 'a path occurs once');
    for (const path of BUILT_IN_PATHS) check(store.find(path) !== undefined, 'a tree has its built-in znodes');
    for (const [index, { owner, node }] of owned.entries()) {
      ownChecked(store, node, owner);
      if (endsStep(index + 1)) yield;
    }
    return { store, lastZxid, digest, sum: this.sum };
  }

  /** Returns the reader of the block that has the next record. */
  private record(): JuteReader {
    if (this.block.remaining === 0) this.block = new JuteReader(this.input.bytes(this.input.int()));
    return this.block;
  }

  private *readRecords(count: number, read: (reader: JuteReader) => void): Steps<void> {
    for (let done = 1; done <= count; done++) {
      read(this.record());
      if (endsStep(done)) yield;
    }
  }

  private readRow(reader: JuteReader): void {
    const { rows, row } = this;
    const node = rows.takeBlank();
    const head = reader.int();
    if ((head & Has.znode) === 0) {
      this.freeRows.push(node);
      return;
    }
    row.nextSibling = reader.int();
    row.content = reader.int() & this.digestMask;
    row.digest = reader.int() & this.digestMask;
    const isFar = (head & Has.creation) !== 0;
    row.czxid = isFar ? reader.zxid() : row.czxid + (head >> (FLAG_BITS + DIFFERENCE_BITS));
    row.ctime = isFar ? reader.longNumber() : row.ctime + ((head << DIFFERENCE_BITS) >> (FLAG_BITS + DIFFERENCE_BITS));
    check(isFar || (row.czxid >= 0 && row.czxid <= Number.MAX_SAFE_INTEGER), 'a difference leads to a zxid');
    check(Math.abs(row.ctime) <= Number.MAX_SAFE_INTEGER, 'a difference leads to a time');
    rows.fill(node, row);
    this.sum.add(row.digest);
    if ((head & (Has.change | Has.acl | Has.directory)) !== 0) this.readFurtherFields(reader, node, head);
  }

  private readFurtherFields(reader: JuteReader, node: NodeHandle, flags: number): void {
    const { rows } = this;
    if ((flags & Has.change) !== 0) {
      rows.setLong(node, Long.mzxid, reader.zxid());
      rows.setLong(node, Long.mtime, reader.longNumber());
      rows.setInt(node, Int.version, reader.int());
    }
    if ((flags & Has.acl) !== 0) rows.setInt(node, Int.acl, this.acquireList(reader.int()));
    if ((flags & Has.directory) !== 0) {
      rows.setLong(node, Long.pzxid, reader.zxid());
      rows.setInt(node, Int.cversion, reader.int());
      rows.setInt(node, Int.aversion, reader.int());
      rows.setInt(node, Int.firstChild, reader.int());
    }
  }

  private acquireList(stored: number): number {
    const list = this.lists.get(stored);
    check(list !== undefined, 'a znode names a list of the snapshot');
    if (list.number === undefined) list.number = this.store.acls.acquire(list.acl);
    else this.store.acls.acquireAgain(list.number);
    return list.number;
  }

  /** Frees the rows from the last one on, so that new znodes fill the first gaps. */
  private *releaseFreeRows(): Steps<void> {
    for (let node = this.freeRows.pop(); node !== undefined; node = this.freeRows.pop()) {
      check(!this.rows.isLive(node), 'a free row has no blob');
      this.rows.releaseBlank(node);
      if (endsStep(this.freeRows.length + 1)) yield;
    }
  }

  /** Follows the lists of children from the root. Each znode must occur in exactly one. */
  private *linkAll(): Steps<void> {
    const { rows, store } = this;
    check(rows.isLive(ROOT) && rows.name(ROOT) === '' && rows.int(ROOT, Int.nextSibling) === NO_NODE, 'the root comes first');
    store.pathAndDataLength = rows.dataLength(ROOT);
    const parents: Parent[] = [{ node: ROOT, pathLength: 0, last: NO_NODE, count: 0 }];
    let linked = 1;
    for (let parent = parents.pop(); parent !== undefined; parent = parents.pop()) {
      for (let node = rows.int(parent.node, Int.firstChild) as NodeHandle; node !== NO_NODE;) {
        node = this.link(parent, node, parents);
        if (endsStep(++linked)) yield;
      }
      rows.setInt(parent.node, Int.lastChild, parent.last);
      rows.setInt(parent.node, Int.childCount, parent.count);
    }
    check(linked === rows.count, 'every znode lies below the root');
  }

  /** Links the next child of a parent, and returns the one after it. */
  private link(parent: Parent, node: NodeHandle, parents: Parent[]): NodeHandle {
    const { rows } = this;
    check(node !== ROOT && rows.isLive(node) && rows.int(node, Int.parent) === NO_NODE, 'a child is a znode with one parent');
    const nameLength = rows.blobs.nameLength(rows.blobOf(node));
    const pathLength = parent.pathLength + 1 + nameLength;
    check(nameLength > 0 && pathLength <= PATH_LENGTH_MAX, 'a name is not empty, and a path is no longer than a frame');
    this.store.index.prepare(node, parent.node);
    rows.setInt(node, Int.previousSibling, parent.last);
    parent.last = node;
    parent.count++;
    this.store.pathAndDataLength += pathLength + rows.dataLength(node);
    if (rows.int(node, Int.firstChild) !== NO_NODE) parents.push({ node, pathLength, last: NO_NODE, count: 0 });
    return rows.int(node, Int.nextSibling) as NodeHandle;
  }
}
