/** The option `sasl` of a client. No message of this file repeats a password. */
import type { SaslMechanism } from '@quorate/ports';
import { checkNames, checkOneOf, refuse } from '@quorate/protocol/internal';
import type { DigestLogin, KerberosLogin } from './credentials.js';
import { readJaas } from './jaas-file.js';
import { CLIENT_PORT_NAMES, saslInitiator } from './mechanisms.js';

/** The server's side of a login by Kerberos. */
export interface KerberosTarget {
  /**
   * The principal of the servers; `zookeeper/_HOST` by default. `_HOST` stands for the host in the
   * connect string, in lower case. Without `@REALM`, the realm is that of the client.
   *
   * The host may also come from an SRV record or from the ensemble's configuration.
   */
  readonly serverPrincipal?: string | undefined;
}

/**
 * A login that a `jaas.conf` describes. The file is read once.
 *
 * A value may contain `${user.home}`, `${user.name}`, `${user.dir}`, `${java.io.tmpdir}` and
 * `${/}`. A mistake is reported with its line.
 *
 * A `Krb5LoginModule` means Kerberos, with `principal`, `useKeyTab`, `keyTab`, `useTicketCache` and
 * `ticketCache`. Its other options change nothing, and nobody is asked for a password. Any other
 * module means DIGEST-MD5, with `username` and `password`.
 */
export interface JaasLogin extends KerberosTarget {
  /** The path of the file. */
  readonly jaas: string;
  /** The name of the section; `Client` by default. */
  readonly section?: string | undefined;
}

/**
 * The way in which a client logs in.
 *
 * A login may take the session timeout divided by the number of servers, and exchange 8 tokens of
 * up to 64 KiB each.
 */
export type SaslLogin = DigestLogin | (KerberosLogin & KerberosTarget) | JaasLogin;

const FORMS = "{ mechanism: 'GSSAPI', … }, { mechanism: 'DIGEST-MD5', username, password } or { jaas: path }";

/**
 * Returns the mechanism for the option.
 *
 * @throws TypeError if the option is wrong; Error if its file cannot be read or has a mistake.
 */
export function clientMechanism(login: SaslLogin): SaslMechanism {
  checkLogin(login);
  const credentials = 'jaas' in login ? readJaas(login.jaas).initiator(login.section ?? 'Client') : login;
  const { serverPrincipal = CLIENT_PORT_NAMES.serverPrincipal } = login as KerberosTarget;
  return saslInitiator(credentials, { ...CLIENT_PORT_NAMES, serverPrincipal });
}

function checkLogin(login: SaslLogin): void {
  if (typeof login !== 'object' || login === null || !('jaas' in login || 'mechanism' in login))
    throw new TypeError(`sasl must be ${FORMS}`);
  if ('jaas' in login) {
    checkNames('sasl with jaas', login, ['jaas', 'section', 'serverPrincipal']);
    checkName('jaas', login.jaas);
    return checkGivenNames(login);
  }
  checkOneOf('sasl.mechanism', login.mechanism, ['GSSAPI', 'DIGEST-MD5']);
  if (login.mechanism === 'GSSAPI') {
    checkNames('sasl by GSSAPI', login, ['mechanism', 'principal', 'keytab', 'ticketCache', 'serverPrincipal']);
    return checkGivenNames(login.ticketCache === true ? { ...login, ticketCache: undefined } : login);
  }
  checkNames('sasl by DIGEST-MD5', login, ['mechanism', 'username', 'password']);
  checkName('username', login.username);
  if (typeof login.password !== 'string') throw new TypeError(`sasl.password must be a string, but its type is ${typeof login.password}`);
}

function checkGivenNames(login: object): void {
  for (const [key, value] of Object.entries(login)) if (value !== undefined) checkName(key, value);
}

/** Refuses NUL too, at which the Kerberos library would cut a name short. */
function checkName(key: string, value: unknown): void {
  if (typeof value !== 'string' || value === '' || value.includes('\0')) refuse(`sasl.${key}`, 'a string that is not empty', value);
}
