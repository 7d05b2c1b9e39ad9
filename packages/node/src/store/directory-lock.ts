/**
 * Locks a directory for one process, as long as that process lives.
 *
 * The lock is a socket in the directory, on which its holder listens. If the process ends, in
 * whatever way, nobody listens any more. Containers that share the directory find the socket too. A
 * file with a process id would not do: another container cannot see whether that process lives.
 *
 * The name of a dead holder is never used again, because two processes could find it dead at the same
 * time. A process takes the next number, listens, and then asks whether anybody else listens. If two
 * processes come at once, the one that asks later hears the other, so at least one withdraws.
 */
import { readdir, rm } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { DiskError } from '@quorate/ports';

const PREFIX = 'lock-';

/** A holder. */
export interface DirectoryLock {
  release(): Promise<void>;
}

export function isLockName(name: string): boolean {
  return name.startsWith(PREFIX);
}

/**
 * @param directory by a path short enough for a socket: 90 bytes.
 * @throws DiskError LOCKED where another process has it; what `listen` said, where there can be no sockets.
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
    // Nobody listens there any more, or somebody is about to and will hear this one.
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

/** Held is what answers, and what does not say plainly that nobody is there. */
function isHeld(path: string): Promise<boolean> {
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
          : new DiskError('IO', `a directory is locked by a socket in it, and there can be none at ${path}: ${cause.message}`, { cause }),
      );
    });
    // Workers of node:cluster would share the socket, and all of them would hold the lock.
    server.listen({ path, exclusive: true }, () => {
      // The lock alone keeps no process alive.
      server.unref();
      resolve(server);
    });
  });
}
