/**
 * Reads how clients log in: the keys of zoo.cfg, and the server's section of `jaas.conf`
 * (`ServerCnxnFactory.configureSaslLogin`, `AuthenticationHelper`, `ProviderRegistry`).
 */

import { CLIENT_PORT_NAMES, type JaasFile, saslAcceptor } from '@quorate/connect/internal';
import type { SaslMechanism } from '@quorate/ports';
import { hasSha1Hash } from '@quorate/protocol/internal';
import { AUTH_SCHEMES, type AuthScheme, parseAuthToLocal, type SaslServerOptions } from '@quorate/server/internal';
import { SERVER_SECTION } from '../clients/sasl-acceptors.js';
import type { JavaSettings } from './java-settings.js';
import type { ServerConfig } from './server-config.js';
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';

const SASL_PROVIDER = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
const OTHER_PROVIDERS = /\.(?:X509|IP|Digest)AuthenticationProvider$/;

const NAME_JAAS = 'name a jaas.conf by --jaas, or by -Djava.security.auth.login.config in SERVER_JVMFLAGS';

export function takeLogins(keys: ZooCfgKeys, jaas: JaasFile | undefined, { properties }: JavaSettings): ServerConfig {
  const mechanism = takeMechanism(keys, jaas);
  const inAcls = takeProviders(keys);
  const sasl: SaslServerOptions = {
    mechanism,
    inAcls,
    superUsers: [keys.take('superUser'), ...keys.takeBeginning('superUser.')].flatMap((entry) => entry?.value || []),
    authToLocal: takeAuthToLocal(keys),
    defaultRealm: properties?.get('java.security.krb5.realm'),
    removeHostFromPrincipal: takeExactTrue(keys, 'kerberos.removeHostFromPrincipal'),
    removeRealmFromPrincipal: takeExactTrue(keys, 'kerberos.removeRealmFromPrincipal'),
    allowFailedClients: keys.take('allowSaslFailedClients')?.value.toLowerCase() === 'true',
    anyUser: keys.take('letAnySaslUserDoX')?.value,
  };
  if (mechanism !== undefined && !inAcls) keys.notes.push(`ACLs cannot use the scheme sasl without authProvider.1=${SASL_PROVIDER}`);
  if (jaas === undefined && (inAcls || sasl.superUsers?.length)) keys.notes.push(`no client can log in by SASL: ${NAME_JAAS}`);
  return {
    sasl: mechanism !== undefined || inAcls ? sasl : undefined,
    enforceAuth: takeEnforced(keys, mechanism !== undefined),
    superDigest: takeSuperDigest(keys),
    superX509: keys.take('X509AuthenticationProvider.superUser')?.value,
  };
}

function takeMechanism(keys: ZooCfgKeys, jaas: JaasFile | undefined): SaslMechanism | undefined {
  const named = keys.take('sasl.serverconfig');
  const superPassword = keys.take('SASLAuthenticationProvider.superPassword')?.value;
  if (jaas === undefined) return undefined;
  if (named === undefined && !jaas.has(SERVER_SECTION)) {
    keys.notes.push(`no client can log in by SASL: ${jaas.path} has no section "${SERVER_SECTION}"`);
    return undefined;
  }
  const credentials = keys.attempt(() => jaas.acceptor(named?.value ?? SERVER_SECTION));
  if (credentials?.mechanism !== 'DIGEST-MD5') return credentials && saslAcceptor(credentials, CLIENT_PORT_NAMES);
  const users = new Map(credentials.users);
  // As in ZooKeeper, the key replaces the password of `super`, but does not create that user.
  if (superPassword !== undefined && users.has('super')) users.set('super', superPassword);
  if (users.size === 0) keys.notes.push(`no client can log in by SASL: ${jaas.path} has no option user_NAME="password" for the server`);
  return saslAcceptor({ ...credentials, users }, CLIENT_PORT_NAMES);
}

/** Consumes `authProvider.N`. Returns true if one provides the scheme `sasl`. */
function takeProviders(keys: ZooCfgKeys): boolean {
  const providers = keys.takeBeginning('authProvider.');
  for (const entry of providers)
    if (entry.value !== SASL_PROVIDER && !OTHER_PROVIDERS.test(entry.value))
      keys.refuse(entry, `Java classes cannot be loaded: leave ${entry.key} out, and use the schemes sasl, x509, digest and ip`);
  return providers.some(({ value }) => value === SASL_PROVIDER);
}

function takeSuperDigest(keys: ZooCfgKeys): string | undefined {
  const entry = keys.take('DigestAuthenticationProvider.superDigest');
  // The digest is a secret, so the message does not repeat it.
  if (entry !== undefined && !entry.value.startsWith('super:')) keys.refuse(entry, `${entry.key} must be super: and a digest`);
  if (entry !== undefined && !hasSha1Hash(entry.value.trim()))
    keys.refuse(entry, `${entry.key} must be super: and the output of: printf %s super:PASSWORD | openssl sha1 -binary | base64`);
  return entry?.value;
}

function takeAuthToLocal(keys: ZooCfgKeys): string | undefined {
  const entry = keys.take('security.auth_to_local');
  if (entry === undefined) return undefined;
  const rules = parseAuthToLocal(entry.value);
  if (typeof rules === 'string') keys.refuse(entry, `${entry.key}: ${rules}`);
  return entry.value;
}

/** Reads a key that ZooKeeper compares with `true` letter by letter. The ids depend on it. */
function takeExactTrue(keys: ZooCfgKeys, key: string): boolean {
  const value = keys.take(key)?.value ?? 'false';
  if (value !== 'true' && value.toLowerCase() !== 'false') keys.notes.push(`${key} changes nothing: only the value true switches it on`);
  return value === 'true';
}

function takeEnforced(keys: ZooCfgKeys, hasMechanism: boolean): readonly AuthScheme[] | undefined {
  const saslOnly = takeIfTrue(keys, 'sessionRequireClientSASLAuth');
  const enabled = takeIfTrue(keys, 'enforce.auth.enabled');
  const listed = keys.take('enforce.auth.schemes');
  const entry = saslOnly ?? enabled;
  if (listed !== undefined && entry?.key !== enabled?.key) keys.notes.push(`${listed.key} changes nothing: ${entry?.key} overrides it`);
  if (entry === undefined) {
    if (listed !== undefined) keys.notes.push(`${listed.key} changes nothing without enforce.auth.enabled=true`);
    return undefined;
  }
  const named = (listed?.value ?? '').split(',').map((scheme) => scheme.trim());
  if (saslOnly && enabled && !named.includes('sasl'))
    keys.refuseIfPrefixed('sessionRequireClientSASLAuth', saslOnly, 'enforce.auth.schemes');
  const schemes = saslOnly === undefined ? named : ['sasl'];
  if (!schemes.every(isScheme)) {
    keys.refuse(listed ?? entry, `${entry.key} needs enforce.auth.schemes, with one or more of ${AUTH_SCHEMES.join(', ')}`);
    return undefined;
  }
  if (!hasMechanism && schemes.every((scheme) => scheme === 'sasl'))
    keys.refuse(entry, `${entry.key} would turn every client away, because none can log in by SASL: ${NAME_JAAS}`);
  return schemes;
}

/** Consumes a flag, and returns its entry if it is on. */
function takeIfTrue(keys: ZooCfgKeys, key: string): Setting | undefined {
  const entry = keys.take(key);
  return entry?.value.toLowerCase() !== 'none' && keys.flagIn(entry) === true ? entry : undefined;
}

function isScheme(scheme: string): scheme is AuthScheme {
  return AUTH_SCHEMES.includes(scheme as AuthScheme);
}
