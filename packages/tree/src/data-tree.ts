/** A server's znode tree (ZooKeeper: `DataTree`). It applies txns and answers reads. */
import {
  type Acl,
  assert,
  checkTxn,
  checkWhole,
  concatBytes,
  finish,
  formatZxid,
  InvariantError,
  type JuteReader,
  type NativeCrc32,
  NO_ZXID,
  ProtocolError,
  QUOTA_PATH,
  refuse,
  refuseUnknown,
  type Stat,
  type Steps,
  type Txn,
  type TxnDigest,
  type TxnHeader,
  type Usage,
  type Zxid,
} from '@quorate/protocol/internal';
import { readApacheTree } from './apache-snapshot.js';
import { builtInZnodes } from './built-in-znodes.js';
import { DigestUpkeep } from './digest-upkeep.js';
import { PageLoader } from './page-loader.js';
import { encodePages } from './page-snapshot.js';
import { PieceReader } from './piece-reader.js';
import { PieceWindow } from './piece-window.js';
import { quotasOver, recountStats, usageBelow } from './quota-stats.js';
import { agree, formatDigest, type PersistedStat, type StatSlot, statSlot, TreeDigest } from './tree-digest.js';
import { type DecodedTree, decodeTree, encodePieces } from './tree-snapshot.js';
import { TxnApplier } from './txn-applier.js';
import { TxnGuard } from './txn-guard.js';
import type { ChangeListener, TxnResult } from './txn-result.js';
import { Int, type IntField, Long, NO_NODE, type NodeHandle, type ZnodePages } from './znode-pages.js';
import type { StoreLayout, ZnodeStore } from './znode-store.js';

/** The number of rows, in all and for each znode, above which a tree is sparse. */
const SPARSE_ROWS_MIN = 16 * 1024;
const ROWS_PER_ZNODE_MAX = 4;

/** The page of a znode's children that a client asks for. */
export interface ChildrenPage {
  /** The last child of the previous page, and its czxid; '' and 0 for the first page. */
  readonly after: string;
  readonly czxid: Zxid;
  /** The number of children that the page may have. */
  readonly childrenMax: number;
  /**
   * The length that their names may have together, in UTF-16 units. The last name may exceed it.
   */
  readonly lengthMax: number;
}

export interface DataTreeOptions {
  /** True if the tree keeps its digest (`zookeeper.digest.enabled`); true when absent. */
  readonly digest?: boolean;
  /**
   * The key under which names are hashed, a whole number from 0 to 2^53 − 1; 0 when absent. A
   * client that knows the key can choose names that are slow to find. So a server for unknown
   * clients takes a random key. The key has no other visible effect.
   */
  readonly hashSeed?: number;
  /** @internal A quicker way to the same digests. */
  readonly nativeCrc32?: NativeCrc32 | undefined;
}

const OPTION_NAMES = { digest: true, hashSeed: true, nativeCrc32: true, hash: true, chunkBytes: true } as const;

/**
 * A tree of znodes. A new tree has only the built-in znodes.
 *
 * The tree trusts the leader's checks. It would store a name like `..`, and would keep for ever an
 * ephemeral whose session is not open.
 *
 * @example
 * const tree = new DataTree();
 * const znode = { path: '/a', data: Uint8Array.of(42), acl: OPEN_ACL_UNSAFE, ephemeral: false };
 * tree.apply(
 *   { type: OpCode.create, clientId: 7n, cxid: 1, zxid: makeZxid(1, 1), time: 0 },
 *   { type: OpCode.create, ...znode, parentCVersion: 1 },
 *   (change, path) => console.log(change, path), // → created /a
 * );
 * const node = tree.find('/a');
 * if (node !== undefined) console.log(tree.data(node)?.join()); // → 42
 */
