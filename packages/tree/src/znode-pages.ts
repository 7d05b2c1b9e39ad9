/**
 * The fields of each znode, in rows (`RowPages`) and blobs (`BlobArena`).
 *
 * Some fields are needed only if the znode has children or its ACL was replaced. They are in a row
 * of their own, which is made with the first child or replacement, and goes with the znode. Before
 * that, those fields have the values of a znode that never had either. So a znode without children
 * takes 32 B of longs, 48 B of ints and its blob.
 */
import { assert } from '@quorate/protocol';
import { BlobArena, NO_BLOB } from './blob-arena.js';
import { NO_ROW, RowPages } from './row-pages.js';
import type { StatSlot } from './tree-digest.js';

declare const handleBrand: unique symbol;

/**
 * A znode of one `DataTree`. The handle is valid until the znode is deleted. After that, another
 * znode may get the same number.
 */
export type NodeHandle = number & { readonly [handleBrand]: true };

/** The handle of the root in every tree. The root is made first and never deleted. */
export const ROOT = 0 as NodeHandle;

/** The value that means "no znode" in a field for a handle. */
export const NO_NODE = NO_ROW as NodeHandle;

/**
 * The fields that are kept as float64, which represents every zxid and every time in milliseconds
 * exactly.
 */
export const Long = {
  czxid: 0,
  mzxid: 1,
  ctime: 2,
  mtime: 3,
  // The following field is in the row of a directory.
  /** The pzxid. It equals the czxid until the first child is created. */
  pzxid: 4,
} as const;
export type LongField = (typeof Long)[keyof typeof Long];

/** The fields that are kept as int32. Storing a value wraps it, as Java's int does. */
export const Int = {
  // The fields that a search reads are together, in one line of the processor's cache.
  /** The hash under which `ChildIndex` has the znode. */
  hash: 0,
  /** The next znode in the same bucket of `ChildIndex`. */
  bucketNext: 1,
  parent: 2,
  /** The place of its name and data in the arena. */
  blob: 3,
  /** The number of its row for a directory; `NO_ROW` if it has none. */
  directory: 4,
  previousSibling: 5,
  nextSibling: 6,
  version: 7,
  /** The number of its access control list in `AclCache`. */
  acl: 8,
  /**
   * The number of its owner in `EphemeralIndex`: a session, being a container, or a TTL. 0 for a
   * znode that stays until it is deleted.
   */
  owner: 9,
  /** The `contentRemainder` of its path and data; 0 in a tree without a digest. */
  content: 10,
  /**
   * The digest of the znode as the tree's digest has it (`znodeDigest`); 0 if it has no part in
   * that.
   */
  digest: 11,
  // The following fields are in the row of a directory, or of a znode whose ACL was replaced.
  /**
   * ZooKeeper's internal cversion: the number of children that were ever created. The cversion that
   * clients see is computed from it.
   */
  cversion: 12,
  childCount: 13,
  aversion: 14,
  firstChild: 15,
  lastChild: 16,
} as const;
export type IntField = (typeof Int)[keyof typeof Int];

/** The fields of a znode that has not changed since its creation, as a snapshot has them. */
export interface StoredRow {
  czxid: number;
  ctime: number;
  nextSibling: number;
  content: number;
  digest: number;
}

const LONGS = 4;
const INTS = 12;
const DIRECTORY_LONGS = 1;
const DIRECTORY_INTS = 5;

/** The znodes of one tree. */
export class ZnodePages {
  private rows = new RowPages({ longs: LONGS, ints: INTS });
  private directories = new RowPages({ longs: DIRECTORY_LONGS, ints: DIRECTORY_INTS });
  blobs: BlobArena;

  /** @param chunkBytes the size of a chunk of the arena; the usual size when absent. */
  constructor(chunkBytes?: number) {
    this.blobs = new BlobArena(this, chunkBytes);
  }

  /** The number of znodes. */
  get count(): number {
    return this.rows.count;
  }

  /** The number of rows, in use or free. Every handle is below it. */
  get used(): number {
    return this.rows.used;
  }

