/**
 * Locks a directory for as long as the process lives.
 *
 * The lock is a Unix socket in the directory on which the holder listens, so it is released however
 * the process exits. It also works between containers that share the directory. A pid file would
 * not, because one container cannot see another's processes.
 *
 * A dead holder's socket name is never reused, because two processes could find it dead at the same
 * time. Instead, a process listens on the next number and then probes the other sockets. If two
 * processes race, the later probe finds the other process, so at least one backs off.
 *
 * The calls are synchronous, as binding a socket is. So a take-over never waits for Node's pool.
 */
import { closeSync, openSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DiskError } from '@quorate/ports';
import { ignoringErrors } from '../ignoring-errors.js';
import { connectLocal, listenLocal, type OwnSocket } from '../net/local/local-socket.js';
import { anchorOf } from '../system.js';

/** The name of a lock. Up to 0.3.0, another file that began like one led to `lock-NaN`. */
const LOCK = /^lock-(?:(\d{1,15})|NaN)$/;

/** A held lock. */
export interface DirectoryLock {
  /** Returns true if this lock is still in the directory at a path. */
  isIn(directory: string): boolean;
  release(): Promise<void>;
}

export function isLockName(name: string): boolean {
  return LOCK.test(name);
}

/**
 * @throws DiskError LOCKED if another process holds the lock, or IO if the socket cannot be
 * created.
 */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const before = locksIn(directory);
  await refuseIfHeld(directory, before);
  const mine = Math.max(0, ...before.map(numberOf)) + 1;
  const name = `lock-${mine}`;
  const socket = await listen(join(directory, name));
  try {
    const others = locksIn(directory).filter((other) => other !== name);
    await refuseIfHeld(directory, others);
    // Their owners are dead, or are about to listen and will then find this lock.
    for (const other of others) if (numberOf(other) < mine) ignoringErrors(() => rmSync(join(directory, other)));
  } catch (error) {
    await socket.close();
    throw error;
  }
  return { isIn: (where) => socket.isAt(`${where}/${name}`), release: () => socket.close() };
}

/**
 * Returns true if a process holds the lock, without taking it; false for a missing directory.
 *
 * @throws any other error of the file system.
 */
export async function isLocked(directory: string): Promise<boolean> {
  let descriptor: number;
  try {
    descriptor = openSync(directory, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
  try {
    const short = anchorOf(descriptor) ?? directory;
    const locks = locksIn(directory);
    return (await Promise.all(locks.map((name) => isHeld(join(short, name))))).includes(true);
  } finally {
    closeSync(descriptor);
  }
}

function locksIn(directory: string): string[] {
  return readdirSync(directory).filter(isLockName);
}

function numberOf(name: string): number {
  return Number(LOCK.exec(name)?.[1] ?? 0);
}

async function refuseIfHeld(directory: string, names: readonly string[]): Promise<void> {
  for (const name of names) {
    const path = join(directory, name);
    if (await isHeld(path)) throw new DiskError('LOCKED', `another process uses this directory: it listens on ${path}; stop it first`);
  }
}

/** Probes a lock. It counts as held unless the error proves that nothing is listening. */
function isHeld(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connectLocal(path);
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', ({ code }: NodeJS.ErrnoException) => resolve(!['ECONNREFUSED', 'ENOENT', 'ENOTSOCK'].includes(code ?? '')));
  });
}

async function listen(path: string): Promise<OwnSocket> {
  try {
    return await listenLocal(path, (socket) => socket.destroy(), { keepsAlive: false });
  } catch (error) {
    const cause = error as NodeJS.ErrnoException;
    if (cause.code === 'EADDRINUSE') throw new DiskError('LOCKED', `another process is about to use this directory: ${path}`);
    throw new DiskError('IO', `cannot create the lock socket ${path}: ${cause.message}`, { cause });
  }
}
