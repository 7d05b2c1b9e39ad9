/** Finds out whether a process holds the lock of a directory, without taking it. */
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isHeld, isLockName } from './directory-lock.js';

/** Returns false for a missing directory. @throws any other error of the file system. */
export async function isLocked(directory: string): Promise<boolean> {
  const handle = await open(directory, 'r').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
  if (handle === undefined) return false;
  try {
    // The path of a socket must be short.
    const short = process.platform === 'linux' ? `/proc/self/fd/${handle.fd}` : directory;
    const locks = (await readdir(directory)).filter(isLockName);
    return (await Promise.all(locks.map((name) => isHeld(join(short, name))))).includes(true);
  } finally {
    await handle.close();
  }
}
