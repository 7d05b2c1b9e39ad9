/** Reads the ports from zoo.cfg: client (plain, TLS, WebSocket), admin and metrics. */
import type { ListenOptions } from '../clients/listen.js';
import { isWordName, WORD_NAMES } from '../monitoring/word-names.js';
import type { ServerConfig } from './server-config.js';
import type { Ensemble } from './zoo-cfg-ensemble.js';
import type { ZooCfgKeys } from './zoo-cfg-keys.js';
import { takeClientTls } from './zoo-cfg-tls.js';

/** ZooKeeper's default bind address. */
const EVERY_ADDRESS = '*';

const ANY_NUMBER = 0x7fff_ffff;
const ADMIN_PORT = 8_080;
const METRICS_PORT = 7_000;

/** The options shared by all client ports. */
type Shared = Pick<ListenOptions, 'connectionsPerAddressMax' | 'connectionsMax'>;

type Ports = Pick<ServerConfig, 'client' | 'secureClient' | 'webSocket' | 'words' | 'admin' | 'metrics'>;

export function takePorts(keys: ZooCfgKeys, { client: own, isUnknown = false }: Ensemble): Ports {
  const shared: Shared = {
    connectionsPerAddressMax: unlimited(keys.number('maxClientCnxns', -1, ANY_NUMBER)),
    connectionsMax: unlimited(keys.number('maxCnxns', -1, ANY_NUMBER)),
  };
  const entry = keys.take('clientPort');
  const port = entry === undefined ? own?.port : keys.numberIn(entry, entry.value, 1, 65_535);
  if (entry !== undefined && own !== undefined && port !== undefined && own.port !== port)
    keys.refuse(entry, `${own.entry.key} in line ${own.entry.line} says ${own.port}: say it once`);
  const host = keys.take('clientPortAddress')?.value ?? own?.host ?? EVERY_ADDRESS;
  const secureClient = takeSecurePort(keys, shared, host);
  if (entry === undefined && own === undefined && secureClient === undefined && !isUnknown)
    keys.refuseFile(undefined, 'clientPort is missing: 2181 is the usual one');
  return {
    client: port === undefined ? false : { ...shared, host, port },
    ...secureClient,
    ...takeWebSocket(keys, shared, host),
    words: takeWords(keys),
    ...takeAdmin(keys),
    ...takeMetrics(keys),
  };
}

/** Returns the TLS client port, or undefined if none is configured. */
function takeSecurePort(keys: ZooCfgKeys, shared: Shared, clientHost: string): Pick<ServerConfig, 'secureClient'> | undefined {
  const entry = keys.take('secureClientPort');
  const host = keys.take('secureClientPortAddress')?.value ?? clientHost;
  const alsoPlain = keys.flag('client.portUnification') ?? false;
  const refusals = keys.refusalCount;
  const tls = takeClientTls(keys);
  if (entry === undefined) {
    if (tls !== undefined || alsoPlain) keys.refuseFile(undefined, 'ssl.* and client.portUnification need secureClientPort');
    return undefined;
  }
  const port = keys.numberIn(entry, entry.value, 1, 65_535);
  if (tls === undefined && keys.refusalCount === refusals)
    keys.refuse(entry, 'needs ssl.keyStore.location, a file with a key and its certificates: PEM, PKCS12 or JKS');
  // Return {} for an invalid port, so that the caller does not also report it as missing.
  return port === undefined || tls === undefined ? {} : { secureClient: { ...shared, host, port, tls: { ...tls, alsoPlain } } };
}

/** Reads the WebSocket keys, which only Quorate has. */
function takeWebSocket(keys: ZooCfgKeys, shared: Shared, clientHost: string): Pick<ServerConfig, 'webSocket'> {
  const port = keys.number('quorate.webSocketPort', 0, 65_535);
  const host = keys.take('quorate.webSocketPortAddress');
  const origins = keys.take('quorate.webSocketOrigins');
  const without = host ?? origins;
  if (port === undefined && without !== undefined) keys.refuse(without, `${without.key} needs quorate.webSocketPort`);
  if (port === undefined) return {};
  const list = origins?.value.split(',').map((origin) => origin.trim());
  return { webSocket: { ...shared, host: host?.value ?? clientHost, port, ...(list !== undefined && { origins: list }) } };
}

function takeWords(keys: ZooCfgKeys): readonly string[] | undefined {
  const entry = keys.take('4lw.commands.whitelist');
  if (entry === undefined) return undefined;
  const words = entry.value.split(',').map((word) => word.trim());
  const isKnown = (word: string): boolean => word === '*' || isWordName(word);
  const unknown = words.filter((word) => word !== '' && !isKnown(word));
  if (unknown.length > 0)
    keys.notes.push(`${unknown.join(', ')} in ${entry.key} changes nothing: there are ${WORD_NAMES.join(', ')} and *`);
  return words.filter(isKnown);
}

function takeAdmin(keys: ZooCfgKeys): Pick<ServerConfig, 'admin'> {
  const enabled = keys.flag('admin.enableServer');
  const port = keys.number('admin.serverPort', 1, 65_535) ?? ADMIN_PORT;
  const host = keys.take('admin.serverAddress')?.value;
  const unrestricted = keys.flag('quorate.adminUnrestricted') === true;
  if (enabled === undefined) keys.notes.push('the admin port is closed unless admin.enableServer=true');
  if (enabled !== true) return {};
  if (!unrestricted) return { admin: { host: host ?? EVERY_ADDRESS, port } };
  if (host === undefined)
    keys.notes.push('the admin port is open only on 127.0.0.1, because it is unrestricted: set admin.serverAddress to change that');
  return { admin: { ...(host !== undefined && { host }), port, unrestricted } };
}

function takeMetrics(keys: ZooCfgKeys): Pick<ServerConfig, 'metrics'> {
  const provider = keys.take('metricsProvider.className');
  const port = keys.number('metricsProvider.httpPort', 0, 65_535) ?? METRICS_PORT;
  const host = keys.take('metricsProvider.httpHost')?.value ?? EVERY_ADDRESS;
  if (provider === undefined || /\.(?:Default|Null)MetricsProvider$/.test(provider.value)) return {};
  if (!provider.value.endsWith('.PrometheusMetricsProvider'))
    keys.refuse(provider, 'must be org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider, or be left out');
  return { metrics: { host, port } };
}

/** Translates 0 and −1, which mean "no limit" in ZooKeeper. */
function unlimited(value: number | undefined): number | undefined {
  return value !== undefined && value <= 0 ? ANY_NUMBER : value;
}
