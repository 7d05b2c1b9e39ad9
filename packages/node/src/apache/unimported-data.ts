/** Finds data of Apache ZooKeeper that were not imported. A server that began with an empty tree beside them would surprise its clients. */
import { readdir } from 'node:fs/promises';
import { isApacheDirectory } from './directory.js';

/** Returns whether a directory has data of Apache ZooKeeper, and no store of ours. */
export async function hasUnimportedData(dataDir: string): Promise<boolean> {
  // If the directory does not exist, opening the store reports it.
  const names = await readdir(dataDir).catch((): readonly string[] => []);
  return names.length > 0 && !names.some((name) => /^manifest-[ab]$/.test(name)) && (await isApacheDirectory(dataDir));
}

/** @throws TypeError that names the way to take the data over. */
export async function checkImported(dataDir: string): Promise<void> {
  if (await hasUnimportedData(dataDir))
    throw new TypeError(
      `${dataDir} has data of Apache ZooKeeper: take it over by quorate import, or by quorate serve --import, or give another directory`,
    );
}
