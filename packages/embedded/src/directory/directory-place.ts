/** Tells what a directory is for, by the names in it (docs/reference/data-formats.md). */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { hasOnlyOwnFiles, isApacheDirectory, isLostWrites, isStoreFile, system } from '@quorate/system/internal';
import { OUTDATED_STORE, STORE } from '../join/instance-files.js';
import { IDENTITY_FILE } from '../join/stored-identity.js';
import { SOCKETS } from './socket-directory.js';

/** The beginning of the name under which `quorate recover` keeps the original. */
export const DAMAGED_STORE = 'damaged-store-';

/** The folders in which a command builds the next store of `file:`. */
export const NEXT_STORE = { restore: 'restoring-store', recover: 'recovering-store' } as const;

export interface DirectoryPlace {
  /**
   * - `file`: the directory of `file:`.
   * - `instance`: the `dataDir` of `{ join }` or `joinEnsemble`.
   * - `server`: the store of a separate server.
   * - `aside`: a store that was set aside in one of the first three.
   * - `apache`: a data directory of Apache ZooKeeper.
   * - `none`: anything else, or nothing.
   */
  readonly kind: 'file' | 'instance' | 'server' | 'aside' | 'apache' | 'none';
  /** The directory. If the folder `store` of a service was given, this is its parent. */
  readonly directory: string;
  /** The folder of the store, which may be missing. */
  readonly storeDir: string;
}

/** @throws any error of the file system, unless the directory is merely missing. */
export async function directoryPlace(given: string): Promise<DirectoryPlace> {
  const [name, parent] = [basename(resolve(given)), dirname(resolve(given))];
  const isPart = name === STORE && !hasStore(join(given, STORE)) && (existsSync(join(parent, IDENTITY_FILE)) || hasSocketFolder(parent));
  const directory = isPart ? parent : given;
  const service = { directory, storeDir: join(directory, STORE) };
  if (existsSync(join(directory, IDENTITY_FILE))) return { kind: 'instance', ...service };
  if (hasStore(directory)) {
    const isAside = name.startsWith(DAMAGED_STORE) || name.startsWith(OUTDATED_STORE) || isLostWrites(name);
    return { kind: isAside ? 'aside' : 'server', directory, storeDir: directory };
  }
  if (hasStore(service.storeDir) || interruptedCommand(directory) !== undefined) return { kind: 'file', ...service };
  return { kind: existsSync(directory) && isApacheDirectory(directory) ? 'apache' : 'none', ...service };
}

/** Returns true if a directory has a coordinator's private folder, and not one like /var/local. */
export function hasSocketFolder(directory: string): boolean {
  const folder = join(directory, SOCKETS);
  return existsSync(folder) && (system().hasModes ? (statSync(folder).mode & 0o777) === 0o700 : hasOnlyOwnFiles(folder));
}

export function hasStore(folder: string): boolean {
  return existsSync(folder) && readdirSync(folder).some(isStoreFile);
}

/** Returns the command that has left the directory of `file:` without a store, if one has. */
export function interruptedCommand(directory: string): keyof typeof NEXT_STORE | undefined {
  if (hasStore(join(directory, STORE))) return undefined;
  if (existsSync(join(directory, NEXT_STORE.restore))) return 'restore';
  return existsSync(join(directory, NEXT_STORE.recover)) && lastOriginal(directory) > 0 ? 'recover' : undefined;
}

/** Returns the number of the newest store that `quorate recover` has kept; 0 if there is none. */
export function lastOriginal(directory: string): number {
  const numbers = readdirSync(directory).map((name) => (name.startsWith(DAMAGED_STORE) ? Number(name.slice(DAMAGED_STORE.length)) : 0));
  return Math.max(0, ...numbers.filter(Number.isSafeInteger));
}
