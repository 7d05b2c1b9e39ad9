/** Decides who may run admin commands: ids with all permissions on `/` (ZOOKEEPER-4639). */
import { type Acl, Permission } from '@quorate/protocol';
import { permits } from './acl.js';
import { type AuthIds, SUPER_SCHEME } from './auth-ids.js';
import { withSuperX509 } from './authentication.js';

export type AdminRank = 'SUPERUSER' | 'ROOT_OWNER' | 'NONE';

const EACH_PERMISSION = [Permission.READ, Permission.WRITE, Permission.CREATE, Permission.DELETE, Permission.ADMIN];

/**
 * Returns the rank of a caller. Permissions of `world:anyone` do not count, unlike in ZooKeeper:
 * the root of a new tree is open, so any made-up password would pass.
 */
export function adminRank(rootAcl: readonly Acl[], ids: AuthIds, superX509: string | undefined): AdminRank {
  if (withSuperX509(ids, superX509).some(({ scheme }) => scheme === SUPER_SCHEME)) return 'SUPERUSER';
  const named = rootAcl.filter(({ id }) => id.scheme !== 'world');
  return named.length > 0 && EACH_PERMISSION.every((permission) => permits(named, permission, ids)) ? 'ROOT_OWNER' : 'NONE';
}
