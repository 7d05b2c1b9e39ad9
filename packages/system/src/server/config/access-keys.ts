/**
 * What the keys of zoo.cfg do to access. That matters where only one server would read a setting:
 * Apache ignores a line with the prefix `zookeeper.`, and Quorate runs no `java.env`. Neither may
 * admit a client whom Apache has kept out.
 */
import { KEY_TABLE, type KeyGroup } from './zoo-cfg-table.js';

/** Keys, and the values with which they do not belong to their list. */
type Rule = Omit<KeyGroup, 'why'>;

const GRANTS: readonly Rule[] = [
  {
    keys: `superUser superUser.N X509AuthenticationProvider.superUser DigestAuthenticationProvider.superDigest letAnySaslUserDoX
      enforce.auth.schemes SASLAuthenticationProvider.superPassword sasl.serverconfig quorum.auth.server.saslLoginContext
      clientPort secureClientPort server.N dynamicConfigFile metricsProvider.className metricsProvider.httpPort
      ssl.trustStore.location ssl.quorum.trustStore.location metricsProvider.ssl.trustStore.location quorate.changeReaders.N`,
  },
  {
    keys: `allowSaslFailedClients kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal client.portUnification
      portUnification quorumListenOnAllIPs reconfigEnabled admin.snapshot.enabled`,
    same: ['false'],
  },
  {
    keys: `ssl.hostnameVerification ssl.quorum.hostnameVerification ssl.quorum.clientHostnameVerification
      metricsProvider.ssl.need.client.auth`,
    same: ['true'],
  },
  { keys: 'ssl.clientAuth', same: ['need'] },
  { keys: 'security.auth_to_local', same: ['default'] },
  { keys: '4lw.commands.whitelist', same: ['', 'srvr'] },
];

/** Only keys that Apache also reads as system properties. */
const RESTRICTIONS: readonly Rule[] = [
  {
    keys: 'sessionRequireClientSASLAuth enforce.auth.enabled ssl.clientHostnameVerification admin.forceHttps admin.needClientAuth',
    same: ['false', 'none'],
  },
  { keys: 'ssl.enabledProtocols ssl.ciphersuites ssl.quorum.enabledProtocols ssl.quorum.ciphersuites' },
  { keys: 'admin.serverAddress', same: ['0.0.0.0'] },
  // Without these, another password or another principal would get an id.
  { keys: 'sasl.serverconfig', same: ['server'] },
  { keys: 'SASLAuthenticationProvider.superPassword' },
  {
    keys: 'authProvider.N',
    same: ['sasl', 'x509', 'ip', 'digest'].map((scheme) => `org.apache.zookeeper.server.auth.${scheme}authenticationprovider`),
  },
  { keys: 'security.auth_to_local', same: ['default'] },
];

/** The refused keys that concern access. */
const UNSUPPORTED = KEY_TABLE.refused.filter(({ keys }) => keys !== 'electionAlg' && keys !== 'emulate353TTLNodes');

/** Returns true if a setting can admit somebody who is refused without it. */
export function grants(name: string, value: string): boolean {
  return ruleFor(GRANTS, name, value) !== undefined;
}

/** Returns true if a system property can refuse somebody who is admitted without it. */
export function restricts(name: string, value: string): boolean {
  return ruleFor([...RESTRICTIONS, ...UNSUPPORTED], name, value) !== undefined;
}

/** Returns the reason why a restriction cannot be applied here; undefined if it can. */
export function whyUnsupported(name: string, value: string): string | undefined {
  return ruleFor(UNSUPPORTED, name, value)?.why;
}

function ruleFor<R extends Rule>(rules: readonly R[], name: string, value: string): R | undefined {
  const isNamed = (key: string): boolean => (key.endsWith('.N') ? name.startsWith(key.slice(0, -1)) : name === key);
  return rules.find(({ keys, same = [] }) => keys.split(/\s+/).some(isNamed) && !same.includes(value.toLowerCase()));
}
