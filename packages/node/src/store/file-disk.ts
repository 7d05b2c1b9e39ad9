/** A directory of the file system as a `Disk`. */
import * as fs from 'node:fs';
import { mkdir, open } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type Answered, type Disk, DiskError, type DiskErrorCode, type DiskFile, type Finished, realClock } from '@quorate/ports';
import { betweenPeerFlushes } from '../sockets/peer-flushes.js';
import { BlockingBudget } from './blocking-budget.js';
import { type DirectoryLock, isLockName, lockDirectory } from './directory-lock.js';

/**
 * The size of one write of zeros, in bytes. Linux may cache such a write as one folio, all of whose
 * blocks it then visits for each small write and flush.
 */
const ZEROS_BYTES = 256 * 1024;
/** The source of all such writes. Fresh arrays of this size would hasten full collections. */
const ZEROS = new Uint8Array(ZEROS_BYTES);

/**
 * The longest directory path that leaves room for a socket name. On Linux, longer paths are reached
 * through `/proc/self/fd`. Other systems refuse them.
 */
const SOCKET_DIRECTORY_BYTES_MAX = 90;

/** The most unflushed bytes for which a write or a flush may block the event loop. */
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
  /** The directory's file descriptor, while it is locked. */
  #descriptor: number | undefined;
  #lock: DirectoryLock | undefined;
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
    this.released = new Promise((done) => {
      this.#onReleased = done;
    });
  }

  /**
   * Returns the disk for a directory; `lock` creates the directory if needed. Every file in it
   * except the lock belongs to the store.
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
    const bytes = Buffer.byteLength(this.#directory);
    const long = bytes > SOCKET_DIRECTORY_BYTES_MAX;
    if (process.platform === 'win32')
      throw new DiskError('IO', `cannot lock ${this.#directory} without Unix sockets: on Windows, use WSL or keep the data in memory`);
    if (long && process.platform !== 'linux')
      throw new DiskError(
        'IO',
        `cannot lock ${this.#directory}: the path has ${bytes} bytes, and this system allows ${SOCKET_DIRECTORY_BYTES_MAX}; choose a shorter one, or a symbolic link`,
      );
    await makeDirectory(this.#directory);
    const descriptor = fs.openSync(this.#directory, 'r');
    try {
      this.#lock = await lockDirectory(long ? `/proc/self/fd/${descriptor}` : this.#directory);
      this.#descriptor = descriptor;
    } catch (error) {
      fs.closeSync(descriptor);
      throw error;
    }
  }

  list(done: Answered<readonly string[]>): void {
    this.#call<readonly string[]>(undefined, done, (callback) => {
      fs.readdir(this.#directory, (error, names) =>
        callback(
          error,
          names?.filter((name) => !isLockName(name)),
        ),
      );
    });
  }

  create(name: string, done: Answered<DiskFile>): void {
    this.#openFile(name, 'wx+', done);
  }

  open(name: string, done: Answered<DiskFile>): void {
    this.#openFile(name, 'r+', done);
  }

  #openFile(name: string, flags: string, done: Answered<DiskFile>): void {
    this.#call<DiskFile>(name, done, (callback) => {
      fs.open(join(this.#directory, name), flags, (error, descriptor) => {
        if (error) return callback(error, undefined);
        if (this.#closed) {
          fs.closeSync(descriptor);
          return callback(null, undefined);
        }
        callback(null, this.#adopt(name, descriptor));
      });
    });
  }

  /**
   * Makes the object for an open file. Within `#openFile`, its closures would keep the opener's
   * callback alive, and with it everything that a start has read.
   */
  #adopt(name: string, descriptor: number): File {
    const file = new File(descriptor, {
      call: (done, begin) => this.#call(name, done, begin),
      // Another call, such as the flush of a snapshot, could keep the device busy for a long time.
      budget: () => (this.#outstanding === 1 && this.#budget?.allows === true ? this.#budget : undefined),
      isClosed: () => this.#closed,
      onClosed: () => this.#open.delete(file),
    });
    this.#open.add(file);
    return file;
  }

  remove(name: string, done: Finished): void {
    this.#call<undefined>(name, done as Answered<undefined>, (callback) =>
      fs.unlink(join(this.#directory, name), (error) => callback(error, undefined)),
    );
  }

  flushDirectory(done: Finished): void {
    this.#call<undefined>(undefined, done as Answered<undefined>, (callback) =>
      fs.fsync(this.#descriptor as number, (error) => callback(error, undefined)),
    );
  }

  freeBytes(done: Answered<number>): void {
    this.#call<number>(undefined, done, (callback) =>
      fs.statfs(this.#directory, (error, stats) => callback(error, error ? undefined : stats.bavail * stats.bsize)),
    );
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
    const descriptor = this.#descriptor;
    this.#descriptor = undefined;
    const lock = this.#lock;
    this.#lock = undefined;
    void (lock?.release() ?? Promise.resolve()).then(() => {
      if (descriptor !== undefined) fs.closeSync(descriptor);
      this.#onReleased();
    });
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
      else done(error ? diskError(error, name) : (result as T));
    });
  }
}

