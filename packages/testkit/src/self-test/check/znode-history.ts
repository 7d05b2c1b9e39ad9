/**
 * A simple model of the data tree that shares no code with it. It keeps every version of every
 * znode, keyed by the index of its txn in the committed log. So a read at any index is one binary
 * search. It also lists the changes that fire watches.
 */

import {
  type Acl,
  type CloseSessionTxn,
  type CreateContainerTxn,
  type CreateTtlTxn,
  type CreateTxn,
  OPEN_ACL_UNSAFE,
  OpCode,
  parentOf,
  READ_ACL_UNSAFE,
  type Stat,
  type Txn,
  type TxnHeader,
  type Zxid,
} from '@quorate/protocol';
import { getOrAdd } from '../../get-or-add.js';
import { quotaOfStats, statsOf, type Usage } from './quota-model.js';

/** One version of a znode. */
export interface Znode {
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  /** ZooKeeper's internal cversion: the number of children that were ever created. */
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: bigint;
  /** 'container' for a container, or the TTL in milliseconds. */
  readonly lifetime?: 'container' | number | undefined;
  readonly childCount: number;
}

export type TriggerType = 'created' | 'deleted' | 'dataChanged' | 'childrenChanged';

/** A change that fires watches. */
export interface Trigger {
  readonly index: number;
  readonly type: TriggerType;
  /** The ACL of the event's znode. Only clients that may read it get the event (CVE-2024-23944). */
  readonly acl: readonly Acl[];
}

/** The effect of a txn on one znode. */
export interface TreeChange {
  readonly index: number;
  readonly type: Exclude<TriggerType, 'childrenChanged'>;
  readonly path: string;
  readonly acl: readonly Acl[];
  readonly parentAcl: readonly Acl[];
}

/** All versions of the znodes that ever had one path. */
class PathHistory {
  readonly versions: { readonly index: number; readonly znode: Znode | undefined }[] = [];
  readonly triggers: Record<'data' | 'child', Trigger[]> = { data: [], child: [] };
  /** The paths of all past and present children. */
  readonly children = new Set<string>();

  get current(): Znode | undefined {
    return this.versions.at(-1)?.znode;
  }

  set(index: number, znode: Znode | undefined): void {
    this.versions.push({ index, znode });
  }

  /** Returns the znode after the last change up to `index`. A multi may make several. */
  at(index: number): Znode | undefined {
    return this.versions[countUpTo(this.versions, index) - 1]?.znode;
  }
}

export class ZnodeHistory {
  readonly #paths = new Map<string, PathHistory>();
  /** All changes in commit order, and within a multi in the order of its operations. */
  readonly changes: TreeChange[] = [];
  /** The current ephemerals of each session, and all that it ever had. */
  readonly #ephemerals = new Map<bigint, Set<string>>();
  readonly #everEphemeral = new Map<bigint, Set<string>>();
  /** The containers and the znodes with a TTL that exist after the last txn. */
  readonly #mortal = new Set<string>();

