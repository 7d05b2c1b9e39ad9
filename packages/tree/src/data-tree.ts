/**
 * A server's znode tree (ZooKeeper: `DataTree`). It applies txns and answers reads.
 *
 * A txn that reaches `apply` cannot fail, because the leader checked it against the same tree when
 * it prepared it. So a violated precondition is a bug, never an error for the client. `apply` does
 * exactly what the txn says. Only `replay`, which is for Apache's fuzzy snapshots, skips parts that
 * are already done.
 */
import {
  type Acl,
  assert,
  type CloseSessionTxn,
  CONTAINER_OWNER,
  type CreateContainerTxn,
  type CreateTtlTxn,
  type CreateTxn,
  type DeleteTxn,
  ErrorCode,
  type JuteReader,
  type MultiTxn,
  NO_ZXID,
  OpCode,
  type OpResult,
  ProtocolError,
  type SetAclTxn,
  type SetDataTxn,
  type Stat,
  type Txn,
  type TxnDigest,
  type TxnHeader,
  ttlOwner,
  unreachable,
  type Zxid,
} from '@quorate/protocol/internal';
import { readApacheTree } from './apache-snapshot.js';
import { builtInZnodes, isBuiltIn } from './built-in-znodes.js';
import { NO_OWNER } from './ephemeral-index.js';
import { failedResults, opResult } from './multi-results.js';
import { freed, QUOTA_PATH, type Usage, usageOf } from './quota.js';
import { beginStats, countUsage, recountStats, usageBelow } from './quota-stats.js';
import { type ReplayTarget, replay } from './replay.js';
import {
  agree,
  childRemainder,
  contentRemainder,
  dataRemainder,
  formatDigest,
  type PersistedStat,
  ROOT_REMAINDER,
  type StatSlot,
  statSlot,
  TreeDigest,
  znodeDigest,
} from './tree-digest.js';
import { decodeTree, encodePieces, encodeTree } from './tree-snapshot.js';
import type { ChangeListener, TxnResult } from './txn-result.js';
import { Int, type IntField, Long, NO_NODE, type NodeHandle, ROOT, type ZnodePages } from './znode-pages.js';
import type { ZnodeStore } from './znode-store.js';

const NO_SESSION = 0n;

type Creation = CreateTxn | CreateContainerTxn | CreateTtlTxn;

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
}

/** A tree of znodes. A new tree has only the built-in znodes. */
export class DataTree {
  /** The zxid of the last applied txn. It grows with each txn. */
  lastZxid: Zxid = NO_ZXID;
  private readonly store: ZnodeStore;
  /**
   * The digest of the tree. Invariant: it is the sum of `digestOf` over all znodes.
   *
   * The digest of a znode is computed when the znode changes, and kept. So it can be subtracted at
   * the next change.
   */
  private readonly sum: TreeDigest | undefined;
  /** The znode `/zookeeper/quota`. It has a child if there are quotas. */
  private readonly quotaRoot: NodeHandle;
  /** A Stat that all computations of digests reuse, because every change needs some. */
  private readonly slot = statSlot();

  /**
   * @param store the znodes of the tree; the built-in znodes when absent. It is given for a tree
   * that was read from a snapshot.
   */
  constructor(options: DataTreeOptions = {}, store: ZnodeStore = builtInZnodes(options)) {
    this.store = store;
    this.quotaRoot = this.builtInNode(QUOTA_PATH);
    this.sum = options.digest === false ? undefined : new TreeDigest();
    this.rebuildDigest();
  }

  /**
   * The digest of the tree, in an object that changes with the tree; undefined if the tree keeps
   * none.
   */
  get digest(): TxnDigest | undefined {
    return this.sum;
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
   * ephemeral. There may be a million ephemerals. The caller must take what it needs before the
   * next txn.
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
    assert(rows.isLive(node), 'a handle is used while its znode lives');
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
    assert(rows.isLive(node), 'a handle is used while its znode lives');
    return rows.data(node);
  }

  /**
   * Returns the access control list of a znode. All znodes with equal lists share one, so nobody
   * may change it.
   */
  acl(node: NodeHandle): readonly Acl[] {
    return this.store.acls.get(this.liveInt(node, Int.acl));
  }

