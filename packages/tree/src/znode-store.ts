/**
 * The structure of the tree: the znodes, their parents and children, their owners and their ACLs.
 * It knows nothing of txns, versions or zxids.
 *
 * The children of a znode are a linked list through the rows, in the order of their creation. So a
 * walk needs no recursion, and every child is equally fast to add and to remove. Finding a path
 * takes time in proportion to its components.
 */
import { type Acl, assert, isWellFormed } from '@quorate/protocol/internal';
import { AclCache, type NumberedAcl } from './acl-cache.js';
import { ChildIndex } from './child-index.js';
import { EphemeralIndex, NO_OWNER, type Owned } from './ephemeral-index.js';
import { ListCache } from './list-cache.js';
import { NameEncoder } from './name-encoder.js';
import { type NameHash, nameHash } from './name-hash.js';
import type { StatSlot } from './tree-digest.js';
import { Int, NO_NODE, type NodeHandle, ROOT, ZnodePages } from './znode-pages.js';

/** The memory of a string in a list, besides its characters. */
const STRING_BYTES = 24;

/** Options for the layout of a store. They have no visible effect. */
export interface StoreLayout {
  /** The key of the hash of names, a whole number from 0 to 2^53 − 1; 0 when absent. */
  readonly hashSeed?: number;
  /** Another hash function, for tests. */
  readonly hash?: NameHash;
  /** The size of the arena's chunks, in bytes, for tests. */
  readonly chunkBytes?: number;
}

/** The contents of a store at one moment. They never change. */
export interface StoreImage {
  readonly rows: ZnodePages;
  readonly acls: readonly NumberedAcl[];
  readonly owners: readonly Owned[];
}

/** The znodes of a tree, and their relations. */
export class ZnodeStore {
  readonly rows: ZnodePages;
  readonly acls = new AclCache();
  readonly ephemerals = new EphemeralIndex();
  /**
   * The length of all paths, except that of the root, plus that of all data: what ZooKeeper calls
   * the approximate data size.
   */
  pathAndDataLength = 0;
  readonly index: ChildIndex;
  private readonly lists = new ListCache<readonly string[]>();
  private readonly encodedLists = new ListCache<readonly Uint8Array[]>();
  private encoder: NameEncoder | undefined;
  /**
   * The path of the parent that was looked up last, with a slash at the end. The next lookup is
   * often for another child of it.
   */
  private knownParent = '/';
  private knownParentNode = ROOT;

  /** Makes a store that has only the root. Without an ACL it has no rows yet, for a loader. */
  constructor(rootAcl: readonly Acl[] | undefined, layout: StoreLayout = {}) {
    this.rows = new ZnodePages(layout.chunkBytes);
    this.index = new ChildIndex(this.rows, layout.hash ?? nameHash(layout.hashSeed ?? 0));
    if (rootAcl === undefined) return;
    const root = this.rows.take('', 0, null);
    assert(root === ROOT, 'the root has the first row');
    this.rows.setInt(root, Int.acl, this.acls.acquire(rootAcl));
  }

  /** Fills in the Stat of a znode as a server keeps it. */
  readStat(node: NodeHandle, slot: StatSlot): void {
    this.rows.readStat(node, slot);
    const owner = this.rows.int(node, Int.owner);
    slot.ephemeralOwner = owner === NO_OWNER ? 0n : this.ephemerals.ownerOf(owner);
  }

  find(path: string): NodeHandle | undefined {
    if (path === '/') return ROOT;
    const nameAt = path.lastIndexOf('/') + 1;
    const parent = this.parentOf(path, nameAt);
    return parent === undefined ? undefined : this.index.find(parent, path, nameAt, path.length);
  }

  /**
   * Returns the parent of a path, which must not be the root; undefined if the parent does not
   * exist.
   */
  findParent(path: string): NodeHandle | undefined {
    return this.parentOf(path, path.lastIndexOf('/') + 1);
  }

  findChild(parent: NodeHandle, name: string): NodeHandle | undefined {
    return this.index.find(parent, name, 0, name.length);
  }

