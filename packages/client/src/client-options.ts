/** The options of a client, and their checks. */

import { type Clock, checkLogger, type Random } from '@quorate/ports/internal';
import { checkBoolean, checkRequiredOptions, checkWhole } from '@quorate/protocol/internal';
import { ownBytes } from './calls/arguments.js';
import type { SessionJson } from './calls/readable.js';
import type { RetryPolicy } from './calls/retries.js';
import type { ClientLogger } from './client-log.js';
import type { SessionIdentity } from './connection/client-session.js';
import type { Connector } from './connection/connection.js';

/**
 * The session timeout that a client asks for if its options do not say otherwise, in milliseconds.
 */
export const SESSION_TIMEOUT_MS = 10_000;

/**
 * The time that `Client.connect` takes at most if its options do not say otherwise, in
 * milliseconds. Only time tells a wrong address from a server that is starting. An election takes
 * one or two seconds, and a person will still wait for four.
 */
export const CONNECT_TIMEOUT_MS = 4000;

/** A failover on a medium takes over two timeouts, and an attempt at the dead server one more. */
const CONNECT_MEDIUM_TIMEOUTS = 4;

/** Returns the limit on the start of a session whose caller has chosen none. */
export function connectTimeoutOf(servers: Pick<Connector, 'mediumTimeoutMs'> | undefined): number {
  return Math.max(CONNECT_TIMEOUT_MS, CONNECT_MEDIUM_TIMEOUTS * (servers?.mediumTimeoutMs ?? 0));
}

/**
 * The key of an option that is the same object for all clients of one coordinator. An `Ensemble`
 * cuts them off together. As a symbol, it passes the option checks of every release.
 */
export const INSTANCE: unique symbol = Symbol.for('quorate.instance');

/** The options of a client. */
export interface ClientOptions {
  /**
   * Connects to the servers: `ensemble.connector()` in process, `tcpConnector` of `quorate/node`
   * over TCP.
   */
  readonly connector: Connector;
  /** The clock of the client; the platform's when absent. */
  readonly clock?: Clock | undefined;
  /** The randomness by which the client chooses servers and pauses; the platform's when absent. */
  readonly random?: Random | undefined;
  /**
   * The session timeout that the client asks for, in milliseconds, 1 to 2^31 − 1; 10,000 when
   * absent. The server may choose another. If that is shorter than this option, the log says so.
   */
  readonly sessionTimeoutMs?: number | undefined;
  /**
   * The znode that the client sees as its root: with `/app`, the path `/config` means
   * `/app/config`. It need not exist; `create('/')` creates it. If the connector has a chroot
   * too, this one is below it. The root of the servers when absent.
   */
  readonly chroot?: string | undefined;
  /**
   * How calls are retried if that is safe, or false to repeat none. When absent, each call gets at
   * most five attempts within a minute.
   */
  readonly retry?: RetryPolicy | false | undefined;
  /** The index of the server to connect to first; any when absent. */
  readonly firstServer?: number | undefined;
  /**
   * True if the client uses the current members of an ensemble that can be reconfigured, and leaves
   * a server that is removed; true when absent. The connector's servers remain as a fallback.
   */
  readonly followEnsemble?: boolean | undefined;
  /**
   * True if the client may also move to a new member, so that such clients spread evenly; false
   * when absent. A local session does not survive a move.
   */
  readonly rebalance?: boolean | undefined;
  /**
   * An existing session that the client resumes: the `session` of another client, or what
   * `JSON.parse` makes of its JSON. A new one when absent.
   */
  readonly session?: SessionIdentity | SessionJson | undefined;
  /**
   * How long `Client.connect` may take, in milliseconds, 1 or more; `Infinity` for no limit. When
   * this is absent, the limit is 4,000 without a `signal`, and there is no limit with one. On a
   * medium, four times its `timeoutMs` replaces the 4,000 if that is longer.
   */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * True if the client accepts a server that has lost the ensemble and only answers reads, while
   * the client finds no other; false when absent. The state is then CONNECTED_READ_ONLY. Reads may
   * return old data, but never older than what the client has seen. Writes and `sync` reject with
   * NOT_READ_ONLY.
   */
  readonly canBeReadOnly?: boolean | undefined;
  /**
   * A logger that gets every change of the state with its reason, and the failures of caches and
   * recipes in the background: a pino logger, or one with the same methods. Nothing is logged when
   * absent.
   */
  readonly logger?: ClientLogger | undefined;
  /**
   * The length of the longest request, in bytes; 1,048,575 when absent, which is the limit of
   * servers (jute.maxbuffer).
   */
  readonly requestBytesMax?: number | undefined;
  /**
   * The limit on unanswered calls; 1,000,000 when absent. Further calls reject with THROTTLED_OP.
   */
  readonly callsMax?: number | undefined;
  /**
   * The number of bytes that waiting calls may have together; 256 MiB when absent. A call above
   * that rejects with THROTTLED_OP, unless it is the only one.
   */
  readonly callBytesMax?: number | undefined;
}

