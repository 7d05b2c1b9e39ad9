/** Reads the directory of an instance for `quorate doctor`, without changing it. */
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseIdentity } from './core/identity.js';
import { OUTDATED_STORE } from './instance-files.js';
import { IDENTITY_FILE } from './stored-identity.js';

/** An instance of `joinEnsemble`, as its directory describes it. */
export interface ExaminedInstance {
  readonly name: string;
  readonly id: string;
  /** The id of its ensemble; absent if it has none. */
  readonly ensemble?: string | undefined;
  /** Absent unless it is admitted. */
  readonly sid?: number | undefined;
  /** True if its store has another history than the ensemble, and will be set aside. */
  readonly isOutdated: boolean;
  /** The name of the backup that waits to be restored. */
  readonly backup?: string | undefined;
  /** The paths of the stores that were set aside. */
  readonly outdatedStores: readonly string[];
}

interface InstanceDirectory {
  readonly identityFile: string;
  /** Undefined if the identity is damaged. */
  readonly instance: ExaminedInstance | undefined;
}

/** Returns undefined for a directory that is not an instance's. */
export async function readInstanceDirectory(dataDir: string): Promise<InstanceDirectory | undefined> {
  const identityFile = join(dataDir, IDENTITY_FILE);
  if (!existsSync(identityFile)) return undefined;
  const identity = parseIdentity(await readFile(identityFile, 'utf8'));
  if (identity === undefined) return { identityFile, instance: undefined };
  const { name, id, ensemble, admission, store, backup } = identity;
  const outdatedStores = (await readdir(dataDir)).filter((entry) => entry.startsWith(OUTDATED_STORE)).map((entry) => join(dataDir, entry));
  return { identityFile, instance: { name, id, ensemble, sid: admission?.sid, isOutdated: store === 'OUTDATED', backup, outdatedStores } };
}