  /**
   * Adds a znode without relatives, whose other numbers are zero. Its name is `text` from `start`
   * on.
   */
  take(text: string, start: number, data: Uint8Array | null): NodeHandle {
    const handle = this.takeBlank();
    this.rows.setInt(handle, Int.blob, this.blobs.add(handle, text, start, data));
    return handle;
  }

  /** Takes a row without relatives and without a blob. It becomes a znode when it gets a blob. */
  takeBlank(): NodeHandle {
    const { rows } = this;
    const handle = rows.take() as NodeHandle;
    const { ints } = rows.pageToChange(handle);
    const at = rows.inPage(handle) * INTS;
    ints[at + Int.bucketNext] = NO_NODE;
    ints[at + Int.parent] = NO_NODE;
    ints[at + Int.directory] = NO_ROW;
    ints[at + Int.previousSibling] = NO_NODE;
    ints[at + Int.nextSibling] = NO_NODE;
    // Adding a blob may move other blobs, and then asks each znode whether a blob is its own. This
    // znode has none yet.
    ints[at + Int.blob] = NO_BLOB;
    return handle;
  }

  /** Sets the fields that every stored row has. */
  fill(handle: NodeHandle, row: StoredRow): void {
    const { longs, ints } = this.rows.pageToChange(handle);
    const long = this.rows.inPage(handle) * LONGS;
    const int = this.rows.inPage(handle) * INTS;
    longs[long + Long.czxid] = row.czxid;
    longs[long + Long.mzxid] = row.czxid;
    longs[long + Long.ctime] = row.ctime;
    longs[long + Long.mtime] = row.ctime;
    ints[int + Int.nextSibling] = row.nextSibling;
    ints[int + Int.content] = row.content;
    ints[int + Int.digest] = row.digest;
  }

  /** Frees a row that has never become a znode. */
  releaseBlank(handle: NodeHandle): void {
    this.rows.release(handle);
  }

  /** Removes a znode. */
  release(handle: NodeHandle): void {
    assert(this.isLive(handle), 'a row is released once');
    const { rows } = this;
    const directory = rows.int(handle, Int.directory);
    if (directory !== NO_ROW) this.directories.release(directory);
    const blob = rows.int(handle, Int.blob);
    rows.setInt(handle, Int.blob, NO_BLOB);
    this.blobs.free(blob);
    rows.release(handle);
  }

  isLive(handle: NodeHandle): boolean {
    return this.rows.has(handle) && this.rows.int(handle, Int.blob) !== NO_BLOB;
  }

  long(handle: NodeHandle, field: LongField): number {
    if (field < LONGS) return this.rows.long(handle, field);
    const directory = this.rows.int(handle, Int.directory);
    return directory === NO_ROW ? this.rows.long(handle, Long.czxid) : this.directories.long(directory, field - LONGS);
  }

  setLong(handle: NodeHandle, field: LongField, value: number): void {
    if (field < LONGS) this.rows.setLong(handle, field, value);
    else if (value !== this.long(handle, field)) this.directories.setLong(this.directoryOf(handle), field - LONGS, value);
  }

  int(handle: NodeHandle, field: IntField): number {
    if (field < INTS) return this.rows.int(handle, field);
    const directory = this.rows.int(handle, Int.directory);
    if (directory === NO_ROW) return field < Int.firstChild ? 0 : NO_NODE;
    return this.directories.int(directory, field - INTS);
  }

  setInt(handle: NodeHandle, field: IntField, value: number): void {
    if (field < INTS) this.rows.setInt(handle, field, value);
    else if (value !== this.int(handle, field)) this.directories.setInt(this.directoryOf(handle), field - INTS, value);
  }

