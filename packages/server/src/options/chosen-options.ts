import type { AuthFailure } from '../access/admission.js';
import type { ChangeReaders } from '../access/change-readers.js';
import type { AuthScheme, SaslServerOptions } from '../access/sasl-options.js';
import type { ConnectionThrottle } from '../connections/connection-throttle.js';
import type { RequestThrottle } from '../connections/load.js';
import type { QuotaExcess } from '../leader/quota.js';

/** The options that a user can set, however the server is started. */
export interface ChosenOptions {
  /** The unit of all times, in milliseconds, 1 to 60,000; 2,000 when absent. */
  readonly tickTimeMs?: number | undefined;
  /** Ticks that discovery and synchronization of a server may take, 1 to 10,000; 10 when absent. */
  readonly initLimit?: number | undefined;
  /** Ticks of silence after which a server counts as gone, 1 to 10,000; 5 when absent. */
  readonly syncLimit?: number | undefined;
  /**
   * The number of txns between snapshots. The default is 100,000, or more for a state of over 100
   * MB. Large txns trigger a snapshot sooner.
   */
  readonly snapshotEvery?: number | undefined;
  /** The shortest session timeout that a client gets, in milliseconds; 2 ticks when absent. */
  readonly minSessionTimeoutMs?: number | undefined;
  /** The longest session timeout that a client gets, in milliseconds; 20 ticks when absent. */
  readonly maxSessionTimeoutMs?: number | undefined;
  /**
   * True if new sessions exist only on the client's server, without a txn, until they need an
   * ephemeral znode (`localSessionsEnabled`); false when absent. A single server ignores it.
   */
  readonly localSessions?: boolean | undefined;
  /**
   * True if a local session becomes global when it creates an ephemeral znode
   * (`localSessionsUpgradingEnabled`). If false or absent, the create fails with
   * EPHEMERAL_ON_LOCAL_SESSION.
   */
  readonly localSessionsUpgrading?: boolean | undefined;
  /**
   * True if a server without a leader serves reads to clients with `canBeReadOnly`; false when
   * absent (`readonlymode.enabled`).
   */
  readonly readOnlyMode?: boolean | undefined;
  /**
   * True if clients may change the members while the ensemble runs; false when absent. The leader
   * then records the configuration in the log, and the given members count only for a first start.
   */
  readonly reconfigEnabled?: boolean | undefined;
  /**
   * True if a single server is standalone: it cannot be reconfigured, and an ensemble cannot shrink
   * below two voters. False when absent, but true in a zoo.cfg.
   */
  readonly standaloneEnabled?: boolean | undefined;
  /** The time between scans for expired containers and TTL znodes; 60,000 ms when absent. */
  readonly containerCheckIntervalMs?: number | undefined;
  /** The limit on deletions of containers and TTL znodes per minute; 10,000 when absent. */
  readonly containersPerMinuteMax?: number | undefined;
  /**
   * How long a container may wait for its first child before the leader removes it, in
   * milliseconds; 0 (no limit) when absent.
   */
  readonly containerNeverUsedMaxMs?: number | undefined;
  /**
   * Limits on a server's outstanding requests; each must be above 0. When absent, the only limit is
   * 64 MiB in total, or a 32nd of the heap if that is less.
   */
  readonly requestThrottle?: RequestThrottle | undefined;
  /** The most reads in a multiRead (`multiRead.maxOps`); no limit when absent. */
  readonly multiReadOpsMax?: number | undefined;
  /**
   * The size of data and names above which a whole multiRead is refused, in bytes
   * (`multiRead.maxResponseBytes`). In any case, the reads beyond 60 MiB fail.
   */
  readonly multiReadBytesMax?: number | undefined;
  /** The rate limit for new connections; none when absent. Each number must be above 0. */
  readonly connectionThrottle?: Omit<ConnectionThrottle, 'random'> | undefined;
  /** The superuser's id, `digestId('super:password')`. There is no superuser when absent. */
  readonly superDigest?: string | undefined;
  /** The subject of the superuser's certificate (`X509AuthenticationProvider.superUser`). */
  readonly superX509?: string | undefined;
  /** The login by SASL, and the scheme `sasl` in ACLs; neither when absent. */
  readonly sasl?: SaslServerOptions | undefined;
  /**
   * The schemes in one of which a client needs an id (`enforce.auth.schemes`). Until it has one,
   * any request but a login closes its connection. When absent, every client is served.
   */
  readonly enforceAuth?: readonly AuthScheme[] | undefined;
  /** Called when a client fails to authenticate, or is refused for that. Must not throw. */
  readonly onAuthFailure?: ((failure: AuthFailure) => void) | undefined;
  /**
   * True if the leader attaches the tree's digest to each txn, and a server stops if its own digest
   * differs (`zookeeper.digest.enabled`); true when absent.
   */
  readonly digest?: boolean | undefined;
  /**
   * The least zxid and fencing token of each epoch that this server begins as the leader, 0 to
   * 2^52. The store keeps the effect, so it is needed once. It cannot be undone.
   */
  readonly minFencingToken?: number | undefined;
  /**
   * The clients that may call `changes`: an ACL for the root of each subtree. An entry with READ
   * grants every earlier and deleted value there, whatever the ACLs of the znodes say. When absent,
   * nobody may. Give every server the same.
   */
  readonly changeReaders?: ChangeReaders | undefined;
  /**
   * The length of the log that a store on a disk keeps for `changes`, in bytes, 0 to 4 GiB. The
   * default is 256 MiB with `changeReaders`, and otherwise 0. It takes at most a fifth of the room.
   */
  readonly historyBytesMin?: number | undefined;
  /** True if hard limits of quotas are enforced (`zookeeper.enforceQuota`); false when absent. */
  readonly enforceQuota?: boolean | undefined;
  /** Called on the leader before it proposes or refuses a request over a soft or hard quota. */
  readonly onQuotaExcess?: ((excess: QuotaExcess) => void) | undefined;
}
