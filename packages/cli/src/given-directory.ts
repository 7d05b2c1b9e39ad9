/** Checks the directories that a command is given. */
import { accessSync, constants, statSync } from 'node:fs';
import { makeDirectory } from '@quorate/system/internal';
import { UsageError } from './io.js';

/**
 * @throws UsageError if the directory is missing or unreadable. If it is missing, the message ends
 * with `advice`.
 */
export function checkDirectory(directory: string, advice: string): string {
  const kind = orUsageError(() => statSync(directory, { throwIfNoEntry: false }), directory);
  if (kind === undefined) throw new UsageError(`there is no directory ${directory}: ${advice}`);
  if (!kind.isDirectory()) throw new UsageError(`${directory} is not a directory: ${advice}`);
  return directory;
}

/**
 * Checks the directory given by `--data`. Never creates it, because a missing directory may mean
 * that a disk is not mounted.
 *
 * @throws UsageError if it is not a directory, or this process may not write to it.
 */
export function checkDataDirectory(dataDir: string): string {
  checkDirectory(dataDir, 'make one, or give another by --data DIR');
  orUsageError(() => accessSync(dataDir, constants.R_OK | constants.W_OK | constants.X_OK), dataDir);
  return dataDir;
}

/**
 * Creates the `dataDir` of a zoo.cfg, as ZooKeeper does.
 *
 * @throws UsageError if it cannot be created.
 */
export function createDataDirectory(dataDir: string): void {
  orUsageError(() => makeDirectory(dataDir), dataDir);
}

function orUsageError<T>(access: () => T, directory: string): T {
  try {
    return access();
  } catch (error) {
    const { message } = error as Error;
    throw new UsageError(`${directory} cannot be used (${message}): give it to the user of this process, or give another`);
  }
}
