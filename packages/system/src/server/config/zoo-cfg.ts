/**
 * Reads ZooKeeper's configuration file (`QuorumPeerConfig`).
 *
 * `zoo-cfg-table.ts` says what becomes of each key.
 */

import { readFileSync } from 'node:fs';
import { refuseUnknown } from '@quorate/protocol/internal';
import type { RequestThrottle } from '@quorate/server';
import { isWildcard } from '../../net/peers/peer-address.js';
import { restricts } from './access-keys.js';
import { addProperties, type JavaSettings, refuseUnread, takeJaas } from './java-settings.js';
import { isStandalone, type ServerConfig } from './server-config.js';
import { takeEnsemble } from './zoo-cfg-ensemble.js';
import { takeHistory } from './zoo-cfg-history.js';
import { takeAdmin, takeMetrics } from './zoo-cfg-http.js';
import { isProperty, type ReadFile, type Setting, ZooCfgKeys } from './zoo-cfg-keys.js';
import { takeLogins } from './zoo-cfg-logins.js';
import { NO_RECONFIG } from './zoo-cfg-notes.js';
import { takePeerSasl } from './zoo-cfg-peer-sasl.js';
import { takePorts } from './zoo-cfg-ports.js';
import { KEY_TABLE, type KeyGroup } from './zoo-cfg-table.js';
import { type TlsKeys, takePeerTls, takeTlsKeys } from './zoo-cfg-tls.js';

export { ZooCfgError } from './zoo-cfg-keys.js';

export interface ZooCfg {
  readonly config: ServerConfig;
  /**
   * Apache's log directory (`dataLogDir`), if it differs from `dataDir`. Quorate stores nothing
   * there.
   */
  readonly apacheLogDir?: string;
  /** @internal True if it names a `dynamicConfigFile` that Apache has not written itself. */
  readonly hasOwnDynamicFile?: boolean;
  /** One line for each setting that has no effect or differs from ZooKeeper, with the reason. */
  readonly notes: readonly string[];
}

/** Apache appends the version of the configuration to each dynamic file that it writes. */
const WRITTEN_BY_APACHE = /\.dynamic\.[0-9a-f]+$/;

const ANY_NUMBER = 0x7fff_ffff;
const TICKS_MAX = 10_000;

/**
 * Reads a server's configuration from `zoo.cfg`. In an ensemble, also reads the sid from `myid` in
 * the data directory.
 *
 * Files may have any line ending. A value in Latin-1 is refused, but a comment may be in it. A
 * PKCS12 store may have an empty password.
 *
 * @param read reads `zoo.cfg` and the files that it names. Defaults to the file system.
 * @param java the path of `jaas.conf`, which is always read from the file system, and properties.
 * @throws ZooCfgError that lists every problem with its line and what to do.
 *
 * @example
 * const server = await startServer(readZooCfg('/etc/quorate/zoo.cfg').config);
 */
export function readZooCfg(path: string, read: ReadFile = (file) => readFileSync(file), java: JavaSettings = {}): ZooCfg {
  refuseUnknown('readZooCfg', java, { jaasFile: true, properties: true, unread: true, opensAdminPort: true });
  const keys = new ZooCfgKeys(path, read);
  keys.add(path);
  const dynamic = keys.take('dynamicConfigFile');
  const emptyFile = dynamic !== undefined && keys.add(dynamic.value).isEmpty ? dynamic.value : undefined;
  keys.take('version');
  addProperties(keys, java, (name, value) => name === 'datadir.autocreate' || name === 'db.autocreate' || restricts(name, value));
  refuseUnread(keys, java);
  const jaas = takeJaas(keys, java);
  const dataDir = keys.take('dataDir')?.value;
  if (dataDir === undefined) keys.refuseFile(undefined, 'dataDir is missing: the directory for durable data');
  const dataLogDir = keys.take('dataLogDir')?.value;
  const isElsewhere = dataLogDir !== undefined && dataLogDir !== dataDir;
  if (isElsewhere) keys.notes.push('dataLogDir changes nothing: log and snapshots are in dataDir, so put that on the fast disk');
  const ensemble = takeEnsemble(keys, dataDir);
  const quorumTls = takeTlsKeys(keys, 'ssl.quorum');
  const config: ServerConfig = {
    ...takeTimes(keys),
    dataDir,
    ...ensemble.config,
    ...takeReconfig(keys, ensemble.config),
    ...takePeers(keys, quorumTls),
    ...takePeerSasl(keys, jaas, ensemble.config),
    ...takePorts(keys, ensemble, emptyFile),
    ...takeAdmin(keys, quorumTls, java),
    ...takeMetrics(keys),
    ...takeRules(keys),
    ...takeHistory(keys),
    ...takeLogins(keys, jaas, java),
  };
  takeFixed(keys);
  keys.finish();
  const hasOwnDynamicFile = dynamic !== undefined && !WRITTEN_BY_APACHE.test(dynamic.value);
  return { config, ...(isElsewhere && { apacheLogDir: dataLogDir }), ...(hasOwnDynamicFile && { hasOwnDynamicFile }), notes: keys.notes };
}

