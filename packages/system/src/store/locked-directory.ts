/**
 * A directory that this process has opened and locked. Its path may come to name another one: an
 * operator moves a backup into its place, or removes it.
 */
import { closeSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import type { DiskError } from '@quorate/ports';
import { checkPermissions } from '../permissions.js';
import { anchorOf, fileIdOf, isSameFile, system } from '../system.js';
import { checkBuildFolder } from './build-folder.js';
import { type DirectoryLock, lockDirectory } from './directory-lock.js';
import { DiskCalls } from './disk-calls.js';
import { diskError, tampered } from './disk-errors.js';
import { makeDirectory } from './make-directory.js';

/** The longest path that leaves room for a socket's name. For a longer one, the anchor is used. */
export const SOCKET_DIRECTORY_BYTES_MAX = 90;

/** The errors of a parent that this process may not read, or whose file system has no sync. */
const UNSYNCABLE = ['EACCES', 'EPERM', 'EINVAL', 'EROFS', 'ENOTSUP'];

export class LockedDirectory {
  readonly path: string;
  readonly descriptor: number;
  /** The result of `fileIdOf`. */
  readonly id: string;
  /** The path for changes. On Linux it follows the directory, wherever that is moved. */
  readonly anchor: string;
  readonly #lock: DirectoryLock;
  #released: Promise<void> | undefined;

  private constructor(path: string, descriptor: number, lock: DirectoryLock) {
    this.path = path;
    this.descriptor = descriptor;
    this.id = fileIdOf(descriptor);
    this.anchor = anchorOf(descriptor) ?? path;
    this.#lock = lock;
  }

  /**
   * Creates a directory if it is missing, and locks it.
   *
   * @param path an absolute path.
   * @throws DiskError LOCKED if another process has it, or another code if it cannot be used.
   */
  static async open(path: string): Promise<LockedDirectory> {
    const isLong = Buffer.byteLength(path) > SOCKET_DIRECTORY_BYTES_MAX;
    checkPermissions(path);
    checkBuildFolder(path);
    let descriptor: number | undefined;
    try {
      makeDirectory(path);
      descriptor = openSync(path, system().flushFlags);
      const shortPath = isLong ? (anchorOf(descriptor) ?? path) : path;
      return new LockedDirectory(path, descriptor, await lockDirectory({ path, shortPath, descriptor, flushDirectory: () => sync(path) }));
    } catch (error) {
      if (descriptor !== undefined) closeSync(descriptor);
      throw diskError(error as Error);
    }
  }

  /** Must be called before this directory gets its first data. */
  syncParents(calls?: DiskCalls): Promise<void> {
    return syncParents(this.path, calls);
  }

  /** False if `stat` may answer from a cache. `loss` looks past that cache. */
  get isDirect(): boolean {
    return this.#lock.isDirect;
  }

  /** Returns an error if the path no longer leads to this lock, so that others may use it. */
  loss(): DiskError | undefined {
    if (this.#lock.isIn(this.path)) return undefined;
    if (!isSameFile(this.path, fileIdOf(this.descriptor))) return tampered(`${this.path}: the directory was removed or replaced`);
    return tampered(`the lock in ${this.path} was deleted, by hand or by a process that took this one for dead,`);
  }

  /** Lets another process lock the directory. No call on it may be under way. */
  release(): Promise<void> {
    this.#released ??= this.#lock.release().then(() => closeSync(this.descriptor));
    return this.#released;
  }
}

/**
 * Makes the way to an absolute path survive a loss of power. Any of its parents may be new, and
 * whoever has created them may not have synced them.
 */
export async function syncParents(path: string, calls?: DiskCalls): Promise<void> {
  for (let at = path; at !== dirname(at); at = dirname(at))
    await sync(dirname(at), calls).catch((error: NodeJS.ErrnoException) => {
      if (!UNSYNCABLE.includes(error.code ?? '')) throw error;
    });
}

/** Flushes a directory. */
export async function sync(path: string, calls: DiskCalls = new DiskCalls()): Promise<void> {
  try {
    await calls.flush(path, system().flushFlags);
  } catch (error) {
    if (!system().noDirectoryFlush.includes((error as NodeJS.ErrnoException).code)) throw error;
  }
}
