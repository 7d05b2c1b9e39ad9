/** The options of an ensemble, their defaults, and their validation. */
import type { Clock, Random } from '@quorate/ports';
import { checkByRules, checkFunction, checkObject, checkWhole, type OptionRule, SID_MAX } from '@quorate/protocol/internal';
import {
  CHOSEN_OPTION_RULES,
  type ChosenOptions,
  checkEnsembleMedium,
  type EnsembleMedium,
  type Sid,
  type Storage,
  type Transport,
} from '@quorate/server/internal';

/** The greatest number of servers: one for each sid. */
export const SERVERS_MAX = SID_MAX;

/** The default number of voters. */
export const SERVERS = 3;

/** The default tick. A real network needs a longer one (ZooKeeper: 2,000). */
export const TICK_TIME_MS = 50;

/**
 * The default times on a medium. The tick is longer than a round trip through a distant broker. The
 * limits last as long as those of a separate server, because heartbeats wait behind large writes.
 */
const MEDIUM_TIMES = { tickTimeMs: 200, initLimit: 100, syncLimit: 50 };

/** The default limits, in ticks. They are twice the usual ones, because the tick is so short. */
export const INIT_LIMIT = 20;
export const SYNC_LIMIT = 10;

/** The default for the longest session timeout. ZooKeeper's 20 ticks would be too short here. */
export const SESSION_TIMEOUT_MAX_MS = 60_000;

/** Returns the default of `maxSessionTimeoutMs`. */
export function sessionTimeoutMaxMs(tickTimeMs: number): number {
  return Math.max(SESSION_TIMEOUT_MAX_MS, 20 * tickTimeMs);
}

export interface EnsembleOptions extends ChosenOptions {
  /**
   * The number of voters, 1 to 254; 3 when absent. Their sids count from 1. An even number survives
   * no more crashes than the odd number below it.
   */
  readonly servers?: number | undefined;
  /**
   * The number of observers, 0 to 253; none when absent. Observers serve reads and forward writes,
   * but do not vote. Their sids follow those of the voters.
   */
  readonly observers?: number | undefined;
  /** The unit of all times, in milliseconds, 1 to 60,000; 50 when absent, or 200 with `medium`. */
  readonly tickTimeMs?: number | undefined;
  /**
   * Ticks that discovery and synchronization of a server may go without progress, 1 to 10,000; 20
   * when absent.
   */
  readonly initLimit?: number | undefined;
  /** Ticks of silence after which a server counts as gone, 1 to 10,000; 10 when absent. */
  readonly syncLimit?: number | undefined;
  /**
   * The longest session timeout that a client gets, in milliseconds. The default is 60,000 or 20
   * ticks, whichever is longer.
   */
  readonly maxSessionTimeoutMs?: number | undefined;
  /**
   * Your own network, on which the servers reach each other and take the clients of
   * `mediumConnector`. Its errors become warnings of the process.
   *
   * Unless you choose the tick, `initLimit` is 100 and `syncLimit` is 50. `partition` and `heal`
   * work as usual, and the clients of `ensemble.connect()` do not use the medium.
   */
  readonly medium?: EnsembleMedium | undefined;
  /**
   * Returns the transport by which a server reaches its peers. Called at every start of the server.
   * `clock` is that of the ensemble. The default is a network in memory.
   */
  readonly transport?: ((sid: Sid, ports: { readonly clock: Clock }) => Transport) | undefined;
  /**
   * Returns the store from which a server recovers. Called at every start of the server, with the
   * clock of the ensemble. Mark the stores of the voters once, before the first start, by `format`
   * or `saveMark` (docs/primitives/storage.md). Do not mark the store of a server that is added
   * later. If the stores record members other than `servers` and `observers`, those run.
   *
   * The default stores are in memory and need no formatting. They survive `crash` and `restart`,
   * but not the end of the process.
   */
  readonly storage?: ((sid: Sid, ports: { readonly clock: Clock }) => Storage) | undefined;
  /** The source of time; the real clock when absent. */
  readonly clock?: Clock | undefined;
  /** The randomness for choosing servers and pauses, never secrets; the platform's when absent. */
  readonly random?: Random | undefined;
  /**
   * Called if a server has stopped because its storage, its transport or an invariant failed. The
   * other servers continue. Without this callback, the error becomes an uncaught exception.
   */
  readonly onFailure?: ((sid: Sid, error: Error) => void) | undefined;
}

const RULES: Readonly<Record<keyof EnsembleOptions | 'signal', OptionRule>> = {
  servers: (name, value) => checkWhole(name, value, 1, SERVERS_MAX),
  observers: (name, value) => checkWhole(name, value, 0, SERVERS_MAX - 1),
  medium: (_, medium) => checkEnsembleMedium(medium as EnsembleMedium),
  transport: checkFunction,
  storage: checkFunction,
  onFailure: checkFunction,
  clock: checkObject,
  random: checkObject,
  signal: checkObject,
  ...CHOSEN_OPTION_RULES,
};

/** @throws TypeError for an invalid or unknown option, with its name and its rule. */
export function checkEnsembleOptions(options: EnsembleOptions): void {
  checkByRules('an ensemble', options, RULES);
  if (options.medium !== undefined && options.transport !== undefined)
    throw new TypeError('medium and transport exclude each other: an ensemble has one network');
  const { servers = SERVERS, observers = 0 } = options;
  if (servers + observers > SERVERS_MAX)
    throw new TypeError(`servers and observers together must be ${SERVERS_MAX} at most, not ${servers + observers}`);
}

/** Adds the default times of a medium, unless the user has chosen a tick. */
export function withMediumTimes(options: EnsembleOptions): EnsembleOptions {
  if (options.medium === undefined || options.tickTimeMs !== undefined) return options;
  const { initLimit = MEDIUM_TIMES.initLimit, syncLimit = MEDIUM_TIMES.syncLimit } = options;
  return { ...options, tickTimeMs: MEDIUM_TIMES.tickTimeMs, initLimit, syncLimit };
}
