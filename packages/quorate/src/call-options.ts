/** The options of the calls on an ensemble. */

import { CALL_OPTION_NAMES, type CallOptions, type ClientOptions } from '@quorate/client/internal';
import type { OptionNames } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/server';

/** The options of `connect`. */
export interface ConnectOptions
  extends CallOptions,
    Pick<
      ClientOptions,
      | 'chroot'
      | 'retry'
      | 'sessionTimeoutMs'
      | 'connectTimeoutMs'
      | 'session'
      | 'canBeReadOnly'
      | 'requestBytesMax'
      | 'callsMax'
      | 'callBytesMax'
      | 'logger'
      | 'followEnsemble'
      | 'rebalance'
    > {
  /**
   * The server to connect to first, which need not be up; any when absent. If it is lost, the
   * client goes on with the others.
   */
  readonly server?: Sid | undefined;
}

export const CONNECT_OPTION_NAMES: OptionNames<ConnectOptions> = {
  server: true,
  chroot: true,
  sessionTimeoutMs: true,
  connectTimeoutMs: true,
  session: true,
  canBeReadOnly: true,
  requestBytesMax: true,
  callsMax: true,
  callBytesMax: true,
  logger: true,
  followEnsemble: true,
  rebalance: true,
  ...CALL_OPTION_NAMES,
};

/** The options of `ready`. */
export interface ReadyOptions extends CallOptions {
  /** The server that must serve, and vote if it is a voter; any leader when absent. */
  readonly server?: Sid | undefined;
  /** A server that does not count as the leader, such as one that has just been cut off. */
  readonly leaderNot?: Sid | undefined;
}

/** The options of `handOver`. */
export interface HandOverOptions extends CallOptions {
  /** The server that is to lead; any server that has everything when absent. */
  readonly to?: Sid | undefined;
}

/** The options of `add`. */
export interface AddOptions extends CallOptions {
  /** The sid of the new server, 1 to 254. Defaults to the next after the highest so far. */
  readonly sid?: Sid | undefined;
  /** True if the server gets no vote; false when absent. */
  readonly observer?: boolean | undefined;
}