/** The names of all options, with those of `Client.connect`. */
export const CLIENT_OPTION_NAMES: readonly string[] = Object.keys({
  connector: true,
  clock: true,
  random: true,
  sessionTimeoutMs: true,
  chroot: true,
  retry: true,
  firstServer: true,
  followEnsemble: true,
  rebalance: true,
  session: true,
  connectTimeoutMs: true,
  logger: true,
  canBeReadOnly: true,
  requestBytesMax: true,
  callsMax: true,
  callBytesMax: true,
  signal: true,
  idempotent: true,
} satisfies Record<keyof ClientOptions | 'signal' | 'idempotent', true>);

/**
 * Checks the options of a client.
 *
 * @throws TypeError that names the option and its rule, also for an option that does not exist.
 */
export function checkClientOptions(options: ClientOptions): void {
  checkRequiredOptions('a client', options, CLIENT_OPTION_NAMES);
  const { connector, clock, random, sessionTimeoutMs, firstServer, session, canBeReadOnly } = options;
  const { requestBytesMax, callsMax, callBytesMax, connectTimeoutMs, logger } = options;
  if (typeof connector?.connect !== 'function') throw new TypeError('connector must be a Connector');
  checkWhole('connector.servers', connector.servers, 1, 0x7fff_ffff);
  if (sessionTimeoutMs !== undefined) checkWhole('sessionTimeoutMs', sessionTimeoutMs, 1, 0x7fff_ffff);
  if (requestBytesMax !== undefined) checkWhole('requestBytesMax', requestBytesMax, 1, 0x7fff_ffff);
  if (firstServer !== undefined) checkWhole('firstServer', firstServer, 0, connector.servers - 1);
  if (callsMax !== undefined) checkWhole('callsMax', callsMax, 1, Number.MAX_SAFE_INTEGER);
  if (callBytesMax !== undefined) checkWhole('callBytesMax', callBytesMax, 1, Number.MAX_SAFE_INTEGER);
  if (session !== undefined) checkSession(session);
  if (connectTimeoutMs !== undefined && !(connectTimeoutMs >= 1))
    throw new TypeError(`connectTimeoutMs must be a number of milliseconds of at least 1, or Infinity, not ${String(connectTimeoutMs)}`);
  if (logger !== undefined) checkLogger('logger', logger);
  if (canBeReadOnly !== undefined) checkBoolean('canBeReadOnly', canBeReadOnly);
  checkFollowing(options);
  if (clock !== undefined && typeof clock?.setTimer !== 'function') throw new TypeError('clock must be a Clock');
  if (random !== undefined && typeof random?.uint32 !== 'function') throw new TypeError('random must be a Random');
}

function checkFollowing({ followEnsemble = true, rebalance = false }: ClientOptions): void {
  checkBoolean('followEnsemble', followEnsemble);
  if (checkBoolean('rebalance', rebalance) && !followEnsemble) throw new TypeError('rebalance needs followEnsemble, which is false');
}

function checkSession(session: SessionIdentity | SessionJson): void {
  const { id, password } = sessionOf(session);
  if (typeof id !== 'bigint' || BigInt.asIntN(64, id) !== id)
    throw new TypeError('session.id must be a bigint of 64 bits, as `session` of another client gives it');
  if (typeof password === 'string') throw new TypeError('session.password must be a Uint8Array or hexadecimal digits, not another string');
  ownBytes('session.password', password);
}

/** Returns a session with a copy of its password. Reads the digits of a `SessionJson`. */
export function sessionOf(session: SessionIdentity | SessionJson): SessionIdentity {
  const { id, password } = session ?? {};
  return {
    id: (typeof id === 'string' && /^-?\d{1,20}$/.test(id) ? BigInt(id) : id) as bigint,
    password: (typeof password === 'string' && /^([\da-f]{2})*$/.test(password)
      ? Uint8Array.from(password.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16))
      : copied(password)) as Uint8Array,
  };
}

function copied(password: unknown): unknown {
  return password instanceof Uint8Array ? new Uint8Array(password) : password;
}
