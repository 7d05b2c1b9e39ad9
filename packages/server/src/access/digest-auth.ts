/**
 * The scheme `digest` (`DigestAuthenticationProvider`): "user:password" authenticates the id
 * "user:" + base64(SHA-1("user:password")).
 *
 * Existing clients and ACLs require unsalted SHA-1. It only keeps honest clients apart.
 */
import { sha1 } from '@noble/hashes/legacy.js';
import type { Id } from '@quorate/protocol';
import { base64, decodeUtf8, encodeUtf8 } from '@quorate/protocol/internal';
import { type AuthIds, SUPER_SCHEME } from '../messages/auth-ids.js';

const COLON = 0x3a;

/**
 * Returns the id by which an ACL names the login `addAuth('digest', login)`: the user name and a
 * SHA-1 hash of the whole login. The user name ends at the first colon.
 *
 * `superDigest` needs this hash. In an ACL, the client also accepts the hashes of Apache's other
 * `digestAlg`, the ids that `getACL` has returned, and those of an imported tree. A password that
 * looks like a hash in base64 passes too, unless the client has logged in with it.
 *
 * @param login `user:password`.
 * @throws TypeError if the login has no colon.
 *
 * @example
 * const id = { scheme: 'digest', id: digestId('billing:secret') };
 * await client.create('/billing', '', { acl: [{ perms: Permission.ALL, id }] });
 */
export function digestId(login: string): string {
  if (typeof login !== 'string' || !login.includes(':')) throw new TypeError("digestId takes one string, 'user:password'");
  return idOfAuth(encodeUtf8(login));
}

/** @throws ProtocolError if the user name is not UTF-8. */
function idOfAuth(auth: Uint8Array): string {
  const colon = auth.indexOf(COLON);
  const user = decodeUtf8(colon === -1 ? auth : auth.subarray(0, colon));
  return `${user}:${base64(sha1(auth))}`;
}

/** Returns a connection's ids after a `digest` addauth. `superDigest` is the superuser's id. */
export function addDigestAuth(ids: AuthIds, auth: Uint8Array, superDigest: string | undefined): AuthIds {
  const id = idOfAuth(auth);
  const added = id === superDigest?.trim() ? withId(ids, { scheme: SUPER_SCHEME, id: '' }) : ids;
  return withId(added, { scheme: 'digest', id });
}

/** Returns the user name of a digest id, which is not secret. */
export function userOf(id: string): string {
  const colon = id.indexOf(':');
  return colon === -1 ? id : id.slice(0, colon);
}

/**
 * Returns true if an ACL may name this id: two parts around one colon, the second not empty (Java's
 * `split(":").length == 2`).
 */
export function isDigestId(id: string): boolean {
  const parts = id.split(':');
  while (parts.length > 0 && parts[parts.length - 1] === '') parts.pop();
  return parts.length === 2;
}

function withId(ids: AuthIds, added: Id): AuthIds {
  return ids.some(({ scheme, id }) => scheme === added.scheme && id === added.id) ? ids : [...ids, added];
}
