/**
 * Makes the changes of a txn in the znodes of a tree (ZooKeeper: `DataTree.processTxn`).
 *
 * A txn that reaches `apply` cannot fail, because the leader checked it against the same tree when
 * it prepared it. So a violated precondition is a bug, never an error for the client. `apply` does
 * exactly what the txn says. Only `replay`, which is for Apache's fuzzy snapshots, skips parts that
 * are already done.
 */
import {
  assert,
  type CloseSessionTxn,
  CONTAINER_OWNER,
  ErrorCode,
  freed,
  InvariantError,
  type MultiTxn,
  OpCode,
  type OpResult,
  opCodeName,
  type SetAclTxn,
  type SetDataTxn,
  type Txn,
  type TxnHeader,
  ttlOwner,
  unreachable,
  usageOf,
  type Zxid,
} from '@quorate/protocol/internal';
import { isBuiltIn } from './built-in-znodes.js';
import type { DataTree } from './data-tree.js';
import type { DigestUpkeep } from './digest-upkeep.js';
import { failedResults, opResult } from './multi-results.js';
import { beginStats, countUsage } from './quota-stats.js';
import { type Creation, type ReplayTarget, replay } from './replay.js';
import type { ChangeListener, TxnResult } from './txn-result.js';
import { Int, Long, type NodeHandle } from './znode-pages.js';
import type { ZnodeStore } from './znode-store.js';

const NO_SESSION = 0n;

export class TxnApplier {
  private readonly tree: DataTree;
  private readonly store: ZnodeStore;
  private readonly digests: DigestUpkeep | undefined;

  constructor(tree: DataTree, store: ZnodeStore, digests: DigestUpkeep | undefined) {
    this.tree = tree;
    this.store = store;
    this.digests = digests;
  }

  apply(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    return txn.type === OpCode.multi ? this.applyMulti(header, txn, onChange) : this.applySingle(header, txn, onChange);
  }

  replay(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    const target: ReplayTarget = {
      store: this.store,
      apply: (of, single) => void this.applySingle(of, single, onChange),
      renumber: (node, change) => {
        change();
        this.digests?.onStatChanged(node);
      },
    };
    const play = (single: Txn): TxnResult => {
      if (single.type === OpCode.error) return { err: single.err };
      replay(target, header, single);
      return this.replayed(single);
    };
    return txn.type === OpCode.multi ? this.replayMulti(txn, play) : play(txn);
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
    const node = this.store.find(path);
    return node === undefined ? { err: ErrorCode.RUNTIME_INCONSISTENCY } : { err: 0, path, stat: this.tree.stat(node) };
  }

  /** Applies all operations in order, or none if one of them is an error. */
  private applyMulti(header: TxnHeader, { txns }: MultiTxn, onChange: ChangeListener): TxnResult {
    if (txns.some((txn) => txn.type === OpCode.error)) return { err: 0, results: failedResults(txns) };
    const results: OpResult[] = [];
    for (const txn of txns) results.push(opResult(txn, this.applySingle(header, txn, onChange)));
    return { err: 0, results };
  }

  /** Applies one operation, and names it if it does not fit the tree. */
  private applySingle(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    try {
      return this.dispatch(header, txn, onChange);
    } catch (error) {
      if (!(error instanceof InvariantError)) throw error;
      const subject = 'path' in txn ? ` of ${JSON.stringify(txn.path)}` : '';
      throw new InvariantError(`${opCodeName(txn.type)}${subject} breaks the rule that ${error.message}`);
    }
  }

