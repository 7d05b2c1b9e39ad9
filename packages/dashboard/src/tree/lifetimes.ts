/** Finds the containers and the znodes with a TTL for an export. A Stat shows neither. */
import { type CallOptions, type Client, isMultiError } from '@quorate/client/internal';
import { CreateMode, isZooKeeperError } from '@quorate/protocol';
import { LIFETIME_PATH, type Lifetime } from '@quorate/server/internal';
import { readVirtual } from '../virtual-znodes.js';
import { FAILING_CHECKS } from './rehearsal.js';
import { below } from './znodes.js';

/**
 * Returns undefined if the server does not tell.
 *
 * @param outer a client without a chroot.
 */
export function readLifetime(outer: Client, path: string, options: CallOptions): Promise<Lifetime | undefined> {
  return readVirtual(outer, below(LIFETIME_PATH, path), options);
}

/**
 * Returns false if the servers refuse every TTL, as Apache's do without `extendedTypesEnabled`.
 * They say so before they look at the path or the rights (`PrepRequestProcessor`).
 */
export async function allowsTtls(client: Client, path: string, options: CallOptions): Promise<boolean> {
  const trial = { op: 'create', path: below(path, '/ttl'), mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 1 } as const;
  const error: unknown = await client.multi([trial, ...FAILING_CHECKS], options).catch((error) => error);
  if (!isMultiError(error) && !isZooKeeperError(error, 'NOT_READ_ONLY')) throw error;
  return error.code !== 'UNIMPLEMENTED';
}
