/**
 * The keys in the administrator's guide of ZooKeeper 3.8 to 3.10 that are not configurable here.
 *
 * A key without effect is accepted with a note. It is rejected if ignoring it would leave the
 * server less secure than the operator expects, or unable to do what clients need.
 */
import type { Entry, ZooCfgKeys } from './zoo-cfg-keys.js';

interface FixedKeys {
  /** The keys, separated by spaces. */
  readonly keys: string;
  /** The reason why they have no effect, or what to do instead. */
  readonly why: string;
  /** Lower-case values that match the fixed behaviour and are accepted silently. */
  readonly same?: readonly string[];
}

const withoutEffect: readonly FixedKeys[] = [
  {
    keys: 'autopurge.snapRetainCount autopurge.purgeInterval',
    why: 'the server removes old logs and snapshots automatically',
  },
  {
    keys: 'preAllocSize txnLogSizeLimitInKb snapSizeLimitInKb snapshot.compression.method snapshot.trust.empty serializeLastProcessedZxid.enabled',
    why: 'logs and snapshots have a format of their own',
  },
  { keys: 'forceSync', why: 'writes are always flushed before they are acknowledged', same: ['yes'] },
  { keys: 'skipACL', why: 'ACLs are always checked; a client that must see everything can use superDigest', same: ['no'] },
  { keys: 'leaderServes', why: 'a leader serves clients, too', same: ['yes'] },
  { keys: 'extendedTypesEnabled emulate353TTLNodes', why: 'TTL znodes are always enabled', same: ['true'] },
  { keys: 'syncEnabled observer.syncEnabled', why: 'an observer always writes what it applies', same: ['true'] },
  {
    keys: 'jute.maxbuffer jute.maxbuffer.extrasize',
    why: 'a request may have 1,048,575 bytes, and an answer any length',
    same: ['1048575', '0xfffff'],
  },
  { keys: 'datadir.autocreate', why: 'dataDir must exist', same: ['false'] },
  {
    keys: 'serverCnxnFactory serverCnxnSocket clientCnxnSocket client.secure ssl.sslProvider',
    why: 'TLS needs no class of its own',
    same: [
      'true',
      'org.apache.zookeeper.server.nettyservercnxnfactory',
      'org.apache.zookeeper.server.nioservercnxnfactory',
      'org.apache.zookeeper.clientcnxnsocketnetty',
    ],
  },
  { keys: 'client.certReload sslQuorumReloadCertFiles', why: 'changed certificates are always read again', same: ['true', 'false'] },
  {
    keys: 'ssl.protocol ssl.enabledProtocols ssl.ciphersuites ssl.quorum.protocol ssl.quorum.enabledProtocols ssl.quorum.ciphersuites fips-mode',
    why: 'the server uses TLS 1.2 and 1.3 with the ciphers of Node',
    same: ['tlsv1.2', 'tlsv1.3', 'tlsv1.2,tlsv1.3', 'tlsv1.3,tlsv1.2'],
  },
  {
    keys: 'ssl.quorum.clientAuth ssl.quorum.hostnameVerification ssl.quorum.clientHostnameVerification ssl.quorum.allowReverseDnsLookup portUnification',
    why: 'with sslQuorum each server must show a certificate that names its host in server.N',
    same: ['need', 'true'],
  },
  {
    keys: 'ssl.hostnameVerification ssl.clientHostnameVerification ssl.allowReverseDnsLookup',
    why: 'a client may come from any host',
    same: ['true', 'false'],
  },
  {
    keys: 'multiAddress.enabled multiAddress.reachabilityCheckTimeoutMs multiAddress.reachabilityCheckEnabled',
    why: 'only the first address of a server is used',
    same: ['false'],
  },
  { keys: 'audit.impl.class traceFile', why: 'the audit log goes where the log goes' },
  {
    keys: 'metricsProvider.exportJvmInfo jvm.pause.monitor jvm.pause.info-threshold.ms jvm.pause.warn-threshold.ms jvm.pause.sleep.time.ms',
    why: 'there is no JVM',
    same: ['false'],
  },
  {
    keys: 'admin.idleTimeout admin.commandURL admin.portUnification admin.rateLimiterIntervalInMS admin.snapshot.enabled admin.restore.enabled admin.needClientAuth',
    why: 'the admin port has limits of its own, and its commands are at /commands',
    same: ['/commands'],
  },
  {
    keys: 'metricsProvider.numWorkerThreads metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs',
    why: 'metrics need no threads of their own',
  },
  { keys: 'DigestAuthenticationProvider.enabled', why: 'a client can always prove who it is by a digest', same: ['true'] },
  { keys: 'IPAuthenticationProvider.usexforwardedfor', why: 'the address of a client is that of its connection', same: ['false'] },
  {
    keys: [
      'quorum.auth.learnerRequireSasl quorum.auth.serverRequireSasl quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext',
      'quorum.auth.kerberos.servicePrincipal kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal kerberos.canonicalizeHostNames',
      'allowSaslFailedClients enforce.auth.schemes',
    ].join(' '),
    why: 'there is no SASL',
    same: ['false'],
  },
  { keys: 'observerMasterPort oraclePath', why: 'observers follow the leader, and a majority decides' },
  {
    keys: [
      'maxTimeToWaitForEpoch leader.maxTimeToWaitForEpoch connectToLearnerMasterLimit cnxTimeout quorumCnxnTimeoutMs electionPortBindRetry',
      'observer.reconnectDelayMs observer.election.DelayMs fastleader.minNotificationInterval fastleader.maxNotificationInterval',
      'tcpKeepAlive clientTcpKeepAlive clientPortListenBacklog',
    ].join(' '),
    why: 'connection timeouts are fixed, and a server retries forever',
  },
  {
    keys: [
      'commitLogCount maxResponseCacheSize maxGetChildrenResponseCacheSize watchManagerName watcherCleanThreadsNum watcherCleanThreshold',
      'watcherCleanIntervalInSeconds maxInProcessingDeadWatchers bitHashCacheSize flushDelay maxWriteQueuePollTime maxBatchSize',
      'requestThrottleStallTime request_throttle_stall_time requestThrottleDropStale request_throttle_drop_stale',
      'requestStaleLatencyCheck request_stale_latency_check requestStaleConnectionCheck request_stale_connection_check',
      'request_throttler.shutdownTimeout advancedFlowControlEnabled netty.advancedFlowControl.enabled enableEagerACLCheck',
      'maxConcurrentSnapSyncs leader.maxConcurrentSnapSyncs maxConcurrentDiffSyncs leader.maxConcurrentDiffSyncs',
      'outstandingHandshake.limit netty.server.outstandingHandshake.limit netty.server.earlyDropSecureConnectionHandshakes',
      'ssl.handshakeDetectionTimeoutMillis ssl.quorum.handshakeDetectionTimeoutMillis',
      'learner.closeSocketAsync leader.closeSocketAsync learner.asyncSending forward_learner_requests_to_commit_processor_disabled',
      'follower.skipLearnerRequestToNextProcessor messageTracker.BufferSize messageTracker.Enabled quorum.cnxn.threads.size',
      'nio.numSelectorThreads nio.numWorkerThreads commitProcessor.numWorkerThreads commitProcessor.maxReadBatchSize commitProcessor.maxCommitBatchSize',
      'connectionFreezeTime connection_throttle_freeze_time connectionDropIncrease connection_throttle_drop_increase connectionDropDecrease',
      'connection_throttle_drop_decrease connectionDecreaseRatio connection_throttle_decrease_ratio connection_throttle_weight_enabled',
      'closeSessionTxn.enabled fsync.warningthresholdms',
    ].join(' '),
    why: 'there are no such threads, queues and caches to tune',
  },
];

