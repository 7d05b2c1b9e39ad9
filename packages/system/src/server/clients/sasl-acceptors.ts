/** The mechanisms by which the client port checks logins (`SecurityUtils.createSaslServer`). */
import { CLIENT_PORT_NAMES, readJaas, saslAcceptor } from '@quorate/connect/internal';
import type { SaslMechanism } from '@quorate/ports';
import { checkOptions, checkString } from '@quorate/protocol/internal';

/** The section of `jaas.conf` for the client port. */
export const SERVER_SECTION = 'Server';

/** The identity of a server in Kerberos. */
export interface KerberosKey {
  /** The server's principal, such as `zookeeper/zk1`; by default any of that service. */
  readonly principal?: string | undefined;
  /** The path of the keytab; by default that of the system. */
  readonly keytab?: string | undefined;
}

/**
 * Returns a mechanism that checks logins by Kerberos, for `sasl.mechanism`. It needs the package
 * `koffi` and the system's GSSAPI library.
 *
 * Without a `principal`, or with `*`, a ticket may be for any `zookeeper/HOST` in the keytab, but
 * for no other service. Kerberos may then look up this computer's name at each login, so slow DNS
 * delays logins. The replay cache is a file in `KRB5RCACHEDIR`, `TMPDIR` or `/var/tmp`. If that
 * cannot be written, the cache is in memory, which needs MIT Kerberos 1.18, and a restart empties
 * it. If `KRB5RCACHENAME` is set, it alone decides.
 */
export function acceptKerberos(key: KerberosKey = {}): SaslMechanism {
  checkOptions('acceptKerberos', key, ['principal', 'keytab']);
  for (const [name, value] of Object.entries(key)) if (value !== undefined) checkString(name, value);
  return saslAcceptor({ ...key, mechanism: 'GSSAPI' }, CLIENT_PORT_NAMES);
}

/**
 * Returns a mechanism that checks passwords by DIGEST-MD5, for `sasl.mechanism`. DIGEST-MD5 is
 * obsolete: prefer Kerberos or certificates.
 *
 * @param passwords the password of each user.
 */
export function acceptDigestMd5(passwords: Readonly<Record<string, string>> | ReadonlyMap<string, string>): SaslMechanism {
  // No message repeats a value, because it may be a password.
  if (typeof passwords !== 'object' || passwords === null || Array.isArray(passwords))
    throw new TypeError('acceptDigestMd5 needs an object with the password of each user');
  const users = new Map<string, string>(Symbol.iterator in passwords ? passwords : Object.entries(passwords));
  for (const [user, password] of users)
    if (typeof password !== 'string') throw new TypeError(`the password of ${JSON.stringify(user)} must be a string`);
  return saslAcceptor({ mechanism: 'DIGEST-MD5', users }, CLIENT_PORT_NAMES);
}

/**
 * Returns the mechanism that a section of a `jaas.conf` describes, for `sasl.mechanism`.
 *
 * @throws Error that names the file, if it cannot be read, has a mistake or lacks the section.
 */
export function acceptJaas(path: string, section = SERVER_SECTION): SaslMechanism {
  checkString('path', path);
  checkString('section', section);
  return saslAcceptor(readJaas(path).acceptor(section), CLIENT_PORT_NAMES);
}
