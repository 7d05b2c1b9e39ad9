import { type AuthIds, SUPER_SCHEME } from '../messages/auth-ids.js';
import { readPayload } from '../messages/payload.js';
import { AUTH_IDS_BYTES_MAX, authIdsBytes } from '../messages/sizes.js';
import { addDigestAuth } from './digest-auth.js';

/**
 * Returns the ids of a connection after an addauth. Returns undefined if the credentials are
 * invalid or the ids would exceed `AUTH_IDS_BYTES_MAX`.
 */
export function authenticate(
  ids: AuthIds,
  { scheme, auth, superDigest }: { readonly scheme: string; readonly auth: Uint8Array; readonly superDigest: string | undefined },
): AuthIds | undefined {
  // The client's address, if it has one, was recorded when it connected.
  if (scheme === 'ip') return ids.some((own) => own.scheme === 'ip') ? ids : undefined;
  // A certificate can only be presented before the handshake.
  if (scheme === 'x509') return ids.some((own) => own.scheme === 'x509') ? ids : undefined;
  if (scheme !== 'digest') return undefined;
  const proved = readPayload(auth, (bytes) => addDigestAuth(ids, bytes, superDigest));
  return proved !== undefined && authIdsBytes(proved) <= AUTH_IDS_BYTES_MAX ? proved : undefined;
}

/** Returns the ids of a link, with that of the superuser if its certificate has this subject. */
export function withSuperX509(ids: AuthIds, subject: string | undefined): AuthIds {
  const own = ids.find(({ scheme, id }) => scheme === 'x509' && id === subject);
  return own === undefined ? ids : [{ scheme: SUPER_SCHEME, id: own.id }, ...ids];
}