  /** Adds a znode as its parent's last child. */
  insert(parent: NodeHandle, path: string, data: Uint8Array | null, acl: readonly Acl[]): NodeHandle {
    assert(path.startsWith('/'), 'a path begins at the root');
    return this.insertChild(parent, { path, nameAt: path.lastIndexOf('/') + 1, pathLength: path.length, data, acl });
  }

  /**
   * Adds a znode as its parent's last child. Its name is `path` from `nameAt` on. `pathLength` is
   * the length of its whole path.
   */
  insertChild(parent: NodeHandle, child: NewChild): NodeHandle {
    const { rows } = this;
    const { path, nameAt, data } = child;
    assert(path.length > nameAt, 'a created path has a name');
    assert(isWellFormed(path), 'a name has no surrogate without its partner, which no peer and no snapshot could carry');
    const place = this.index.reserve(parent, path, nameAt);
    const node = rows.take(path, nameAt, data);
    const last = rows.int(parent, Int.lastChild) as NodeHandle;
    if (last === NO_NODE) rows.setInt(parent, Int.firstChild, node);
    else rows.setInt(last, Int.nextSibling, node);
    rows.setInt(parent, Int.lastChild, node);
    rows.setInt(parent, Int.childCount, rows.int(parent, Int.childCount) + 1);
    rows.setInt(node, Int.parent, parent);
    rows.setInt(node, Int.previousSibling, last);
    rows.setInt(node, Int.acl, this.acls.acquire(child.acl));
    this.index.add(node, place);
    this.forgetLists(parent);
    this.pathAndDataLength += child.pathLength + (data?.length ?? 0);
    return node;
  }

  /**
   * Sets the owner of a znode. It makes the znode the ephemeral of a session, a container, or a
   * znode with a TTL.
   */
  own(node: NodeHandle, owner: bigint): void {
    assert(owner !== 0n, 'an ephemeral has an owner');
    assert(this.rows.int(node, Int.owner) === NO_OWNER, 'an ephemeral has one owner');
    this.rows.setInt(node, Int.owner, this.ephemerals.add(owner, node));
  }

  /** Removes a znode that has no children. `path` must be its path. */
  remove(node: NodeHandle, path: string): void {
    const { rows } = this;
    assert(node !== ROOT, 'the root is never removed');
    assert(rows.int(node, Int.childCount) === 0, 'a removed znode has no children');
    const parent = rows.int(node, Int.parent) as NodeHandle;
    const previous = rows.int(node, Int.previousSibling) as NodeHandle;
    const next = rows.int(node, Int.nextSibling) as NodeHandle;
    if (previous === NO_NODE) rows.setInt(parent, Int.firstChild, next);
    else rows.setInt(previous, Int.nextSibling, next);
    if (next === NO_NODE) rows.setInt(parent, Int.lastChild, previous);
    else rows.setInt(next, Int.previousSibling, previous);
    rows.setInt(parent, Int.childCount, rows.int(parent, Int.childCount) - 1);
    const owner = rows.int(node, Int.owner);
    if (owner !== NO_OWNER) this.ephemerals.remove(owner, node);
    this.acls.release(rows.int(node, Int.acl));
    this.pathAndDataLength -= path.length + rows.dataLength(node);
    this.index.delete(node);
    this.forgetLists(parent);
    if (node === this.knownParentNode) {
      this.knownParent = '/';
      this.knownParentNode = ROOT;
    }
    rows.release(node);
  }

  /** Returns the number of znodes below a znode, at any depth. */
  countBelow(top: NodeHandle): number {
    const { rows } = this;
    if (top === ROOT) return rows.count - 1;
    let count = 0;
    for (let node = this.nextBelow(top, top); node !== NO_NODE; node = this.nextBelow(top, node)) count++;
    return count;
  }