export class DataTree {
  /** @internal */
  readonly nativeCrc32: NativeCrc32 | undefined;
  /** The zxid of the last applied txn. It grows with each txn. */
  lastZxid: Zxid = NO_ZXID;
  private readonly store: ZnodeStore;
  /** Undefined if the tree keeps no digest. */
  private readonly digests: DigestUpkeep | undefined;
  private readonly applier: TxnApplier;
  private readonly guard = new TxnGuard();
  /** The znode `/zookeeper/quota`. It has a child if there are quotas. */
  private readonly quotaRoot: NodeHandle;

  /**
   * @param store the znodes of the tree; the built-in znodes when absent. It is given for a tree
   * that was read from a snapshot.
   * @param sum the sum of the digests that the store's rows have. When absent, they are computed.
   */
  constructor(options: DataTreeOptions = {}, store: ZnodeStore = builtInZnodes(options), sum?: TreeDigest) {
    refuseUnknown<DataTreeOptions & StoreLayout>('DataTree', options, OPTION_NAMES);
    this.store = store;
    this.nativeCrc32 = options.nativeCrc32;
    const quotaRoot = store.find(QUOTA_PATH);
    assert(quotaRoot !== undefined, 'a tree has its built-in znodes');
    this.quotaRoot = quotaRoot;
    this.digests = options.digest === false ? undefined : new DigestUpkeep(store, quotaRoot, options.nativeCrc32);
    if (sum !== undefined) this.digests?.sum.set(sum);
    else if (this.digests !== undefined) finish(this.digests.rebuild());
    this.applier = new TxnApplier(this, store, this.digests);
  }

  /**
   * The digest of the tree, in an object that changes with the tree; undefined if the tree keeps
   * none.
   */
  get digest(): TxnDigest | undefined {
    return this.digests?.sum;
  }

  /**
   * The number of znodes, with the root and the built-in ones: 4 in a new tree. (ZooKeeper's
   * znode_count says 5, because it counts the root twice.)
   */
  get nodeCount(): number {
    return this.store.rows.count;
  }

  /**
   * The length of all paths, in characters, plus that of all data, in bytes
   * (`DataTree.approximateDataSize`).
   */
  get approximateDataSize(): number {
    return this.store.pathAndDataLength;
  }

  /** The number of sessions that own at least one ephemeral. */
  get ephemeralSessionCount(): number {
    return this.store.ephemerals.sessionCount;
  }

  /** The number of znodes that sessions own. */
  get ephemeralCount(): number {
    return this.store.ephemerals.ephemeralCount;
  }

  /**
   * Returns each ephemeral with its session. The sessions come in the order of their first
   * ephemeral. There may be a million ephemerals. If txns are applied meanwhile, their new
   * ephemerals may be left out.
   */
  *ephemerals(): Generator<readonly [session: bigint, path: string]> {
    for (const [session, node] of this.store.ephemerals.ofSessions()) yield [session, this.store.rows.path(node)];
  }

  /** Returns the znode at a path. The handle is valid until the next txn. */
  find(path: string): NodeHandle | undefined {
    return this.store.find(path);
  }

  /** Returns the Stat of a znode as clients see it. */
  stat(node: NodeHandle): Stat {
    const { rows } = this.store;
    this.checkHandle(node);
    const numChildren = rows.int(node, Int.childCount);
    return {
      czxid: rows.long(node, Long.czxid) as Zxid,
      mzxid: rows.long(node, Long.mzxid) as Zxid,
      ctime: rows.long(node, Long.ctime),
      mtime: rows.long(node, Long.mtime),
      version: rows.int(node, Int.version),
      // The Stat counts creations and deletions together. That is computed from the count of
      // creations, as in `DataNode.copyStat`, and wraps as Java's int does.
      cversion: (rows.int(node, Int.cversion) * 2 - numChildren) | 0,
      aversion: rows.int(node, Int.aversion),
      ephemeralOwner: this.ephemeralOwner(node),
      dataLength: rows.dataLength(node),
      numChildren,
      pzxid: rows.long(node, Long.pzxid) as Zxid,
    };
  }

