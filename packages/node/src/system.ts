/**
 * What differs between Linux, macOS and Windows. No other file of this package asks for the system.
 * The rules of Windows follow libuv's `src/win/fs.c` and `src/win/pipe.c`.
 */
import { existsSync, fstatSync, statSync } from 'node:fs';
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
  /** False if `stat` and `fstat` may name different devices for one file. */
  readonly hasDeviceNumbers: boolean;
  /** The flags that open a file or a directory for a flush. */
  readonly flushFlags: 'r' | 'r+';
}

const LINUX: System = {
  isLinux: true,
  hasSocketFiles: true,
  refusesWhenBusy: false,
  hasModes: true,
  hasDeviceNumbers: true,
  flushFlags: 'r',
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

/** Returns the device and the inode of a path or a descriptor. NTFS uses all 64 bits of an inode. */
export function fileIdOf(file: string | number): string {
  const { dev, ino } = typeof file === 'string' ? statSync(file, { bigint: true }) : fstatSync(file, { bigint: true });
  return `${system().hasDeviceNumbers ? dev : 0}:${ino}`;
}

/** Returns true if a path still leads to the file with an id of `fileIdOf`. */
export function isSameFile(path: string, id: string): boolean {
  return ignoringErrors(() => fileIdOf(path)) === id;
}

/** Returns false if no process has this pid. Windows too takes the signal 0 as a mere question. */
export function processExists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}
