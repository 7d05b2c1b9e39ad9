/** The settings that Apache's server gets from its command line, and not from zoo.cfg. */
import { type JaasFile, readJaas } from '@quorate/connect/internal';
import type { ZooCfgKeys } from './zoo-cfg-keys.js';

/** The arguments of `java` besides the path of zoo.cfg. */
export interface JavaSettings {
  /** The path of `jaas.conf`. It overrides the property `java.security.auth.login.config`. */
  readonly jaasFile?: string | undefined;
  /**
   * System properties, as `-D` sets them. Of ZooKeeper's, only those for logins and `autocreate`
   * are applied, and zoo.cfg overrides them. All are available as `${name}` in `jaas.conf`.
   */
  readonly properties?: ReadonlyMap<string, string> | undefined;
}

const PREFIX = 'zookeeper.';
const JAAS_PROPERTY = 'java.security.auth.login.config';

/** The beginnings of the keys that are also read as system properties. */
const LOGIN_KEYS = [
  ...['authProvider.', 'superUser', 'X509AuthenticationProvider.superUser'],
  ...['DigestAuthenticationProvider.superDigest', 'SASLAuthenticationProvider.superPassword'],
  ...['sessionRequireClientSASLAuth', 'enforce.auth.', 'allowSaslFailedClients', 'letAnySaslUserDoX', 'sasl.serverconfig'],
  ...['security.auth_to_local', 'kerberos.removeHostFromPrincipal', 'kerberos.removeRealmFromPrincipal'],
];

/** Adds the system properties for logins and for `more` keys, and notes ZooKeeper's others. */
export function addProperties(keys: ZooCfgKeys, { properties = new Map() }: JavaSettings, more: readonly string[] = []): void {
  const others: string[] = [];
  for (const [key, value] of properties) {
    if ([...LOGIN_KEYS, ...more].some((name) => key.startsWith(PREFIX + name))) keys.addProperty(key, value);
    else if (key.startsWith(PREFIX)) others.push(`-D${key}`);
  }
  if (others.length > 0)
    keys.notes.push(
      `${others.join(', ')} ${others.length === 1 ? 'changes' : 'change'} nothing: only properties for ${['logins', ...more].join(', ')} are read`,
    );
}

/** Reads `jaas.conf`, if the settings name one. If that fails, records an error. */
export function takeJaas(keys: ZooCfgKeys, { jaasFile, properties }: JavaSettings): JaasFile | undefined {
  for (const line of keys.takeBeginning(JAAS_PROPERTY))
    keys.refuse(line, `${line.key} is a property of Java, and not a ZooKeeper key: remove it, and name the file by --jaas`);
  const path = jaasFile ?? properties?.get(JAAS_PROPERTY);
  return path === undefined ? undefined : keys.attempt(() => readJaas(path, properties));
}
