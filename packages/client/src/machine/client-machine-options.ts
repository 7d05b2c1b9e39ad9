/** The options and the limits of a client machine. */
import type { Clock, Random } from '@quorate/ports';
import type { ErrorName } from '@quorate/protocol';
import type { ClientOptions } from '../client-options.js';
import type { SessionIdentity } from '../connection/client-session.js';
import type { ClientState } from '../connection/client-state.js';

/**
 * The number of calls that may wait to be sent or to be answered, if the options do not say
 * otherwise.
 */
export const CALLS_MAX = 1_000_000;

/** The number of bytes that these calls may have together, if the options do not say otherwise. */
export const CALL_BYTES_MAX = 256 * 1024 * 1024;

/** The options of a client machine. */
export interface ClientMachineOptions
  extends Pick<
    ClientOptions,
    'connector' | 'firstServer' | 'followEnsemble' | 'rebalance' | 'canBeReadOnly' | 'callsMax' | 'callBytesMax'
  > {
  readonly clock: Clock;
  readonly random: Random;
  /**
   * The session timeout that the client asks for, in milliseconds. The server may choose another.
   */
  readonly sessionTimeoutMs: number;
  /**
   * The time that `connect` waits for the first connection, in milliseconds. All servers are tried
   * within that time. It has no limit when absent.
   */
  readonly connectTimeoutMs?: number | undefined;
  /** An existing session that the client resumes. A new one when absent. */
  readonly session?: SessionIdentity | undefined;
  /**
   * The length of the prefix that each path gets on its way to the server, in bytes; 0 when absent.
   */
  readonly pathPrefixBytes?: number | undefined;
  /** The path by which the client reads the configuration; `/zookeeper/config` when absent. */
  readonly configPath?: string | undefined;
  /** True to end the session if an ephemeral exists again that was deleted; false when absent. */
  readonly auditsEphemerals?: boolean | undefined;
  /** Called after every change of `state`. */
  readonly onState?: ((state: ClientState) => void) | undefined;
  /**
   * Called when the lease of the session is over: once after each time that `keepLease` has found
   * it good, and when the session ends.
   *
   * The code is CONNECTION_LOSS if no leader has answered for too long, and SESSION_EXPIRED if the
   * session ends. `hasStalled` is true if this process has stood still meanwhile, for up to
   * `stallMs`.
   */
  readonly onLeaseOver?:
    | ((code: Extract<ErrorName, 'CONNECTION_LOSS' | 'SESSION_EXPIRED'>, hasStalled: boolean, stallMs?: number) => void)
    | undefined;
}