  /**
   * Returns the data of a znode, without copying them. Later changes of the znode do not change
   * these bytes. Nobody may write to them, and a caller that passes them out of the server must
   * copy them.
   */
  data(node: NodeHandle): Uint8Array | null {
    const { rows } = this.store;
    this.checkHandle(node);
    return rows.data(node);
  }

  /**
   * Returns the access control list of a znode. All znodes with equal lists share one, which is
   * frozen.
   */
  acl(node: NodeHandle): readonly Acl[] {
    return this.store.acls.get(this.liveInt(node, Int.acl));
  }

  /** Returns the names of the children as they are now, in the order of their creation. */
  children(node: NodeHandle): readonly string[] {
    return this.sharedChildren(node).slice();
  }

  /** @internal Returns `children` without copying the list. Nobody may change it. */
  sharedChildren(node: NodeHandle): readonly string[] {
    this.checkHandle(node);
    return this.store.childNames(node);
  }

  /** Returns the present names of a znode's children one by one, while the tree may change. */
  frozenChildren(node: NodeHandle): Generator<string, void> {
    return namesFrom(this.liveInt(node, Int.firstChild) as NodeHandle, this.store.rows.freeze());
  }

  /**
   * @internal Returns the present names of a znode's children as a reply has them, in pieces.
   * Unless they are `frozen`, the pieces must be read before the next txn.
   */
  encodedChildren(node: NodeHandle, { frozen = false } = {}): Generator<Uint8Array, void> {
    const { store } = this;
    this.checkHandle(node);
    return frozen ? store.uncachedNames(store.rows.freeze(), node) : store.encodedNames(node);
  }

  childCount(node: NodeHandle): number {
    return this.liveInt(node, Int.childCount);
  }

  /**
   * Returns ZooKeeper's internal cversion: the number of children that were ever created. The names
   * of sequential znodes are made from it. The cversion in `stat` is a different number.
   */
  cversion(node: NodeHandle): number {
    return this.liveInt(node, Int.cversion);
  }

  version(node: NodeHandle): number {
    return this.liveInt(node, Int.version);
  }

  aversion(node: NodeHandle): number {
    return this.liveInt(node, Int.aversion);
  }

  /** Returns the session that owns an ephemeral; 0n for any other znode. */
  ephemeralOwner(node: NodeHandle): bigint {
    return this.sessionOf(this.persistedOwner(node));
  }

  /** Returns the session that a `persistedOwner` stands for; 0n if it stands for something else. */
  sessionOf(owner: bigint): bigint {
    return this.store.ephemerals.sessionOf(owner);
  }

  /** The running totals of znodes with a TTL that this tree has gained and lost. */
  get ttlCounts(): { readonly added: number; readonly removed: number } {
    return this.store.ephemerals.ttlCounts;
  }

  /** Records that a session lives, so that its id is not mistaken for a TTL. */
  beginSession(id: bigint): void {
    this.store.ephemerals.beginSession(id);
  }

  /** Records that a session has ended, and that its ephemerals are gone. */
  endSession(id: bigint): void {
    this.store.ephemerals.endSession(id);
  }

  /**
   * Returns the ephemeralOwner as a server keeps it (`StatPersisted`). It also says that a znode is
   * a container or has a TTL.
   */
  persistedOwner(node: NodeHandle): bigint {
    return this.store.ephemerals.ownerOf(this.liveInt(node, Int.owner));
  }

  /**
   * Returns the digest of a znode, which is a part of the tree's digest; 0 if the znode has no part
   * in that.
   */
  digestOf(node: NodeHandle): number {
    return this.liveInt(node, Int.digest);
  }

  /** Returns the part of that digest that comes from the path and the data (`contentRemainder`). */
  contentOf(node: NodeHandle): number {
    return this.liveInt(node, Int.content);
  }

  /** Fills in the Stat of a znode as a server keeps it. */
  readStat(node: NodeHandle, slot: StatSlot): void {
    this.store.readStat(node, slot);
  }

