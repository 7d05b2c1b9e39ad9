/**
 * Keeps the other users of the computer out of the files with data. ACLs would be useless
 * otherwise. The group keeps what the umask gives it, because a job for backups may need that.
 */
import { chmodSync, fchmodSync, fstatSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ignoringErrors } from '../ignoring-errors.js';
import { type Logger, warnAloud } from '../logging/logger.js';
import { system } from '../system.js';

/** The mode of a new file with data, before the umask. */
export const DATA_MODE = 0o660;

const OTHERS = 0o007;

/** The entries of stores and instances. A directory may also hold `myid`, or Apache's files. */
const OWN =
  /^(?:manifest-[ab]$|(?:segment|snapshot)-\d{10}$|lost-writes-|outdated-store-|instance\.(?:json|terms)$|former-voters$|servedcommit\.)/;

/** Takes the access of others from the data in a directory. A failure is only logged. */
export function closeToOthers(dataDir: string, log: Logger): void {
  if (!system().hasModes) return;
  // Whoever opens the store reports a directory that cannot be read.
  const names = ignoringErrors(() => readdirSync(dataDir)) ?? [];
  let failure: Error | undefined;
  for (const path of names.filter((name) => OWN.test(name)).map((name) => join(dataDir, name))) {
    const mode = ignoringErrors(() => statSync(path).mode) ?? 0;
    try {
      if ((mode & OTHERS) !== 0) chmodSync(path, mode & ~OTHERS);
    } catch (error) {
      failure ??= error as Error;
    }
  }
  if (failure === undefined) return;
  const advice = 'as its owner or as root, run chmod -R o= on it, or mount it with such a mode';
  warnAloud(log, { dataDir }, `other users of this computer may read the data in ${dataDir} (${failure.message}): ${advice}`);
}

/**
 * Takes the access of others from a file that a shell has opened. Ignores a pipe or a terminal.
 *
 * @throws any error of the file system.
 */
export function closeFileToOthers(descriptor: number): void {
  if (!system().hasModes) return;
  const stats = fstatSync(descriptor);
  if (stats.isFile() && (stats.mode & OTHERS) !== 0) fchmodSync(descriptor, stats.mode & ~OTHERS);
}
