/**
 * What differs between Linux, macOS and Windows. No other file of this package asks for the system.
 * The rules of Windows follow libuv's `src/win/fs.c` and `src/win/pipe.c`. Those for open files
 * stand with `onceClosed` in the package `ports`, because the backups of machines need them too.
 */
import { closeSync, existsSync, fstatSync, linkSync, openSync, realpathSync, statSync, unlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { ignoringErrors } from './ignoring-errors.js';

interface System {
  /** True if the system has `/proc`, and the `stat` of GNU or BusyBox. */
  readonly isLinux: boolean;
  /** False if Node has only named pipes, which lie in no directory. */
  readonly hasSocketFiles: boolean;
  /** True if a socket whose queue is full refuses a connection, just as a dead one does. */
  readonly refusesWhenBusy: boolean;
  /** False if files have access lists instead of owners and modes. Node cannot see those lists. */
  readonly hasModes: boolean;
  /** False if `stat` and `fstat` may name different devices for one file (libuv#4698). */
  readonly hasDeviceNumbers: boolean;
  /** The flags that open a file or a directory for a flush. */
  readonly flushFlags: 'r' | 'r+';
  /** The errors by which a file system says that it flushes no directories. */
  readonly noDirectoryFlush: readonly unknown[];
  /** False if `rmSync` may crash or do nothing for a path that is not ASCII (nodejs/node#61067). */
  readonly hasSoundRmSync: boolean;
  /** False if a backslash separates folders, and shells have only double quotes in common. */
  readonly hasPosixShell: boolean;
  /** True if the descriptors of stdout and stderr can be used like those of files. */
  readonly hasPlainOutput: boolean;
}

const LINUX: System = {
  isLinux: true,
  hasSocketFiles: true,
  refusesWhenBusy: false,
  hasModes: true,
  hasDeviceNumbers: true,
  flushFlags: 'r',
  noDirectoryFlush: [],
  hasSoundRmSync: true,
  hasPosixShell: true,
  hasPlainOutput: true,
};

const MACOS: System = { ...LINUX, isLinux: false, refusesWhenBusy: true };

const WINDOWS: System = {
  isLinux: false,
  hasSocketFiles: false,
  refusesWhenBusy: false,
  hasModes: false,
  hasDeviceNumbers: false,
  // `fs__sync_impl` calls FlushFileBuffers, which needs the right to write.
  flushFlags: 'r+',
  // Microsoft documents that call only for files. libuv turns ERROR_INVALID_FUNCTION into EISDIR.
  noDirectoryFlush: ['EISDIR', 'EINVAL', 'ENOTSUP', 'EPERM', 'EBUSY'],
  hasSoundRmSync: false,
  hasPosixShell: false,
  hasPlainOutput: false,
};

/** Returns the rules of this system. Any other Unix gets those of macOS, which assume less. */
export function system(): System {
  if (process.platform === 'linux') return LINUX;
  return process.platform === 'win32' ? WINDOWS : MACOS;
}

/** Returns a short path that follows an open directory wherever it is moved, if there is one. */
export function anchorOf(descriptor: number): string | undefined {
  const path = `/proc/self/fd/${descriptor}`;
  // A runtime may forbid /proc.
  return system().isLinux && ignoringErrors(() => existsSync(path)) ? path : undefined;
}

/** Returns the device and the inode of a path or a descriptor. An inode of NTFS has 64 bits. */
export function fileIdOf(file: string | number): string {
  const { dev, ino } = typeof file === 'string' ? statSync(file, { bigint: true }) : fstatSync(file, { bigint: true });
  return `${system().hasDeviceNumbers ? dev : 0}:${ino}`;
}

/** Returns true if a path still leads to the file with an id of `fileIdOf`. */
export function isSameFile(path: string, id: string): boolean {
  return ignoringErrors(() => fileIdOf(path)) === id;
}

/** Removes a file if it exists, without `rmSync`. */
export function removeFile(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}

/** Returns true if a text begins like a path of any system, and so names no host. */
export function looksLikePath(text: string): boolean {
  return /^(?:[./~\\]|[a-z]:[/\\])/i.test(text);
}

/** Makes Linux ask the other side of a mount about a name, however long it may cache the answer. */
export function lookUpAgain(path: string): void {
  const directory = system().isLinux ? ignoringErrors(() => realpathSync.native(dirname(path))) : undefined;
  if (directory === undefined) return;
  // NFS forgets that a name is missing only if it finds the directory changed. It looks for that
  // when the directory is opened: "Close-to-open cache consistency" in nfs(5).
  ignoringErrors(() => closeSync(openSync(directory, 'r')));
  // FUSE asks before it creates a link (LOOKUP_EXCL in `fuse_dentry_revalidate`). The call changes
  // nothing, because Linux never links a directory.
  ignoringErrors(() => linkSync(directory, path));
}

/** Returns false if no process has this pid. Windows too takes the signal 0 as a mere question. */
export function processExists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}
