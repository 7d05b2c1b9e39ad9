/** Decides whether an empty store may found an ensemble. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '@quorate/ports';
import type { FoundingOptions } from '@quorate/server/internal';
import { removeFile } from '../../system.js';
import { ensembleConfigOf } from '../config/ensemble-config.js';
import { isStandalone, type ServerConfig } from '../config/server-config.js';

/**
 * The file with which an operator marks a directory as intentionally empty
 * (`zkServer-initialize.sh`).
 */
const INITIALIZE_FILE = 'initialize';

/**
 * Returns the options for founding an ensemble. As in ZooKeeper, a file named `initialize` marks
 * the directory as intentionally empty.
 */
export function foundingOf(config: ServerConfig, random: Random): FoundingOptions {
  const { autocreate, memory = false, abandonVoters = false } = config;
  const isAlone = ensembleConfigOf(config).voters.length === 1;
  const digits = (): string => random.uint32().toString(16).padStart(8, '0');
  return {
    id: (digits() + digits()).slice(0, 12),
    fromNothing: memory || hasInitializeFile(config) || (autocreate ?? !isAlone),
    abandonsVoters: abandonVoters,
    listensFirst: listensFirst(config),
  };
}

/** Returns true if an empty sole voter waits for a call. A standalone one has no port for that. */
export function listensFirst(config: ServerConfig): boolean {
  return config.autocreateIsDefault === true && !hasInitializeFile(config) && config.reconfigEnabled === true && !isStandalone(config);
}

function hasInitializeFile({ dataDir }: ServerConfig): boolean {
  return dataDir !== undefined && existsSync(join(dataDir, INITIALIZE_FILE));
}

/** Removes the `initialize` file once the directory is no longer empty. */
export function removeInitializeFile({ dataDir }: ServerConfig): void {
  if (dataDir !== undefined) removeFile(join(dataDir, INITIALIZE_FILE));
}