  /** Returns the Stat of a znode as a server keeps it. */
  persistedStat(node: NodeHandle): PersistedStat {
    const stat = statSlot();
    this.readStat(node, stat);
    return stat;
  }

  /** Returns the length of a znode's data, in bytes; 0 if there are none. */
  dataLength(node: NodeHandle): number {
    const { rows } = this.store;
    this.checkHandle(node);
    return rows.dataLength(node);
  }

  /** @internal Returns the paths at and above a path that have limits, the shortest first. */
  quotasOver(path: string): string[] {
    return quotasOver(this.store, path);
  }

  /** True if any path has a quota. */
  get hasQuotas(): boolean {
    return this.store.rows.int(this.quotaRoot, Int.childCount) > 0;
  }

  /**
   * Returns a page of a znode's children in the order of their creation, from the end of the
   * previous page on. If the last child of that page is gone, the list begins anew. Some children
   * then come again, but none is left out.
   */
  childrenAfter(node: NodeHandle, page: ChildrenPage): { readonly children: string[]; readonly czxid: Zxid; readonly hasMore: boolean } {
    const { rows } = this.store;
    const children: string[] = [];
    let { czxid } = page;
    let length = 0;
    let child = this.firstAfter(node, page);
    for (; child !== NO_NODE && children.length < page.childrenMax && length < page.lengthMax; child = nextOf(rows, child)) {
      const name = rows.name(child);
      children.push(name);
      length += name.length;
      czxid = rows.long(child, Long.czxid) as Zxid;
    }
    return { children, czxid, hasMore: child !== NO_NODE };
  }

  private firstAfter(node: NodeHandle, { after, czxid }: ChildrenPage): NodeHandle {
    const { rows } = this.store;
    const last = after === '' ? undefined : this.store.findChild(node, after);
    if (last !== undefined && rows.long(last, Long.czxid) === czxid) return nextOf(rows, last);
    return rows.int(node, Int.firstChild) as NodeHandle;
  }

  /** Returns the number of znodes below a znode, at any depth. */
  countBelow(node: NodeHandle): number {
    this.checkHandle(node);
    return this.store.countBelow(node);
  }

  /**
   * Returns the number of znodes at and below a path and the length of their data, as quotas count
   * them.
   */
  usageBelow(path: string): Usage {
    return usageBelow(this.store, path);
  }

  /**
   * Returns the paths of the containers, and then those of the znodes with a TTL. If txns are
   * applied meanwhile, their new znodes may be left out.
   */
  *containersAndTtls(): Generator<string> {
    for (const node of this.store.ephemerals.containersAndTtls()) yield this.store.rows.path(node);
  }

  /** @internal Returns the different ACLs that znodes have, and the open one. */
  acls(): (readonly Acl[])[] {
    return this.store.acls.snapshot().map(({ acl }) => acl);
  }

  /** @internal Returns true if a znode has this ACL, or all take less than this much heap. */
  hasRoomForAcl(acl: readonly Acl[], heapBytesMax: number): boolean {
    return this.store.acls.heapBytes < heapBytesMax || this.store.acls.has(acl);
  }

  /** @internal Returns the size of the children's names in UTF-8, without reading them. */
  namesBytes(node: NodeHandle): number {
    const { rows } = this.store;
    let bytes = 0;
    for (let child = this.liveInt(node, Int.firstChild) as NodeHandle; child !== NO_NODE; child = nextOf(rows, child))
      bytes += rows.blobs.nameSize(rows.blobOf(child));
    return bytes;
  }

  /** @internal Returns the paths of a session's oldest ephemerals, and the number of all. */
  firstEphemeralsOf(session: bigint, max: number): { paths: string[]; count: number } {
    const nodes = this.store.ephemerals.nodesOf(session);
    const paths: string[] = [];
    for (const node of nodes ?? []) if (paths.push(this.store.rows.path(node)) === max) break;
    return { paths, count: nodes?.size ?? 0 };
  }

