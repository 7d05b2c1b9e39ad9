import type { Id } from '@quorate/protocol';

/** The authenticated ids of a connection. The list is immutable: addauth creates a new one. */
export type AuthIds = readonly Id[];

/** The scheme of the id that may do everything (`superDigest`). */
export const SUPER_SCHEME = 'super';

/**
 * The scheme of an alias that matches a `sasl` id in ACLs (`letAnySaslUserDoX`). An Apache leader
 * skips an unknown scheme, but would copy a second `sasl` id into the ACLs that say `auth`.
 */
export const ANY_SASL_SCHEME = 'any-sasl';

/**
 * Returns the ids without aliases, such as further spellings of a certificate's subject. Aliases
 * only match stored ACLs: a client is not told of them, and a new ACL does not get them.
 */
export function withoutAliases(ids: AuthIds): AuthIds {
  const subjects = ids.map(({ scheme, id }) => (scheme === 'x509' ? id.replace(/\\00/g, '\0').replaceAll('\\', '') : undefined));
  return ids.filter(({ scheme }, at) => (scheme === 'x509' ? subjects.indexOf(subjects[at]) === at : scheme !== ANY_SASL_SCHEME));
}