  constructor() {
    for (const path of ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config']) this.#historyOf(path).set(0, builtIn(path));
    this.#historyOf('/').children.add('/zookeeper');
    this.#historyOf('/zookeeper').children.add('/zookeeper/quota').add('/zookeeper/config');
  }

  /** Returns the znode as it is after the txn at `index`. */
  at(path: string, index: number): Znode | undefined {
    const znode = this.#paths.get(path)?.at(index);
    const quota = quotaOfStats(path);
    return znode === undefined || quota === undefined ? znode : { ...znode, data: statsOf(this.usageAt(quota, index)) };
  }

  /** Returns the size of a subtree after the txn at `index`. */
  usageAt(path: string, index: number): Usage {
    const znode = this.at(path, index);
    if (znode === undefined) return { count: 0, bytes: 0 };
    let [count, bytes] = [1, znode.data?.length ?? 0];
    for (const child of this.#paths.get(path)?.children ?? []) {
      const below = this.usageAt(child, index);
      count += below.count;
      bytes += below.bytes;
    }
    return { count, bytes };
  }

  /** Returns the names of the children after the txn at `index`. */
  childrenAt(path: string, index: number): string[] {
    const names: string[] = [];
    for (const child of this.#paths.get(path)?.children ?? [])
      if (this.at(child, index) !== undefined) names.push(child.slice(child.lastIndexOf('/') + 1));
    return names;
  }

  ephemeralsOf(session: bigint): ReadonlySet<string> {
    return this.#ephemerals.get(session) ?? NO_PATHS;
  }

  /** Returns the session's ephemerals after the txn at `index`. */
  ephemeralsAt(session: bigint, index: number): string[] {
    return [...(this.#everEphemeral.get(session) ?? NO_PATHS)].filter((path) => this.at(path, index)?.ephemeralOwner === session);
  }

  /** Returns the current containers and TTL znodes that are due for deletion at `wallMs`. */
  overBy(wallMs: number): [path: string, znode: Znode][] {
    const over: [string, Znode][] = [];
    for (const path of this.#mortal) {
      const znode = this.#paths.get(path)?.current as Znode;
      if (znode.childCount === 0 && reasonToStay(znode, wallMs) === undefined) over.push([path, znode]);
    }
    return over;
  }

  /** Returns the first change after `index` that fires a watch. Exist watches count as `data`. */
  triggerAfter(kind: 'data' | 'child', path: string, index: number): Trigger | undefined {
    const triggers = this.#paths.get(path)?.triggers[kind];
    return triggers?.[countUpTo(triggers, index)];
  }

  /** Returns the triggers of the txn at `index` on this path. */
  triggersAt(path: string, index: number): Trigger[] {
    const { data = [], child = [] } = this.#paths.get(path)?.triggers ?? {};
    return [...data, ...child].filter((trigger) => trigger.index === index);
  }

  /** Returns the number of changes up to and including `index`. */
  changesUpTo(index: number): number {
    return countUpTo(this.changes, index);
  }

  /** Applies the txn at `index`. Returns a description of the problem if the txn is invalid. */
  apply(index: number, header: TxnHeader, txn: Txn): string | undefined {
    switch (txn.type) {
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTTL:
        return this.#create(index, header, txn);
      case OpCode.deleteContainer:
        return this.#deleteContainer(index, header, txn.path);
      case OpCode.delete:
        return this.#delete(index, header.zxid, txn.path);
      case OpCode.setData: {
        const history = this.#paths.get(txn.path);
        const znode = history?.current;
        if (history === undefined || znode === undefined) return `setData of ${txn.path}, which does not exist`;
        if (txn.version !== (txn.isReconfig === true ? -1 : (znode.version + 1) | 0))
          return `setData of ${txn.path} from version ${znode.version} to ${txn.version}`;
        history.set(index, { ...znode, data: txn.data, version: txn.version, mzxid: header.zxid, mtime: header.time });
        const { acl } = znode;
        history.triggers.data.push({ index, type: 'dataChanged', acl });
        this.changes.push({ index, type: 'dataChanged', path: txn.path, acl, parentAcl: acl });
        return undefined;
      }
      case OpCode.setACL: {
        const history = this.#paths.get(txn.path);
        const znode = history?.current;
        if (history === undefined || znode === undefined) return `setACL of ${txn.path}, which does not exist`;
        if (txn.version !== ((znode.aversion + 1) | 0)) return `setACL of ${txn.path} from version ${znode.aversion} to ${txn.version}`;
        history.set(index, { ...znode, acl: txn.acl, aversion: txn.version });
        return undefined;
      }
      case OpCode.closeSession:
        return this.#closeSession(index, header, txn);
      case OpCode.multi: {
        for (const op of txn.txns) {
          const fault = this.apply(index, header, op);
          if (fault !== undefined) return fault;
        }
        return undefined;
      }
      default:
        return undefined;
    }
  }

  #create(index: number, { clientId, zxid, time }: TxnHeader, txn: CreateTxn | CreateContainerTxn | CreateTtlTxn): string | undefined {
    const { path, data, acl, parentCVersion } = txn;
    const ephemeral = 'ephemeral' in txn && txn.ephemeral;
    const parent = this.#paths.get(parentOf(path));
    const parentZnode = parent?.current;
    if (parent === undefined || parentZnode === undefined) return `create of ${path} without a parent`;
    if (parentZnode.ephemeralOwner !== 0n) return `create of ${path} below an ephemeral`;
    const history = this.#historyOf(path);
    if (history.current !== undefined) return `create of ${path}, which already exists`;
    if (parentCVersion !== ((parentZnode.cversion + 1) | 0))
      return `create of ${path} changes the parent's cversion from ${parentZnode.cversion} to ${parentCVersion}`;
    const ephemeralOwner = ephemeral ? clientId : 0n;
    const lifetime = txn.type === OpCode.createContainer ? 'container' : txn.type === OpCode.createTTL ? txn.ttl : undefined;
    history.set(index, { ...newZnode(zxid, time), data, acl, ephemeralOwner, lifetime });
    parent.set(index, { ...parentZnode, cversion: parentCVersion, pzxid: zxid, childCount: parentZnode.childCount + 1 });
    parent.children.add(path);
    history.triggers.data.push({ index, type: 'created', acl });
    this.changes.push({ index, type: 'created', path, acl, parentAcl: parentZnode.acl });
    parent.triggers.child.push({ index, type: 'childrenChanged', acl: parentZnode.acl });
    if (lifetime !== undefined) this.#mortal.add(path);
    if (ephemeral) for (const table of [this.#ephemerals, this.#everEphemeral]) getOrAdd(table, clientId, () => new Set()).add(path);
    return undefined;
  }

  #delete(index: number, zxid: Zxid, path: string): string | undefined {
    const history = this.#paths.get(path);
    const znode = history?.current;
    if (history === undefined || znode === undefined) return `delete of ${path}, which does not exist`;
    if (znode.childCount > 0) return `delete of ${path}, which has ${znode.childCount} children`;
    const parent = this.#historyOf(parentOf(path));
    const parentZnode = parent.current as Znode;
    history.set(index, undefined);
    parent.set(index, { ...parentZnode, pzxid: zxid, childCount: parentZnode.childCount - 1 });
    const { acl } = znode;
    history.triggers.data.push({ index, type: 'deleted', acl });
    this.changes.push({ index, type: 'deleted', path, acl, parentAcl: parentZnode.acl });
    history.triggers.child.push({ index, type: 'deleted', acl });
    parent.triggers.child.push({ index, type: 'childrenChanged', acl: parentZnode.acl });
    this.#mortal.delete(path);
    if (znode.ephemeralOwner !== 0n) this.#ephemerals.get(znode.ephemeralOwner)?.delete(path);
    return undefined;
  }

  /** Deletes a container that has had children, or a znode that was unchanged for its TTL. */
  #deleteContainer(index: number, { zxid, time }: TxnHeader, path: string): string | undefined {
    const znode = this.#paths.get(path)?.current;
    if (znode?.lifetime === undefined) return `deleteContainer of ${path}, which is neither a container nor has a TTL`;
    const reason = reasonToStay(znode, time);
    return reason === undefined ? this.#delete(index, zxid, path) : `deleteContainer of ${path}, ${reason}`;
  }

  /** Deletes the session's ephemerals. If the txn lists paths, the list must match exactly. */
  #closeSession(index: number, { clientId, zxid }: TxnHeader, { paths }: CloseSessionTxn): string | undefined {
    const own = [...this.ephemeralsOf(clientId)].sort();
    const named = paths === null ? own : [...paths].sort();
    if (own.length !== named.length || own.some((path, i) => path !== named[i]))
      return `closeSession deletes [${named.join(' ')}]; the session's ephemerals are [${own.join(' ')}]`;
    for (const path of paths ?? own) {
      const fault = this.#delete(index, zxid, path);
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  #historyOf(path: string): PathHistory {
    return getOrAdd(this.#paths, path, () => new PathHistory());
  }
}

const NO_DATA = new Uint8Array(0);
const NO_PATHS: ReadonlySet<string> = new Set();

/** Returns why an empty container or TTL znode must not be deleted yet, or undefined. */
function reasonToStay({ lifetime, cversion, mtime }: Znode, wallMs: number): string | undefined {
  if (lifetime === 'container') return cversion === 0 ? 'which never had a child' : undefined;
  const aloneMs = wallMs - mtime;
  return typeof lifetime === 'number' && aloneMs <= lifetime ? `after ${aloneMs} ms of its TTL of ${lifetime} ms` : undefined;
}

/** Returns the name of the first field of a Stat that contradicts the model, or undefined. */
export function statFault(stat: Stat, znode: Znode): string | undefined {
  if (stat.czxid !== znode.czxid) return 'czxid';
  if (stat.mzxid !== znode.mzxid) return 'mzxid';
  if (stat.pzxid !== znode.pzxid) return 'pzxid';
  if (stat.ctime !== znode.ctime) return 'ctime';
  if (stat.mtime !== znode.mtime) return 'mtime';
  if (stat.version !== znode.version) return 'version';
  // The cversion that clients see counts deletions as well as creations.
  if (stat.cversion !== ((znode.cversion * 2 - znode.childCount) | 0)) return 'cversion';
  if (stat.aversion !== znode.aversion) return 'aversion';
  if (stat.ephemeralOwner !== znode.ephemeralOwner) return 'ephemeralOwner';
  if (stat.dataLength !== (znode.data?.length ?? 0)) return 'dataLength';
  if (stat.numChildren !== znode.childCount) return 'numChildren';
  return undefined;
}

function builtIn(path: string): Znode {
  const childCount = path === '/' ? 1 : path === '/zookeeper' ? 2 : 0;
  return { ...newZnode(0 as Zxid, 0), acl: path === '/zookeeper/config' ? READ_ACL_UNSAFE : OPEN_ACL_UNSAFE, childCount };
}

/** Returns an empty persistent znode, as the txn with this zxid and time creates it. */
function newZnode(zxid: Zxid, time: number): Znode {
  const stamps = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time };
  return {
    data: NO_DATA,
    acl: [],
    ...stamps,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0n,
    lifetime: undefined,
    childCount: 0,
  };
}

/** Returns the number of items up to and including `index`. They are sorted by their indexes. */
function countUpTo(items: readonly { readonly index: number }[], index: number): number {
  let low = 0;
  let high = items.length;
  // Most questions are about the present.
  if ((items[high - 1]?.index ?? index) <= index) return high;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.index as number) <= index) low = middle + 1;
    else high = middle;
  }
  return low;
}
