/** The settings that Apache's server gets from its command line, and not from zoo.cfg. */
import { type JaasFile, readJaas } from '@quorate/connect/internal';
import { restricts, whyUnsupported } from './access-keys.js';
import type { ZooCfgKeys } from './zoo-cfg-keys.js';

/** The arguments of `java` besides the path of zoo.cfg. */
export interface JavaSettings {
  /** The path of `jaas.conf`. It overrides the property `java.security.auth.login.config`. */
  readonly jaasFile?: string | undefined;
  /**
   * System properties, as `-D` sets them. Of ZooKeeper's, only those for logins, restrictions of
   * access and `autocreate` are applied, and zoo.cfg overrides them. All are available as `${name}`
   * in `jaas.conf`.
   */
  readonly properties?: ReadonlyMap<string, string> | undefined;
  /** @internal The properties that only Apache's server would get, by the place that has them. */
  readonly unread?: ReadonlyMap<string, Iterable<readonly [name: string, value: string]>> | undefined;
  /** @internal True if the command line opens the admin port, whatever zoo.cfg says. */
  readonly opensAdminPort?: boolean | undefined;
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

/** Adds the properties for logins, and those that `isRead` names. Notes ZooKeeper's others. */
export function addProperties(
  keys: ZooCfgKeys,
  { properties = new Map() }: JavaSettings,
  isRead: (name: string, value: string) => boolean = () => false,
): void {
  const others: string[] = [];
  for (const [key, value] of properties) {
    const name = nameOf(key);
    if (name === undefined) continue;
    if (LOGIN_KEYS.some((login) => name.startsWith(login)) || isRead(name, value)) keys.addProperty(name, key, value);
    else others.push(`-D${key}`);
  }
  if (others.length > 0)
    keys.notes.push(
      `${others.join(', ')} ${others.length === 1 ? 'changes' : 'change'} nothing: only properties for logins, restrictions and autocreate are read`,
    );
}

/** Refuses each restriction that Apache's server would get, and this one has not got. */
export function refuseUnread(keys: ZooCfgKeys, { unread, opensAdminPort }: JavaSettings): void {
  const hasAdminPort = opensAdminPort === true || keys.peek('admin.enableServer')?.value.toLowerCase() === 'true';
  for (const [place, properties] of unread ?? [])
    for (const [key, value] of properties) {
      const name = nameOf(key);
      if (name === undefined || !restricts(name, value) || (name.startsWith('admin.') && !hasAdminPort)) continue;
      const own = keys.peek(name);
      // A line of zoo.cfg overrides the property in Apache too. A variable's value is unknown.
      if (own !== undefined && (own.key === name || value.includes('$') || restricts(name, own.value))) continue;
      const advice = `put the flag into SERVER_JVMFLAGS in the server's environment, or set ${name} in zoo.cfg`;
      keys.refuseFile(
        place,
        `-D${key} restricts access, but ${whyUnsupported(name, value) ?? `flags are not applied from here: ${advice}`}`,
      );
    }
}

/** Returns the key of zoo.cfg that a system property sets, if it is one of ZooKeeper's. */
function nameOf(property: string): string | undefined {
  // This is the default of `ssl.crl` since ZOOKEEPER-4955.
  if (property === 'com.sun.net.ssl.checkRevocation') return 'ssl.crl';
  return property.startsWith(PREFIX) ? property.slice(PREFIX.length) : undefined;
}

/** Reads `jaas.conf`, if the settings name one. If that fails, records an error. */
export function takeJaas(keys: ZooCfgKeys, { jaasFile, properties }: JavaSettings): JaasFile | undefined {
  for (const line of keys.takeBeginning(JAAS_PROPERTY))
    keys.refuse(line, `${line.key} is a property of Java, and not a ZooKeeper key: remove it, and name the file by --jaas`);
  const path = jaasFile ?? properties?.get(JAAS_PROPERTY);
  return path === undefined ? undefined : keys.attempt(() => readJaas(path, properties));
}
