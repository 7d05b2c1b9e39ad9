/** The credentials of each side of a login. They come from options or from a `jaas.conf`. */

/**
 * A name and a password. DIGEST-MD5 is obsolete: prefer Kerberos, or certificates. A client may use
 * both this login and the scheme `digest` of `addAuth`.
 */
export interface DigestLogin {
  readonly mechanism: 'DIGEST-MD5';
  readonly username: string;
  readonly password: string;
}

/**
 * A login by Kerberos. Without a keytab, it uses the tickets that `kinit` has fetched.
 *
 * A connection outlasts its ticket. The KDC is asked only during a login: if there is no ticket for
 * the server, one from the keytab is past half of its life, or one was refused. Refused tickets are
 * replaced at most once a second, and kept while the KDC gives no others. Requests to the KDC run
 * one at a time in Node's thread pool, and an exit waits for the current one. If webpack bundles
 * Quorate as CommonJS, list `quorate` among its `externals`, or `koffi` fails to load.
 *
 * The Kerberos library and `koffi` are loaded at the first login. The library's package is
 * `libgssapi-krb5-2` on Debian and Ubuntu, and `krb5-libs` on Red Hat and Alpine.
 */
export interface KerberosLogin {
  readonly mechanism: 'GSSAPI';
  /** The principal that logs in. Defaults to that of the cache, or the first of the keytab. */
  readonly principal?: string | undefined;
  /** The path of a keytab. Tickets are then fetched and renewed as needed, and kept in memory. */
  readonly keytab?: string | undefined;
  /**
   * A ticket cache: a path, a name such as `KEYRING:persistent:1000`, or true for the default
   * cache. It is read at each login. If there is a keytab too, the cache is tried first.
   */
  readonly ticketCache?: string | true | undefined;
}

/** The users who may log in by DIGEST-MD5. */
export interface DigestUsers {
  readonly mechanism: 'DIGEST-MD5';
  /** The password of each user. */
  readonly users: ReadonlyMap<string, string>;
}

/** The identity of a server that checks logins by Kerberos. */
export interface KerberosService {
  readonly mechanism: 'GSSAPI';
  /** The server's principal. Defaults to any of the keytab with the port's service. */
  readonly principal?: string | undefined;
  /** The path of the keytab. Defaults to that of the system. */
  readonly keytab?: string | undefined;
}

export type InitiatorCredentials = DigestLogin | KerberosLogin;

export type AcceptorCredentials = DigestUsers | KerberosService;
