/**
 * Applies txns to a tree that may already contain some of their effects (`DataTree.processTxn`;
 * ZOOKEEPER-3249).
 *
 * Apache ZooKeeper writes fuzzy snapshots: it keeps applying txns, so each znode is captured at a
 * different time. All txns since the start of the snapshot must be replayed. Once replay passes the
 * end of the snapshot, the tree equals the writer's.
 *
 * A txn is skipped for a znode whose czxid is above the txn's zxid, because that is a later znode
 * with the same path. As on Apache servers, a parent's cversion and pzxid only increase. So a
 * cversion stops at 2^31 − 1.
 */
import {
  assert,
  type CreateContainerTxn,
  type CreateTtlTxn,
  type CreateTxn,
  OpCode,
  type SetAclTxn,
  type SetDataTxn,
  TextSet,
  type Txn,
  type TxnHeader,
} from '@quorate/protocol/internal';
import { isBuiltIn } from './built-in-znodes.js';
import { Int, Long, type NodeHandle } from './znode-pages.js';
import type { ZnodeStore } from './znode-store.js';

/** The parts of a tree that replay uses. */
export interface ReplayTarget {
  readonly store: ZnodeStore;
  /** Does exactly what a single txn says. It must not be a multi. */
  apply(header: TxnHeader, txn: Txn): void;
  /** Changes the numbers of a znode by calling `change`, and then updates the digest. */
  renumber(node: NodeHandle, change: () => void): void;
}

export type Creation = CreateTxn | CreateContainerTxn | CreateTtlTxn;

/** Applies those parts of a txn that are not done yet. It must not be a multi. */
export function replay(target: ReplayTarget, header: TxnHeader, txn: Txn): void {
  switch (txn.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      return replayCreation(target, header, txn);
    case OpCode.delete:
    case OpCode.deleteContainer:
      return replayDeletion(target, header, txn.path);
    case OpCode.setData:
      return replayData(target, header, txn);
    case OpCode.setACL:
      return replayAcl(target, header, txn);
    case OpCode.closeSession: {
      const owned = target.store.ephemerals.nodesOf(header.clientId) ?? [];
      const paths = new TextSet([...(txn.paths ?? []), ...[...owned].map((node) => target.store.rows.path(node))]);
      for (const path of paths) replayDeletion(target, header, path);
      return;
    }
    default:
      assert(txn.type !== OpCode.multi, 'a multi is replayed part by part');
  }
}

function replayCreation(target: ReplayTarget, header: TxnHeader, txn: Creation): void {
  const { store } = target;
  const { rows } = store;
  const parent = store.findParent(txn.path);
  if (parent === undefined || isLater(store, parent, header)) return;
  const known = store.find(txn.path);
  const [cversion, pzxid] = [rows.int(parent, Int.cversion), rows.long(parent, Long.pzxid)];
  if (known === undefined) target.apply(header, { ...txn, parentCVersion: (cversion + 1) | 0 });
  // The snapshot may have been written before the number of this ACL was known.
  else if (rows.long(known, Long.czxid) === header.zxid && rows.int(known, Int.aversion) === 0) store.setAcl(known, txn.acl);
  const isForward = txn.parentCVersion > cversion;
  target.renumber(parent, () => {
    rows.setInt(parent, Int.cversion, isForward ? txn.parentCVersion : cversion);
    rows.setLong(parent, Long.pzxid, isForward ? header.zxid : pzxid);
  });
}

function replayDeletion(target: ReplayTarget, header: TxnHeader, path: string): void {
  const { store } = target;
  const { rows } = store;
  const node = store.find(path);
  const parent = store.findParent(path);
  if (parent === undefined || isLater(store, parent, header) || isBuiltIn(path)) return;
  const pzxid = rows.long(parent, Long.pzxid);
  if (node !== undefined && !isLater(store, node, header) && rows.int(node, Int.childCount) === 0)
    target.apply({ ...header, type: OpCode.delete }, { type: OpCode.delete, path });
  target.renumber(parent, () => rows.setLong(parent, Long.pzxid, Math.max(pzxid, header.zxid)));
}

function replayData(target: ReplayTarget, header: TxnHeader, txn: SetDataTxn): void {
  const { rows } = target.store;
  const node = target.store.find(txn.path);
  if (node === undefined || rows.long(node, Long.mzxid) > header.zxid) return;
  target.apply(header, { ...txn, version: (rows.int(node, Int.version) + 1) | 0 });
  target.renumber(node, () => rows.setInt(node, Int.version, txn.version));
}

function replayAcl(target: ReplayTarget, header: TxnHeader, txn: SetAclTxn): void {
  const { rows } = target.store;
  const node = target.store.find(txn.path);
  if (node === undefined || isLater(target.store, node, header) || rows.int(node, Int.aversion) > txn.version) return;
  target.apply(header, { ...txn, version: (rows.int(node, Int.aversion) + 1) | 0 });
  target.renumber(node, () => rows.setInt(node, Int.aversion, txn.version));
}

/**
 * Returns true if a znode was created after a txn. The txn is then about an earlier znode with the
 * same path.
 */
function isLater({ rows }: ZnodeStore, node: NodeHandle, { zxid }: TxnHeader): boolean {
  return rows.long(node, Long.czxid) > zxid;
}
