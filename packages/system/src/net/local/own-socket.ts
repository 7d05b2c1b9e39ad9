/**
 * A Unix socket whose owner removes it only while it is still its own.
 *
 * Node unlinks the path of a server when it closes. By then that path may be another process's
 * socket, because somebody has replaced the directory or deleted the file. So the server binds a
 * passing name, and the socket gets its real name as a hard link, which fails if that name exists.
 *
 * A mount that knows files by their paths, such as bindfs, takes the link for another file, on
 * which nobody listens. So the passing name is then renamed over the link. Elsewhere a rename
 * between two links of one file does nothing.
 */

import { randomBytes } from 'node:crypto';
import { linkSync, renameSync, statSync, unlinkSync } from 'node:fs';
import type { Server } from 'node:net';
import { dirname, join } from 'node:path';
import { ignoringErrors } from '../../ignoring-errors.js';
import { fileIdOf, isSameFile, lookUpAgain } from '../../system.js';
import { closeServer } from '../listen-port.js';
import { bindUnix } from './short-path.js';

export interface CloseOptions {
  /** True if the file stays, and refuses connections like that of a dead process. */
  readonly keepsFile?: boolean;
}

export interface OwnSocket {
  /** Returns true if this socket is at a path; by default, at the one that it was given. */
  isAt(path?: string): boolean;
  /** Stops listening. Resolves when the server's connections have ended too. */
  close(options?: CloseOptions): Promise<void>;
}

/**
 * Makes a server listen at a path that does not exist yet.
 *
 * @throws the error of the operating system, with the code EADDRINUSE if the path exists.
 */
export async function listenOwned(server: Server, path: string): Promise<OwnSocket> {
  const passing = join(dirname(path), `.${randomBytes(4).toString('hex')}`);
  // A failed accept must not end the process.
  server.on('error', () => {});
  await bindUnix(server, passing);
  let own: string;
  try {
    own = fileIdOf(passing);
    linkSync(passing, path);
    ignoringErrors(() => renameSync(passing, path));
    ignoringErrors(() => unlinkSync(passing));
    // Some mounts compute the inode number from the path.
    own = ignoringErrors(() => fileIdOf(path)) ?? own;
  } catch {
    // The path exists, which binding reports too, or the file system cannot link sockets.
    await closeServer(server);
    // Node cannot remove a name that it has bound by a short path.
    ignoringErrors(() => unlinkSync(passing));
    await bindUnix(server, path);
    own = fileIdOf(path);
  }
  // A socket that is bound keeps its inode, so no other file can get that number.
  const isAt = (where = path): boolean => isSameFile(where, own);
  // But a mount that numbers paths gives it to a socket that its other side has put there.
  // After a stat of a socket without `bigint`, Node 26.0 skips links in the next module's path.
  const madeAtNs = (): bigint | undefined => ignoringErrors(() => statSync(path, { bigint: true }).mtimeNs);
  const ownNs = madeAtNs();
  return {
    isAt,
    close({ keepsFile } = {}) {
      lookUpAgain(path);
      // If this fails, the next owner of the directory removes the dead socket.
      if (!keepsFile && isAt() && madeAtNs() === ownNs) ignoringErrors(() => unlinkSync(path));
      return closeServer(server);
    },
  };
}
