import type { NativeCrc32, Steps } from '@quorate/protocol/internal';
import { endsStep } from './steps.js';
import { childRemainder, contentRemainder, dataRemainder, ROOT_REMAINDER, statSlot, TreeDigest, znodeDigest } from './tree-digest.js';
import { Int, NO_NODE, type NodeHandle, ROOT } from './znode-pages.js';
import type { ZnodeStore } from './znode-store.js';

export class DigestUpkeep {
  /** The digest of the tree. Invariant: it is the sum of the digests of all znodes. */
  readonly sum = new TreeDigest();
  private readonly store: ZnodeStore;
  private readonly quotaRoot: NodeHandle;
  private readonly nativeCrc32: NativeCrc32 | undefined;
  /** A Stat that all computations of digests reuse, because every change needs some. */
  private readonly slot = statSlot();

  constructor(store: ZnodeStore, quotaRoot: NodeHandle, nativeCrc32: NativeCrc32 | undefined) {
    this.nativeCrc32 = nativeCrc32;
    this.store = store;
    this.quotaRoot = quotaRoot;
  }

  /** Updates the digest after a change of a znode's Stat. */
  onStatChanged(node: NodeHandle): void {
    if (this.isDigested(node)) this.updateDigest(node);
  }

  /** Updates the digest after a znode was created or its data were replaced. */
  onDataChanged(node: NodeHandle, path: string, data: Uint8Array | null): void {
    if (!this.isDigested(node)) return;
    this.store.rows.setInt(node, Int.content, contentRemainder(path, data, this.nativeCrc32));
    this.updateDigest(node);
  }

  /** Replaces the old digest of a znode by the present one in the digest of the tree. */
  private updateDigest(node: NodeHandle): void {
    const { rows } = this.store;
    this.sum.subtract(rows.int(node, Int.digest));
    this.store.readStat(node, this.slot);
    const digest = znodeDigest(rows.int(node, Int.content), this.slot);
    rows.setInt(node, Int.digest, digest);
    this.sum.add(digest);
  }

  /**
   * Returns true if a znode has a part in the digest of the tree. The znodes below `/zookeeper`
   * have none.
   */
  private isDigested(node: NodeHandle): boolean {
    const { rows } = this.store;
    const outside = rows.int(this.quotaRoot, Int.parent);
    for (let at = node; at !== ROOT;) {
      at = rows.int(at, Int.parent) as NodeHandle;
      if (at === outside) return false;
    }
    return true;
  }

  /** Computes the digests of all znodes from their contents. */
  *rebuild(): Steps<void> {
    const { rows } = this.store;
    const outside = rows.int(this.quotaRoot, Int.parent);
    this.rebuildOne(ROOT, ROOT_REMAINDER);
    const parents = [{ node: ROOT, path: ROOT_REMAINDER }];
    let count = 0;
    for (let parent = parents.pop(); parent !== undefined; parent = parents.pop())
      for (let node = rows.int(parent.node, Int.firstChild) as NodeHandle; node !== NO_NODE;) {
        const path = childRemainder(parent.path, rows.nameBytes(node));
        this.rebuildOne(node, path);
        if (node !== outside && rows.int(node, Int.childCount) > 0) parents.push({ node, path });
        node = rows.int(node, Int.nextSibling) as NodeHandle;
        if (endsStep(++count)) yield;
      }
  }

  /** @param path the remainder of the znode's path. */
  private rebuildOne(node: NodeHandle, path: number): void {
    const { rows } = this.store;
    rows.setInt(node, Int.content, dataRemainder(path, rows.data(node), this.nativeCrc32));
    this.updateDigest(node);
  }
}
