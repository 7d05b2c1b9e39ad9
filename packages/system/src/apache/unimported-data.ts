/**
 * Detects Apache ZooKeeper data that has not been imported. A server that ignored it would surprise
 * its clients with an empty tree.
 */
import { readdirSync } from 'node:fs';
import { ignoringErrors } from '../ignoring-errors.js';
import { isApacheDirectory } from './directory.js';

/** Returns true if a directory has Apache ZooKeeper data and no Quorate store. */
export async function hasUnimportedData(dataDir: string): Promise<boolean> {
  // If the directory does not exist, opening the store reports it.
  const names = ignoringErrors(() => readdirSync(dataDir)) ?? [];
  return names.length > 0 && !names.some((name) => /^manifest-[ab]$/.test(name)) && isApacheDirectory(dataDir);
}

/** @throws TypeError that explains how to import the data. */
export async function checkImported(dataDir: string): Promise<void> {
  if (await hasUnimportedData(dataDir))
    throw new TypeError(
      `${dataDir} has data of Apache ZooKeeper: take it over by quorate import, or by quorate serve --import, or give another directory`,
    );
}