  private dispatch(header: TxnHeader, txn: Txn, onChange: ChangeListener): TxnResult {
    switch (txn.type) {
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTTL:
        return this.create(header, txn, onChange);
      case OpCode.delete:
      case OpCode.deleteContainer:
        this.remove(this.store.find(txn.path), txn.path, header.zxid, onChange);
        return { err: 0, path: txn.path };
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
    assert(parent !== undefined, 'a created path begins with / and has a parent');
    assert(this.tree.ephemeralOwner(parent) === NO_SESSION, 'an ephemeral has no children');
    // ZooKeeper only ever increases the parent's cversion and pzxid, because it also replays txns
    // over fuzzy snapshots. So its cversion stops at the int32 limit. Here the txn always carries
    // the next cversion, because the leader computed it from the same value.
    assert(txn.parentCVersion === ((rows.int(parent, Int.cversion) + 1) | 0), 'parentCVersion is cversion(parent) + 1');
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
    this.digests?.onStatChanged(parent);
    this.digests?.onDataChanged(node, path, txn.data);
    // The Stat shows the data of the request. If the znode holds the stats of a quota, its data are
    // replaced below.
    const result = txn.type === OpCode.create ? { err: 0, path } : { err: 0, path, stat: this.tree.stat(node) };
    if (this.tree.hasQuotas) {
      beginStats(this.store, path);
      countUsage(this.store, path, usageOf(txn.data?.length ?? 0));
    }
    onChange('created', path);
    return result;
  }

  private setData({ zxid, time }: TxnHeader, txn: SetDataTxn, onChange: ChangeListener): TxnResult {
    const { rows } = this.store;
    const { path, version } = txn;
    const node = this.store.find(path);
    assert(node !== undefined, 'a changed znode exists');
    assert(txn.isReconfig === true || follows(version, rows.int(node, Int.version)), 'version is version(node) + 1');
    const lengthBefore = rows.dataLength(node);
    this.store.setData(node, txn.data);
    rows.setInt(node, Int.version, version);
    rows.setLong(node, Long.mzxid, zxid);
    rows.setLong(node, Long.mtime, time);
    this.digests?.onDataChanged(node, path, txn.data);
    const result = { err: 0, path, stat: this.tree.stat(node) };
    if (this.tree.hasQuotas) countUsage(this.store, path, { count: 0, bytes: (txn.data?.length ?? 0) - lengthBefore });
    onChange('dataChanged', path);
    return result;
  }

  /** Replaces the ACL of a znode. That fires no watch, and does not change mzxid and mtime. */
  private setAcl({ path, acl, version }: SetAclTxn): TxnResult {
    const { rows } = this.store;
    const node = this.store.find(path);
    assert(node !== undefined, 'a znode with a new ACL exists');
    assert(follows(version, rows.int(node, Int.aversion)), 'version is aversion(node) + 1');
    this.store.setAcl(node, acl);
    rows.setInt(node, Int.aversion, version);
    this.digests?.onStatChanged(node);
    return { err: 0, path, stat: this.tree.stat(node) };
  }

  /**
   * Removes the ephemerals of a session, and nothing else. Since ZooKeeper 3.6 the txn may name
   * them (ZOOKEEPER-3145). If it does not, the tree knows them.
   */
  private closeSession({ clientId, zxid }: TxnHeader, txn: CloseSessionTxn, onChange: ChangeListener): TxnResult {
    const owned = this.store.ephemerals.nodesOf(clientId);
    const paths = txn.paths ?? this.tree.ephemeralsOf(clientId);
    assert(paths.length === (owned?.size ?? 0), 'a closed session names each of its ephemerals once');
    for (const path of paths) {
      const node = this.store.find(path);
      assert(node !== undefined && this.tree.persistedOwner(node) === clientId, 'a closed session names its own ephemerals');
      this.remove(node, path, zxid, onChange);
    }
    return { err: 0 };
  }

  /**
   * Removes a znode. That changes the pzxid of the parent, but not its internal cversion, which
   * counts only creations.
   */
  private remove(node: NodeHandle | undefined, path: string, zxid: Zxid, onChange: ChangeListener): void {
    const { rows } = this.store;
    assert(node !== undefined, 'a deleted znode exists');
    assert(!isBuiltIn(path), 'a built-in znode is never deleted');
    const parent = rows.int(node, Int.parent) as NodeHandle;
    const digest = rows.int(node, Int.digest);
    const usage = usageOf(rows.dataLength(node));
    this.store.remove(node, path);
    rows.setLong(parent, Long.pzxid, zxid);
    this.digests?.sum.subtract(digest);
    this.digests?.onStatChanged(parent);
    if (this.tree.hasQuotas) countUsage(this.store, path, freed(usage));
    onChange('deleted', path);
  }
}

function ownerAfter(txn: Creation, session: bigint): bigint {
  if (txn.type === OpCode.createContainer) return CONTAINER_OWNER;
  if (txn.type === OpCode.createTTL) return ttlOwner(txn.ttl);
  return txn.ephemeral ? session : NO_SESSION;
}

/** Returns true if a version is the next one. A leader may skip −1, but older ones do not. */
function follows(version: number, previous: number): boolean {
  return version === ((previous + 1) | 0) || (previous === -2 && version === 0);
}
