/** A directory of the file system as a `Disk`. */
import * as fs from 'node:fs';
import { join, resolve } from 'node:path';
import { type Answered, type Disk, type DiskError, type DiskFile, type Finished, nextTick, realClock } from '@quorate/ports/internal';
import { betweenPeerFlushes } from '../net/peer-flushes.js';
import { BlockingBudget } from './blocking-budget.js';
import { DirectoryGuard } from './directory-guard.js';
import { isLockName } from './directory-lock.js';
import { diskError } from './disk-errors.js';
import { LockedDirectory } from './locked-directory.js';
import { Volume } from './volume.js';
import { type OpenFile, WrittenFiles } from './written-files.js';

/**
 * The size of one write of zeros, in bytes. Linux may cache such a write as one folio, all of whose
 * blocks it then visits for each small write and flush.
 */
const ZEROS_BYTES = 256 * 1024;
/** The source of all such writes. Fresh arrays of this size would hasten full collections. */
const ZEROS = new Uint8Array(ZEROS_BYTES);

/** A file that every store has once it has data. */
const DATA_FILE = 'manifest-a';

/** The most bytes that a write or a flush may have if it blocks the event loop. */
const BLOCKING_BYTES_MAX = 16 * 1024;

export interface FileDiskOptions {
  /**
   * True to run small writes and their flushes in the event loop for as long as the device is fast;
   * false by default. Writes complete sooner, but a call that stalls blocks the whole process.
   */
  readonly blockingFlush?: boolean | undefined;
}

export class FileDisk implements Disk {
  /** Undefined if no call may block. */
  readonly #budget: BlockingBudget | undefined;
  readonly #directory: string;
  readonly #volume: Volume;
  #locked: LockedDirectory | undefined;
  readonly #written = new WrittenFiles();
  #guard: DirectoryGuard | undefined;
  readonly #open = new Set<File>();
  /** The number of calls in progress. A closed disk releases its lock when this reaches zero. */
  #outstanding = 0;
  #closed = false;
  #isReleasing = false;
  /** Resolves when the disk is closed and another process may lock the directory. */
  readonly released: Promise<void>;
  #onReleased!: () => void;

  private constructor(directory: string, { blockingFlush = false }: FileDiskOptions) {
    this.#budget = blockingFlush ? new BlockingBudget(realClock) : undefined;
    this.#directory = resolve(directory);
    this.#volume = new Volume(this.#directory);
    this.released = new Promise((done) => {
      this.#onReleased = done;
    });
  }

  /**
   * Returns the disk for a directory; `lock` creates the directory if needed. Every file in it
   * except the lock belongs to the store.
   *
   * If somebody replaces the directory, deletes its lock or overwrites its open files, every later
   * change and flush fails with IO.
   *
   * A flush is an fdatasync, so it is as reliable as the file system and the device.
   */
  static open(directory: string, options: FileDiskOptions = {}): FileDisk {
    return new FileDisk(directory, options);
  }