  /** Returns the paths of a session's ephemerals, in the order of their creation. */
  ephemeralsOf(session: bigint): string[] {
    if (typeof session !== 'bigint') refuse('session', 'a bigint', session);
    return this.store.rows.paths(this.store.ephemerals.nodesOf(session) ?? []);
  }

  /**
   * Applies the next txn. `onChange` is called for every change of a znode, also for each one
   * within a multi. If it throws, its first error is thrown after the whole txn is applied.
   *
   * A gap in the zxids is not noticed. A name with half of a UTF-16 pair does not fit the tree.
   * `onChange` must not call `apply`, `snapshot` or `serialize`, which throw there.
   *
   * @throws TypeError if a field has the wrong type. The tree is then unchanged.
   * @throws InvariantError if the txn does not fit the tree. If it has changed a znode by then, the
   * tree refuses all further txns and snapshots.
   */
  apply(header: TxnHeader, txn: Txn, onChange: ChangeListener = ignore): TxnResult {
    const { guard } = this;
    checkTxn(header, txn);
    this.checkNext(header);
    guard.begin(onChange);
    let result: TxnResult;
    try {
      result = this.applier.apply(header, txn, guard.onChange);
    } catch (error) {
      guard.fail(error as Error);
      throw error;
    }
    this.lastZxid = header.zxid;
    guard.end();
    return result;
  }

  /**
   * Applies the next txn as Apache's servers do, to a tree in which the txn may already be done
   * (`replay.ts`). `onChange` is called for every change that is made now. It must not throw, apply
   * a txn or begin a snapshot.
   */
  replay(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    checkTxn(header, txn);
    this.checkNext(header);
    const result = this.applier.replay(header, txn, onChange);
    this.lastZxid = header.zxid;
    return result;
  }

  /** Counts the stats of all quotas anew, because replay may count some changes twice. */
  recountQuotas(): void {
    if (this.hasQuotas) recountStats(this.store);
  }

  /** Returns the whole tree as bytes, exactly as it is at `lastZxid`. */
  serialize(): Uint8Array {
    return concatBytes([...this.snapshot()]);
  }

  /**
   * Returns the bytes that `serialize` would return now, in pieces. Each piece is made when it is
   * asked for, and txns may be applied in between.
   *
   * Beginning a snapshot takes time in proportion to a thousandth of the znodes. A caller may stop
   * at any piece, and several snapshots may be under way at once.
   *
   * @param pieceBytesMax the length of the longest piece, in bytes; 64 KiB when absent.
   */
  snapshot(pieceBytesMax = 64 * 1024): Generator<Uint8Array> {
    checkWhole('pieceBytesMax', pieceBytesMax, 1);
    this.guard.checkBetweenTxns('snapshot or serialize');
    return encodePieces(this.store.freeze(), { lastZxid: this.lastZxid, digest: this.digests?.sum.copy() }, pieceBytesMax);
  }

  /** @internal True if most rows are free. Only reading a `snapshot` gives them back. */
  get isSparse(): boolean {
    const { used, count } = this.store.rows;
    return used > SPARSE_ROWS_MIN && used > ROWS_PER_ZNODE_MAX * count;
  }

  /**
   * Returns the tree like `snapshot`, but as it lies in memory. That is many times quicker to write
   * and to read. Equal trees may make different bytes, and a large znode makes a large piece.
   * Nobody may change the pieces, because the tree shares those of large znodes.
   *
   * @internal
   */
  pages(): Generator<Uint8Array> {
    this.guard.checkBetweenTxns('pages');
    return encodePages(this.store.freeze(), { lastZxid: this.lastZxid, digest: this.digests?.sum.copy() });
  }

