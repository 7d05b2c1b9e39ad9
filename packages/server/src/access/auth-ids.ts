import type { Id } from '@quorate/protocol';

/** The authenticated ids of a connection. The list is immutable: addauth creates a new one. */
export type AuthIds = readonly Id[];

/** The scheme of the id that may do everything (`superDigest`). */
export const SUPER_SCHEME = 'super';

/**
 * Returns the ids without further spellings of a certificate's subject. Those only match stored
 * ACLs: a client is not told of them, and a new ACL does not get them.
 */
export function withoutAliases(ids: AuthIds): AuthIds {
  const subjects = ids.map(({ scheme, id }) => (scheme === 'x509' ? id.replace(/\\00/g, '\0').replaceAll('\\', '') : undefined));
  return ids.filter((_, at) => subjects[at] === undefined || subjects.indexOf(subjects[at]) === at);
}
