/** The folder in which the processes of a computer meet. On Unix, only their user can enter it. */
import { chmodSync, closeSync, openSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onceClosed } from '@quorate/ports/internal';
import {
  anchorOf,
  ignoreInGit,
  LockedDirectory,
  makeDirectory,
  removeFile,
  SOCKET_DIRECTORY_BYTES_MAX,
  system,
  UnreachableHolderError,
} from '@quorate/system/internal';

/** The name of the folder. */
export const SOCKETS = 'local';

export interface SocketOptions {
  /** True for a command that only connects. It creates nothing, and root may be such a visitor. */
  readonly isVisitor?: boolean;
}

export class SocketDirectory {
  readonly path: string;
  /** The socket for ZooKeeper clients. */
  readonly clients: string;
  /** The socket on which the host reports to the processes that stand by. */
  readonly reports: string;
  /** The socket on which a command that is the host reports to other commands. */
  readonly guest: string;
  readonly #short: string;
  #descriptor: number | undefined;

  /**
   * Creates the folder if it is missing. The paths of the sockets are valid until `close`.
   *
   * @throws TypeError if this user cannot use it; any error of the file system.
   */
  constructor(directory: string, { isVisitor = false }: SocketOptions = {}) {
    this.path = join(directory, SOCKETS);
    const isLong = Buffer.byteLength(this.path) > SOCKET_DIRECTORY_BYTES_MAX;
    if (!isVisitor) makePrivate(this.path);
    this.#descriptor = isLong ? openSync(this.path, 'r') : undefined;
    this.#short = this.#descriptor === undefined ? this.path : (anchorOf(this.#descriptor) ?? this.path);
    this.clients = this.pathOf('clients');
    this.reports = this.pathOf('reports');
    this.guest = this.pathOf('guest');
  }

  /** Returns the path of a file in the folder. A socket's name may have 12 bytes. */
  pathOf(name: string): string {
    return join(this.#short, name);
  }

  /**
   * Makes this process the host, and removes the sockets that a killed host has left behind.
   * Returns undefined if another process has the lock.
   *
   * @throws DiskError LOCKED if that process is on the other side of a mount.
   */
  async lock(): Promise<LockedDirectory | undefined> {
    ignoreInGit(dirname(this.path));
    let lock: LockedDirectory | undefined;
    try {
      lock = await LockedDirectory.open(this.path);
      for (const path of [this.clients, this.reports, this.guest]) await onceClosed(() => removeFile(path));
      return lock;
    } catch (error) {
      await lock?.release();
      if ((error as NodeJS.ErrnoException).code === 'LOCKED' && !(error instanceof UnreachableHolderError)) return undefined;
      throw error;
    }
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }
}

function makePrivate(path: string): void {
  makeDirectory(path, 0o700);
  if (!system().hasModes) return;
  const { uid, mode } = statSync(path);
  if (uid !== process.geteuid?.())
    throw new TypeError(`${path} belongs to user ${uid}: run all processes as that user, or choose another directory`);
  if ((mode & 0o077) !== 0) chmodSync(path, 0o700);
}
