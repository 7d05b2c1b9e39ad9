/**
 * The lock for which the processes of a computer race. A service that starts while a command holds
 * it stands by, as it does for any host (docs/decisions/services.md#shared-server).
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { LockedDirectory } from '@quorate/system/internal';
import { hasReachableHolder } from '@quorate/system/internal';
import { SOCKETS, SocketDirectory } from './socket-directory.js';

/** The attempts to get the lock. Two racers may both back off, and a failing host soon lets go. */
const ATTEMPTS_MAX = 20;
const PAUSE_MS_MAX = 50;

export interface HostLock extends AsyncDisposable {
  readonly sockets: SocketDirectory;
}

/** Returns true if a process is the host of a directory, and this one can connect to it. */
export function hasHost(directory: string): Promise<boolean> {
  return hasReachableHolder(join(directory, SOCKETS));
}

/**
 * Takes the lock, and creates the directory if it is missing. Returns undefined if another process
 * keeps the lock.
 *
 * @throws DiskError LOCKED if that process is on the other side of a mount.
 */
export async function takeHostLock(directory: string): Promise<HostLock | undefined> {
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    const sockets = new SocketDirectory(directory);
    let lock: LockedDirectory | undefined;
    try {
      lock = await sockets.lock();
    } finally {
      if (lock === undefined) sockets.close();
    }
    if (lock !== undefined) return { sockets, [Symbol.asyncDispose]: () => lock.release().then(() => sockets.close()) };
    await sleep(Math.random() * PAUSE_MS_MAX);
  }
  return undefined;
}

/** Takes the lock for a command that replaces data. @throws Error if the directory is in use. */
export async function lockStopped(directory: string): Promise<HostLock> {
  const lock = await takeHostLock(directory);
  if (lock === undefined) throw inUse(directory);
  return lock;
}

export function inUse(directory: string): Error {
  return new Error(`${directory} is in use: first stop the processes of its service, and any quorate shell or ui on it`);
}
