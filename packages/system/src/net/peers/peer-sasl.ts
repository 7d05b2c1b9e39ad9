/** The options for SASL between servers, and the mechanisms and log lines that they lead to. */
import type { DigestLogin, KerberosLogin } from '@quorate/connect';
import { type AcceptorCredentials, saslAcceptor, saslInitiator } from '@quorate/connect/internal';
import { checkBoolean, checkNames, checkString } from '@quorate/protocol/internal';
import type { PeerLoginFailure, PeerLoginOptions } from '@quorate/zab/internal';
import { type Logger, silent } from '../../logging/logger.js';
import { withoutRepeats } from '../../logging/without-repeats.js';

/**
 * SASL between the servers (`quorum.auth.*`). The server that connects logs in.
 *
 * A login must end within 10 s and 6 exchanges, with up to 64 KiB for each message. A failed one is
 * tried again. Keytabs are read at each login, so a new key needs no restart. If `accept` has no
 * `principal`, it takes only tickets for the service in `servicePrincipal`. `joinEnsemble` and
 * `startMachine` have no SASL between their servers.
 *
 * Switch it on in three rounds of restarts. With `{ accept, required: false }`, a server checks
 * logins, but admits every peer. With `login` added, it logs in, and closes the connection if that
 * fails. Without `required: false`, it admits only peers that have logged in. After a failure, the
 * server that found the fault logs the details, and the other may see only that it reaches no peer.
 */
export interface PeerSasl {
  /** How this server checks its peers: by its key in Kerberos, or by their passwords. */
  readonly accept:
    | { readonly mechanism: 'GSSAPI'; readonly principal?: string | undefined; readonly keytab?: string | undefined }
    | { readonly mechanism: 'DIGEST-MD5'; readonly users: Readonly<Record<string, string>> | ReadonlyMap<string, string> };
  /** The login of this server at its peers. Without one, `required` must be false. */
  readonly login?: DigestLogin | KerberosLogin | undefined;
  /** False to admit peers that do not log in, while SASL is being switched on; true by default. */
  readonly required?: boolean | undefined;
  /** The principal of a peer, in which `_HOST` is its host; `zkquorum/localhost` by default. */
  readonly servicePrincipal?: string | undefined;
}

/** The names that ZooKeeper's servers use in DIGEST-MD5 (class `QuorumAuth`). */
const DIGEST_NAMES = { service: 'zookeeper-quorum', serverName: 'zk-quorum-sasl-md5' };
const SERVICE_PRINCIPAL = 'zkquorum/localhost';

/** @throws TypeError that names the invalid option. No message repeats a password. */
export function checkPeerSasl(sasl: PeerSasl): void {
  const { accept, login, required = true, servicePrincipal = SERVICE_PRINCIPAL } = sasl;
  checkNames('peerSasl', sasl, ['accept', 'login', 'required', 'servicePrincipal']);
  checkBoolean('peerSasl.required', required);
  checkString('peerSasl.servicePrincipal', servicePrincipal);
  checkCredentials('peerSasl.accept', accept, { GSSAPI: ['principal', 'keytab'], 'DIGEST-MD5': ['users'] });
  if (login !== undefined)
    checkCredentials('peerSasl.login', login, { GSSAPI: ['principal', 'keytab', 'ticketCache'], 'DIGEST-MD5': ['username', 'password'] });
  else if (required) throw new TypeError('peerSasl needs login, or required: false: peers that require a login would refuse this server');
}

/** Checks the fields of a mechanism. Those of Kerberos are optional. */
function checkCredentials(name: string, given: unknown, fieldsOf: Readonly<Record<'GSSAPI' | 'DIGEST-MD5', readonly string[]>>): void {
  const credentials = Object(given) as Readonly<Record<string, unknown>>;
  const { mechanism } = credentials;
  if (mechanism !== 'GSSAPI' && mechanism !== 'DIGEST-MD5') throw new TypeError(`${name} must have the mechanism "GSSAPI" or "DIGEST-MD5"`);
  checkNames(name, credentials, ['mechanism', ...fieldsOf[mechanism]]);
  for (const field of fieldsOf[mechanism]) {
    const value = credentials[field];
    if (field === 'users') checkUsers(value);
    if (field === 'users' || (mechanism === 'GSSAPI' && value === undefined) || (field === 'ticketCache' && value === true)) continue;
    // The Kerberos library would cut a name short at a NUL.
    if (typeof value !== 'string' || value.includes('\0')) throw new TypeError(`${name}.${field} must be a string without NUL`);
  }
}

function checkUsers(users: unknown): void {
  const isTable = typeof users === 'object' && users !== null && !Array.isArray(users);
  const passwords: readonly unknown[] = isTable ? [...tableOf(users as Record<string, string>).values()] : [];
  if (passwords.length === 0 || passwords.some((password) => typeof password !== 'string'))
    throw new TypeError('peerSasl.accept.users must have a password for at least one user');
}

/**
 * Creates the mechanisms, and the callback that logs each failure at most once a minute.
 *
 * @throws Error if a mechanism lacks its library, keytab or key. Every login would fail.
 */
export async function peerLoginsOf(sasl: PeerSasl, sid: number, log: Logger = silent): Promise<Omit<PeerLoginOptions, 'hosts' | 'clock'>> {
  checkPeerSasl(sasl);
  const { accept, login, required = true, servicePrincipal = SERVICE_PRINCIPAL } = sasl;
  const credentials: AcceptorCredentials = accept.mechanism === 'GSSAPI' ? accept : { ...accept, users: tableOf(accept.users) };
  const names = { ...DIGEST_NAMES, serverPrincipal: servicePrincipal };
  const acceptor = saslAcceptor(credentials, names);
  const initiator = login && saslInitiator(login, names);
  try {
    await acceptor.verify();
    await initiator?.verify();
  } catch (cause) {
    throw new Error(`SASL between the servers cannot work: ${(cause as Error).message}`, { cause });
  }
  // Strangers can cause many different failures, which must not crowd out this server's own.
  const logs = { DIALLER: withoutRepeats(log), ACCEPTOR: withoutRepeats(log) };
  const onFailure = (failure: PeerLoginFailure): void => logs[failure.role].warn({ sid }, textOf(failure));
  return { acceptor, initiator, isRequired: required, onFailure };
}

function textOf({ role, peer, address = 'an unknown address', reason }: PeerLoginFailure): string {
  if (role === 'DIALLER') return `this server cannot log in at server ${peer}: ${reason}`;
  return `${peer === undefined ? 'a peer' : `server ${peer}`} has failed to log in from ${address}: ${reason}`;
}

function tableOf(users: Readonly<Record<string, string>> | ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  return new Map<string, string>(Symbol.iterator in users ? users : Object.entries(users));
}
