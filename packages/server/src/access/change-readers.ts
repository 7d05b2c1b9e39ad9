/**
 * Decides who may read the history of a subtree. A txn that changes or deletes a znode has no ACL,
 * so the log cannot tell who might read that znode then. So the operator grants history by subtree.
 */
import { type Acl, checkOption, hasHistory, hasSha1Hash, isWithin, Permission, pathFault } from '@quorate/protocol/internal';
import type { AuthIds } from '../messages/auth-ids.js';
import { permits, resolveAcl } from './acl.js';

/** The ACLs whose entries with READ grant the history of a subtree, by the path of its root. */
export type ChangeReaders = Readonly<Record<string, readonly Acl[]>>;

export function mayReadChanges(readers: ChangeReaders, root: string, ids: AuthIds): boolean {
  // An empty ACL would be open.
  return Object.entries(readers).some(([path, acl]) => isWithin(path, root) && acl.length > 0 && permits(acl, Permission.READ, ids));
}

/** Checks the option. Its messages leave out the ids, which may be secrets. */
export function checkChangeReaders(name: string, value: unknown): void {
  const isRecord = typeof value === 'object' && value !== null && !(Symbol.iterator in value);
  if (!isRecord) throw new TypeError(`${name} must be an object with an ACL for each path, such as { '/orders': acl }`);
  for (const [path, acl] of Object.entries(value)) {
    const fault = pathFault(path) ?? (hasHistory(path) ? undefined : 'the znodes in /zookeeper have no history');
    checkOption(fault === undefined, `each key of ${name}`, `the path of a subtree (${fault})`, path);
    const rule = aclFault(acl);
    if (rule !== undefined) throw new TypeError(`the ACL of ${path} in ${name} must ${rule}`);
  }
}

/** Returns the rule that an ACL breaks, if any. */
function aclFault(value: unknown): string | undefined {
  if (!Array.isArray(value) || value.length === 0) return 'be a list with at least one entry. To grant nothing, leave out the path';
  if (!value.every(isEntry)) return 'have entries of the form { perms, id: { scheme, id } }';
  if (!value.some(({ perms }) => (perms & Permission.READ) !== 0)) return 'have an entry with the permission READ';
  if (value.some(({ id }) => id.scheme === 'digest' && !hasSha1Hash(id.id)))
    return "have a SHA-1 hash in each digest id, and not the password: make it with digestId('user:password')";
  return typeof resolveAcl(value, [], true) === 'number' ? 'have valid ids of the schemes world, digest, ip, x509 or sasl' : undefined;
}

function isEntry(entry: Partial<Acl> | undefined): entry is Acl {
  return Number.isInteger(entry?.perms) && typeof entry?.id?.scheme === 'string' && typeof entry.id.id === 'string';
}
