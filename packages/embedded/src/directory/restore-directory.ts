/** Puts a backup into the directory of a service. It never replaces data. */
import { join } from 'node:path';
import type { Backup } from '@quorate/system/internal';
import { isLocked, refuseMachineDirectory, removeFolder, shellWord } from '@quorate/system/internal';
import { restoreInstance } from '../join/ensemble-backup.js';
import { STORE } from '../join/instance-files.js';
import { directoryPlace, hasStore } from './directory-place.js';
import { inUse, lockStopped } from './host-lock.js';
import { installStore } from './next-store.js';

/**
 * @param name the name of the service, for the `dataDir` of an instance; undefined for `file:`.
 * @throws TypeError if the directory has data, or is of another kind. Error if it is in use.
 */
export async function restoreDirectory(backup: Backup, directory: string, name: string | undefined): Promise<void> {
  // The check comes first too, because the lock leaves its folder behind.
  await checkTarget(directory, name);
  await using _lock = await lockStopped(directory);
  await checkTarget(directory, name);
  if (name !== undefined) return await restoreInstance(backup, { name, dataDir: directory });
  const store = join(directory, STORE);
  await installStore(directory, backup, { command: 'restore', makeWay: () => removeFolder(store) });
}

async function checkTarget(given: string, name: string | undefined): Promise<void> {
  const { kind, directory, storeDir } = await directoryPlace(given);
  if (directory !== given) throw new TypeError(`${given} is a part of ${directory}: name that directory`);
  if (kind === 'server') await refuseMachineDirectory(directory);
  if (kind === 'instance' ? await isLocked(directory) : await isLocked(storeDir)) throw inUse(directory);
  if (kind === 'instance' && name === undefined)
    throw new TypeError(`${directory} belongs to an instance of a service: add its --name, or choose another directory for file:`);
  if (kind === 'file' && hasStore(storeDir))
    throw new TypeError(
      `${directory} has data already, which a restore never replaces. To give up the writes that the backup lacks, move ${shellWord(storeDir)} away first`,
    );
  if (kind === 'server' || kind === 'aside' || kind === 'apache')
    throw new TypeError(
      `${directory} has the data of a server: choose an empty directory. For separate servers, run: quorate format --data DIR --name NAME --restore BACKUP`,
    );
}