  lock(done: Finished): void {
    this.#call<undefined>(undefined, done as Answered<undefined>, (callback) => {
      this.#acquireLock().then(
        () => callback(null, undefined),
        (error: Error) => callback(error, undefined),
      );
    });
  }

  async #acquireLock(): Promise<void> {
    this.#locked = await LockedDirectory.open(this.#directory);
    this.#guard = new DirectoryGuard(this.#locked, this.#written);
    if (!fs.existsSync(join(this.#anchor, DATA_FILE))) await this.#locked.syncParents();
  }

  list(done: Answered<readonly string[]>): void {
    this.#call<readonly string[]>(undefined, done, (callback) => {
      fs.readdir(this.#anchor, (error, names) =>
        callback(
          error,
          names?.filter((name) => !isLockName(name)),
        ),
      );
    });
  }

  create(name: string, done: Answered<DiskFile>): void {
    this.#call<DiskFile>(name, done, (callback) =>
      unless(this.#guard?.checkContents(), callback, () => this.#openFile(name, 'wx+', callback)),
    );
  }

  open(name: string, done: Answered<DiskFile>): void {
    this.#call<DiskFile>(name, done, (callback) => this.#openFile(name, 'r+', callback));
  }

  #openFile(name: string, flags: string, callback: Callback<DiskFile>): void {
    fs.open(join(this.#anchor, name), flags, (error, descriptor) => {
      if (error) return callback(error, undefined);
      if (this.#closed) {
        fs.closeSync(descriptor);
        return callback(null, undefined);
      }
      callback(null, this.#adopt(name, descriptor));
    });
  }

  /**
   * Makes the object for an open file. Within `#openFile`, its closures would keep the opener's
   * callback alive, and with it everything that a start has read.
   */
  #adopt(name: string, descriptor: number): File {
    const { dev, ino } = fs.fstatSync(descriptor);
    const opened: OpenFile = { path: join(this.#directory, name), descriptor, dev, ino };
    const file = new File(descriptor, {
      call: (done, begin) => this.#call(name, done, begin),
      change: (callback, begin) => unless(this.#guard?.checkBeforeWrite(), callback, begin),
      onWriting: () => this.#written.forget(opened.path),
      onWritten: (offset, bytes) => this.#written.noteWrite(opened, offset, bytes),
      lostPlace: () => this.#lostPlace(),
      // Another call, such as the flush of a snapshot, could keep the device busy for a long time.
      budget: () => (this.#outstanding === 1 && this.#budget?.allows === true ? this.#budget : undefined),
      isClosed: () => this.#closed,
      onClosed: () => {
        this.#open.delete(file);
        this.#written.close(opened);
      },
    });
    this.#open.add(file);
    this.#written.open(opened);
    return file;
  }

  remove(name: string, done: Finished): void {
    this.#call<undefined>(name, done as Answered<undefined>, (callback) =>
      unless(this.#guard?.checkContents(), callback, () => {
        this.#written.remove(join(this.#directory, name));
        fs.unlink(join(this.#anchor, name), (error) => callback(error, undefined));
      }),
    );
  }

  flushDirectory(done: Finished): void {
    this.#call<undefined>(undefined, done as Answered<undefined>, (callback) =>
      fs.fsync(this.#locked?.descriptor as number, (error) => callback(error ?? this.#lostPlace(), undefined)),
    );
  }

  freeBytes(done: Answered<number>): void {
    this.#call<number>(undefined, done, (callback) => this.#volume.freeBytes((bytes) => callback(null, bytes)));
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#releaseIfIdle();
  }

  /** Releases the lock once the disk is closed and no call can still touch the directory. */
  #releaseIfIdle(): void {
    if (!this.#closed || this.#outstanding > 0 || this.#isReleasing) return;
    this.#isReleasing = true;
    for (const file of this.#open) file.close();
    void Promise.resolve(this.#locked?.release()).then(this.#onReleased);
  }

  get #anchor(): string {
    return this.#locked?.anchor ?? this.#directory;
  }

  /** Returns an error if the next start would not find this store. A flush then proves nothing. */
  #lostPlace(): DiskError | null {
    return this.#guard?.checkEntries() ?? null;
  }

  /**
   * Runs a file system call and passes its result to `done`. A closed disk starts no calls and
   * delivers no results, because another process may own the directory by then. On success, Node
   * passes null as the error and Deno passes undefined.
   */
  #call<T>(name: string | undefined, done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void {
    if (this.#closed) return;
    this.#outstanding++;
    begin((error, result) => {
      this.#outstanding--;
      if (this.#closed) this.#releaseIfIdle();
      else if (error) done(diskError(error, { file: name, message: error.message.replaceAll(this.#anchor, () => this.#directory) }));
      else done(result as T);
    });
  }
}

type Callback<T> = (error: Error | null, result: T | undefined) => void;

/** Begins a change, unless it could damage what somebody else has put into the directory. */
function unless(tampering: DiskError | undefined, callback: Callback<never>, begin: () => void): void {
  if (tampering === undefined) begin();
  else nextTick(callback, tampering, undefined);
}

interface FileOwner {
  call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void;
  /** Calls `begin` if the file may be changed, and else passes the error to `callback`. */
  change(callback: Callback<never>, begin: () => void): void;
  onWriting(): void;
  onWritten(offset: number, bytes: Uint8Array): void;
  lostPlace(): DiskError | null;
  /** Returns the budget for the current call, or undefined if it must not block. */
  budget(): BlockingBudget | undefined;
  /** Returns true if the disk is closed, so that results are no longer needed. */
  isClosed(): boolean;
  onClosed(): void;
}

/** An open file. It runs one call at a time, so that calls take effect in order. */
class File implements DiskFile {
  readonly #descriptor: number;
  readonly #owner: FileOwner;
  readonly #calls: (() => void)[] = [];
  #unflushedBytes = 0;
  /** The size that the file is known to have. A read within it begins at once. */
  #leastBytes = 0;
  /** True during the callback of a blocking write. A flush then need not wait for the sockets. */
  #hasJustWritten = false;
  #closing = false;
  #ended = false;

  constructor(descriptor: number, owner: FileOwner) {
    this.#descriptor = descriptor;
    this.#owner = owner;
  }

  size(done: Answered<number>): void {
    this.#call(done, (callback) => fs.fstat(this.#descriptor, (error, stats) => callback(error, stats?.size)));
  }

  read(offset: number, length: number, done: Answered<Uint8Array>): void {
    this.#call<Uint8Array>(done, (callback) => {
      if (offset + length <= this.#leastBytes) return this.#readInto(new Uint8Array(length), 0, offset, callback);
      fs.fstat(this.#descriptor, (error, stats) => {
        if (error) return callback(error, undefined);
        this.#leastBytes = stats.size;
        // Allocate no more than the file holds.
        const bytes = new Uint8Array(Math.max(0, Math.min(length, stats.size - offset)));
        this.#readInto(bytes, 0, offset, callback);
      });
    });
  }

  #readInto(bytes: Uint8Array, filled: number, offset: number, callback: Callback<Uint8Array>): void {
    fs.read(this.#descriptor, bytes, filled, bytes.length - filled, offset + filled, (error, count) => {
      if (error) return callback(error, undefined);
      if (count === 0 || filled + count === bytes.length) return callback(null, bytes.subarray(0, filled + count));
      this.#readInto(bytes, filled + count, offset, callback);
    });
  }

  write(offset: number, bytes: Uint8Array, done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      const budget = this.#budgetFor(bytes.length);
      const write = (): void => this.#owner.change(callback, () => this.#write(bytes, offset, budget, callback));
      // The check of the directory also blocks, so no message to a peer should wait for it.
      if (budget === undefined) write();
      else betweenPeerFlushes(write);
    });
  }

  #write(bytes: Uint8Array, offset: number, budget: BlockingBudget | undefined, callback: Callback<undefined>): void {
    this.#owner.onWriting();
    this.#unflushedBytes += bytes.length;
    const finish = (error: Error | null): void => {
      if (!error) this.#owner.onWritten(offset, bytes);
      callback(error, undefined);
    };
    if (budget === undefined) return this.#writeFrom(bytes, 0, offset, finish);
    const error = budget.spend(() => {
      for (let at = 0; at < bytes.length; ) at += fs.writeSync(this.#descriptor, bytes, at, bytes.length - at, offset + at);
    });
    this.#hasJustWritten = true;
    finish(error);
    this.#hasJustWritten = false;
  }

  /** Writes the remaining bytes, continuing after short writes. */
  #writeFrom(bytes: Uint8Array, written: number, offset: number, callback: Callback<undefined>): void {
    fs.write(this.#descriptor, bytes, written, bytes.length - written, offset + written, (error, count) => {
      if (error || written + count === bytes.length) return callback(error, undefined);
      this.#writeFrom(bytes, written + count, offset, callback);
    });
  }

  reserve(length: number, done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      fs.fstat(this.#descriptor, (error, stats) => {
        if (error) return callback(error, undefined);
        this.#owner.change(callback, () => this.#writeZeros(stats.size, length, callback));
      });
    });
  }

  /**
   * Allocates space by writing zeros, so that later flushes need not update the file's length or
   * extents.
   */
  #writeZeros(from: number, to: number, callback: Callback<undefined>): void {
    if (from >= to || this.#owner.isClosed()) return callback(null, undefined);
    const zeros = ZEROS.subarray(0, Math.min(ZEROS_BYTES, to - from));
    this.#unflushedBytes += zeros.length;
    this.#writeFrom(zeros, 0, from, (error) => {
      if (error) return callback(error, undefined);
      this.#writeZeros(from + zeros.length, to, callback);
    });
  }

  flush(done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      const budget = this.#budgetFor(this.#unflushedBytes);
      this.#unflushedBytes = 0;
      const finish = (error: Error | null): void => callback(error ?? this.#owner.lostPlace(), undefined);
      if (budget === undefined) return fs.fdatasync(this.#descriptor, finish);
      const flush = (): Error | null => budget.spend(() => fs.fdatasyncSync(this.#descriptor));
      // In the turn of its write, a flush relies on the check that the write has made.
      if (this.#hasJustWritten) nextTick(() => callback(flush(), undefined));
      else betweenPeerFlushes(() => finish(flush()));
    });
  }

  /** Returns the budget of the current call; undefined if the thread pool has to do the work. */
  #budgetFor(bytes: number): BlockingBudget | undefined {
    return bytes <= BLOCKING_BYTES_MAX ? this.#owner.budget() : undefined;
  }

  close(): void {
    this.#closing = true;
    if (this.#calls.length === 0) this.#closeDescriptor();
  }

  #call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void {
    this.#owner.call<T>(done, (callback) => {
      this.#calls.push(() =>
        begin((error, result) => {
          this.#calls.shift();
          const next = this.#calls[0];
          if (next !== undefined) next();
          callback(error, result);
          if (this.#closing && this.#calls.length === 0) this.#closeDescriptor();
        }),
      );
      if (this.#calls.length === 1) (this.#calls[0] as () => void)();
    });
  }

  #closeDescriptor(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#owner.onClosed();
    fs.close(this.#descriptor, () => {});
  }
}
