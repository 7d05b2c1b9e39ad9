import { childRemainder, contentRemainder, dataRemainder, ROOT_REMAINDER, statSlot, TreeDigest, znodeDigest } from './tree-digest.js';
import { Int, NO_NODE, type NodeHandle, ROOT } from './znode-pages.js';
import type { ZnodeStore } from './znode-store.js';

export class DigestUpkeep {
  /** The digest of the tree. Invariant: it is the sum of the digests of all znodes. */
  readonly sum = new TreeDigest();
  private readonly store: ZnodeStore;
  private readonly quotaRoot: NodeHandle;
  /** A Stat that all computations of digests reuse, because every change needs some. */
  private readonly slot = statSlot();

  constructor(store: ZnodeStore, quotaRoot: NodeHandle) {
    this.store = store;
    this.quotaRoot = quotaRoot;
    this.rebuild();
  }

  /** Updates the digest after a change of a znode's Stat. */
  onStatChanged(node: NodeHandle): void {
    if (this.isDigested(node)) this.updateDigest(node);
  }

  /** Updates the digest after a znode was created or its data were replaced. */
  onDataChanged(node: NodeHandle, path: string, data: Uint8Array | null): void {
    if (!this.isDigested(node)) return;
    this.store.rows.setInt(node, Int.content, contentRemainder(path, data));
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
    for (let at = node; at !== ROOT; ) {
      at = rows.int(at, Int.parent) as NodeHandle;
      if (at === outside) return false;
    }
    return true;
  }

  /**
   * Computes the digest of a new store. Its rows are in use without gaps, and the row of each
   * parent comes before those of its children.
   */
  private rebuild(): void {
    const { rows } = this.store;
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
      this.updateDigest(node);
    }
  }
}
