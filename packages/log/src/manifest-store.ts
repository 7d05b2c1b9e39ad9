/**
 * The manifest on the disk, in two copies. One copy is written and flushed before the other is
 * touched. So a crash spoils at most one, and the other can restore it.
 */
import type { Disk, DiskError, DiskFile } from '@quorate/ports';
import { handOutTo } from '@quorate/protocol/internal';
import { MANIFEST_NAMES } from './file-names.js';
import { MANIFEST_BYTES_MAX, MANIFEST_ROOM_BYTES, MANIFEST_SPARE_BYTES } from './limits.js';
import { decodeManifest, EMPTY_MANIFEST, encodeManifest, type Manifest } from './manifest.js';
import { BYTES, FILE, finish, isNoSpace, isUnreadable, SIZE, type Steps, wait } from './steps.js';

type Change = (manifest: Manifest) => Manifest;

export class ManifestStore {
  readonly #disk: Disk;
  readonly #files: (DiskFile | undefined)[] = [undefined, undefined];
  /** The bytes of both copies as they were read. */
  readonly #found: (Uint8Array | undefined)[] = [undefined, undefined];
  #manifest: Manifest = EMPTY_MANIFEST;
  /** The copy that is written last, because it is the newer one or the only one. */
  #last = 1;
  /** The changes that came while others were being written. */
  readonly #waiting: { readonly change: Change; readonly done: (error?: DiskError) => void }[] = [];
  #writing = false;
  /** The name of a copy that was once complete, if `read` could read only the other one. */
  spoiledCopy: string | undefined;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /**
   * The last manifest that was written to both copies. Before the first write it is the newest one
   * that was read.
   */
  get current(): Manifest {
    return this.#manifest;
  }

  /**
   * Reads both copies without changing anything. `newest` is undefined if neither copy can be read.
   */
  *read(): Steps<{ readonly newest: Manifest | undefined; readonly files: number }> {
    const copies: (Manifest | undefined)[] = [];
    for (const [copy, name] of MANIFEST_NAMES.entries()) copies.push(yield* this.#readCopy(copy, name));
    const [a, b] = copies;
    const newest = a === undefined || (b !== undefined && b.generation > a.generation) ? b : a;
    if (newest !== undefined) this.#manifest = newest;
    this.#last = newest === undefined || newest === b ? 1 : 0;
    // A crash during the first generation may come before the second copy exists.
    if (newest !== undefined && newest.generation > 1) this.spoiledCopy = MANIFEST_NAMES.find((_, copy) => copies[copy] === undefined);
    return { newest, files: this.#files.filter((file) => file !== undefined).length };
  }

  *#readCopy(copy: number, name: string): Steps<Manifest | undefined> {
    try {
      const file = yield* wait(FILE, (done) => this.#disk.open(name, done));
      this.#files[copy] = file;
      const bytes = yield* wait(BYTES, (done) => file.read(0, MANIFEST_BYTES_MAX, done));
      this.#found[copy] = bytes;
      return decodeManifest(bytes, copy);
    } catch (error) {
      // Treat a read error like a corrupt copy, and rely on the other copy.
      if (isUnreadable(error)) return undefined;
      throw error;
    }
  }

  /** Sets the fallback for two unreadable copies. Nothing is written until the first change. */
  assume(manifest: Manifest): void {
    this.#manifest = manifest;
  }

  /**
   * Rewrites both copies, because the manifest that was read may be in only one of them, or only in
   * the page cache.
   *
   * The newer copy is made durable first. It must be rewritten, because a flush alone writes
   * nothing after an earlier flush has failed.
   */
  *settle(change: Change = (manifest) => manifest): Steps<void> {
    const [newest, bytes] = [this.#files[this.#last], this.#found[this.#last]];
    if (newest !== undefined && bytes !== undefined) {
      yield* finish((done) => newest.write(0, handOutTo(newest)(bytes), done));
      yield* finish((done) => newest.flush(done));
    }
    // A copy can replace a torn one only if its name is flushed.
    yield* finish((done) => this.#disk.flushDirectory(done));
    yield* this.#write(change(this.#manifest));
  }

  /**
   * Changes the manifest, and returns when both copies are flushed. Changes that come together are
   * written together.
   */
  *update(change: Change): Steps<void> {
    if (this.#writing) {
      yield* finish((done) => this.#waiting.push({ change, done }));
      return;
    }
    this.#writing = true;
    yield* this.#write(change(this.#manifest));
    while (this.#waiting.length > 0) {
      const waiting = this.#waiting.splice(0);
      yield* this.#write(waiting.reduce((manifest, next) => next.change(manifest), this.#manifest));
      for (const { done } of waiting) done();
    }
    this.#writing = false;
  }

  *#write(manifest: Manifest): Steps<void> {
    const next = { ...manifest, generation: manifest.generation + 1 };
    for (const copy of [1 - this.#last, this.#last]) {
      const bytes = encodeManifest(next, copy);
      const known = this.#files[copy];
      const name = MANIFEST_NAMES[copy] as string;
      const file = known ?? (yield* wait(FILE, (done) => this.#disk.create(name, done)));
      this.#files[copy] = file;
      yield* this.#makeRoom(file, bytes.length);
      yield* finish((done) => file.write(0, handOutTo(file)(bytes), done));
      yield* finish((done) => file.flush(done));
      if (known === undefined) yield* finish((done) => this.#disk.flushDirectory(done));
    }
    this.#manifest = next;
  }

  /**
   * Reserves room for a manifest of this length, and some more.
   *
   * @throws DiskError NO_SPACE if the disk is full and the file is too short.
   */
  *#makeRoom(file: DiskFile, length: number): Steps<void> {
    const size = yield* wait(SIZE, (done) => file.size(done));
    const needed = length + MANIFEST_SPARE_BYTES;
    if (needed <= size) return;
    try {
      yield* finish((done) => file.reserve(Math.ceil(needed / MANIFEST_ROOM_BYTES) * MANIFEST_ROOM_BYTES, done));
    } catch (error) {
      if (!isNoSpace(error) || length > size) throw error;
    }
  }

  close(): void {
    for (const file of this.#files) file?.close();
  }
}
