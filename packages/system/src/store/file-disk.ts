/**
 * A directory of the file system as a `Disk`.
 *
 * On Linux, files are created and removed through the directory's descriptor, so a directory that
 * is moved cannot misdirect a change. An append makes one trip to a disk thread for its check,
 * write, flush and note. A `Disk` that wraps this one sees separate calls, and each is a trip.
 */
import * as fs from 'node:fs';
import { join, resolve } from 'node:path';
import { callbackify, promisify } from 'node:util';
import {
  type Answered,
  type Disk,
  DiskError,
  type DiskFile,
  type Finished,
  mayBeOpenElsewhere,
  nextTick,
  onceClosed,
} from '@quorate/ports/internal';
import { borrowing, refuseUnknown } from '@quorate/protocol/internal';
import { fileIdOf, system } from '../system.js';
import { noteClosing, predecessorsReleased } from './closing-disks.js';
import { DirectoryGuard, type Look } from './directory-guard.js';
import { DiskCalls } from './disk-calls.js';
import { diskError } from './disk-errors.js';
import { diskThreads } from './disk-threads.js';
import type { Callback, CallName, FileCall, FileResults } from './file-call.js';
import { DATA_MODE } from './file-modes.js';
import { isLockName } from './lock/lock-names.js';
import { LockedDirectory } from './locked-directory.js';
import { OrderedFile } from './ordered-file.js';
import { Volume } from './volume.js';
import { type OpenFile, WrittenFiles } from './written-files.js';

/** A file that every store has once it has data. */
const DATA_FILE = 'manifest-a';

/** The weight of a call for which the event loop never waits. */
const BACKGROUND = Number.POSITIVE_INFINITY;

export interface FileDiskOptions {
  /** @internal True if the event loop has nothing to do while the log of this store hangs. */
  readonly ownsLoop?: boolean | undefined;
}

export class FileDisk implements Disk {
  readonly #ownsLoop: boolean;
  readonly #calls: DiskCalls;
  #freeThread: (() => void) | undefined;
  readonly #directory: string;
  readonly #volume: Volume;
  #locked: LockedDirectory | undefined;
  readonly #written = new WrittenFiles();
  #guard: DirectoryGuard | undefined;
  readonly #open = new Set<OrderedFile>();
  /** The number of calls in progress. A closed disk releases its lock when this reaches zero. */
  #outstanding = 0;
  #closed = false;
  #isReleasing = false;
  /** Ends the wait of `lock` for an earlier disk. */
  #stopWaiting: (() => void) | undefined;
  /** Resolves when the disk is closed and another process may lock the directory. */
  readonly released: Promise<void>;
  #onReleased!: () => void;

  private constructor(directory: string, { ownsLoop = false }: FileDiskOptions) {
    this.#ownsLoop = ownsLoop;
    this.#calls = new DiskCalls({ ownsLoop });
    this.#directory = resolve(directory);
    this.#volume = new Volume(this.#directory);
    this.released = new Promise((done) => {
      this.#onReleased = done;
    });
  }

  /**
   * Returns the disk for a directory; `lock` creates the directory if needed. Every file in it
   * except the lock belongs to the store. If this process has just closed another disk there,
   * `lock` waits for its release.
   *
   * If somebody replaces the directory, deletes its lock or overwrites its open files, every later
   * change and flush fails with IO. Files that are overwritten during a write can go unnoticed.
   *
   * A flush is an fdatasync, so it is as reliable as the file system and the device.
   */
  static open(directory: string, options: FileDiskOptions = {}): FileDisk {
    refuseUnknown('FileDisk.open', options, { ownsLoop: true });
    return borrowing(new FileDisk(directory, options));
  }

