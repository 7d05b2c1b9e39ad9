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
 */
import { readdir, rm } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { DiskError } from '@quorate/ports';

const PREFIX = 'lock-';

/** A held lock. */
export interface DirectoryLock {
  release(): Promise<void>;
}

export function isLockName(name: string): boolean {
  return name.startsWith(PREFIX);
}

/**
 * @param directory a path of at most 90 bytes, so that the socket's path fits.
 * @throws DiskError LOCKED if another process holds the lock, or IO if the socket cannot be
 * created.
 */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const before = await numbers(directory);
  await refuseIfHeld(directory, before);
  const mine = Math.max(0, ...before) + 1;
  const server = await listen(join(directory, PREFIX + mine));
  const release = (): Promise<void> => new Promise((resolve) => server.close(() => resolve()));
  try {
    const others = (await numbers(directory)).filter((number) => number !== mine);
    await refuseIfHeld(directory, others);
    // Their owners are dead, or are about to listen and will then find this lock.
    for (const number of others) if (number < mine) await rm(join(directory, PREFIX + number), { force: true });
  } catch (error) {
    await release();
    throw error;
  }
  return { release };
}

async function numbers(directory: string): Promise<number[]> {
  const names = await readdir(directory);
  return names.filter(isLockName).map((name) => Number(name.slice(PREFIX.length)));
}

async function refuseIfHeld(directory: string, locks: readonly number[]): Promise<void> {
  for (const number of locks) {
    const path = join(directory, PREFIX + number);
    if (await isHeld(path)) throw new DiskError('LOCKED', `another process uses this directory: it listens on ${path}; stop it first`);
  }
}

/** Probes a lock. It counts as held unless the error proves that nothing is listening. */
export function isHeld(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code !== 'ECONNREFUSED' && code !== 'ENOENT'));
  });
}

function listen(path: string): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.on('error', (cause: NodeJS.ErrnoException) => {
      const taken = cause.code === 'EADDRINUSE';
      reject(
        taken
          ? new DiskError('LOCKED', `another process is about to use this directory: ${path}`)
          : new DiskError('IO', `cannot create the lock socket ${path}: ${cause.message}`, { cause }),
      );
    });
    // Workers of node:cluster would share the socket, and all of them would hold the lock.
    server.listen({ path, exclusive: true }, () => {
      // The lock must not keep the process alive.
      server.unref();
      resolve(server);
    });
  });
}