/**
 * Reads the settings for logins of a server that has no zoo.cfg.
 *
 * @throws ZooCfgError that lists every problem.
 */
export function readJavaSettings(java: JavaSettings): ZooCfg {
  const keys = new ZooCfgKeys('serve', (file) => readFileSync(file));
  addProperties(keys, java);
  const config = takeLogins(keys, takeJaas(keys, java), java);
  keys.finish();
  return { config, notes: keys.notes };
}

function takeTimes(keys: ZooCfgKeys): ServerConfig {
  return {
    tickTimeMs: keys.number('tickTime', 1, 60_000),
    initLimit: takeTicks(keys, 'initLimit'),
    syncLimit: takeTicks(keys, 'syncLimit'),
    snapshotEvery: keys.number('snapCount', 2, Number.MAX_SAFE_INTEGER),
    // In ZooKeeper, −1 selects the default.
    minSessionTimeoutMs: positive(keys.number('minSessionTimeout', -1, ANY_NUMBER)),
    maxSessionTimeoutMs: positive(keys.number('maxSessionTimeout', -1, ANY_NUMBER)),
    containerCheckIntervalMs: keys.number('znode.container.checkIntervalMs', 1, ANY_NUMBER),
    containersPerMinuteMax: keys.number('znode.container.maxPerMinute', 1, ANY_NUMBER),
    containerNeverUsedMaxMs: keys.number('znode.container.maxNeverUsedIntervalMs', 0, Number.MAX_SAFE_INTEGER),
  };
}

/** Reads a tick count and caps it. ClickHouse's guide once advised 30,000, most of a day. */
function takeTicks(keys: ZooCfgKeys, key: string): number | undefined {
  const ticks = keys.number(key, 1, ANY_NUMBER);
  if (ticks === undefined || ticks <= TICKS_MAX) return ticks;
  keys.notes.push(`${key} is ${TICKS_MAX} here, which is the maximum`);
  return TICKS_MAX;
}

function takeReconfig(keys: ZooCfgKeys, { servers }: ServerConfig): ServerConfig {
  const standaloneEnabled = keys.flag('standaloneEnabled') ?? true;
  if (keys.flag('reconfigEnabled') !== true) return {};
  const wildcard = servers?.find(({ host }) => isWildcard(host));
  if (wildcard !== undefined) {
    keys.notes.push(`${NO_RECONFIG}: server.${wildcard.sid} needs a host that others can reach, not ${wildcard.host}`);
    return {};
  }
  const config = { reconfigEnabled: true, standaloneEnabled: standaloneEnabled || servers === undefined };
  if (isStandalone({ ...config, servers }))
    keys.notes.push(`${NO_RECONFIG}: a single server needs its server.N line and standaloneEnabled=false`);
  return config;
}

function takePeers(keys: ZooCfgKeys, quorumTls: TlsKeys): ServerConfig {
  return {
    peerTls: takePeerTls(keys, quorumTls),
    peerHost: keys.flag('quorumListenOnAllIPs') === true ? '*' : undefined,
    insecurePeers: keys.flag('quorate.insecurePeers'),
  };
}