  /**
   * Returns the names of the children as they are now, in the order of their creation. Nobody may
   * change the list.
   */
  children(node: NodeHandle): readonly string[] {
    assert(this.store.rows.isLive(node), 'a handle is used while its znode lives');
    return this.store.childNames(node);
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
    const { rows } = this.store;
    rows.readStat(node, slot);
    const owner = rows.int(node, Int.owner);
    slot.ephemeralOwner = owner === NO_OWNER ? NO_SESSION : this.store.ephemerals.ownerOf(owner);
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
    assert(rows.isLive(node), 'a handle is used while its znode lives');
    return rows.dataLength(node);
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
    assert(this.store.rows.isLive(node), 'a handle is used while its znode lives');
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
   * Returns the paths of the containers, and then those of the znodes with a TTL. The caller must
   * read them to the end before the next txn.
   */
  *containersAndTtls(): Generator<string> {
    for (const node of this.store.ephemerals.containersAndTtls()) yield this.store.rows.path(node);
  }

  /** Returns the paths of a session's ephemerals, in the order of their creation. */
  ephemeralsOf(session: bigint): string[] {
    const paths: string[] = [];
    for (const node of this.store.ephemerals.nodesOf(session) ?? []) paths.push(this.store.rows.path(node));
    return paths;
  }

  /**
   * Applies the next txn. `onChange` is called for every change of a znode, also for each one
   * within a multi.
   */
  apply(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    assert(header.zxid > this.lastZxid, 'txns are applied in ascending order');
    assert(header.type === txn.type, 'a header names the type of its txn');
    const result = txn.type === OpCode.multi ? this.applyMulti(header, txn, onChange) : this.applySingle(header, txn, onChange);
    this.lastZxid = header.zxid;
    return result;
  }

  /**
   * Applies the next txn as Apache's servers do, to a tree in which the txn may already be done
   * (`replay.ts`). `onChange` is called for every change that is made now.
   */
  replay(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    assert(header.zxid > this.lastZxid, 'txns are applied in ascending order');
    const target: ReplayTarget = {
      store: this.store,
      apply: (of, single) => void this.applySingle(of, single, onChange),
      renumber: (node, change) => {
        change();
        this.onStatChanged(node);
      },
    };
    const play = (single: Txn): TxnResult => {
      if (single.type === OpCode.error) return { err: single.err };
      replay(target, header, single);
      return this.replayed(single);
    };
    const result = txn.type === OpCode.multi ? this.replayMulti(txn, play) : play(txn);
    this.lastZxid = header.zxid;
    return result;
  }

  /** Counts the stats of all quotas anew, because replay may count some changes twice. */
  recountQuotas(): void {
    if (this.hasQuotas) recountStats(this.store);
  }

  /** Returns the whole tree as bytes, exactly as it is at `lastZxid`. */
  serialize(): Uint8Array {
    return encodeTree(this.store, this.lastZxid, this.sum);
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
    return encodePieces(this.store.freeze(), { lastZxid: this.lastZxid, digest: this.sum?.copy() }, pieceBytesMax);
  }

  /**
   * Returns the tree that `serialize` has written. It is equal in everything that can be observed.
   *
   * @throws ProtocolError if `serialize` has not written these bytes. Its code is BAD_VALUE if they
   * can be read, but do not form a tree, or form one with another digest.
   */
  static deserialize(bytes: Uint8Array, options?: DataTreeOptions): DataTree {
    const { store, lastZxid, digest } = decodeTree(bytes, options);
    const tree = new DataTree(options, store);
    tree.lastZxid = lastZxid;
    if (digest !== undefined && tree.sum !== undefined && !agree(digest, tree.sum)) {
      throw new ProtocolError(
        'BAD_VALUE',
        `the snapshot says that its tree has the digest ${formatDigest(digest)}, and it has ${formatDigest(tree.sum)}`,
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

  private replayMulti({ txns }: MultiTxn, play: (single: Txn) => TxnResult): TxnResult {
    if (txns.some(({ type }) => type === OpCode.error)) return { err: 0, results: failedResults(txns) };
    const results = txns.map((single): OpResult => {
      const result = play(single);
      return result.err === 0 ? opResult(single, result) : { type: OpCode.error, err: result.err };
    });
    return { err: 0, results };
  }

  /**
   * Returns the result of a txn that was replayed. The znode can only be missing if this tree
   * differs from the leader's.
   */
  private replayed(txn: Txn): TxnResult {
    if (!('path' in txn)) return { err: 0 };
    const { path, type } = txn;
    if (type === OpCode.delete || type === OpCode.deleteContainer || type === OpCode.check) return { err: 0, path };
    const node = this.find(path);
    return node === undefined ? { err: ErrorCode.RUNTIME_INCONSISTENCY } : { err: 0, path, stat: this.stat(node) };
  }

  /** Applies all operations in order, or none if one of them is an error. */
  private applyMulti(header: TxnHeader, { txns }: MultiTxn, onChange: ChangeListener): TxnResult {
    if (txns.some((txn) => txn.type === OpCode.error)) return { err: 0, results: failedResults(txns) };
    const results: OpResult[] = [];
    for (const txn of txns) results.push(opResult(txn, this.applySingle(header, txn, onChange)));
    return { err: 0, results };
  }

  private applySingle(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    switch (txn.type) {
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTTL:
        return this.create(header, txn, onChange);
      case OpCode.delete:
      case OpCode.deleteContainer:
        return this.delete(header, txn, onChange);
      case OpCode.setData:
        return this.setData(header, txn, onChange);
      case OpCode.setACL:
        return this.setAcl(txn);
      case OpCode.check:
        assert(this.store.find(txn.path) !== undefined, 'a checked znode exists');
        return { err: 0, path: txn.path };
      case OpCode.closeSession:
        return this.closeSession(header, txn, onChange);
      case OpCode.createSession:
        return { err: 0 };
      case OpCode.error:
        return { err: txn.err };
      case OpCode.multi:
        assert(false, 'a multi holds no multi');
        break;
      default:
        return unreachable(txn);
    }
  }

  private create({ clientId, zxid, time }: TxnHeader, txn: Creation, onChange: ChangeListener): TxnResult {
    const { rows } = this.store;
    const { path } = txn;
    const parent = this.store.findParent(path);
    assert(parent !== undefined, 'the parent of a created znode exists');
    assert(this.ephemeralOwner(parent) === NO_SESSION, 'an ephemeral has no children');
    // ZooKeeper only ever increases the parent's cversion and pzxid, because it also replays txns
    // over fuzzy snapshots. So its cversion stops at the int32 limit. Here the txn always carries
    // the next cversion, because the leader computed it from the same value.
    assert(txn.parentCVersion === ((rows.int(parent, Int.cversion) + 1) | 0), 'a creation counts its parent one up');
    const node = this.store.insert(parent, path, txn.data, txn.acl);
    const owner = ownerAfter(txn, clientId);
    if (owner !== NO_SESSION) this.store.own(node, owner);
    rows.setLong(node, Long.czxid, zxid);
    rows.setLong(node, Long.mzxid, zxid);
    rows.setLong(node, Long.pzxid, zxid);
    rows.setLong(node, Long.ctime, time);
    rows.setLong(node, Long.mtime, time);
    rows.setInt(parent, Int.cversion, txn.parentCVersion);
    rows.setLong(parent, Long.pzxid, zxid);
    this.onStatChanged(parent);
    this.onDataChanged(node, path, txn.data);
    // The Stat shows the data of the request. If the znode holds the stats of a quota, its data are
    // replaced below.
    const result = txn.type === OpCode.create ? { err: 0, path } : { err: 0, path, stat: this.stat(node) };
    if (this.hasQuotas) {
      beginStats(this.store, path);
      countUsage(this.store, path, usageOf(txn.data?.length ?? 0));
    }
    onChange('created', path);
    return result;
  }

  private delete({ zxid }: TxnHeader, { path }: DeleteTxn, onChange: ChangeListener): TxnResult {
    this.remove(path, zxid, onChange);
    return { err: 0, path };
  }

  private setData({ zxid, time }: TxnHeader, txn: SetDataTxn, onChange: ChangeListener): TxnResult {
    const { rows } = this.store;
    const { path, version } = txn;
    const node = this.store.find(path);
    assert(node !== undefined, 'a changed znode exists');
    assert(txn.isReconfig === true || version === ((rows.int(node, Int.version) + 1) | 0), 'new data counts the version one up');
    const lengthBefore = rows.dataLength(node);
    this.store.setData(node, txn.data);
    rows.setInt(node, Int.version, version);
    rows.setLong(node, Long.mzxid, zxid);
    rows.setLong(node, Long.mtime, time);
    this.onDataChanged(node, path, txn.data);
    const result = { err: 0, path, stat: this.stat(node) };
    if (this.hasQuotas) countUsage(this.store, path, { count: 0, bytes: (txn.data?.length ?? 0) - lengthBefore });
    onChange('dataChanged', path);
    return result;
  }

  /** Replaces the ACL of a znode. That fires no watch, and does not change mzxid and mtime. */
  private setAcl({ path, acl, version }: SetAclTxn): TxnResult {
    const { rows } = this.store;
    const node = this.store.find(path);
    assert(node !== undefined, 'a znode with a new ACL exists');
    assert(version === ((rows.int(node, Int.aversion) + 1) | 0), 'a new ACL counts the aversion one up');
    this.store.setAcl(node, acl);
    rows.setInt(node, Int.aversion, version);
    this.onStatChanged(node);
    return { err: 0, path, stat: this.stat(node) };
  }

  /**
   * Removes the ephemerals of a session, and nothing else. Since ZooKeeper 3.6 the txn may name
   * them (ZOOKEEPER-3145). If it does not, the tree knows them.
   */
  private closeSession({ clientId, zxid }: TxnHeader, txn: CloseSessionTxn, onChange: ChangeListener): TxnResult {
    const owned = this.store.ephemerals.nodesOf(clientId);
    const paths = txn.paths ?? this.ephemeralsOf(clientId);
    assert(paths.length === (owned?.size ?? 0), 'a closed session names each of its ephemerals once');
    for (const path of paths) {
      const node = this.store.find(path);
      assert(node !== undefined && this.persistedOwner(node) === clientId, 'a closed session names its own ephemerals');
      this.remove(path, zxid, onChange);
    }
    return { err: 0 };
  }

  /**
   * Removes a znode. That changes the pzxid of the parent, but not its internal cversion, which
   * counts only creations.
   */
  private remove(path: string, zxid: Zxid, onChange: ChangeListener): void {
    const { rows } = this.store;
    const node = this.store.find(path);
    assert(node !== undefined, 'a deleted znode exists');
    assert(!isBuiltIn(path), 'a built-in znode is never deleted');
    const parent = rows.int(node, Int.parent) as NodeHandle;
    this.sum?.subtract(rows.int(node, Int.digest));
    const usage = usageOf(rows.dataLength(node));
    this.store.remove(node);
    rows.setLong(parent, Long.pzxid, zxid);
    this.onStatChanged(parent);
    if (this.hasQuotas) countUsage(this.store, path, freed(usage));
    onChange('deleted', path);
  }

  /** Updates the digest after a change of a znode's Stat. */
  private onStatChanged(node: NodeHandle): void {
    if (this.sum !== undefined && this.isDigested(node)) this.updateDigest(node, this.sum);
  }

  /** Updates the digest after a znode was created or its data were replaced. */
  private onDataChanged(node: NodeHandle, path: string, data: Uint8Array | null): void {
    if (this.sum === undefined || !this.isDigested(node)) return;
    this.store.rows.setInt(node, Int.content, contentRemainder(path, data));
    this.updateDigest(node, this.sum);
  }

  /** Replaces the old digest of a znode by the present one in the digest of the tree. */
  private updateDigest(node: NodeHandle, sum: TreeDigest): void {
    const { rows } = this.store;
    sum.subtract(rows.int(node, Int.digest));
    this.readStat(node, this.slot);
    const digest = znodeDigest(rows.int(node, Int.content), this.slot);
    rows.setInt(node, Int.digest, digest);
    sum.add(digest);
  }

  /**
   * Returns true if a znode has a part in the digest of the tree. The znodes below `/zookeeper`
   * have none.
   */
  private isDigested(node: NodeHandle): boolean {
    const { rows } = this.store;
    const outside = rows.int(this.quotaRoot, Int.parent);
    for (let at = node; at !== ROOT; ) {
      at = rows.int(at, Int.parent) as NodeHandle;
      if (at === outside) return false;
    }
    return true;
  }

  private builtInNode(path: string): NodeHandle {
    const node = this.store.find(path);
    assert(node !== undefined, 'a tree has its built-in znodes');
    return node;
  }

  /**
   * Computes the digest of a new store. Its rows are in use without gaps, and the row of each
   * parent comes before those of its children.
   */
  private rebuildDigest(): void {
    if (this.sum === undefined) return;
    const { rows } = this.store;
    this.sum.set({ high: 0, low: 0 });
    const paths = new Int32Array(rows.count).fill(ROOT_REMAINDER);
    const outside = new Uint8Array(rows.count);
    for (let node = ROOT; node < rows.count; node++) {
      const parent = rows.int(node, Int.parent) as NodeHandle;
      if (parent !== NO_NODE) {
        paths[node] = childRemainder(paths[parent] as number, rows.nameBytes(node));
        outside[node] = parent === rows.int(this.quotaRoot, Int.parent) ? 1 : (outside[parent] as number);
      }
      if (outside[node] === 1) continue;
      const content = dataRemainder(paths[node] as number, rows.data(node));
      rows.setInt(node, Int.content, content);
      this.updateDigest(node, this.sum);
    }
  }

  private liveInt(node: NodeHandle, field: IntField): number {
    assert(this.store.rows.isLive(node), 'a handle is used while its znode lives');
    return this.store.rows.int(node, field);
  }
}

function nextOf(rows: ZnodePages, node: NodeHandle): NodeHandle {
  return rows.int(node, Int.nextSibling) as NodeHandle;
}

function ownerAfter(txn: Creation, session: bigint): bigint {
  if (txn.type === OpCode.createContainer) return CONTAINER_OWNER;
  if (txn.type === OpCode.createTTL) return ttlOwner(txn.ttl);
  return txn.ephemeral ? session : NO_SESSION;
}
