/**
 * A model of ACLs that shares no code with the server. It covers only what the workload uses: the
 * schemes `world`, `digest` and `auth`, without IP addresses or a super user.
 */
import type { Acl } from '@quorate/protocol';
import type { ProvedIds } from './identities.js';

/** Returns true if a client with these ids has at least one of the permissions. */
export function mayDo(acl: readonly Acl[], perms: number, proved: ProvedIds): boolean {
  return acl.some((entry) => {
    const { scheme, id } = entry.id;
    const applies = scheme === 'world' || (scheme === 'digest' && proved.includes(id));
    return applies && (entry.perms & perms) !== 0;
  });
}

/**
 * Returns the ACL that is stored if a client with these ids requests `asked`, or undefined if the
 * request is invalid.
 */
export function aclOf(asked: readonly Acl[], proved: ProvedIds): readonly Acl[] | undefined {
  const distinct = asked.filter((entry, index) => asked.findIndex((other) => isSameEntry(entry, other)) === index);
  const acl = distinct.flatMap((entry) =>
    entry.id.scheme === 'auth' ? proved.map((id) => ({ perms: entry.perms, id: { scheme: 'digest', id } })) : [entry],
  );
  const canExpandAuth = proved.length > 0 || distinct.every((entry) => entry.id.scheme !== 'auth');
  const hasKnownSchemes = acl.every(({ id }) => id.scheme === 'world' || id.scheme === 'digest');
  return acl.length > 0 && canExpandAuth && hasKnownSchemes ? acl : undefined;
}

/** Masks the digests in an ACL, as for a client without the ADMIN permission (CVE-2019-0201). */
export function withoutDigests(acl: readonly Acl[]): readonly Acl[] {
  return acl.map(({ perms, id: { scheme, id } }) => ({ perms, id: { scheme, id: scheme === 'digest' ? id.replace(/:.*/, ':x') : id } }));
}

function isSameEntry(a: Acl, b: Acl): boolean {
  return a.perms === b.perms && a.id.scheme === b.id.scheme && a.id.id === b.id.id;
}
