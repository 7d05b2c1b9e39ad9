/**
 * Finds the child of a parent by its name. It is a linear hash table (Litwin 1980), whose buckets
 * are chains through the znodes themselves.
 *
 * Each new znode splits one bucket. So there are as many buckets as there ever were znodes at once,
 * and growing never takes a long pause. A path is looked up component by component.
 * docs/decisions/storage.md#tree-layout gives the reasons.
 */
import { assert, type Steps } from '@quorate/protocol/internal';
import type { NameHash } from './name-hash.js';
import { STEP_ZNODES } from './steps.js';
import { Int, NO_NODE, type NodeHandle, ROOT, type ZnodePages } from './znode-pages.js';

const PAGE_BITS = 10;
const PAGE = 1 << PAGE_BITS;
const PAGE_MASK = PAGE - 1;

const BUILD_STEP_BUCKETS = 16 * PAGE;

export class ChildIndex {
  private readonly rows: ZnodePages;
  private readonly hash: NameHash;
  /** The first znode of each bucket, in pages of 1,024. */
  private readonly heads: Int32Array[] = [];
  private buckets = 0;
  /**
   * The mask that selects a bucket from a hash: a power of two, less one. Invariant: mask / 2 <
   * buckets <= mask + 1 if there are buckets.
   */
  private mask = 0;
  private count = 0;

  constructor(rows: ZnodePages, hash: NameHash) {
    this.rows = rows;
    this.hash = hash;
    this.addBucket();
  }

  /** Returns the child of a parent whose name is `text` from `start` to `end`. */
  find(parent: NodeHandle, text: string, start: number, end: number): NodeHandle | undefined {
    return this.findHashed(this.hash(parent, text, start, end), parent, text, start, end);
  }

  private findHashed(hash: number, parent: NodeHandle, text: string, start: number, end: number): NodeHandle | undefined {
    const { rows } = this;
    for (let node = this.head(this.bucketOf(hash)); node !== NO_NODE; node = rows.int(node, Int.bucketNext) as NodeHandle) {
      if (rows.int(node, Int.hash) !== hash || rows.int(node, Int.parent) !== parent) continue;
      if (rows.hasName(node, text, start, end)) return node;
    }
    return undefined;
  }

  /**
   * Returns the hash under which `add` must add a child. The name of the child is `text` from
   * `start` on, and must be free.
   */
  reserve(parent: NodeHandle, text: string, start: number): number {
    const hash = this.hash(parent, text, start, text.length);
    assert(this.findHashed(hash, parent, text, start, text.length) === undefined, 'a created path is free');
    return hash;
  }

  /** Adds a znode under the hash that `reserve` has returned. Its parent must already be set. */
  add(node: NodeHandle, hash: number): void {
    const { rows } = this;
    rows.setInt(node, Int.hash, hash);
    this.push(this.bucketOf(hash), node);
    this.count++;
    if (this.count > this.buckets) this.split();
  }

  /**
   * Adds all znodes to an empty index. Each must be prepared. Returns false if two children of
   * one parent have the same name.
   */
  *build(): Steps<boolean> {
    assert(this.count === 0, 'only an empty index is built');
    const { rows } = this;
    while (this.buckets < rows.count) if (this.addBucket() % BUILD_STEP_BUCKETS === 0) yield;
    const filters = new Uint16Array(this.buckets);
    for (let from = ROOT + 1; from < rows.used; from += STEP_ZNODES) {
      if (!this.addRows(from, Math.min(rows.used, from + STEP_ZNODES), filters)) return false;
      yield;
    }
    return true;
  }

  /** Sets the parent of a loaded znode, and its hash for `build`. */
  prepare(node: NodeHandle, parent: NodeHandle): void {
    const { rows } = this;
    rows.setInt(node, Int.parent, parent);
    rows.setInt(node, Int.hash, rows.blobs.hashOfName(rows.blobOf(node), parent, this.hash));
  }

  /**
   * Adds the znodes of some rows. To search a bucket means reading rows all over the memory, which
   * would take most of a start. So each bucket has a Bloom filter that rules out most searches.
   */
  private addRows(from: number, to: number, filters: Uint16Array): boolean {
    const { rows } = this;
    for (let node = from as NodeHandle; node < to; node++) {
      if (!rows.isLive(node)) continue;
      const hash = rows.int(node, Int.hash);
      const bucket = this.bucketOf(hash);
      const bits = (1 << (hash >>> 28)) | (1 << ((hash >>> 24) & 15));
      const filter = filters[bucket] as number;
      if ((filter & bits) === bits && this.hasTwin(node, hash)) return false;
      filters[bucket] = filter | bits;
      this.push(bucket, node);
      this.count++;
    }
    return true;
  }

  private hasTwin(node: NodeHandle, hash: number): boolean {
    const name = this.rows.name(node);
    return this.findHashed(hash, this.rows.int(node, Int.parent) as NodeHandle, name, 0, name.length) !== undefined;
  }

  delete(node: NodeHandle): void {
    const { rows } = this;
    const bucket = this.bucketOf(rows.int(node, Int.hash));
    const next = rows.int(node, Int.bucketNext) as NodeHandle;
    this.count--;
    let before = this.head(bucket);
    if (before === node) {
      this.setHead(bucket, next);
      return;
    }
    while (rows.int(before, Int.bucketNext) !== node) before = rows.int(before, Int.bucketNext) as NodeHandle;
    rows.setInt(before, Int.bucketNext, next);
  }

  /** Adds a bucket by splitting an existing one. */
  private split(): void {
    const { rows } = this;
    const added = this.addBucket();
    const from = added & (this.mask >> 1);
    let node = this.head(from);
    this.setHead(from, NO_NODE);
    while (node !== NO_NODE) {
      const next = rows.int(node, Int.bucketNext) as NodeHandle;
      this.push(this.bucketOf(rows.int(node, Int.hash)), node);
      node = next;
    }
  }

  private addBucket(): number {
    const added = this.buckets++;
    if (added > this.mask) this.mask = this.mask * 2 + 1;
    if (added >>> PAGE_BITS === this.heads.length) this.heads.push(new Int32Array(PAGE).fill(NO_NODE));
    return added;
  }

  private bucketOf(hash: number): number {
    const bucket = hash & this.mask;
    return bucket < this.buckets ? bucket : bucket & (this.mask >> 1);
  }

  private push(bucket: number, node: NodeHandle): void {
    this.rows.setInt(node, Int.bucketNext, this.head(bucket));
    this.setHead(bucket, node);
  }

  private head(bucket: number): NodeHandle {
    return (this.heads[bucket >>> PAGE_BITS] as Int32Array)[bucket & PAGE_MASK] as NodeHandle;
  }

  private setHead(bucket: number, node: NodeHandle): void {
    (this.heads[bucket >>> PAGE_BITS] as Int32Array)[bucket & PAGE_MASK] = node;
  }
}