type Callback<T> = (error: Error | null, result: T | undefined) => void;

interface FileOwner {
  call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void;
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
    this.#call<undefined>(done as Answered<undefined>, (callback) => this.#write(bytes, offset, callback));
  }

  #write(bytes: Uint8Array, offset: number, callback: Callback<undefined>): void {
    this.#unflushedBytes += bytes.length;
    const write = (): void => {
      for (let at = 0; at < bytes.length; ) at += fs.writeSync(this.#descriptor, bytes, at, bytes.length - at, offset + at);
    };
    const budget = this.#budget;
    if (budget === undefined) return this.#writeFrom(bytes, 0, offset, callback);
    betweenPeerFlushes(() => {
      const error = budget.spend(write);
      this.#hasJustWritten = true;
      callback(error, undefined);
      this.#hasJustWritten = false;
    });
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
        this.#writeZeros(stats.size, length, callback);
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
    this.#call<undefined>(done as Answered<undefined>, (callback) => this.#flush(callback));
  }

  #flush(callback: Callback<undefined>): void {
    const budget = this.#budget;
    this.#unflushedBytes = 0;
    if (budget === undefined) return fs.fdatasync(this.#descriptor, (error) => callback(error, undefined));
    const flush = (): void => fs.fdatasyncSync(this.#descriptor);
    const schedule = this.#hasJustWritten ? process.nextTick : betweenPeerFlushes;
    schedule(() => callback(budget.spend(flush), undefined));
  }

  /** The budget of the current call; undefined if the thread pool has to do the work. */
  get #budget(): BlockingBudget | undefined {
    return this.#unflushedBytes <= BLOCKING_BYTES_MAX ? this.#owner.budget() : undefined;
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

/** Creates a directory and its parents, and syncs them so that they survive a power loss. */
async function makeDirectory(directory: string): Promise<void> {
  const first = await mkdir(directory, { recursive: true });
  if (first === undefined) return;
  for (let at = dirname(directory); ; at = dirname(at)) {
    const parent = await open(at, 'r');
    await parent.sync();
    await parent.close();
    if (at === dirname(first)) return;
  }
}

function diskError(cause: NodeJS.ErrnoException, file: string | undefined): DiskError {
  if (cause instanceof DiskError) return cause;
  return new DiskError(codeOf(cause.code), cause.message, { cause, ...(file !== undefined && { file }) });
}

function codeOf(code: string | undefined): DiskErrorCode {
  switch (code) {
    case 'ENOENT':
      return 'NOT_FOUND';
    case 'EEXIST':
      return 'EXISTS';
    case 'ENOSPC':
    case 'EDQUOT':
      return 'NO_SPACE';
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return 'FORBIDDEN';
    default:
      return 'IO';
  }
}
