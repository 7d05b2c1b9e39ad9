/**
 * What a loss of power may leave of a real folder. The real files stand for the page cache, and
 * this model keeps what has been flushed. It promises no more than fsync(2):
 *
 * - The flush of a file covers the bytes that it had when the flush began, but not its name.
 * - The flush of a directory covers its entries, but neither their contents nor its own name.
 * - After a failed flush, no flush covers those bytes until they are written again.
 */
import { createHash } from 'node:crypto';
import { closeSync, fstatSync, lstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';

/** The files below the folder, by their relative paths. The path of a directory ends in a slash. */
export type Image = ReadonlyMap<string, Buffer>;

const PAGE_BYTES = 4096;
const EMPTY: Buffer = Buffer.alloc(0);

export class Inode {
  /** The last path that led to it. */
  path = '';
  /** It stays open, so that no other file gets its number. */
  readonly descriptor: number;
  readonly isDirectory: boolean;
  bytes = EMPTY;
  flushedBytes = EMPTY;
  entries = new Map<string, Inode>();
  flushedEntries = new Map<string, Inode>();
  /** A 1 for each byte whose flush has failed. */
  #dropped: Uint8Array = new Uint8Array(0);

  constructor(path: string) {
    this.descriptor = openSync(path, 'r');
    this.isDirectory = fstatSync(this.descriptor).isDirectory();
  }

  read(size = fstatSync(this.descriptor).size): Buffer {
    const buffer = Buffer.allocUnsafe(size);
    const bytes = buffer.subarray(0, readSync(this.descriptor, buffer, 0, size, 0));
    if (!bytes.equals(this.bytes)) this.bytes = bytes;
    return this.bytes;
  }

  /** @param position null if the bytes were appended. */
  onWritten(position: number | null, count: number): void {
    const start = position ?? fstatSync(this.descriptor).size - count;
    this.#dropped.fill(0, start, start + count);
  }

  /** Returns the function to call if the flush succeeds. */
  beginFlush(): () => void {
    const { entries, bytes, flushedBytes } = this;
    const dropped = this.#dropped;
    const covered = dropped.includes(1) ? Buffer.from(bytes.map((byte, at) => (dropped[at] ? (flushedBytes[at] ?? 0) : byte))) : bytes;
    return () => {
      this.flushedBytes = covered;
      this.flushedEntries = entries;
    };
  }

  onFailedFlush(): void {
    const { bytes } = this;
    const old = Buffer.concat([this.flushedBytes], bytes.length);
    this.#dropped = new Uint8Array(bytes.length);
    for (let at = 0; at < bytes.length; at++) if (bytes[at] !== old[at]) this.#dropped[at] = 1;
  }

  /** Returns the bytes with only the first and the last unflushed byte lost. */
  torn(): Buffer {
    const torn = Buffer.from(this.bytes);
    const old = Buffer.concat([this.flushedBytes], torn.length);
    if (old.equals(torn)) return this.bytes;
    let [first, last] = [0, torn.length - 1];
    const isSame = (at: number): boolean => torn.subarray(at, at + PAGE_BYTES).equals(old.subarray(at, at + PAGE_BYTES));
    while (isSame(first)) first += PAGE_BYTES;
    while (last >= PAGE_BYTES && isSame(last + 1 - PAGE_BYTES)) last -= PAGE_BYTES;
    while (torn[first] === old[first]) first++;
    while (torn[last] === old[last]) last--;
    for (const at of [first, last]) old.copy(torn, at, at, at + 1);
    return torn;
  }
}

export class PageCache {
  readonly #folder: string;
  readonly #inodes = new Map<string, Inode>();
  readonly #root: Inode;

  /** Takes all that is in the folder now as flushed. */
  constructor(folder: string) {
    this.#folder = folder;
    this.#root = this.#scan('') as Inode;
    for (const inode of this.#inodes.values()) inode.beginFlush()();
  }

  /** Reads one real file again, or else all. */
  refresh(inode = this.#root): void {
    if (inode.isDirectory) this.#scan('');
    else inode.read();
  }

  /** Returns undefined for a file outside the folder. */
  inodeOf(descriptor: number): Inode | undefined {
    const { dev, ino } = fstatSync(descriptor);
    if (!this.#inodes.has(`${dev}:${ino}`)) this.refresh();
    return this.#inodes.get(`${dev}:${ino}`);
  }

  /** Yields what remains if these unflushed changes survive: none, all, one, or all but one. */
  *images(): Iterable<readonly [survivors: string, Image]> {
    const changes = new Set<string>();
    const surviving = (survives: (change: string) => boolean, isTorn = false): Image =>
      new Map(filesOf(this.#root, '', (change) => changes.add(change) && survives(change), isTorn));
    yield ['only what is flushed', surviving(() => false)];
    if (changes.size === 0) return;
    yield ['everything', surviving(() => true)];
    yield ['torn writes', surviving(() => true, true)];
    yield ['torn writes, and the flushed names', surviving((change) => change.startsWith('the bytes'), true)];
    for (const one of changes.size > 1 ? changes : []) {
      yield [`what is flushed, and ${one}`, surviving((change) => change === one)];
      yield [`everything but ${one}`, surviving((change) => change !== one)];
    }
  }

  close(): void {
    for (const { descriptor } of this.#inodes.values()) closeSync(descriptor);
  }

  #scan(relative: string): Inode | undefined {
    const path = join(this.#folder, relative);
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined || stats.isSocket()) return undefined;
    const inode = this.#inodes.get(`${stats.dev}:${stats.ino}`) ?? new Inode(path);
    this.#inodes.set(`${stats.dev}:${stats.ino}`, inode);
    inode.path = relative;
    inode.entries = new Map();
    if (!inode.isDirectory) inode.read(stats.size);
    for (const name of inode.isDirectory ? readdirSync(path) : []) {
      const child = this.#scan(join(relative, name));
      if (child !== undefined) inode.entries.set(name, child);
    }
    return inode;
  }
}

function* filesOf(directory: Inode, prefix: string, survives: (change: string) => boolean, isTorn: boolean): Iterable<[string, Buffer]> {
  const { entries, flushedEntries } = directory;
  for (const name of new Set([...entries.keys(), ...flushedEntries.keys()].sort())) {
    const [now, before] = [entries.get(name), flushedEntries.get(name)];
    // Both entries of a rename are one change, because their inode has one path.
    const inode = now === before || survives(`the name ${(now ?? before)?.path}`) ? now : before;
    if (inode === undefined) continue;
    if (inode.isDirectory) yield* [[`${prefix}${name}/`, EMPTY], ...filesOf(inode, `${prefix}${name}/`, survives, isTorn)];
    else if (inode.bytes === inode.flushedBytes || !survives(`the bytes of ${inode.path}`)) yield [prefix + name, inode.flushedBytes];
    else yield [prefix + name, isTorn ? inode.torn() : inode.bytes];
  }
}

const digests = new WeakMap<Buffer, string>();

/** Returns a text that only equal images share. */
export function keyOf(image: Image): string {
  for (const bytes of image.values()) if (!digests.has(bytes)) digests.set(bytes, createHash('sha1').update(bytes).digest('base64'));
  return [...image].map(([path, bytes]) => `${path} ${digests.get(bytes)}`).join();
}
