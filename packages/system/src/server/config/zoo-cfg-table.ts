/**
 * Every key of zoo.cfg, and what becomes of it. The keys are those in the administrator's guide of
 * ZooKeeper 3.8 to 3.10. The tables in docs/operating/zoo-cfg.md are generated from this file.
 *
 * A key is ignored only if that lets nobody in whom ZooKeeper keeps out. Otherwise it is refused.
 *
 * Harmless keys are accepted, because the file often comes from an image and cannot be edited. An
 * unknown key is refused, because it is usually a typo: `datadir` would lose data.
 */

export interface KeyGroup {
  /** The keys, separated by white space. `.N` stands for any suffix. */
  readonly keys: string;
  /** The effect of the keys, the reason why they have none, or what to do instead. */
  readonly why: string;
  /** Lower-case values that match the fixed behaviour and are accepted silently. */
  readonly same?: readonly string[];
}

const applied: readonly KeyGroup[] = [
  {
    keys: 'tickTime initLimit syncLimit minSessionTimeout maxSessionTimeout snapCount',
    why: 'a quorum replaces a silent leader after half of `syncLimit`',
  },
  {
    keys: 'dataDir dataLogDir',
    why: 'log and snapshots are both in `dataDir`, so give it a fast disk. Only an import reads `dataLogDir`',
  },
  { keys: 'datadir.autocreate', why: 'set `false` in production, or an unmounted `dataDir` is created anew' },
  { keys: 'db.autocreate', why: '[the bootstrap](recovery.md#bootstrap-a-cluster)' },
  {
    keys: 'clientPort clientPortAddress secureClientPort secureClientPortAddress',
    why: 'a port without its own address key binds every address. `secureClientPort` always demands TLS',
  },
  { keys: 'client.portUnification', why: '`clientPort` accepts TLS too. Its plain clients need no certificate' },
  { keys: 'maxClientCnxns maxCnxns', why: 'connections to each port. For 10,000, allow 11,000 open files' },
  {
    keys: `ssl.keyStore.location ssl.keyStore.password ssl.keyStore.passwordPath ssl.keyStore.type ssl.trustStore.location
      ssl.trustStore.password ssl.trustStore.passwordPath ssl.trustStore.type`,
    why: '[PEM, PKCS12 or JKS](#key-stores-and-trust-stores), whatever `type` says',
  },
  { keys: 'ssl.clientAuth', why: '`need` (the default), `want` or `none`' },
  {
    keys: 'ssl.hostnameVerification ssl.clientHostnameVerification ssl.allowReverseDnsLookup',
    why: "with `ssl.clientHostnameVerification=true`, a client's certificate must list its IP address, unless `ssl.hostnameVerification=false`. Reverse lookups are then refused",
  },
  {
    keys: 'ssl.protocol ssl.enabledProtocols ssl.ciphersuites ssl.quorum.protocol ssl.quorum.enabledProtocols ssl.quorum.ciphersuites',
    why: 'only TLS 1.2 and 1.3, with the suites of Node',
  },
  { keys: 'sslQuorum portUnification', why: '[TLS between the servers](security.md#between-servers)' },
  {
    keys: `ssl.quorum.keyStore.location ssl.quorum.keyStore.password ssl.quorum.keyStore.passwordPath ssl.quorum.keyStore.type
      ssl.quorum.trustStore.location ssl.quorum.trustStore.password ssl.quorum.trustStore.passwordPath ssl.quorum.trustStore.type`,
    why: 'as for clients',
  },
  {
    keys: 'ssl.quorum.hostnameVerification ssl.quorum.clientHostnameVerification',
    why: "a server's certificate must name its host in `server.N`. The first key switches that check off, the second only for servers that connect to this one",
  },
  {
    keys: `quorum.auth.enableSasl quorum.auth.learnerRequireSasl quorum.auth.serverRequireSasl quorum.auth.kerberos.servicePrincipal
      quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext`,
    why: '[SASL between the servers](security.md#sasl-between-servers)',
  },
  {
    keys: 'server.N peerType group.N weight.N quorumListenOnAllIPs',
    why: '`host:port:port[:observer][;clientPort[;secureClientPort]]`. `myid` in `dataDir` says which server this is; a single server needs none',
  },
  {
    keys: 'reconfigEnabled standaloneEnabled dynamicConfigFile version',
    why: '[the members can change](reconfiguration.md). `dynamicConfigFile` is read, but never written',
  },
  {
    keys: 'authProvider.N',
    why: "ZooKeeper's provider for `sasl` allows that scheme in new ACLs. Those for `x509`, `ip` and `digest` are always on. Others are refused",
  },
  {
    keys: 'sasl.serverconfig SASLAuthenticationProvider.superPassword allowSaslFailedClients',
    why: '[the login by SASL](security.md#logins-by-sasl)',
  },
  {
    keys: 'security.auth_to_local kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal',
    why: '[the id of a principal](security.md#the-id-of-a-principal)',
  },
  {
    keys: 'sessionRequireClientSASLAuth enforce.auth.enabled enforce.auth.schemes',
    why: '[a login is required](security.md#require-a-login)',
  },
  { keys: 'superUser superUser.N X509AuthenticationProvider.superUser letAnySaslUserDoX', why: '[superusers](security.md#superusers)' },
  { keys: 'DigestAuthenticationProvider.superDigest', why: "the superuser's digest" },
  { keys: '4lw.commands.whitelist', why: '`srvr` is always answered' },
  { keys: 'admin.enableServer admin.serverPort admin.serverAddress', why: 'the admin port is closed unless `admin.enableServer=true`' },
  {
    keys: 'admin.forceHttps admin.portUnification admin.needClientAuth',
    why: '[HTTPS](monitoring.md#https) with the stores of `ssl.quorum.*`. `admin.needClientAuth=true` needs `admin.forceHttps=true`',
  },
  {
    keys: 'admin.snapshot.enabled',
    why: 'unless it is `true`, an owner of `/` is no [administrator](security.md#administrators), and takes no snapshot',
  },
  { keys: 'metricsProvider.className metricsProvider.httpHost metricsProvider.httpPort metricsProvider.httpsPort', why: 'Prometheus' },
  {
    keys: `metricsProvider.ssl.keyStore.location metricsProvider.ssl.keyStore.password metricsProvider.ssl.keyStore.passwordPath
      metricsProvider.ssl.keyStore.type metricsProvider.ssl.trustStore.location metricsProvider.ssl.trustStore.password
      metricsProvider.ssl.trustStore.passwordPath metricsProvider.ssl.trustStore.type metricsProvider.ssl.need.client.auth
      metricsProvider.ssl.want.client.auth metricsProvider.ssl.enabledProtocols metricsProvider.ssl.ciphersuites`,
    why: '[HTTPS](monitoring.md#https) on `metricsProvider.httpsPort`',
  },
  {
    keys: 'localSessionsEnabled localSessionsUpgradingEnabled readonlymode.enabled',
    why: 'read-only mode begins after 2 s or one tick, whichever is longer, but within two ticks',
  },
  { keys: 'enforceQuota digest.enabled audit.enable', why: 'hard quotas, the digest of the tree, the audit log' },
  {
    keys: 'znode.container.checkIntervalMs znode.container.maxPerMinute znode.container.maxNeverUsedIntervalMs',
    why: 'the removal of containers and TTL znodes',
  },
  {
    keys: `globalOutstandingLimit requestThrottleLimit request_throttle_max_requests throttledOpWaitTime throttled_op_wait_time
      largeRequestThreshold largeRequestMaxBytes`,
    why: 'the throttle of requests',
  },
  {
    keys: 'multiRead.maxOps multiRead.maxResponseBytes',
    why: '[limits](../reference/servers.md#limits) of a `multiRead`. They are off unless set',
  },
  {
    keys: `connectionMaxTokens connectionTokenFillTime connectionTokenFillCount connection_throttle_tokens connection_throttle_fill_time
      connection_throttle_fill_count connection_throttle_global_session_weight connection_throttle_local_session_weight
      connection_throttle_renew_session_weight`,
    why: 'the throttle of new sessions',
  },
];

