/** Reads the admin port and the metrics port from zoo.cfg. */
import type { ClientTls } from '../../net/tls/client-tls.js';
import type { JavaSettings } from './java-settings.js';
import type { ServerConfig } from './server-config.js';
import { isProperty, type Setting, type ZooCfgKeys } from './zoo-cfg-keys.js';
import { ADMIN_CLOSED, ADMIN_LOCAL } from './zoo-cfg-notes.js';
import { EVERY_ADDRESS } from './zoo-cfg-ports.js';
import { type TlsKeys, takeTlsKeys } from './zoo-cfg-tls.js';

const ADMIN_PORT = 8_080;
const METRICS_PORT = 7_000;

/** @param quorumTls the keys `ssl.quorum.*`, which ZooKeeper uses for its admin port too. */
export function takeAdmin(keys: ZooCfgKeys, quorumTls: TlsKeys, { opensAdminPort }: JavaSettings): Pick<ServerConfig, 'admin'> {
  const enabled = keys.flag('admin.enableServer');
  const port = keys.number('admin.serverPort', 1, 65_535) ?? ADMIN_PORT;
  const address = keys.take('admin.serverAddress');
  const unrestricted = keys.flag('quorate.adminUnrestricted') === true;
  // A flag that was meant for Apache's port must not carry an unrestricted one beyond loopback.
  const host = address === undefined || (unrestricted && isProperty(address)) ? undefined : address.value;
  const hosts = keys.take('quorate.adminHosts')?.value.split(',');
  const allowChanges = keys.flag('quorate.adminAllowChanges') === true;
  const snapshotLine = keys.take('admin.snapshot.enabled');
  const httpsLines = {
    forced: keys.take('admin.forceHttps'),
    unified: keys.take('admin.portUnification'),
    clientAuth: keys.take('admin.needClientAuth'),
  };
  if (enabled === undefined) keys.notes.push(ADMIN_CLOSED);
  if (enabled !== true) {
    for (const entry of opensAdminPort === true ? [httpsLines.forced, httpsLines.clientAuth] : [])
      if (entry !== undefined && keys.flagIn(entry) === true)
        keys.refuse(entry, `--admin-port would open the port without ${entry.key}: set admin.enableServer=true in zoo.cfg too`);
    return {};
  }
  const snapshot = keys.flagIn(snapshotLine);
  if (unrestricted && host === undefined) keys.notes.push(ADMIN_LOCAL);
  const tls = adminTls(keys, quorumTls, httpsLines);
  return {
    admin: {
      ...(unrestricted ? { ...(host !== undefined && { host }), unrestricted } : { host: host ?? EVERY_ADDRESS }),
      port,
      ...(hosts !== undefined && { hosts: hosts.map((name) => name.trim()) }),
      ...(snapshot !== undefined && { snapshot }),
      ...(allowChanges && { allowChanges }),
      ...(tls !== undefined && { tls }),
    },
  };
}

function adminTls(
  keys: ZooCfgKeys,
  stores: TlsKeys,
  { forced, unified, clientAuth }: Readonly<Record<'forced' | 'unified' | 'clientAuth', Setting | undefined>>,
): ClientTls | undefined {
  const [isForced, isUnified, needsCertificate] = [forced, unified, clientAuth].map((entry) => keys.flagIn(entry) === true);
  if (needsCertificate && !isForced)
    keys.refuse(clientAuth as Setting, 'needs admin.forceHttps=true: a client could avoid the certificate by plain HTTP');
  else if (needsCertificate && !stores.hasTrustStore) keys.refuse(clientAuth as Setting, 'needs ssl.quorum.trustStore.location');
  if (!isForced && !isUnified) return undefined;
  if (!stores.hasKeyStore) {
    const needs = 'needs ssl.quorum.keyStore.location, a file with a key and its certificates';
    if (isForced) keys.refuse(forced as Setting, needs);
    else keys.notes.push(`admin.portUnification changes nothing: it ${needs}`);
    return undefined;
  }
  const identity = stores.read();
  return identity && { ...identity, clientCertificates: needsCertificate ? 'REQUIRED' : 'NONE', ...(!isForced && { alsoPlain: true }) };
}

export function takeMetrics(keys: ZooCfgKeys): Pick<ServerConfig, 'metrics'> {
  const provider = keys.take('metricsProvider.className');
  const port = keys.number('metricsProvider.httpPort', 0, 65_535);
  const host = keys.take('metricsProvider.httpHost')?.value ?? EVERY_ADDRESS;
  const secure = keys.take('metricsProvider.httpsPort');
  const stores = takeTlsKeys(keys, 'metricsProvider.ssl');
  const clientCertificates = takeMetricsClientAuth(keys);
  if (provider === undefined || /\.(?:Default|Null)MetricsProvider$/.test(provider.value)) return {};
  if (!provider.value.endsWith('.PrometheusMetricsProvider'))
    keys.refuse(provider, 'must be org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider, or be left out');
  if (secure === undefined) {
    if (stores.hasKeyStore) keys.notes.push('metricsProvider.ssl.* changes nothing: it needs metricsProvider.httpsPort');
    return { metrics: { host, port: port ?? METRICS_PORT } };
  }
  const securePort = keys.numberIn(secure, secure.value, 0, 65_535) ?? 0;
  if (!stores.hasKeyStore) keys.refuse(secure, 'needs metricsProvider.ssl.keyStore.location, a file with a key and its certificates');
  if (!stores.hasTrustStore && clientCertificates === 'REQUIRED')
    keys.refuse(secure, 'needs metricsProvider.ssl.trustStore.location, or metricsProvider.ssl.need.client.auth=false');
  const identity = stores.read();
  const tls = identity && { ...identity, clientCertificates: stores.hasTrustStore ? clientCertificates : 'NONE' };
  return { metrics: { host, port: securePort, tls, ...(port !== undefined && { plainPort: port }) } };
}

/** Reads the policy for the certificates of scrapers. Both keys are true by default. */
function takeMetricsClientAuth(keys: ZooCfgKeys): ClientTls['clientCertificates'] {
  const isNeeded = keys.flag('metricsProvider.ssl.need.client.auth') ?? true;
  const isWanted = keys.flag('metricsProvider.ssl.want.client.auth') ?? true;
  if (isNeeded) return 'REQUIRED';
  return isWanted ? 'OPTIONAL' : 'NONE';
}
