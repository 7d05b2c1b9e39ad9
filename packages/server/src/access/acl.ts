/**
 * Checks and resolves ACLs (`PrepRequestProcessor.fixupACL`, `ZooKeeperServer.checkACL`,
 * `FinalRequestProcessor`).
 *
 * An id of a connection matches an id in an ACL if scheme and id are equal. That covers `world`,
 * `auth`, `digest` and `x509`. An `ip` id also matches a network that contains the address, and
 * `sasl:super` matches every `sasl` id.
 */
import { type Acl, ErrorCode, OPEN_ACL_UNSAFE, Permission, TextMap } from '@quorate/protocol/internal';
import { type AuthIds, SUPER_SCHEME, withoutAliases } from '../messages/auth-ids.js';
import { aclEntryBytesMax, authIdsBytes, TXN_BYTES_MAX } from '../messages/sizes.js';
import { grantedBy, matches } from './acl-index.js';
import { isDigestId, userOf } from './digest-auth.js';
import { isIpId } from './ip-auth.js';
import { parsePrincipal } from './principal.js';

/** The most ids, or entries, for which each id is compared with each entry. */
const UNINDEXED_MAX = 4;

/**
 * Returns true if a connection with these ids has at least one of the permissions in `perms`,
 * combined by `|`.
 */
export function permits(acl: readonly Acl[], perms: number, ids: AuthIds): boolean {
  // An empty ACL is open, as in ZooKeeper. Only built-in znodes have one.
  if (acl === OPEN_ACL_UNSAFE || acl.length === 0) return true;
  if (acl.length > UNINDEXED_MAX || ids.length > UNINDEXED_MAX) return (grantedBy(acl, ids) & perms) !== 0;
  for (const entry of acl) {
    if ((entry.perms & perms) === 0) continue;
    const { scheme, id } = entry.id;
    if (scheme === 'world' && id === 'anyone') return true;
    for (const own of ids) if (matches(own, scheme, id)) return true;
  }
  for (const own of ids) if (own.scheme === SUPER_SCHEME) return true;
  return false;
}

/**
 * Returns the ACL to store when a connection with these ids asks for `acl`. Removes duplicates and
 * replaces `auth` with the authenticated ids. May return an error code instead:
 *
 * - INVALID_ACL: the ACL is empty, has an invalid id, or uses `auth` without authentication.
 * - BAD_ARGUMENTS: the result is too large for a txn. Each `auth` entry expands to all ids.
 *
 * @param allowsSasl true if the ACL may have ids of the scheme `sasl`.
 */
export function resolveAcl(acl: readonly Acl[], ids: AuthIds, allowsSasl = false): readonly Acl[] | number {
  if (acl.length === 0) return ErrorCode.INVALID_ACL;
  if (acl === OPEN_ACL_UNSAFE || (acl.length === 1 && isOpen(acl[0] as Acl))) return OPEN_ACL_UNSAFE;
  const resolved: Acl[] = [];
  const idsBytes = acl.some(({ id }) => id.scheme === 'auth') ? authIdsBytes(ids) : 0;
  let bytes = 0;
  for (const entry of withoutDuplicates(acl)) {
    const { scheme, id } = entry.id;
    bytes += scheme === 'auth' ? idsBytes : aclEntryBytesMax(entry);
    if (bytes > TXN_BYTES_MAX) return ErrorCode.BAD_ARGUMENTS;
    if (scheme === 'auth') {
      let proved = false;
      for (const own of withoutAliases(ids)) {
        // An address is not authentication (isAuthenticated is false for `ip`), and an ACL cannot
        // name the scheme `super`.
        if (own.scheme !== 'digest' && own.scheme !== 'x509' && !(own.scheme === 'sasl' && allowsSasl)) continue;
        proved = true;
        resolved.push({ perms: entry.perms, id: own });
      }
      if (!proved) return ErrorCode.INVALID_ACL;
    } else if (isValidId(scheme, id, allowsSasl)) {
      resolved.push(entry);
    } else {
      return ErrorCode.INVALID_ACL;
    }
  }
  return resolved;
}

/** Hides the hashes of digest ids from a client without ADMIN permission (CVE-2019-0201). */
export function maskDigests(acl: readonly Acl[]): readonly Acl[] {
  return acl.map((entry) => {
    if (entry.id.scheme !== 'digest') return entry;
    return { perms: entry.perms, id: { scheme: 'digest', id: `${userOf(entry.id.id)}:x` } };
  });
}

function isValidId(scheme: string, id: string, allowsSasl: boolean): boolean {
  switch (scheme) {
    case 'world':
      return id === 'anyone';
    case 'digest':
      return isDigestId(id);
    case 'ip':
      return isIpId(id);
    case 'x509':
      // A certificate subject. It only matches if it has the format of `X500Principal.getName`.
      return id.includes('=');
    case 'sasl':
      return allowsSasl && parsePrincipal(id) !== undefined;
    default:
      return false;
  }
}

function isOpen({ perms, id }: Acl): boolean {
  return perms === Permission.ALL && id.scheme === 'world' && id.id === 'anyone';
}

function withoutDuplicates(acl: readonly Acl[]): Iterable<Acl> {
  if (acl.length === 1) return acl;
  const entries = new TextMap<Acl>();
  for (const entry of acl) {
    const { scheme, id } = entry.id;
    const key = `${entry.perms} ${scheme.length} ${scheme}${id}`;
    if (!entries.has(key)) entries.set(key, entry);
  }
  return entries.values();
}
