/**
 * The oracle: the changes that the servers' trees report while they apply txns. It reads no log and
 * no page. A restore forks the history, so each txn points to the one before it.
 */
import { crc32 } from 'node:zlib';
import { formatZxid, NO_ZXID, OpCode, type Txn, type TxnHeader, type Zxid } from '@quorate/protocol/internal';
import { type ChangeType, DataTree } from '@quorate/tree';
import { SCAN_BYTES } from '../../../packages/server/src/requests/change-reads.ts';
import type { World } from './world.ts';

const TYPES = { created: 'CREATED', dataChanged: 'CHANGED', deleted: 'DELETED' } as const;

export interface TreeChange {
  readonly type: (typeof TYPES)[ChangeType];
  readonly path: string;
  /** The result of `fingerprint`; empty after a deletion. */
  readonly value: string;
}

export interface Applied {
  readonly zxid: Zxid;
  readonly time: number;
  /** Undefined only for the origin, which creates the root. */
  readonly previous: Applied | undefined;
  readonly changes: readonly TreeChange[];
}

/** Returns a short text that stands for a znode's data and version. */
export function fingerprint(data: Uint8Array | null, version: number): string {
  return `${data?.length ?? 0}B#${data?.length ? crc32(data).toString(16) : ''}@${version}`;
}

/** Returns the txns in (`from`, `to`], oldest first; undefined unless `from` leads to `to`. */
export function txnsBetween(from: Applied, to: Applied): Applied[] | undefined {
  const txns: Applied[] = [];
  let at = to;
  for (; at.zxid > from.zxid; at = at.previous as Applied) txns.push(at);
  return at === from ? txns.reverse() : undefined;
}

export class TreeHistory implements Disposable {
  readonly origin: Applied = {
    zxid: NO_ZXID,
    time: 0,
    previous: undefined,
    changes: [{ type: 'CREATED', path: '/', value: fingerprint(null, 0) }],
  };
  /** The newest txn of the history that the servers have now. */
  head = this.origin;
  restores = 0;
  readonly #world: World;
  /** The txns of all forks, by zxid. */
  readonly #txns = new Map<Zxid, Applied[]>();
  readonly #apply = DataTree.prototype.apply;

  /** Listens to every tree of this process, until it is disposed. */
  constructor(world: World) {
    this.#world = world;
    const [history, apply] = [this, this.#apply];
    DataTree.prototype.apply = function (this: DataTree, header, txn, onChange) {
      if (history.#noteRepeat(header)) return apply.call(this, header, txn, onChange);
      const [before, changes] = [this.lastZxid, [] as TreeChange[]];
      const result = apply.call(this, header, txn, (type, path) => {
        changes.push(history.#changeOf(this, type, path));
        onChange?.(type, path);
      });
      history.#add(before, header, txn, changes);
      return result;
    };
  }

  [Symbol.dispose](): void {
    DataTree.prototype.apply = this.#apply;
  }

  find({ zxid, time }: Pick<Applied, 'zxid' | 'time'>): Applied | undefined {
    return this.#txns.get(zxid)?.find((txn) => txn.time === time);
  }

  /** Returns the txns that the servers have now, oldest first. */
  get txns(): Applied[] {
    return txnsBetween(this.origin, this.head) as Applied[];
  }

  /** Returns false for a txn that a restore has undone. */
  has(txn: Applied): boolean {
    return txnsBetween(txn, this.head) !== undefined;
  }

  restore(head: Applied): void {
    this.head = head;
    this.restores++;
  }

  /** Returns true for a known txn. A backup may hold proposals, which are then committed again. */
  #noteRepeat(header: TxnHeader): boolean {
    const known = this.find(header);
    if (known?.previous === this.head) this.head = known;
    return known !== undefined;
  }

  #changeOf(tree: DataTree, type: ChangeType, path: string): TreeChange {
    const node = tree.find(path);
    if (node === undefined) return { type: TYPES[type], path, value: '' };
    if (tree.dataLength(node) > SCAN_BYTES) this.#world.sometimes.note('a txn is larger than a page');
    return { type: TYPES[type], path, value: fingerprint(tree.data(node), tree.version(node)) };
  }

  #add(before: Zxid, { zxid, time }: TxnHeader, txn: Txn, changes: readonly TreeChange[]): void {
    const world = this.#world;
    if (before !== this.head.zxid)
      world.fail('OneHistory', `a tree applies ${formatZxid(zxid)} after ${formatZxid(before)}, not ${formatZxid(this.head.zxid)}`);
    this.head = { zxid, time, previous: this.head, changes };
    if (this.#txns.getOrInsert(zxid, []).push(this.head) > 1) world.sometimes.note('a zxid is used again');
    if (txn.type === OpCode.multi && txn.txns[0]?.type === OpCode.error) world.sometimes.note('a multi fails');
    if (txn.type === OpCode.closeSession && changes.length > 1) world.sometimes.note('a session ends with several ephemerals');
    if (txn.type === OpCode.deleteContainer) world.sometimes.note('a container or a znode with a TTL ends');
  }
}