const SASL = 'there is no SASL: authenticate clients with a digest, or with a certificate on secureClientPort';

const refused: readonly FixedKeys[] = [
  { keys: 'electionAlg', why: 'there is one election algorithm: leave electionAlg out', same: ['3'] },
  {
    keys: 'ssl.crl ssl.ocsp ssl.quorum.crl ssl.quorum.ocsp',
    why: 'revocation is not checked: leave this out, and use short-lived certificates',
    same: ['false'],
  },
  { keys: 'ssl.authProvider', why: 'a certificate is checked in one way, by its authority: leave ssl.authProvider out', same: ['x509'] },
  {
    keys: 'ssl.context.supplier.class ssl.quorum.context.supplier.class',
    why: 'Java classes cannot be loaded: give the files by ssl.keyStore.location and ssl.trustStore.location',
  },
  {
    keys: 'admin.forceHttps',
    why: 'the admin port speaks only HTTP: leave this out, and put a TLS proxy in front of it',
    same: ['false'],
  },
  {
    keys: 'metricsProvider.httpsPort',
    why: 'metrics are served only over HTTP: give metricsProvider.httpPort, and put a TLS proxy in front of it',
  },
  { keys: 'quorum.auth.enableSasl', why: 'there is no SASL: authenticate servers with sslQuorum=true', same: ['false'] },
  { keys: 'requireClientAuthScheme sessionRequireClientSASLAuth', why: SASL, same: ['false', 'none'] },
  {
    keys: 'enforce.auth.enabled',
    why: 'every client may connect, and ACLs say what it may do: leave this out, or open secureClientPort alone',
    same: ['false'],
  },
  {
    keys: 'superUser X509AuthenticationProvider.superUser',
    why: 'only a digest makes a superuser: give DigestAuthenticationProvider.superDigest',
  },
  {
    keys: 'DigestAuthenticationProvider.digestAlg',
    why: 'digests are SHA-1: leave this out, and write ACLs with digests anew',
    same: ['sha1', 'sha-1'],
  },
  { keys: 'ensembleAuthName', why: 'the scheme ensemble is not known: leave this out, here and in clients' },
];

const OWN_PROVIDERS = /\.(?:X509|IP|Digest)AuthenticationProvider$/;

export const KEYS_WITHOUT_EFFECT: ReadonlySet<string> = new Set(withoutEffect.flatMap(({ keys }) => keys.split(' ')));

/** Consumes all fixed keys, adding one note per reason. */
export function takeFixed(keys: ZooCfgKeys): void {
  for (const group of withoutEffect) {
    const names = given(keys, group).map(({ key }) => key);
    if (names.length > 0) keys.notes.push(`${names.join(', ')} ${names.length === 1 ? 'changes' : 'change'} nothing: ${group.why}`);
  }
  for (const group of refused) for (const entry of given(keys, group)) keys.refuse(entry, group.why);
  for (const entry of keys.takeBeginning('authProvider.')) {
    if (entry.value.endsWith('.SASLAuthenticationProvider')) keys.refuse(entry, SASL);
    else if (!OWN_PROVIDERS.test(entry.value))
      keys.refuse(entry, `Java classes cannot be loaded: leave ${entry.key} out, and use the schemes digest, ip and x509`);
  }
}

/** Returns the entries whose value differs from the fixed behaviour. */
function given(keys: ZooCfgKeys, { keys: names, same = [] }: FixedKeys): readonly Entry[] {
  return names
    .split(' ')
    .map((name) => keys.take(name))
    .filter((entry) => entry !== undefined)
    .filter(({ value }) => !same.includes(value.toLowerCase().replaceAll(' ', '')));
}
