/**
 * Gives the directory of `file:` a new store. The store is built beside the old one, and takes its
 * place only when it is whole. So a command that is killed leaves no half of a store in use.
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Snapshot } from '@quorate/server';
import { backupBytesOf, formatStore, move, removeFolder, saveFormerVoters, sync } from '@quorate/system/internal';
import { STORE } from '../join/instance-files.js';
import { NEXT_STORE } from './directory-place.js';

const ENSEMBLE_NAME = 'file';

interface NextStoreOptions {
  readonly command: keyof typeof NEXT_STORE;
  /** Takes the old store out of the way. */
  makeWay(): Promise<void>;
}

/** The caller must hold the host's lock. */
export async function installStore(directory: string, data: Snapshot, { command, makeWay }: NextStoreOptions): Promise<void> {
  const next = join(directory, NEXT_STORE[command]);
  await removeFolder(next);
  await mkdir(next, { mode: 0o700 });
  await sync(directory);
  await formatStore(next, ENSEMBLE_NAME, backupBytesOf(data));
  // The server of `file:` is meant to be alone, whatever ensemble the data comes from.
  await saveFormerVoters(next, []);
  await makeWay();
  await move(next, join(directory, STORE));
  for (const stale of Object.values(NEXT_STORE)) await removeFolder(join(directory, stale));
  await sync(directory);
}
