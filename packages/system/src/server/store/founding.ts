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
export const INITIALIZE_FILE = 'initialize';

/**
 * Returns the options for founding an ensemble. As in ZooKeeper, a file named `initialize` marks
 * the directory as intentionally empty.
 */
export function foundingOf(config: ServerConfig, random: Random): FoundingOptions {
  const digits = (): string => random.uint32().toString(16).padStart(8, '0');
  const listens = listeningOf(config);
  return {
    id: (digits() + digits()).slice(0, 12),
    fromNothing: listens !== undefined || mayFound(config),
    abandonsVoters: config.abandonVoters === true,
    listens,
  };
}

function mayFound(config: ServerConfig): boolean {
  return config.memory === true || hasInitializeFile(config) || (config.autocreate ?? ensembleConfigOf(config).voters.length > 1);
}

/** Returns how an empty only voter waits for a call. A standalone one has no port for that. */
export function listeningOf(config: ServerConfig): FoundingOptions['listens'] {
  const { sid = 1, listensFirst = false, reconfigEnabled = false } = config;
  if (!listensFirst || !reconfigEnabled || config.join !== undefined || isStandalone(config) || hasInitializeFile(config)) return undefined;
  if (ensembleConfigOf(config).voters.join() !== String(sid)) return undefined;
  return mayFound(config) ? 'first' : 'only';
}

/** Says what a server waits for while it listens. */
export function listeningText({ dataDir }: ServerConfig, listens: 'first' | 'only'): string {
  const text = 'this server is empty, and listens for an ensemble that lists it';
  if (listens === 'first' || dataDir === undefined) return `${text} before it founds one`;
  return (
    `${text}. If it had data, check that ${dataDir} is mounted. Only to found a new ensemble, create the file ` +
    `${join(dataDir, INITIALIZE_FILE)}, and start it again. That order acts once, unlike --create`
  );
}

export function hasInitializeFile({ dataDir }: ServerConfig): boolean {
  return dataDir !== undefined && existsSync(join(dataDir, INITIALIZE_FILE));
}

/** Removes the `initialize` file once the directory is no longer empty. */
export function removeInitializeFile({ dataDir }: ServerConfig): void {
  if (dataDir !== undefined) removeFile(join(dataDir, INITIALIZE_FILE));
}