  lock(done: Finished): void {
    if (this.#closed)
      return nextTick(done, new DiskError('FORBIDDEN', `the FileDisk of ${this.#directory} is closed: make a new one by FileDisk.open`));
    this.#call<undefined>(undefined, done as Answered<undefined>, (callback) => {
      this.#acquireLock().then(
        () => callback(null),
        (error: Error) => callback(error),
      );
    });
  }

  async #acquireLock(): Promise<void> {
    const closed = new Promise<void>((resolve) => {
      this.#stopWaiting = resolve;
    });
    const waiting = predecessorsReleased(this.#directory, closed);
    if (waiting !== undefined) await waiting;
    if (this.#closed) return;
    if (!this.#ownsLoop) this.#freeThread ??= diskThreads.keepOne();
    this.#locked = await LockedDirectory.open(this.#directory);
    this.#guard = new DirectoryGuard(this.#locked, this.#written);
    if (!fs.existsSync(join(this.#anchor, DATA_FILE))) await this.#locked.syncParents(this.#calls);
  }

  list(done: Answered<readonly string[]>): void {
    this.#call<readonly string[]>(undefined, done, (callback) => {
      this.#calls.call({ name: 'readdir', args: [this.#anchor] }, (error, names) =>
        callback(
          error,
          names?.filter((name) => !isLockName(name)),
        ),
      );
    });
  }

  create(name: string, done: Answered<DiskFile>): void {
    this.#callByName<DiskFile>(name, done, (callback) =>
      this.#change({ name: 'open', args: [join(this.#anchor, name), 'wx+', DATA_MODE] }, {}, this.#adopting(name, callback)),
    );
  }

  open(name: string, done: Answered<DiskFile>): void {
    this.#callByName<DiskFile>(name, done, (callback) =>
      this.#calls.call({ name: 'open', args: [join(this.#anchor, name), 'r+'] }, this.#adopting(name, callback)),
    );
  }

  #adopting(name: string, callback: Callback<DiskFile>): Callback<number> {
    return (error, descriptor) => callback(error, descriptor === undefined ? undefined : this.#adopt(name, descriptor));
  }

  /**
   * Makes the object for an open file. Within `#adopting`, its closures would keep the opener's
   * callback alive, and with it everything that a start has read.
   */
  #adopt(name: string, descriptor: number): OrderedFile {
    const opened: OpenFile = { path: join(this.#directory, name), descriptor, id: fileIdOf(descriptor) };
    const file = new OrderedFile(descriptor, {
      call: (done, begin) => this.#call(name, done, begin),
      calls: this.#calls,
      leastWeight: weightOf(name) ?? 0,
      write: (call, weight, callback) => this.#change(call, { weight, target: opened }, callback),
      onWritten: (offset, bytes) => this.#written.noteWrite(opened, offset, bytes),
      lostPlace: () => this.#lostPlace(),
      isClosed: () => this.#closed,
      close: () => {
        this.#open.delete(file);
        this.#written.close(opened);
        this.#closeDescriptor(descriptor);
      },
    });
    this.#open.add(file);
    this.#written.open(opened);
    return file;
  }

  /** Delays the release, after which the thread that closes the file may be ended. */
  #closeDescriptor(descriptor: number): void {
    this.#outstanding++;
    this.#calls.call({ name: 'close', args: [descriptor] }, () => {
      this.#outstanding--;
      this.#releaseIfIdle();
    });
  }

  remove(name: string, done: Finished): void {
    this.#callByName<undefined>(name, done as Answered<undefined>, (callback) =>
      this.#change(
        { name: 'unlink', args: [join(this.#anchor, name)] },
        { weight: weightOf(name), removed: join(this.#directory, name) },
        callback,
      ),
    );
  }

  flushDirectory(done: Finished): void {
    this.#call<undefined>(undefined, done as Answered<undefined>, (callback) =>
      this.#calls.call({ name: 'fsync', args: [this.#locked?.descriptor] }, (error) =>
        callback(error && !system().noDirectoryFlush.includes(error.code) ? error : this.#lostPlace()),
      ),
    );
  }

  freeBytes(done: Answered<number>): void {
    this.#call<number>(undefined, done, (callback) =>
      this.#calls.call({ name: 'statfs', args: [this.#directory] }, (_, counts) => callback(null, this.#volume.freeBytesOf(counts))),
    );
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#stopWaiting?.();
    noteClosing({ directory: this.#directory, id: this.#locked?.id, released: this.released });
    this.#releaseIfIdle();
  }

  /** Releases the lock once the disk is closed and no call can still touch the directory. */
  #releaseIfIdle(): void {
    if (!this.#closed || this.#outstanding > 0 || this.#isReleasing) return;
    for (const file of this.#open) file.close();
    if (this.#outstanding > 0) return;
    this.#isReleasing = true;
    this.#freeThread?.();
    void Promise.resolve(this.#locked?.release()).then(this.#onReleased);
  }

  get #anchor(): string {
    return this.#locked?.anchor ?? this.#directory;
  }

  /** Returns an error if the next start would not find this store. A flush then proves nothing. */
  #lostPlace(): DiskError | null {
    return this.#guard?.checkEntries() ?? null;
  }

  /** Makes a change, unless it could damage what somebody else has put into the directory. */
  #change<Name extends CallName>(call: FileCall<Name>, change: Change, callback: Callback<FileResults[Name]>): void {
    const { name, args, bytes, flushes, note } = call;
    const { weight, target, removed } = change;
    let look: Look | undefined;
    const prepare = (): FileCall<Name> | Error => {
      const loss = this.#lostPlace();
      if (loss !== null) return loss;
      look = this.#guard?.lookBefore(target);
      if (target !== undefined) this.#written.forget(target.path);
      if (removed !== undefined) this.#written.remove(removed);
      return { name, args, bytes, flushes, note, samples: look?.samples };
    };
    this.#calls.run({ name, weight, prepare }, (error, result) => {
      if (!error && look !== undefined) this.#guard?.onFound(look);
      if (error?.missing === undefined) return callback(error, result);
      const sample = error.missing === 'written' ? undefined : look?.samples[error.missing];
      const isInTarget = sample === undefined || sample.descriptor === target?.descriptor;
      // The store may have written to another file meanwhile. Only then does the next try succeed.
      this.#guard?.onMissing(isInTarget ? target?.path : this.#written.pathOf(sample));
      this.#change(call, change, callback);
    });
  }

  /** Runs a call that opens, creates or removes a file, which another program may have open. */
  #callByName<T>(name: string, done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void {
    this.#call<T>(name, done, (callback) =>
      begin((error, result) => {
        if (!mayBeOpenElsewhere(error)) return callback(error, result);
        callbackify(() => onceClosed(() => (this.#closed ? undefined : promisify(begin)())))(callback);
      }),
    );
  }

  /**
   * Runs a file system call and passes its result to `done`. A closed disk starts no calls and
   * delivers no results, because another process may own the directory by then.
   */
  #call<T>(name: string | undefined, done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void {
    if (this.#closed) return;
    this.#outstanding++;
    begin((error, result) => {
      this.#outstanding--;
      if (this.#closed) this.#releaseIfIdle();
      else if (error) done(diskError(error, { file: name, message: error.message.replaceAll(this.#anchor, () => this.#directory) }));
      // A plain change or flush has no result. This process may have been frozen since its check.
      else done((result ?? this.#guard?.checkIfStale()) as T | DiskError);
    });
  }
}

interface Change {
  readonly weight?: number | undefined;
  /** The file that is written. */
  readonly target?: OpenFile;
  /** The path of the file that is removed. */
  readonly removed?: string;
}

/** Returns the weight of all changes to a file, if it has one. The log waits for no snapshot. */
function weightOf(name: string): number | undefined {
  return name.startsWith('snapshot') ? BACKGROUND : undefined;
}