  /**
   * Returns the tree that `serialize` has written. It is equal in everything that can be observed.
   *
   * @throws ProtocolError if `serialize` has not written these bytes. Its code is BAD_VALUE if they
   * can be read, but do not form a tree, or form one with another digest.
   */
  static deserialize(bytes: Uint8Array, options?: DataTreeOptions): DataTree {
    if (!ArrayBuffer.isView(bytes)) refuse('bytes', 'one Uint8Array with all pieces of the snapshot', bytes);
    return finish(DataTree.deserializeInSteps(new PieceReader([bytes]), options));
  }

  /** @internal Does the work of `deserialize` in short steps. */
  static *deserializeInSteps(input: PieceReader, options: DataTreeOptions = {}): Steps<DataTree> {
    return yield* DataTree.of(yield* decodeTree(new PieceWindow(input), options), options, { sum: new TreeDigest(), rebuilds: true });
  }

  /**
   * @internal Reads what `pages` has written, in short steps. The tree keeps parts of the pieces.
   *
   * @param trustsDigests true to take the digest of each znode as it was stored.
   * @throws ProtocolError like `deserialize`.
   */
  static *readPages(input: PieceReader, options: DataTreeOptions = {}, trustsDigests = false): Steps<DataTree> {
    const loaded = yield* new PageLoader(input, options).load();
    const rebuilds = !trustsDigests || loaded.digest?.version !== loaded.sum.version;
    return yield* DataTree.of(loaded, options, { sum: loaded.sum, rebuilds });
  }

  private static *of(
    { store, lastZxid, digest }: DecodedTree,
    options: DataTreeOptions,
    { sum, rebuilds }: { readonly sum: TreeDigest; readonly rebuilds: boolean },
  ): Steps<DataTree> {
    const tree = new DataTree(options, store, sum);
    tree.lastZxid = lastZxid;
    if (rebuilds && tree.digests !== undefined) yield* tree.digests.rebuild();
    if (digest !== undefined && tree.digest !== undefined && !agree(digest, tree.digest)) {
      throw new ProtocolError(
        'BAD_VALUE',
        `the snapshot says that its tree has the digest ${formatDigest(digest)}, and it has ${formatDigest(tree.digest)}`,
      );
    }
    return tree;
  }

  /**
   * Returns the tree of a snapshot of Apache ZooKeeper. `replay` must then bring it to one moment.
   *
   * @param reader stands at the beginning of the tree, after the sessions. Afterwards it stands
   * after the tree.
   * @param lastZxid the last txn that the snapshot has as a whole.
   * @throws ProtocolError if the bytes do not encode such a tree.
   */
  static readApache(reader: JuteReader, lastZxid: Zxid, options?: DataTreeOptions): DataTree {
    const store = builtInZnodes(options);
    readApacheTree(reader, store);
    const tree = new DataTree(options, store);
    tree.lastZxid = lastZxid;
    return tree;
  }

  private checkNext({ zxid }: TxnHeader): void {
    this.guard.checkBetweenTxns('apply');
    if (zxid > this.lastZxid) return;
    throw new InvariantError(`txns must be applied once and in order, but ${formatZxid(zxid)} comes after ${formatZxid(this.lastZxid)}`);
  }

  private checkHandle(node: NodeHandle): void {
    if (typeof node !== 'number') refuse('node', 'the handle that find(path) returns if the znode exists', node);
    assert(this.store.rows.isLive(node), 'the znode of a handle must exist: call find again after each txn');
  }

  private liveInt(node: NodeHandle, field: IntField): number {
    this.checkHandle(node);
    return this.store.rows.int(node, field);
  }
}

function ignore(): void {}

function nextOf(rows: ZnodePages, node: NodeHandle): NodeHandle {
  return rows.int(node, Int.nextSibling) as NodeHandle;
}

/** Yields the names of a znode and its later siblings. */
function* namesFrom(first: NodeHandle, rows: ZnodePages): Generator<string, void> {
  for (let node = first; node !== NO_NODE; node = rows.int(node, Int.nextSibling) as NodeHandle) yield rows.name(node);
}
