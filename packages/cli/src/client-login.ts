/** Finds the login of a command, as ZooKeeper's Java client would (class `ZKClientConfig`). */
import type { SaslLogin } from '@quorate/node';
import { readJaas } from '@quorate/system/internal';

/**
 * Returns the login of the section `Client`; undefined if there is none to use.
 *
 * As in `zkCli.sh`, the properties come from `CLIENT_JVMFLAGS` and `JVMFLAGS`. Those that count are
 * `java.security.auth.login.config`, `java.security.krb5.conf`, and ZooKeeper's `sasl.client`,
 * `sasl.clientconfig`, `sasl.client.username`, `server.principal` and `server.realm`.
 *
 * @param file a `jaas.conf` that the user has named for this login. It must have the section.
 * @param properties Java's system properties. A file that they name may be for servers only.
 */
export function clientLogin(file: string | undefined, properties: ReadonlyMap<string, string>): SaslLogin | undefined {
  const isOn = (properties.get('zookeeper.sasl.client') ?? 'true').toLowerCase() === 'true';
  const path = file ?? (isOn ? properties.get('java.security.auth.login.config') : undefined);
  if (path === undefined) return undefined;
  const jaas = readJaas(path, properties);
  const section = properties.get('zookeeper.sasl.clientconfig');
  if (file === undefined && section === undefined && !jaas.has('Client')) return undefined;
  const login = jaas.initiator(section ?? 'Client');
  return login.mechanism === 'GSSAPI' ? { ...login, serverPrincipal: serverPrincipal(properties) } : login;
}

function serverPrincipal(properties: ReadonlyMap<string, string>): string {
  const name = properties.get('zookeeper.server.principal') ?? `${properties.get('zookeeper.sasl.client.username') ?? 'zookeeper'}/_HOST`;
  const realm = properties.get('zookeeper.server.realm');
  return realm === undefined || name.includes('@') ? name : `${name}@${realm}`;
}