  /**
   * Fills in a Stat, except for the owner. It finds the row only once, because each digest needs a
   * Stat.
   */
  readStat(handle: NodeHandle, slot: StatSlot): void {
    const { longs, ints } = this.rows.page(handle);
    const long = this.rows.inPage(handle) * LONGS;
    const int = this.rows.inPage(handle) * INTS;
    slot.czxid = longs[long + Long.czxid] as number;
    slot.mzxid = longs[long + Long.mzxid] as number;
    slot.ctime = longs[long + Long.ctime] as number;
    slot.mtime = longs[long + Long.mtime] as number;
    slot.version = ints[int + Int.version] as number;
    const isDirectory = (ints[int + Int.directory] as number) !== NO_ROW;
    slot.pzxid = isDirectory ? this.long(handle, Long.pzxid) : (longs[long + Long.czxid] as number);
    slot.cversion = isDirectory ? this.int(handle, Int.cversion) : 0;
    slot.aversion = isDirectory ? this.int(handle, Int.aversion) : 0;
  }

  /** Returns the last component of the path; '' for the root. */
  name(handle: NodeHandle): string {
    return this.blobs.name(this.rows.int(handle, Int.blob));
  }

  /** Returns the name in UTF-8, without copying it. */
  nameBytes(handle: NodeHandle): Uint8Array {
    return this.blobs.nameBytes(this.rows.int(handle, Int.blob));
  }

  /** Returns true if the name is `text` from `start` to `end`. */
  hasName(handle: NodeHandle, text: string, start: number, end: number): boolean {
    return this.blobs.hasName(this.rows.int(handle, Int.blob), text, start, end);
  }

  /** Returns the whole path. It is put together at each call. */
  path(handle: NodeHandle): string {
    if (handle === ROOT) return '/';
    const names: string[] = [];
    for (let node = handle; node !== ROOT; node = this.rows.int(node, Int.parent) as NodeHandle) names.push(this.name(node));
    return `/${names.reverse().join('/')}`;
  }

  /** Returns the paths of znodes, none of them the root. Siblings in a row share their prefix. */
  paths(handles: Iterable<NodeHandle>): string[] {
    let parent = ROOT;
    let prefix = '/';
    return Array.from(handles, (handle) => {
      if (this.rows.int(handle, Int.parent) !== parent) {
        parent = this.rows.int(handle, Int.parent) as NodeHandle;
        prefix = parent === ROOT ? '/' : `${this.path(parent)}/`;
      }
      return prefix + this.name(handle);
    });
  }

  /**
   * Returns the data without copying them. Later changes of the znode do not change these bytes.
   */
  data(handle: NodeHandle): Uint8Array | null {
    return this.blobs.data(this.rows.int(handle, Int.blob));
  }

  /** Returns the length of the data, in bytes; 0 if they are null. */
  dataLength(handle: NodeHandle): number {
    return this.blobs.dataLength(this.rows.int(handle, Int.blob));
  }

  setData(handle: NodeHandle, data: Uint8Array | null): void {
    this.blobs.replaceData(handle, data);
  }

  /**
   * Returns all znodes as they are now, to be read only. Later changes do not affect the returned
   * object.
   */
  freeze(): ZnodePages {
    const frozen = new ZnodePages();
    frozen.rows = this.rows.freeze();
    frozen.directories = this.directories.freeze();
    frozen.blobs = this.blobs.freeze(frozen);
    return frozen;
  }

  // The methods that the arena calls

  blobOf(owner: number): number {
    return this.rows.int(owner, Int.blob);
  }

  lacksBlob(owner: number): boolean {
    return this.rows.has(owner) && this.blobOf(owner) === NO_BLOB;
  }

  moveBlob(owner: number, to: number): void {
    this.rows.setInt(owner, Int.blob, to);
  }

  private directoryOf(handle: NodeHandle): number {
    const known = this.rows.int(handle, Int.directory);
    if (known !== NO_ROW) return known;
    const directory = this.directories.take();
    this.directories.setLong(directory, Long.pzxid - LONGS, this.rows.long(handle, Long.czxid));
    this.directories.setInt(directory, Int.firstChild - INTS, NO_NODE);
    this.directories.setInt(directory, Int.lastChild - INTS, NO_NODE);
    this.rows.setInt(handle, Int.directory, directory);
    return directory;
  }
}
