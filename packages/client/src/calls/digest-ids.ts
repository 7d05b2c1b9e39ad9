/**
 * Keeps passwords out of ACLs. A server takes `user:password` for a digest id: it stores the
 * password, and no login ever matches that id.
 */
import {
  type Acl,
  type AuthRequest,
  decodeUtf8Leniently,
  hasDigestHash,
  type Id,
  OpCode,
  type Request,
  ZooKeeperError,
} from '@quorate/protocol/internal';

/** The text of each digest id that a server has stored already. It may be written back as it is. */
const storedIds = new WeakMap<Id, string>();

/** Notes that an ACL comes from a server, and returns it. */
export function asStored(acl: Acl[]): Acl[] {
  for (const { id } of acl) if (id.scheme === 'digest') storedIds.set(id, id.id);
  return acl;
}

/** Returns a copy of an id, which counts as stored if the original does. */
export function copyId(id: Id): Id {
  const copy = { scheme: id?.scheme, id: id?.id };
  if (isStored(id)) storedIds.set(copy, id.id);
  return copy;
}

/**
 * Checks the digest ids of a request. A random password can look like a hash, so they are also
 * compared with the client's own logins.
 *
 * @throws ZooKeeperError INVALID_ACL. Its message leaves out the id, which may be a secret.
 */
export function checkDigestIds(request: Request, logins: Iterable<AuthRequest>): void {
  if (request.type === OpCode.multi) for (const op of request.ops) checkDigestIds(op, logins);
  if (!('acl' in request)) return;
  for (const { id } of request.acl) {
    if (id.scheme !== 'digest' || isStored(id)) continue;
    if (hasDigestHash(id.id) && ![...logins].some(({ auth }) => decodeUtf8Leniently(auth) === id.id)) continue;
    const step = "make it with digestId('user:password'), or leave the entry as getACL has returned it";
    throw new ZooKeeperError('INVALID_ACL', `a digest id must be user:hash, with a hash in base64 and not the password: ${step}`, {
      path: request.path,
    });
  }
}

function isStored(id: Id): boolean {
  return storedIds.has(id) && storedIds.get(id) === id.id;
}