  /** Returns the znode after `from` in a pre-order walk below `top`; `NO_NODE` at its end. */
  nextBelow(top: NodeHandle, from: NodeHandle): NodeHandle {
    const { rows } = this;
    const child = rows.int(from, Int.firstChild) as NodeHandle;
    if (child !== NO_NODE) return child;
    let node = from;
    while (node !== top && rows.int(node, Int.nextSibling) === NO_NODE) node = rows.int(node, Int.parent) as NodeHandle;
    return node === top ? NO_NODE : (rows.int(node, Int.nextSibling) as NodeHandle);
  }

  setData(node: NodeHandle, data: Uint8Array | null): void {
    this.pathAndDataLength += (data?.length ?? 0) - this.rows.dataLength(node);
    this.rows.setData(node, data);
  }

  setAcl(node: NodeHandle, acl: readonly Acl[]): void {
    // Acquire before releasing. Otherwise an unchanged list that only this znode uses would be
    // dropped.
    const number = this.acls.acquire(acl);
    this.acls.release(this.rows.int(node, Int.acl));
    this.rows.setInt(node, Int.acl, number);
  }

  /**
   * Returns the names of a znode's children, in the order of their creation. Nobody may change the
   * list.
   */
  childNames(parent: NodeHandle): readonly string[] {
    const known = this.lists.get(parent);
    if (known !== undefined) return known;
    const { rows } = this;
    const names: string[] = [];
    for (let child = rows.int(parent, Int.firstChild) as NodeHandle; child !== NO_NODE;) {
      names.push(rows.name(child));
      child = rows.int(child, Int.nextSibling) as NodeHandle;
    }
    const bytes = names.reduce((sum, { length }) => sum + STRING_BYTES + length, 0);
    this.lists.add(parent, names, bytes);
    return names;
  }

  /**
   * Yields the names of a znode's children as a reply has them, in pieces that nobody may change.
   * The store must not change meanwhile.
   */
  *encodedNames(parent: NodeHandle): Generator<Uint8Array, void> {
    const known = this.encodedLists.get(parent);
    if (known !== undefined) return yield* known;
    const pieces: Uint8Array[] = [];
    let bytes = 0;
    for (const piece of this.uncachedNames(this.rows, parent)) {
      pieces.push(piece);
      bytes += piece.length;
      yield piece;
    }
    this.encodedLists.add(parent, pieces, bytes);
  }

  /** Does the work of `encodedNames` without the cache, on rows that may be frozen. */
  uncachedNames(rows: ZnodePages, parent: NodeHandle): Generator<Uint8Array, void> {
    this.encoder ??= new NameEncoder();
    return this.encoder.pieces(rows, rows.int(parent, Int.firstChild) as NodeHandle);
  }

  /**
   * Returns the present contents of the store, for a snapshot that is written while the store
   * changes.
   *
   * This takes time in proportion to pages, chunks, lists and owners, and not to znodes. Shared
   * parts are copied before they are changed. The image need not be closed, and there may be
   * several.
   */
  freeze(): StoreImage {
    return { rows: this.rows.freeze(), acls: this.acls.snapshot(), owners: this.ephemerals.snapshot() };
  }

  private forgetLists(parent: NodeHandle): void {
    this.lists.delete(parent);
    this.encodedLists.delete(parent);
  }

  /**
   * Returns the parent of a path whose last name begins at `nameAt`. The znode at the path need not
   * exist.
   */
  private parentOf(path: string, nameAt: number): NodeHandle | undefined {
    const { knownParent } = this;
    if (knownParent.length === nameAt && path.startsWith(knownParent)) return this.knownParentNode;
    if (!path.startsWith('/')) return undefined;
    let node = ROOT;
    for (let start = 1; start < nameAt;) {
      const slash = path.indexOf('/', start);
      const child = this.index.find(node, path, start, slash);
      if (child === undefined) return undefined;
      node = child;
      start = slash + 1;
    }
    this.knownParent = path.slice(0, nameAt);
    this.knownParentNode = node;
    return node;
  }
}

/** A znode that is to be added. */
interface NewChild {
  readonly path: string;
  readonly nameAt: number;
  readonly pathLength: number;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
}
