/** Decides who is an administrator. Every port asks here, and so does the leader. */
import { Permission } from '@quorate/protocol';
import type { DataTree, NodeHandle } from '@quorate/tree';
import { type AuthIds, SUPER_SCHEME } from '../messages/auth-ids.js';
import { permits } from './acl.js';
import { withSuperX509 } from './authentication.js';

/**
 * An `ADMINISTRATOR` may see all sessions and ask for a hand-over. A `ROOT_OWNER` has all
 * permissions on `/` (ZOOKEEPER-4639), which any client can take for itself while the root is open.
 */
export type AdminRank = 'ADMINISTRATOR' | 'ROOT_OWNER' | 'NONE';

/** The operator's choice of administrators, beside the superusers by digest and by SASL. */
export interface AdminPolicy {
  readonly superX509?: string | undefined;
  /** True if the owners of `/` are administrators (`admin.snapshot.enabled`). */
  readonly trustsRootOwners?: boolean | undefined;
}

const EACH_PERMISSION = [Permission.READ, Permission.WRITE, Permission.CREATE, Permission.DELETE, Permission.ADMIN];

/**
 * Returns the rank of a caller. Permissions of `world:anyone` do not count, unlike in ZooKeeper:
 * the root of a new tree is open, so any made-up password would pass.
 */
export function adminRank(tree: DataTree, ids: AuthIds, { superX509, trustsRootOwners = false }: AdminPolicy): AdminRank {
  if (withSuperX509(ids, superX509).some(({ scheme }) => scheme === SUPER_SCHEME)) return 'ADMINISTRATOR';
  const named = tree.acl(tree.find('/') as NodeHandle).filter(({ id }) => id.scheme !== 'world');
  if (named.length === 0 || !EACH_PERMISSION.every((permission) => permits(named, permission, ids))) return 'NONE';
  return trustsRootOwners ? 'ADMINISTRATOR' : 'ROOT_OWNER';
}
