/** The text of an ACL, as zkCli.sh takes it. The shell and zoo.cfg share it. */
import { type Acl, hasDigestHash } from './acl.js';
import { permissionsOf } from './permission-letters.js';

/**
 * Parses `scheme:id:perms,…`; an id may contain colons, and the commas of a name like `CN=a,O=b`.
 * Returns an error message if the text is invalid. It leaves out the text, which may be a secret.
 */
export function parseAcl(text: string): readonly Acl[] | string {
  const entries: Acl[] = [];
  for (const part of text.split(/,(?!\s*[\w.]+=)/)) {
    const match = /^([^:]+):(.*):([cdrwa]+)$/.exec(part.trim());
    if (match === null) return `entry ${entries.length + 1} of the ACL must be scheme:id:permissions, like world:anyone:cdrwa`;
    const [, scheme = '', id = '', letters = ''] = match;
    if (scheme === 'digest' && !hasDigestHash(id))
      return 'a digest id must be user:hash, and this prints the hash: printf %s USER:PASSWORD | openssl sha1 -binary | base64';
    entries.push({ perms: permissionsOf(letters), id: { scheme, id } });
  }
  return entries;
}