const own: readonly KeyGroup[] = [
  {
    keys: 'quorate.webSocketPort quorate.webSocketPortAddress quorate.webSocketOrigins',
    why: 'a WebSocket port on the address of the client port. Web pages may connect only from these origins, separated by commas',
  },
  {
    keys: 'quorate.adminUnrestricted',
    why: '`true` [opens](monitoring.md#admin-port) the whole admin port, on 127.0.0.1 unless `admin.serverAddress` names another address',
  },
  { keys: 'quorate.adminHosts', why: 'further host names of the admin port, separated by commas' },
  { keys: 'quorate.adminAllowChanges', why: '`true` allows changes in the [dashboard](dashboard.md) of the admin port' },
  { keys: 'quorate.insecurePeers', why: '`true` declares that the network between the servers is trusted' },
  {
    keys: 'quorate.changeReaders.N quorate.historyBytesMin',
    why: '[the readers of changes](#readers-of-changes), and [their log](../reference/servers.md#the-history-of-changes)',
  },
];

const ignored: readonly KeyGroup[] = [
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
  { keys: 'extendedTypesEnabled', why: 'TTL znodes are always enabled', same: ['true'] },
  { keys: 'syncEnabled observer.syncEnabled', why: 'an observer always writes what it applies', same: ['true'] },
  {
    keys: 'jute.maxbuffer jute.maxbuffer.extrasize',
    why: 'a request may have 1,048,575 bytes, and an answer any length',
    same: ['1048575', '0xfffff'],
  },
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
  { keys: 'client.certReload sslQuorumReloadCertFiles', why: 'changed certificates are always read again', same: ['true'] },
  { keys: 'fips-mode', why: 'TLS is that of Node, and the other keys say which hosts are verified' },
  { keys: 'ssl.quorum.clientAuth', why: 'with sslQuorum each server must show a certificate', same: ['need'] },
  { keys: 'ssl.quorum.allowReverseDnsLookup', why: 'a certificate must name the host as server.N spells it', same: ['false'] },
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
    keys: 'admin.idleTimeout admin.commandURL admin.rateLimiterIntervalInMS admin.restore.enabled',
    why: 'the admin port has limits of its own, serves its commands at /commands, and cannot restore',
    same: ['/commands'],
  },
  {
    keys: 'metricsProvider.numWorkerThreads metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs',
    why: 'metrics need no threads of their own',
  },
  { keys: 'IPAuthenticationProvider.usexforwardedfor', why: 'the address of a client is that of its connection', same: ['false'] },
  { keys: 'kerberos.canonicalizeHostNames', why: 'a principal must name the host as server.N spells it', same: ['false'] },
  {
    keys: 'requireClientAuthScheme',
    why: 'ZooKeeper ignores it too, and lets every client in: set sessionRequireClientSASLAuth=true to require a login',
    same: ['false', 'none'],
  },
  {
    keys: 'jaasLoginRenew kerberos.kinit kerberos.minReloginTimeMs kerberos.shutdownTimeoutMs requireKerberosConfig',
    why: 'a server checks tickets with its keytab, and fetches its own when it needs them',
  },
  {
    keys: 'sasl.client sasl.clientconfig sasl.client.username sasl.client.canonicalize.hostname shuffleDnsResponse',
    why: 'only clients read it',
  },
  { keys: 'observerMasterPort oraclePath', why: 'observers follow the leader, and a majority decides' },
  {
    keys: `maxTimeToWaitForEpoch leader.maxTimeToWaitForEpoch connectToLearnerMasterLimit cnxTimeout quorumCnxnTimeoutMs electionPortBindRetry
      observer.reconnectDelayMs observer.election.DelayMs fastleader.minNotificationInterval fastleader.maxNotificationInterval
      tcpKeepAlive clientTcpKeepAlive clientPortListenBacklog`,
    why: 'connection timeouts are fixed, and a server retries forever',
  },
  {
    keys: `commitLogCount maxResponseCacheSize maxGetChildrenResponseCacheSize watchManagerName watcherCleanThreadsNum watcherCleanThreshold
      watcherCleanIntervalInSeconds maxInProcessingDeadWatchers bitHashCacheSize flushDelay maxWriteQueuePollTime maxBatchSize
      requestThrottleStallTime request_throttle_stall_time requestThrottleDropStale request_throttle_drop_stale
      requestStaleLatencyCheck request_stale_latency_check requestStaleConnectionCheck request_stale_connection_check
      request_throttler.shutdownTimeout advancedFlowControlEnabled netty.advancedFlowControl.enabled enableEagerACLCheck
      maxConcurrentSnapSyncs leader.maxConcurrentSnapSyncs maxConcurrentDiffSyncs leader.maxConcurrentDiffSyncs
      outstandingHandshake.limit netty.server.outstandingHandshake.limit netty.server.earlyDropSecureConnectionHandshakes
      ssl.handshakeDetectionTimeoutMillis ssl.quorum.handshakeDetectionTimeoutMillis
      learner.closeSocketAsync leader.closeSocketAsync learner.asyncSending forward_learner_requests_to_commit_processor_disabled
      follower.skipLearnerRequestToNextProcessor messageTracker.BufferSize messageTracker.Enabled quorum.cnxn.threads.size
      nio.numSelectorThreads nio.numWorkerThreads commitProcessor.numWorkerThreads commitProcessor.maxReadBatchSize commitProcessor.maxCommitBatchSize
      connectionFreezeTime connection_throttle_freeze_time connectionDropIncrease connection_throttle_drop_increase connectionDropDecrease
      connection_throttle_drop_decrease connectionDecreaseRatio connection_throttle_decrease_ratio connection_throttle_weight_enabled
      closeSessionTxn.enabled fsync.warningthresholdms`,
    why: 'there are no such threads, queues and caches to tune',
  },
];

const refused: readonly KeyGroup[] = [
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
    keys: 'DigestAuthenticationProvider.enabled',
    why: 'digests cannot be switched off: leave this out, and remove them from ACLs and superDigest',
    same: ['true'],
  },
  {
    keys: 'DigestAuthenticationProvider.digestAlg',
    why: 'digests are SHA-1: leave this out, and write ACLs with digests anew',
    same: ['sha1', 'sha-1'],
  },
  {
    keys: 'emulate353TTLNodes',
    why: 'TTL znodes of 3.5.3 would never expire: create them anew, and leave this out',
    same: ['false'],
  },
  { keys: 'ensembleAuthName', why: 'the scheme ensemble is not known: leave this out, here and in clients' },
];

export const KEY_TABLE = { applied, own, ignored, refused };

export function keysOf(groups: readonly KeyGroup[]): ReadonlySet<string> {
  return new Set(groups.flatMap(({ keys }) => keys.split(/\s+/)));
}