function takeRules(keys: ZooCfgKeys): ServerConfig {
  return {
    autocreate: keys.flag('db.autocreate'),
    // ZooKeeper takes every value but true for false.
    ...(/^true$/i.test(keys.take('datadir.autocreate')?.value ?? 'true') ? {} : { createDataDir: false }),
    localSessions: keys.flag('localSessionsEnabled'),
    localSessionsUpgrading: keys.flag('localSessionsUpgradingEnabled'),
    readOnlyMode: keys.flag('readonlymode.enabled'),
    enforceQuota: keys.flag('enforceQuota'),
    digest: keys.flag('digest.enabled'),
    audit: keys.flag('audit.enable'),
    multiReadOpsMax: positive(keys.number('multiRead.maxOps', -ANY_NUMBER - 1, ANY_NUMBER)),
    multiReadBytesMax: positive(keys.number('multiRead.maxResponseBytes', Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)),
    requestThrottle: takeRequestThrottle(keys),
    connectionThrottle: takeConnectionThrottle(keys),
  };
}

function takeRequestThrottle(keys: ZooCfgKeys): RequestThrottle | undefined {
  const takeLimit = (...names: readonly string[]): number | undefined =>
    names.map((name) => positive(keys.number(name, -1, ANY_NUMBER))).find((limit) => limit !== undefined);
  const throttle = {
    requestsMax: takeLimit('globalOutstandingLimit', 'requestThrottleLimit', 'request_throttle_max_requests'),
    waitMsMax: takeLimit('throttledOpWaitTime', 'throttled_op_wait_time'),
    largeRequestBytes: takeLimit('largeRequestThreshold'),
    largeRequestsBytesMax: takeLimit('largeRequestMaxBytes'),
  };
  const given = Object.entries(throttle).filter(([, limit]) => limit !== undefined);
  return given.length === 0 ? undefined : Object.fromEntries(given);
}

function takeConnectionThrottle(keys: ZooCfgKeys): ServerConfig['connectionThrottle'] {
  const takeTokens = (...names: readonly string[]): number | undefined =>
    names.map((name) => keys.number(name, 0, ANY_NUMBER)).find((number) => number !== undefined);
  const tokensMax = takeTokens('connectionMaxTokens', 'connection_throttle_tokens') ?? 0;
  const fillTimeMs = takeTokens('connectionTokenFillTime', 'connection_throttle_fill_time') || 1;
  const fillCount = takeTokens('connectionTokenFillCount', 'connection_throttle_fill_count') || 1;
  const weights = {
    newSessionTokens: takeTokens('connection_throttle_global_session_weight') || undefined,
    localSessionTokens: takeTokens('connection_throttle_local_session_weight') || undefined,
    renewTokens: takeTokens('connection_throttle_renew_session_weight') || undefined,
  };
  // In ZooKeeper, 0 disables the throttle.
  return tokensMax === 0 ? undefined : { tokensMax, tokensPerSecond: (fillCount * 1_000) / fillTimeMs, ...weights };
}

function positive(value: number | undefined): number | undefined {
  return value !== undefined && value > 0 ? value : undefined;
}

/** Consumes the keys that are ignored or refused, adding one note per reason. */
function takeFixed(keys: ZooCfgKeys): void {
  for (const group of KEY_TABLE.ignored) {
    const names = given(keys, group).map(({ key }) => key);
    if (names.length > 0) keys.notes.push(`${names.join(', ')} ${names.length === 1 ? 'changes' : 'change'} nothing: ${group.why}`);
  }
  for (const group of KEY_TABLE.refused)
    for (const entry of given(keys, group)) keys.refuse(entry, isProperty(entry) ? `-D${entry.key}: ${group.why}` : group.why);
}

/** Returns the entries whose value differs from the fixed behaviour. */
function given(keys: ZooCfgKeys, { keys: names, same = [] }: KeyGroup): readonly Setting[] {
  return names
    .split(/\s+/)
    .map((name) => keys.take(name))
    .filter((entry) => entry !== undefined)
    .filter(({ value }) => !same.includes(value.toLowerCase().replaceAll(' ', '')));
}
